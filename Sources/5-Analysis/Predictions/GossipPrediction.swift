import ClusterSim
import Formatting
import Platform

/// Predicts how far the nodes' views of each other lag behind, using the epidemic model of gossip.
enum GossipPrediction {
  static func of(_ simulation: Simulation) -> Prediction? {
    let settings = simulation.settings.membership
    let running = simulation.storageNodes.filter {
      simulation.host($0).state == .up && simulation.host($0).ringRole == .member
    }
    switch settings.detector {
    case .swim: return swim(running.count, simulation)
    case .heartbeat, .phi: break
    }
    guard running.count > 2 else { return nil }
    let fanout = min(settings.fanout, running.count - 1)
    let predicted = mean(
      nodes: running.count, fanout: fanout,
      hopDelay: oneWay(running, simulation) / settings.gossipInterval.seconds)
    return Prediction(
      name: "gossip_lag", title: "gossip lag", unit: .rounds,
      measured: lag(running, simulation),
      predicted: predicted,
      formula: "n/(n-1) ln(n / (1+f)) / f + h d, where n is the number of nodes, f is the fan-out, "
        + "d is the message delay in rounds, and h = 1 + ln(n / (1+f)) / ln(1+f) is the hop count",
      source: "logistic model of rumor spreading (Demers et al., 1987), "
        + "as in Serf's convergence curve",
      inputs: [
        "\(running.count) running nodes, fan-out \(fanout); "
          + "gossip lag is the average staleness of one node's view of another, in heartbeats"
      ],
      assumptions: [
        .init("no message is lost", simulation.settings.network.loss == 0),
        PredictionCatalog.noFaults(simulation),
        .init("the membership table fits in one message", settings.packet >= running.count),
        .init(
          "the gossip interval is much longer than the network delay",
          settings.gossipInterval.seconds > 10 * oneWay(running, simulation)),
      ],
      caveat:
        "The formula is a mean-field approximation. "
        + "Randomness, round timing and network delays matter more in a small cluster. "
        + "The measurement is a snapshot, so it fluctuates.",
      // Estimate the error by treating each running node as one independent sample, because each
      // node's heartbeat spreads through the cluster separately.
      error: 2 * (predicted / Double(running.count)).squareRoot())
  }

  /// Predicts the time from the first suspicion of a stopped member until all nodes consider it
  /// dead.
  private static func swim(_ nodes: Int, _ simulation: Simulation) -> Prediction? {
    let settings = simulation.settings.membership
    guard nodes > 2 else { return nil }
    let faults = simulation.faults.filter { DetectionPrediction.stops($0.action, simulation) }
    let times = faults.compactMap { fault in
      fault.agreement.flatMap { all in fault.firstSuspicion.map { (all - $0).seconds } }
    }
    let period = settings.swimPeriod.seconds
    let timeout = simulation.suspicionTimeout(members: nodes + 1).seconds
    return Prediction(
      name: "swim_spread", title: "time from suspected to dead", unit: .seconds,
      measured: times.isEmpty ? nil : times.reduce(0, +) / Double(times.count),
      predicted: timeout + period * spread(nodes: nodes) / 2,
      formula:
        "suspicion_mult max(1, log10 n) T + S/2, where T is the protocol period, "
        + "S = T (n-1)/n H(n-1) is the time for a rumor to reach all n nodes, "
        + "and H is the harmonic number. "
        + "The result is the time until all nodes consider the suspect dead.",
      source: "SWIM (Das et al., DSN 2002, section 4.1), "
        + "with rumors spread by pairwise contacts at exponentially distributed intervals",
      inputs: [
        "\(nodes) running nodes; a rumor reaches all of them in "
          + "\(NumberFormat.fixed(spread(nodes: nodes), 2)) protocol periods, "
          + "and each node forwards it at most \(simulation.rumorLimit(members: nodes + 1)) times",
        times.isEmpty
          ? "no node has stopped yet (press K to kill one)"
          : "mean over \(times.count) node failures",
      ],
      assumptions: [
        .init("no message is lost", simulation.settings.network.loss == 0),
        .init("Lifeguard is off, so the suspicion timeout is fixed", !settings.lifeguard),
        .init(
          "the membership settings have not changed",
          DetectionPrediction.isUnchanged(simulation)),
        .init(
          "rumors are forwarded until every node has them",
          simulation.rumorLimit(members: nodes + 1) >= 4),
      ],
      caveat:
        "The prediction is a mean over random choices of peers. "
        + "The first node to raise a suspicion may itself fail, and acks also carry rumors.")
  }

  /// Returns the expected number of protocol periods for a rumor to spread from one node to all n
  /// nodes. The model assumes that each node pings one other node per period, and that both share
  /// what they know. When k nodes know the rumor, the next one learns it after (n-1) / (2 k (n-k))
  /// periods. The result is the sum of this over k.
  static func spread(nodes: Int) -> Double {
    let n = Double(nodes)
    return (1..<nodes).reduce(0) { $0 + (n - 1) / (2 * Double($1) * (n - Double($1))) }
  }

  /// Returns the mean number of gossip rounds until a node learns of another node's heartbeat.
  ///
  /// With n nodes and a fan-out of f, the heartbeat first goes to f nodes at once. So the share s
  /// of informed nodes starts at `(1 + f) / n`, and then grows by `ds/dt = f s (1 - s)`. The mean
  /// wait is the integral of `1 - s`, which is `ln(n / (1 + f)) / f`.
  ///
  /// Network delay adds to that wait. The heartbeat travels about `1 + ln(n / (1 + f)) / ln(1 + f)`
  /// hops, and each takes `hopDelay` rounds.
  static func mean(nodes: Int, fanout: Int, hopDelay: Double) -> Double {
    let n = Double(nodes)
    let growth = log(n / min(n, Double(1 + fanout)))
    let hops = 1 + growth / log(Double(1 + fanout))
    return n / (n - 1) * growth / Double(fanout) + hops * hopDelay
  }

  /// The mean one-way delay between pairs of the given nodes, in seconds.
  static func oneWay(_ nodes: [NodeID], _ simulation: Simulation) -> Double {
    let locations = simulation.locationNames.indices
    var counts = [Int](repeating: 0, count: locations.count)
    for node in nodes { counts[simulation.host(node).location] += 1 }
    var sum = 0.0
    for from in locations {
      for to in locations {
        let others = counts[to] - (from == to ? 1 : 0)
        sum += Double(counts[from] * others) * simulation.meanDelay(from, to) / 1e9
      }
    }
    return sum / Double(max(1, nodes.count * (nodes.count - 1)))
  }

  private static func lag(_ nodes: [NodeID], _ simulation: Simulation) -> Double? {
    var sum = 0.0
    var count = 0
    for subject in nodes {
      guard let own = simulation.belief(of: subject, about: subject)?.counter else { continue }
      for observer in nodes where observer != subject {
        guard let held = simulation.belief(of: observer, about: subject)?.counter else { continue }
        sum += Double(own) - Double(held)
        count += 1
      }
    }
    return count == 0 ? nil : sum / Double(count)
  }
}
