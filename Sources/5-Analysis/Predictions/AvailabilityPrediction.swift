import ClusterSim
import Consistency
import Formatting

/// Predicts read and write availability using the binomial distribution.
enum AvailabilityPrediction {
  static func of(_ simulation: Simulation) -> [Prediction] {
    let storage = simulation.settings.storage
    let steadyPeriod = simulation.steadyPeriod
    return [
      predict(
        simulation, "available_reads", "read availability", storage.readLevel, storage.r,
        steadyPeriod.readsOK, of: steadyPeriod.reads),
      predict(
        simulation, "available_writes", "write availability", storage.writeLevel, storage.w,
        steadyPeriod.writesOK, of: steadyPeriod.writes),
    ]
  }

  private static func predict(
    _ simulation: Simulation, _ name: String, _ title: String, _ level: Settings.Level,
    _ count: Int,
    _ ok: Int, of ended: Int
  ) -> Prediction {
    let settings = simulation.settings
    let members = simulation.storageNodes.map { simulation.host($0) }.filter {
      $0.ringRole == .member || $0.ringRole == .leaving
    }
    let up = members.count { $0.state == .up && !$0.gray }
    let share = members.isEmpty ? 0 : Double(up) / Double(members.count)
    let n = min(settings.storage.n, members.count)
    let needed = needed(settings, level, count)
    let predicted =
      needed.map { QuorumAvailability.binomial($0, of: n, up: share) }
      ?? byLocation(simulation, level, members)
    var inputs = [
      "\(NumberFormat.count(ok)) of \(NumberFormat.count(ended)) succeeded, "
        + PredictionCatalog.since(simulation),
      "\(up) of \(members.count) nodes are up: p = \(NumberFormat.percent(share, decimals: 1))",
    ]
    if let needed {
      let exact = QuorumAvailability.hypergeometric(
        needed, of: n, up: up, among: members.count)
      inputs.append(
        "availability with exactly \(up) of \(members.count) nodes up (hypergeometric): "
          + "\(NumberFormat.percent(exact, decimals: 2))")
    }
    return Prediction(
      name: name, title: title, unit: .share,
      measured: ended == 0 ? nil : Double(ok) / Double(ended), predicted: predicted,
      formula: needed == nil && predicted != nil
        ? "A location has a quorum with probability sum(k = n/2+1..n) C(n,k) p^k (1-p)^(n-k), "
          + "where n is the location's replica count and p is the share of its nodes that are up. "
          + "Availability is the product over all locations that need a quorum."
        : "sum(k = \(needed.map(String.init) ?? "R")..N) C(N,k) p^k (1-p)^(N-k), "
          + "where N is the replication factor and p is the probability that a node is up",
      source: "binomial model of quorum availability (Naor and Wool, 1998)",
      inputs: inputs,
      assumptions: [
        .init(
          "the number of dead nodes is random (if it is known, use the hypergeometric value)",
          up == members.count),
        .init(
          "nodes fail independently, with the same probability",
          failuresAreIndependent(simulation, members, up)),
        .init(
          "every client can reach every running node", isFullyConnected(simulation, members)),
        .init(
          "strict quorum", settings.storage.quorum == .strict || up == members.count),
        .init("there is no cache", !settings.cache.enabled || name == "available_writes"),
        .init("clients have stopped using dead servers", clientsAvoidDeadNodes(simulation)),
      ]
        + rejectionAssumptions(simulation),
      caveat:
        "The formulas assume random failures, but here specific nodes are down. They also weight "
        + "all keys equally, although popular keys get more requests. The measurement also "
        + "counts a request as failed if it times out or is rejected by a full queue.")
  }

  /// The prediction's assumptions about the web tier, which may reject a request before the request
  /// reaches the database.
  private static func rejectionAssumptions(_ simulation: Simulation) -> [Prediction.Assumption] {
    guard simulation.hasWebTier else { return [] }
    let overloaded = simulation.metrics.total.failures(.overloaded)
    return [.init("no request is rejected before it reaches the database", overloaded == 0)]
  }

  /// Predicts the availability of a location-aware consistency level. Such a level needs a majority
  /// of the replicas either in the client's own location or in every location.
  private static func byLocation(
    _ simulation: Simulation, _ level: Settings.Level, _ members: [HostView]
  ) -> Double? {
    guard simulation.settings.storage.engine == .leaderless else { return nil }
    let up = simulation.locationNames.indices.map { location in
      let here = members.filter { $0.location == location }
      let running = here.count { $0.state == .up && !$0.gray }
      return here.isEmpty ? 0 : Double(running) / Double(here.count)
    }
    return simulation.levelAvailability(level, up: up) {
      QuorumAvailability.binomial($0, of: $1, up: $2)
    }
  }

  /// Returns how many replicas must be up for a request to succeed. Returns nil if that is not a
  /// fixed number, or if the binomial model does not apply to the engine.
  private static func needed(_ settings: Settings, _ level: Settings.Level, _ count: Int) -> Int? {
    guard let engine = settings.storage.engine.record else {
      return level.requiredReplies(n: settings.storage.n, count: count)
    }
    return engine.needed(of: settings.storage.n)
  }

  /// Whether the prediction may assume that a key's replicas fail independently. It may if all
  /// nodes are up, or if the replicas are a random sample of the nodes. Replicas that are
  /// deliberately spread across locations are not a random sample.
  private static func failuresAreIndependent(
    _ simulation: Simulation, _ members: [HostView], _ up: Int
  ) -> Bool {
    up == members.count || simulation.settings.ring.spread == .none
  }

  private static func isFullyConnected(_ simulation: Simulation, _ members: [HostView]) -> Bool {
    let running = members.filter { $0.state == .up && !$0.gray }
    return simulation.locationNames.indices.allSatisfy { location in
      running.allSatisfy {
        simulation.side(ofLocation: location).contains($0.id)
          && simulation.reachable(running[0].id, $0.id)
      }
    }
  }

  private static func clientsAvoidDeadNodes(_ simulation: Simulation) -> Bool {
    simulation.storageNodes.allSatisfy { node in
      simulation.host(node).state == .up
        || simulation.locationNames.indices.allSatisfy {
          !simulation.clientsUse(node, location: $0)
        }
    }
  }
}
