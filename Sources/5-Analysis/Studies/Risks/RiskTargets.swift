import ClusterSim
import ScenarioFiles

/// Lists the possible targets for a fault in a cluster: its hosts, its locations and the ways to
/// partition its network.
struct RiskTargets {
  private let simulation: Simulation
  private let names: ActionNames
  /// `nodes` names the running storage nodes. `hosts` names all running servers, including the
  /// storage nodes.
  private var nodes: [String] = []
  private var hosts: [String] = []
  private let zones: [String]

  init(_ simulation: Simulation, nodesPerLocation: Int) {
    self.simulation = simulation
    names = ActionNames(of: simulation)
    zones = Array(simulation.zoneNames.prefix(nodesPerLocation == .max ? .max : 6))
    // When only some nodes are tried, include both leaders and followers, because their failures
    // have different effects.
    let leaders = nodesPerLocation == .max ? [] : simulation.leaders
    var counts = simulation.locationNames.map { _ in [0, 0] }
    for host in simulation.everyServer.map(simulation.host) where host.state == .up {
      if host.kind == .storage {
        let role = leaders.contains(host.id) ? 0 : 1
        counts[host.location][role] += 1
        guard counts[host.location][role] <= nodesPerLocation else { continue }
        nodes.append(host.name)
      }
      hosts.append(host.name)
    }
  }

  /// Returns the failures to test for this kind of fault: one for each possible target, each with
  /// the default severity.
  func risks(of record: FaultDefinition) -> [Risk] {
    let amount = record.choices.isEmpty ? "" : record.choices[record.defaultChoice]
    // A voter stores no data and serves no requests, so no fault can do more to it than `kill`.
    let skipped = record.verb == .kill ? [] : simulation.configuration.voters.map(\.name)
    return targets(of: record).filter { !skipped.contains($0.words) }.compactMap { target in
      let text = [record.verb.rawValue, target.words, amount].filter { !$0.isEmpty }
        .joined(separator: " ")
      return (try? ActionGrammar.parse(text, names: names)).map {
        Risk(target: target.name, action: $0)
      }
    }
  }

  /// Each primary, cut off from its peers while its clients go on writing to it.
  var deposedPrimaries: [Risk] {
    guard simulation.settings.storage.engine == .primaryReplica else { return [] }
    let primaries = simulation.leaders.map { simulation.host($0).name }
    return nodes.filter(primaries.contains).map { node in
      let action = Action.partition(.peers(node: node))
      return Risk(target: node, action: action)
    }
  }

  /// Each primary, restarted without its data, if its replicas would then copy it.
  var emptyPrimaries: [Risk] {
    guard simulation.settings.replication.keepsEmptyPrimary else { return [] }
    return deposedPrimaries.map { deposed in
      let (node, action) = (deposed.target, Action.wipe(host: deposed.target))
      return Risk(target: node, action: action, simultaneous: [.restart(host: node)])
    }
  }

  /// Returns the possible targets of the fault. `name` is shown to the user, and `words` is the
  /// target as typed in an action.
  private func targets(of record: FaultDefinition) -> [(name: String, words: String)] {
    let locations = simulation.locationNames
    switch record.target {
    case .host: return hosts.map { ($0, $0) }
    case .node: return nodes.map { ($0, $0) }
    case .location: return (locations + (record.verb == .outage ? zones : [])).map { ($0, $0) }
    case .partition:
      // If there are only two locations, list just one. Isolating either location causes the same
      // network partition.
      let partitions: [PartitionShape] =
        locations.count > 1
        ? locations.dropFirst(locations.count == 2 ? 1 : 0).map { .dataCenter(location: $0) }
        : [.majorityMinority]
      let present = simulation.activeFaultTimelines.map(\.action)
      return partitions.filter { !present.contains(.partition($0)) }.map { partition in
        let sides = partition.labels(simulation.storageNodes.count, locations).sides
        return (sides.joined(separator: " ╱ "), partition.text)
      }
    case .newNode:
      let name = ActionGrammar.completions(for: "\(record.verb) ", names: names).first?.text
      return name.map { [("", $0)] } ?? []
    case .key: return [(simulation.keyName(0), simulation.keyName(0))]
    case .noTarget: return [("", "")]
    }
  }
}
