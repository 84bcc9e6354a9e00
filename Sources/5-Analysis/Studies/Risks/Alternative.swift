import ClusterSim
import ScenarioFiles

/// A scenario's cluster as it would be if one of its assumptions were false.
struct Alternative {
  let doubt: Doubt
  let configuration: ClusterConfiguration
  var kind = Kind.described

  enum Kind {
    /// The file describes it.
    case described
    /// It is the usual other value of a setting. Such a value is meant to change pauses and lost writes,
    /// so only an outage counts as a difference.
    case usual
    case otherLeader
  }

  /// The most of a file's own doubts that are tried, since each costs as much as the scenario.
  private static let maxDoubts = 6

  /// The alternatives that the file describes, and the usual other values of its assumed settings.
  ///
  /// - Parameter failures: those whose outcome may depend on which node leads.
  static func all(
    of scenario: Scenario, _ configuration: ClusterConfiguration, failures: [Action] = []
  ) -> [Alternative] {
    let assumptions = scenario.currentAssumptions
    let described = assumptions.compactMap(\.doubt).compactMap { doubt in
      doubt.alternative(to: configuration).map { Alternative(doubt: doubt, configuration: $0) }
    }
    let usual = usualChoices(assumptions.compactMap(\.setting), configuration)
    let assumesLeader = assumptions.contains { $0.setting == Assumption.leader }
    let leaders = assumesLeader ? otherLeaders(configuration, failures) : []
    return (described.prefix(maxDoubts) + usual + leaders).filter {
      $0.configuration.keepsTargets(of: configuration)
    }
  }

  /// Another leader matters only if other failures hit it. So with the assumed leader a and the failure
  /// `kill c`, c is tried as the leader, and b is not.
  private static func otherLeaders(_ configuration: ClusterConfiguration, _ failures: [Action])
    -> [Alternative]
  {
    let group = configuration.firstGroup
    let dead = configuration.actions.filter { $0.at == .zero }.map(\.action)
    let alive = group.filter { !dead.contains(.kill(host: $0)) }
    return alive.uniqued { name in
      let node = configuration.nodes.first { $0.name == name }!
      return failures.map { $0.names(node) }
    }.filter { $0 != group[0] }.prefix(maxDoubts).map { leader in
      var changed = configuration
      changed.shards = [[leader] + group.filter { $0 != leader }]
      return Alternative(
        doubt: Doubt(assuming: "\(group[0]) leads", otherwise: "if \(leader) does"),
        configuration: changed, kind: .otherLeader)
    }
  }

  private static func usualChoices(
    _ assumed: [String], _ configuration: ClusterConfiguration
  ) -> [Alternative] {
    var all: [Alternative] = []
    func add(
      _ path: String, _ now: String, _ instead: String,
      _ change: (inout ClusterConfiguration) -> Void
    ) {
      var changed = configuration
      change(&changed)
      guard assumed.contains(path), changed != configuration else { return }
      all.append(
        Alternative(
          doubt: Doubt(assuming: now, otherwise: instead), configuration: changed, kind: .usual))
    }
    let (storage, replication) = (
      configuration.settings.storage, configuration.settings.replication
    )
    if [.leaseStore, .controllers, .sentinels].contains(replication.decider) {
      let isDedicated = replication.voterCount > 0
      add(
        "replication.voters", isDedicated ? "dedicated voters" : "voters on the data nodes",
        isDedicated ? "on the data nodes" : "with 3 dedicated ones"
      ) { try? $0.settings.set("replication.voters", to: isDedicated ? "0" : "3") }
    }
    if replication.mode == .sync, replication.minInSync == 1, storage.n > 1 {
      let isKafka = replication.decider == .controllers
      add(
        "replication.min_in_sync", isKafka ? "min.insync.replicas=1" : "non-strict mode",
        isKafka ? "with 2" : "in strict mode"
      ) { $0.settings.replication.minInSync = 2 }
    }
    let weak = [
      ("storage.read_level", storage.readLevel), ("storage.write_level", storage.writeLevel),
    ]
    .filter { assumed.contains($0) && [.one, .localOne].contains($1) }
    if let (path, level) = weak.first {
      let quorum = level == .one ? Settings.Level.quorum : .localQuorum
      add(path, level.rawValue.uppercased(), "with \(quorum.rawValue.uppercased())") {
        for (path, _) in weak { try? $0.settings.set(path, to: quorum.rawValue) }
      }
    }
    // Without listed shards, replicas are placed by rack, whichever nodes the racks have.
    if !configuration.shards.isEmpty || storage.n == configuration.nodes.count {
      add(Assumption.racks.setting, "round-robin racks", "with neighbors in one rack") {
        $0 = $0.withZones { index, nodes, zones in index * zones / nodes }
      }
    }
    return all
  }

  /// The running cluster with the alternative's settings, or nil if they can't be changed in a run.
  func continuing(_ simulation: Simulation) -> Simulation? {
    let changes = doubt.changes.map { $0.split(separator: "=", maxSplits: 1).map(String.init) }
      .filter { $0.count == 2 }.map { Action.set(path: $0[0], value: $0[1]) }
    return changes.isEmpty ? nil : try? Fork(simulation, applying: changes).simulation
  }

  /// Whether the alternative changes a count of lost writes by an order of magnitude.
  func reverses(lostWrites: Int, to other: Int) -> Bool {
    kind != .usual && max(lostWrites, other) > 10 * max(0, min(lostWrites, other))
  }
}

extension ClusterConfiguration {
  /// Whether this variant of `original` still has every host and zone that its planned actions name.
  /// Otherwise it would do better only because it is spared those actions.
  func keepsTargets(of original: ClusterConfiguration) -> Bool {
    let (before, after) = (ActionNames(of: original), ActionNames(of: self))
    let removed = Set(before.hosts + before.zones).subtracting(after.hosts + after.zones)
    return !actions.contains { step in
      step.action.text.split(separator: " ").contains { removed.contains(String($0)) }
    }
  }
}

extension Action {
  /// Whether the action names the node, its zone or its data center.
  func names(_ node: ClusterConfiguration.Node) -> Bool {
    text.split(separator: " ").dropFirst().contains {
      [node.name, node.location, node.zone].contains(String($0))
    }
  }
}

extension Doubt {
  var hasActions: Bool { changes.contains { !$0.contains("=") } }

  /// Whether the actions have each of the doubt's verbs. `kill|wipe` stands for either.
  public func concerns(_ actions: [Action]) -> Bool {
    let done = actions.map { $0.verb.rawValue[...] }
    return verbs.allSatisfy { $0.split(separator: "|").contains(where: done.contains) }
  }
}

extension Scenario {
  /// The doubts about these actions that no simulation can resolve.
  public func openDoubts(after actions: [Action]) -> [Doubt] {
    currentAssumptions.compactMap(\.doubt).filter { $0.changes.isEmpty && $0.concerns(actions) }
  }
}
