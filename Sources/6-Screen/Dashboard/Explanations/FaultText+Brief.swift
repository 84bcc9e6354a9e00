import ClusterSim
import Formatting

extension FaultText {
  /// Names several active faults in few words, such as `Partition, n1 gray, n2 down`.
  static func brief(_ faults: [FaultTimeline]) -> String {
    var states: [(host: String, word: String)] = []
    var others: [String] = []
    for fault in faults {
      switch fault.action {
      case .kill(let host), .wipe(let host): states.append((host, "down"))
      case .freeze(let host): states.append((host, "frozen"))
      case .fault(let kind, let host, _): states.append((host, kind.adjective))
      case .outage: others.append("outage")
      case .resize: others.append("restart")
      case .coldCache: others.append("cache flush")
      default: others += [fault.action.record.name].compactMap { $0 }
      }
    }
    func state(of host: String) -> String {
      let words = states.filter { $0.host == host }.map(\.word).uniqued
      // A host's other faults don't matter while it is stopped.
      let stop = faults.last { $0.action.stopsHost && $0.host == host }
      return stop.map { $0.action.isCrash ? "down" : "frozen" } ?? words.listed
    }
    let hosts = states.map(\.host).uniqued.sorted { ($0.count, $0) < ($1.count, $1) }
    let groups = hosts.map(state).uniqued.map { word in
      let alike = hosts.filter { state(of: $0) == word }
      return (alike.count <= 2 ? alike.listed : counted(alike.count, "server")) + " " + word
    }
    let hasList = hosts.count > groups.count || states.count > hosts.count
    let all = (others.uniqued + groups).joined(separator: hasList ? "; " : ", ")
    return others.isEmpty ? all : all.capitalizedFirst
  }
}

extension Simulation {
  /// A sentence that names the active faults with which another cluster begins too, and a space.
  /// Empty if there are none.
  public func faultsCarriedOver(to next: ClusterConfiguration) -> String {
    let verbs = next.actions.filter { $0.at == .zero }.map(\.action.verb)
    let faults = activeFaultTimelines.filter { verbs.contains($0.action.verb) }
    return faults.isEmpty ? "" : "Carried over: \(FaultText.brief(faults).lowercasedFirst). "
  }
}
