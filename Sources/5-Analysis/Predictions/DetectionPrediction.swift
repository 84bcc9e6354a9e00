import ClusterSim

/// Predicts how long the current failure detector takes to suspect a stopped node.
enum DetectionPrediction {
  static func of(_ simulation: Simulation) -> Prediction? {
    let settings = simulation.settings.membership
    let faults = simulation.faults.filter {
      stops($0.action, simulation) && $0.firstSuspicion != nil
    }
    let times = faults.map { ($0.firstSuspicion! - $0.at).seconds }
    let nodes = simulation.storageNodes.count { simulation.host($0).ringRole == .member }
    guard nodes > 1 else { return nil }
    let (seconds, formula, source) = model(simulation, nodes)
    return Prediction(
      name: "first_suspicion", title: "time to first suspicion", unit: .seconds,
      measured: times.isEmpty ? nil : times.reduce(0, +) / Double(times.count), predicted: seconds,
      formula: formula, source: source,
      inputs: [
        "detector \(settings.detector.rawValue), \(nodes) nodes; "
          + (times.isEmpty
            ? "no node has stopped yet (press K to kill one)"
            : "mean over \(times.count) node failures (kills, disk wipes and freezes)")
      ],
      assumptions: [
        .init("no message is lost", simulation.settings.network.loss == 0),
        .init("the membership settings have not changed", isUnchanged(simulation)),
        .init(
          "heartbeats have been running for more than 20s", simulation.now > .zero + .seconds(20)),
      ] + timeoutAssumptions(simulation, nodes),
      caveat: "The formula gives a mean. "
        + "A node can fail at any moment between two heartbeats or pings, and network delays vary.")
  }

  /// Returns the assumption that `suspect_after` is long enough for the cluster's size, and whether
  /// that assumption holds. If the timeout is too short, healthy nodes are suspected too, so the
  /// first suspicion may have nothing to do with the real failure.
  private static func timeoutAssumptions(
    _ simulation: Simulation, _ nodes: Int
  ) -> [Prediction.Assumption] {
    let settings = simulation.settings.membership
    guard settings.detector == .heartbeat else { return [] }
    let needed = simulation.neededSuspectAfter
    return [
      .init(
        "suspect_after is at least \(needed), the minimum for a cluster of this size",
        settings.suspectAfter >= needed)
    ]
  }

  static func stops(_ action: Action, _ simulation: Simulation) -> Bool {
    switch action {
    case .kill(let host), .wipe(let host), .freeze(let host):
      simulation.hostID(named: host).map { simulation.host($0).kind == .storage } ?? false
    default: false
    }
  }

  static func isUnchanged(_ simulation: Simulation) -> Bool {
    !simulation.actionLog.contains {
      if case .set(let path, _) = $0.action { return path.hasPrefix("membership.") }
      return false
    }
  }

  private static func model(
    _ simulation: Simulation, _ nodes: Int
  ) -> (seconds: Double?, formula: String, source: String) {
    let settings = simulation.settings.membership
    let interval = settings.gossipInterval.seconds
    let peersPerRound = Double(min(settings.fanout, nodes - 1))
    // Estimate how much later than the timeout a failure is detected. The last heartbeat is on
    // average half a gossip interval old when the node stops, so subtract that. Then add the
    // network delay, and the mean wait until the first of the heartbeat's receivers checks for
    // timeouts: interval / (peersPerRound + 1).
    let between =
      interval / (peersPerRound + 1) - interval / 2
      + GossipPrediction.oneWay(simulation.storageNodes, simulation)
    switch settings.detector {
    case .heartbeat:
      return (
        settings.suspectAfter.seconds + between,
        "suspect_after + network delay - I/2 + I/(f+1), "
          + "where I is the gossip interval and f is the fan-out. "
          + "On average, the last heartbeat is I/2 old when the node fails, "
          + "and the first of its f receivers checks for a timeout after I/(f+1).",
        "derived from the membership.* settings, for a failure at a random moment"
      )
    case .swim:
      let period = settings.swimPeriod.seconds
      let others = Double(nodes - 1)
      switch settings.swimOrder {
      case .roundRobin:
        return (
          period * (others / Double(nodes) + 1),
          "T (n-1)/n + T, where T is the protocol period and n is the number of nodes. "
            + "The first term is the wait for the first ping, "
            + "and the second is the wait for its ack.",
          "SWIM (Das et al., DSN 2002, section 4.3), adapted to continuous time"
        )
      case .random:
        let q = 1 / others
        func power(_ exponent: Int) -> Double {
          (0..<exponent).reduce(1) { product, _ in product * (1 - q) }
        }
        let first = (1 - power(nodes)) / (q * Double(nodes) * (1 - power(nodes - 1)))
        return (
          period * (first + 1),
          "T (1-(1-q)^n) / (q n (1-(1-q)^(n-1))) + T, where T is the protocol period, "
            + "n is the number of nodes, and q = 1/(n-1). "
            + "The first term is the wait for the first ping, "
            + "and the second is the wait for its ack.",
          "SWIM (Das et al., DSN 2002, section 3.1), adapted to continuous time"
        )
      }
    case .phi:
      switch settings.phiModel {
      case .exponential:
        // Use the measured gap between heartbeats instead of the gossip interval. The gap can be
        // longer, because a node ignores a heartbeat that arrives after a newer one.
        let silence = simulation.heartbeatGaps.map { gaps in
          settings.phiSuspect * 2.302585092994046 * gaps.mean
        }
        return (
          silence.map { $0 + between },
          "phi ln(10) m + network delay - I/2 + I/(f+1), "
            + "where m is the measured mean time between heartbeats, "
            + "I is the gossip interval, and f is the fan-out",
          "phi accrual failure detector (Hayashibara et al., SRDS 2004), "
            + "with exponentially distributed heartbeat intervals, as in Cassandra"
        )
      case .normal:
        let silence = simulation.heartbeatGaps.map { gaps in
          gaps.mean + settings.phiPause.seconds
            + Simulation.deviations(forPhi: settings.phiSuspect)
            * max(gaps.deviation, settings.phiMinDeviation.seconds)
        }
        return (
          silence.map { $0 + between },
          "m + phi_pause + z s + network delay - I/2 + I/(f+1), "
            + "where m and s are the measured mean and standard deviation of heartbeat intervals, "
            + "z is the z-score with tail probability 10^-phi, "
            + "I is the gossip interval, and f is the fan-out",
          "phi accrual failure detector (Hayashibara et al., SRDS 2004), "
            + "with normally distributed heartbeat intervals, as in Akka"
        )
      }
    }
  }
}
