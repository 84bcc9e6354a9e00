/// Benchmarks of the simulation kernel alone, for `clustertop bench`. They cover the event queue,
/// the time type, sequence numbers and the state hash. The caller does the timing.
///
/// The benchmarks live in this module because the compiler can't inline the event queue into
/// another module's loops.
public enum KernelBench {
  /// A benchmark's result: the number of operations that it ran, and its state hash. Runs with the
  /// same seed have the same hash.
  public typealias Outcome = (operations: Int, stateHash: StateHash)

  /// Runs the classic "hold" benchmark for priority queues. `size` events are pending, and each
  /// popped event schedules a new one after an exponential delay with a mean of 1s.
  ///
  /// - Parameters:
  ///   - size: pending events, at least 1.
  ///   - operations: events to pop.
  public static func hold(size: Int, operations: Int, seed: UInt64) -> Outcome {
    precondition(size > 0)
    var queue = EventQueue(capacity: size)
    var stream = RandomStream(seed: seed, purpose: purpose(1))
    var hash = StateHash()
    for index in 0..<size {
      queue.push(time: delay(&stream), kind: .hold, b: UInt64(index))
    }
    for _ in 0..<operations {
      let event = queue.popMin()
      hash.mix(UInt64(bitPattern: event.time) ^ event.b)
      queue.push(time: event.time &+ delay(&stream), kind: .hold, b: event.b)
    }
    return (operations, hash)
  }

  /// Runs a gossip benchmark. Every virtual second, each node sends its heartbeat counter to
  /// another node, chosen at random. The message arrives after a uniform delay of 0.5ms to 1.5ms,
  /// and counts as one operation.
  ///
  /// - Parameter nodes: 2 to 65,536.
  public static func gossip(nodes: Int, seconds: Int, seed: UInt64) -> Outcome {
    precondition(nodes >= 2 && nodes <= 1 << 16)
    var queue = EventQueue(capacity: 2 * nodes)
    var stream = RandomStream(seed: seed, purpose: purpose(2))
    var hash = StateHash()
    var sent = ContiguousArray<UInt32>(repeating: 0, count: nodes)
    var received = ContiguousArray<UInt32>(repeating: 0, count: nodes)
    let latency = Distribution.uniform(.microseconds(500), .microseconds(1_500))
    let interval = SimDuration.seconds(1).nanoseconds
    let end = Int64(seconds) * interval
    for node in 0..<nodes {
      let start = Int64(stream.below(Int(interval)))
      queue.push(time: start, kind: .benchHeartbeat, node: UInt16(node))
    }
    var merged = 0
    while let event = queue.pop(ifAtOrBefore: end) {
      hash.mix(UInt64(bitPattern: event.time) ^ UInt64(event.node) << 48)
      let node = Int(event.node)
      if event.kind == .benchHeartbeat {
        sent[node] &+= 1
        let other = stream.below(UInt32(nodes - 1))
        let peer = other >= event.node ? other + 1 : other
        queue.push(
          time: event.time &+ latency.sample(&stream), kind: .deliver, node: UInt16(peer),
          a: sent[node], b: UInt64(node))
        queue.push(time: event.time &+ interval, kind: .benchHeartbeat, node: event.node)
      } else {
        received[node] = max(received[node], event.a)
        merged += 1
      }
    }
    for counter in received { hash.mix(UInt64(counter)) }
    return (merged, hash)
  }

  /// Returns the event queue's worst-case memory use, in bytes per pending event. Measures every
  /// queue size from 1,000 to `maxEvents` + 1, because the worst case occurs just after the queue's
  /// tables grow.
  public static func bytesPerPendingEvent(maxEvents: Int) -> Double {
    var queue = EventQueue()
    var worst = 0.0
    for count in 1...maxEvents + 1 {
      queue.push(time: Int64(count), kind: .hold)
      if count >= 1000 { worst = max(worst, Double(queue.bytes) / Double(count)) }
    }
    return worst
  }

  /// Returns the ID of a benchmark's random stream. The offset keeps it distinct from the IDs that
  /// the simulation uses.
  private static func purpose(_ bench: UInt64) -> UInt64 { 0xbe7c_0000 + bench }

  @inline(__always)
  private static func delay(_ stream: inout RandomStream) -> Int64 {
    Int64(stream.exponential() * 1e9)
  }
}
