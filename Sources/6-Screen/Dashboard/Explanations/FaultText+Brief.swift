import ClusterSim
import Formatting

extension FaultText {
  /// Names several faults in few words, such as `partition, earlier burst, n1 gray, n2 down`.
  ///
  /// - Parameter end: The end of the period that is described, if that is past.
  static func brief(_ faults: [FaultTimeline], capitalized: Bool = false, until end: Instant? = nil)
    -> String
  {
    var states: [(host: String, word: String)] = []
    var others: [String] = []
    for fault in faults {
      switch fault.action {
      case .kill(let host), .wipe(let host):
        states.append((host, fault.isActive ? "down" : "was down"))
      case .freeze(let host): states.append((host, fault.isActive ? "frozen" : "was frozen"))
      case .fault(let verb, let host, _) where fault.action.degradation != nil:
        states.append((host, fault.isActive ? verb : "was " + verb))
      case .fault("skew", let host, _):
        states.append((host, fault.isActive ? "skewed" : "was skewed"))
      case .fault("delay", let host, _):
        states.append((host, fault.isActive ? "delayed" : "was delayed"))
      default:
        let name: String? =
          switch fault.action {
          case .outage: "outage"
          case .resize: "restart"
          case .coldCache: "cache flush"
          default: fault.action.record?.name
          }
        if let name {
          others.append(fault.isActive || fault.endedAt == end ? name : "earlier " + name)
        }
      }
    }
    func state(of host: String) -> String {
      let words = states.filter { $0.host == host }.map(\.word).uniqued
      return ["down", "frozen"].first(where: words.contains) ?? words.listed
    }
    let hosts = states.map(\.host).uniqued.sorted { ($0.count, $0) < ($1.count, $1) }
    let groups = hosts.map(state).uniqued.map { word in
      let alike = hosts.filter { state(of: $0) == word }
      let subject = alike.count <= 2 ? alike.listed : counted(alike.count, "server")
      return subject + " " + (alike.count > 1 ? word.replacing("was ", with: "were ") : word)
    }
    let separator = groups.contains { $0.contains(" and ") } ? "; " : ", "
    let all = (others.uniqued + groups).joined(separator: separator)
    return capitalized && !others.isEmpty ? all.capitalizedFirst : all
  }
}
