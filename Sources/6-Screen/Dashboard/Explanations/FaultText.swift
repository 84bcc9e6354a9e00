import ClusterSim
import Formatting

/// Describes faults by the state that they cause, such as "n1 is down", rather than by the action
/// that caused them.
enum FaultText {
  /// One statement about the cluster, such as "n1 and n2" and "are down".
  private struct Clause: Hashable {
    let subject: String
    let predicate: String
    /// Whether the subject starts with a host's name, which must not be capitalized.
    private var startsWithHost = false
    /// Whether the subject joins several names with "and".
    private(set) var isList = false

    init(_ subject: String, _ predicate: String) {
      (self.subject, self.predicate) = (subject, predicate)
    }

    init(host subject: String, _ predicate: String) {
      self.init(subject, predicate)
      startsWithHost = true
    }

    /// A clause about servers and whole data centers, with the predicate for one or for several.
    init(hosts: [String], locations: [String] = [], _ one: String, _ several: String) {
      let count = hosts.count + locations.count
      func part(_ names: [String], _ noun: String) -> [String] {
        count > maxNames && names.count > 1 ? [counted(names.count, noun)] : names
      }
      // Beside a server's name, a data center's would read like another server.
      let places = part(locations, "data center").map {
        !hosts.isEmpty ? "all of " + $0 : count == 1 ? FaultText.subject(location: $0) : $0
      }
      let parts = part(hosts, "server") + places
      self.init(list(parts, of: "server"), count == 1 ? one : several)
      (startsWithHost, isList) = (!hosts.isEmpty, parts.count > 1)
    }

    func text(capitalized: Bool = false) -> String {
      (capitalized && !startsWithHost ? subject.capitalizedFirst : subject) + " " + predicate
    }
  }

  /// A clause about active faults, such as "n1 and n2 are down".
  static func state(of faults: [FaultTimeline], _ simulation: Simulation, capitalized: Bool = false)
    -> String
  {
    canName(faults, simulation)
      ? join(clauses(faults, simulation), capitalized: capitalized)
      : "\(faults.count) faults are active"
  }

  /// Whether one sentence has room for all of these faults.
  static func canName(_ faults: [FaultTimeline], _ simulation: Simulation) -> Bool {
    clauses(faults, simulation).count <= 3
  }

  private static func join(_ clauses: [Clause], capitalized: Bool) -> String {
    let texts = clauses.uniqued(by: \.subject).enumerated().map { index, first in
      let others = clauses.filter { $0.subject == first.subject }.dropFirst()
      return ([first.text(capitalized: capitalized && index == 0)] + others.map(\.predicate)).listed
    }
    guard texts.count > 1 else { return texts.first ?? "" }
    // A subject that is itself a list needs a comma to set it apart.
    let needsComma = clauses.count > 2 || clauses.contains(where: \.isList)
    return texts.dropLast().joined(separator: ", ") + (needsComma ? ", and " : " and ") + texts
      .last!
  }

  /// Returns one clause for each kind of fault. The order follows when the faults began. Ordering
  /// by importance would reshuffle the text from one second to the next.
  private static func clauses(_ faults: [FaultTimeline], _ simulation: Simulation)
    -> [Clause]
  {
    var clauses: [Clause] = []
    var (down, gray, locations, slow) = ([String](), [String](), [String](), [Action]())
    var (frozen, lossy) = ([String](), [Action]())
    let active = faults.filter(\.isActive)
    let stopped = active.filter(\.action.stopsHost).map(\.host)
    func isInOutage(_ name: String) -> Bool {
      guard let id = simulation.hostID(named: name) else { return false }
      let location = simulation.locationNames[simulation.host(id).location]
      return active.contains { $0.action == .outage(location: location) }
    }
    for fault in active.sorted(by: { $0.number < $1.number }) {
      let action = fault.action
      switch action {
      case _ where fault.host.map(isInOutage) == true: break
      case .kill(let host), .wipe(let host): down.append(host)
      case .freeze(let host): frozen.append(host)
      // If a host with a fault has since been killed, report it as down rather than as slow or in
      // gray failure.
      case .fault(_, let host, _)
      where action.record.group == .nodes && simulation.host(named: host)?.state == .killed:
        down.append(host)
      case .fault(_, let host, _) where stopped.contains(host): break
      case .outage(let location): locations.append(simulation.shorteningLocations(location))
      case .fault(.slow, let host, _): slow = slow.filter { $0.host != host } + [action]
      case .fault(.lossy, _, _) where active.count(where: { $0.action.degradation == .lossy }) > 1:
        lossy.append(action)
      case .fault(.gray, let host, _)
      where active.count(where: { $0.action.degradation == .gray }) > 1:
        gray.append(host)
      // A query reads many keys, and the share is only that of the other requests.
      case .hotKey where simulation.settings.workload.queryShare > 0:
        clauses.append(Clause("one key", "is hot"))
      default: clauses.append(state(action))
      }
    }
    func inOrder(_ names: [String]) -> [String] {
      names.uniqued.sorted {
        simulation.hostID(named: $0)?.index ?? .max < simulation.hostID(named: $1)?.index ?? .max
      }
    }
    if slow.count > 1 {
      clauses.append(Clause(hosts: inOrder(slow.compactMap(\.host)), "is slow", "are slow"))
    } else {
      clauses += slow.map(state)
    }
    if lossy.uniqued(by: \.host).count > 1 {
      clauses.append(
        Clause(hosts: inOrder(lossy.compactMap(\.host)), "loses messages", "lose messages"))
    } else {
      clauses += lossy.suffix(1).map(state)
    }
    if !gray.isEmpty {
      clauses.append(Clause(hosts: inOrder(gray), "has a gray failure", "have gray failures"))
    }
    if !frozen.isEmpty { clauses.append(Clause(hosts: inOrder(frozen), "is frozen", "are frozen")) }
    if !down.isEmpty || !locations.isEmpty {
      clauses.append(
        Clause(hosts: inOrder(down), locations: locations.uniqued, "is down", "are down"))
    }
    return clauses.uniqued
  }

  /// A data center as the subject of a sentence, where a name such as "a" would read like a word.
  static func subject(location name: String) -> String {
    name.count == 1 || name == "here" ? "data center " + name : name
  }

  /// The largest number of names that a phrase lists.
  static let maxNames = 3

  /// Joins names into a phrase such as "n1", "n1 and n2" or "n1, n2 and n3". More names are counted
  /// with `noun`, as in "5 servers".
  static func list(_ names: [String], of noun: String) -> String {
    names.count <= maxNames ? names.listed : counted(names.count, noun)
  }

  private static func state(_ action: Action) -> Clause {
    switch action {
    case .partition: return Clause("the network", "is partitioned")
    case .resize(let host, _): return Clause(host: host, "is restarting")
    // The popular keys are back at once, so the hit ratio may have recovered long before the end.
    case .coldCache: return Clause("the caches", "were emptied")
    case .burst(let factor, _):
      return Clause("traffic", "is \(NumberFormat.compact(factor))x normal")
    case .hotKey(let share, _):
      // The key keeps its usual share of the other requests, so it can get far more than this.
      return Clause("\(NumberFormat.percent(share)) of the traffic", "is diverted to one key")
    case .fault(let kind, let host, let amounts):
      let state = kind.words(host: host, amounts: amounts).state
      return Clause(host: state.subject, state.predicate)
    default: return Clause(action.text, "is in effect")
    }
  }
}

extension FaultTimeline {
  /// The name of the one host that the fault or restart affects, if there is one.
  var host: String? { if case .resize(let host, _) = action { host } else { action.host } }
}
