import ClusterSim
import Formatting
import ScenarioFiles

// The changes that cost no money. Settings that stand for hardware, such as workers, service times
// and cache capacity, are not among them.
extension Change {
  /// Ends each of the latest active faults, and all of them together.
  static func repairs(of simulation: Simulation) -> [Change] {
    let single = simulation.faults.filter(\.isActive).compactMap { fault -> Change? in
      let heal = [Action.heal(fault: fault.number)]
      switch fault.action {
      // These are traffic that the system has to carry.
      case .burst, .hotKey, .coldCache: return nil
      case .kill(let host), .wipe(let host):
        return Change(kind: .repair, actions: [.restart(host: host)], title: "Restart \(host)")
      case .partition: return Change(kind: .repair, actions: heal, title: "Heal the partition")
      case .outage(let location):
        return Change(kind: .repair, actions: heal, title: "Bring \(location) back")
      case let action:
        return Change(kind: .repair, actions: heal, title: "Repair \(action.host ?? action.text)")
      }
    }
    guard single.count > 1 else { return single }
    let all = Change(
      kind: .repair, actions: single.flatMap(\.actions), title: "Repair all \(single.count) faults")
    return single.suffix(3) + [all]
  }

  /// The ways to keep requests away from a server that is slow, without repairing it.
  static func workarounds(in simulation: Simulation) -> [Change] {
    let (machines, settings) = (simulation.machines, simulation.settings)
    let slow = machines.filter { $0.phase == .serving && simulation.host($0.id).slowFactor > 1 }
    func setting(_ title: String, _ path: String, _ value: String) -> [Change] {
      guard let setting = SettingCatalog.find(path), setting.text(in: settings) != value else {
        return []
      }
      return [Change(kind: .setting, actions: [.set(path: path, value: value)], title: title)]
    }
    return slow.suffix(3).flatMap { machine -> [Change] in
      guard machine.tier == .database else {
        guard machines.count(where: { $0.tier == machine.tier }) > 1 else { return [] }
        let removal = Change(
          kind: .repair, actions: [.remove(host: machine.name)], title: "Remove \(machine.name)")
        guard machine.tier == .web else { return [removal] }
        return [removal]
          + setting("Balance by least connections", "path.balancer.policy", "least-connections")
      }
      if settings.storage.engine == .leaderless {
        return setting("Send reads to all replicas", "storage.read_targets", "all")
      }
      let successors = simulation.replicaGroups.filter { $0.contains { $0.host == machine.id } }
        .joined().filter { server in server.isRunning && !slow.contains { $0.id == server.host } }
      guard simulation.leaders.contains(machine.id), let successor = successors.first else {
        return []
      }
      let name = simulation.host(successor.host).name
      let action: Action =
        settings.storage.engine == .raft
        ? .transfer(node: name, group: nil) : .promote(node: name, group: nil)
      return [Change(kind: .repair, actions: [action], title: "Let \(name) take over")]
    }.uniqued(by: \.title)
  }

  /// The settings that could relieve `bottleneck`.
  static func settings(against bottleneck: Bottleneck?, in simulation: Simulation) -> [Change] {
    let settings = simulation.settings
    var changes: [Change] = []
    // Offers a change unless it has been made already, or would have no effect on this cluster.
    func offer(_ title: String, _ values: KeyValuePairs<String, String>, risk: Catch.Risk? = nil) {
      var changed = settings
      for (path, value) in values {
        guard let setting = SettingCatalog.find(path), (try? changed.set(path, to: value)) != nil,
          setting.get(changed) != setting.get(settings), setting.ignored(in: changed) == nil
        else { return }
      }
      changes.append(
        Change(
          kind: .setting, actions: values.map { .set(path: $0, value: $1) }, title: title,
          risks: risk.map { [$0] } ?? []))
    }

    if settings.client.retries > 0, bottleneck != .distance {
      if settings.client.retryBudget > 0.1 {
        offer("Set a retry budget of 10%", ["client.retry_budget": "0.1"])
      }
      offer("Stop retrying", ["client.retries": "0"], risk: .noRetries)
    }
    guard [nil, .distance, .tier(.database)].contains(bottleneck) else { return changes }
    let storage = settings.storage
    switch storage.engine {
    case .primaryReplica where storage.n > 1:
      offer("Read from replicas", ["replication.reads": "any"], risk: .staleReads)
      if bottleneck == .distance {
        offer("Replicate asynchronously", ["replication.mode": "async"], risk: .lostWrites)
      }
    case .raft:
      if settings.raft.reads == .log { offer("Keep reads out of the log", ["raft.reads": "index"]) }
      offer("Read under the leader's lease", ["raft.reads": "lease"], risk: .clocks)
    case .leaderless:
      if bottleneck == .distance {
        offer(
          "Use local quorums",
          ["storage.read_level": "local_quorum", "storage.write_level": "local_quorum"],
          risk: .staleReads)
        offer("Read from a local quorum", ["storage.read_level": "local_quorum"], risk: .staleReads)
        offer("Write to a local quorum", ["storage.write_level": "local_quorum"], risk: .staleReads)
      } else if storage.r < storage.n {
        offer(
          "Send reads to only \(counted(storage.r, "replica"))", ["storage.read_targets": "quorum"],
          risk: .slowReplica)
      }
      if storage.usesNumericQuorum {
        offer("Lower R from \(storage.r) to 1", ["storage.r": "1"], risk: .staleReads)
      }
    default: break
    }
    if settings.cache.enabled {
      let ttl = SimDuration.seconds(max(1, (settings.cache.ttl.seconds * 10).rounded()))
      offer("Raise the cache TTL to \(ttl)", ["cache.ttl": "\(ttl)"], risk: .staleReads)
      offer("Coalesce cache misses", ["cache.coalesce": "true"])
    }
    return changes
  }
}
