/// Formulas for an M/M/c queue, which has Poisson arrivals, exponential service times, c servers
/// and one unbounded queue (Erlang 1917).
public enum MMcQueue {
  /// The probability that an arrival waits (Erlang C).
  ///
  /// - Parameter load: The offered load, in arrivals per mean service time. It must be below
  ///   `servers`.
  public static func waits(load: Double, servers: Int) -> Double {
    // Compute Erlang B with its recurrence, which does not overflow, and then derive Erlang C from
    // it.
    var blocked = 1.0
    for server in 1...servers {
      blocked = load * blocked / (Double(server) + load * blocked)
    }
    let utilization = load / Double(servers)
    return blocked / (1 - utilization * (1 - blocked))
  }

  /// Returns the queue length that is exceeded with a probability of only one in a million. If a
  /// longer queue is observed, the arrivals were almost certainly burstier than Poisson.
  public static func longest(load: Double, servers: Int) -> Int {
    // Return early when the load is close to 100%, because the loop below would run for minutes.
    guard load < 0.999 * Double(servers) else { return .max }
    // In an M/M/c queue, the probability that more than k requests are queued is C (a/c)^(k+1).
    // Here C is the probability of waiting (Erlang C), a is the load and c is the number of
    // servers.
    var chance = waits(load: load, servers: servers) * load / Double(servers)
    var length = 0
    while chance > 1e-6 {
      chance *= load / Double(servers)
      length += 1
    }
    return length
  }

  /// The mean wait as a multiple of the mean service time, or nil if the queue grows without bound.
  public static func meanWait(load: Double, servers: Int) -> Double? {
    guard load < Double(servers) else { return nil }
    return waits(load: load, servers: servers) / (Double(servers) - load)
  }
}
