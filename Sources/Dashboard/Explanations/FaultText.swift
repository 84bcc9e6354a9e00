import ClusterSim
import Formatting

/// Describes faults by the state that they cause, such as "n1 is down", rather than by the action
/// that caused them.
enum FaultText {
  /// A clause such as "n1 and n2 are down". `faults` must be in order of importance.
  static func state(of faults: [FaultTimeline], _ simulation: Simulation) -> String {
    states(of: faults, simulation).first ?? ""
  }

  /// Returns alternative descriptions of the faults' current state, from longest to shortest. The
  /// shorter ones name only the most important faults and count the others.
  static func states(of faults: [FaultTimeline], _ simulation: Simulation) -> [String] {
    guard faults.contains(where: \.isActive) else {
      // All faults have ended. Name the most important fault, unless others ended at the same time.
      // In that case, use a general phrase.
      let healed = faults.filter { $0.endedAt == faults[0].endedAt }
        .map { ended($0.action, simulation) }.uniqued
      return healed.count > 1 ? ["the faults have ended"] : healed
    }
    var wordings: [String] = []
    var previous: [String] = []
    for count in (1...faults.count).reversed() {
      var clauses = clauses(faults.prefix(count), simulation)
      guard clauses.count <= 3, clauses.count != previous.count else { continue }
      previous = clauses
      let needsComma = clauses.count > 2 || clauses.count > 1 && clauses.joined().contains(" and ")
      // If both clauses are about the same host, name the host only once.
      if clauses.count == 2, !needsComma, let host = faults[0].host,
        clauses.allSatisfy({ $0.hasPrefix(host + " ") })
      {
        clauses[1].removeFirst(host.count + 1)
      }
      let named =
        clauses.count == 1
        ? clauses[0]
        : clauses.dropLast().joined(separator: ", ") + (needsComma ? ", and " : " and ")
          + clauses.last!
      let others = faults.count - count
      wordings.append(others == 0 ? named : "\(named), with \(counted(others, "other fault"))")
    }
    return wordings
  }

  /// Returns one clause for each kind of fault. The order follows when the faults began. Ordering
  /// by importance would reshuffle the text from one second to the next.
  private static func clauses(_ faults: ArraySlice<FaultTimeline>, _ simulation: Simulation)
    -> [String]
  {
    var (slow, down, clauses, past) = ([Action](), [String](), [String](), [String]())
    var gray: [String] = []
    let killed = faults.filter { $0.isActive && $0.action.verb == "kill" }.map(\.host)
    for fault in faults.sorted(by: { $0.number < $1.number }) {
      let action = fault.action
      switch action {
      case _ where !fault.isActive:
        let isRepeated = faults.contains {
          $0.isActive && $0.action.verb == action.verb && $0.host == fault.host
        }
        if !isRepeated { past.append(pastState(action, simulation)) }
      case .kill(let host), .wipe(let host): down.append(host)
      // If a host with a fault has since been killed, report it as down rather than as slow or in
      // gray failure.
      case .fault(_, let host, _)
      where action.record?.group == .nodes
        && simulation.hostID(named: host).map(simulation.host)?.state == .killed:
        down.append(host)
      case .fault(_, let host, _) where killed.contains(host): break
      case .outage(let location): down.append(simulation.shorteningLocations(location))
      case .fault("slow", let host, _): slow = slow.filter { $0.host != host } + [action]
      case .fault("gray", let host, _)
      where faults.count(where: { $0.isActive && $0.action.verb == "gray" }) > 1:
        gray.append(host)
      default: clauses.append(state(action))
      }
    }
    (down, gray) = (down.uniqued, gray.uniqued)
    func inHostOrder(_ names: [String]) -> String {
      list(
        names.sorted {
          simulation.hostID(named: $0)?.index ?? .max < simulation.hostID(named: $1)?.index ?? .max
        })
    }
    clauses +=
      slow.count > 1 ? ["\(inHostOrder(slow.compactMap(\.host))) are slow"] : slow.map(state)
    if !gray.isEmpty {
      clauses.append(
        "\(inHostOrder(gray)) \(plural(gray.count, "has a gray failure", "have gray failures"))")
    }
    if !down.isEmpty {
      clauses.append("\(inHostOrder(down)) \(plural(down.count, "is", "are")) down")
    }
    return (clauses + past).uniqued
  }

  /// Joins names into a phrase such as "n1", "n1 and n2", "n1, n2 and n3" or "5 servers".
  static func list(_ names: [String]) -> String {
    guard names.count <= 3 else { return "\(names.count) servers" }
    guard let last = names.last, names.count > 1 else { return names.first ?? "" }
    return names.dropLast().joined(separator: ", ") + " and " + last
  }

  private static func state(_ action: Action) -> String {
    switch action {
    case .partition: "the network is partitioned"
    case .freeze(let host): "\(host) is frozen"
    case .resize(let host, _): "\(host) is restarting"
    case .coldCache: "the caches are cold"
    case .burst(let factor, _): "traffic is \(NumberFormat.compact(factor))x normal"
    case .hotKey(let share, _): "one key gets \(NumberFormat.percent(share)) of the traffic"
    case .fault(_, let host, let amounts):
      action.record?.state?(host, amounts.first?.number ?? 0).replacing(
        "Messages", with: "messages")
        ?? "\(host) has a \(action.record?.name ?? "fault")"
    default: action.text
    }
  }

  /// Describes an ended fault in the past tense, such as "the network was partitioned".
  private static func pastState(_ action: Action, _ simulation: Simulation) -> String {
    switch action {
    case .partition: "the network was partitioned"
    case .resize(let host, _): "\(host) was restarting"
    case .coldCache: "the caches were cold"
    case .burst: "there was a traffic burst"
    case .hotKey: "one key was hot"
    case .outage(let location): "\(simulation.shorteningLocations(location)) was down"
    case .fault("slow", let host, _): "\(host) was slow"
    case .fault("gray", let host, _): "\(host) had a gray failure"
    case .fault("lossy", let host, _): "\(host) was dropping messages"
    case .fault(_, let host, _): "\(host) was faulty"
    default: "\(action.host ?? "a server") was down"
    }
  }

  private static func ended(_ action: Action, _ simulation: Simulation) -> String {
    switch action {
    case .partition: "the partition has healed"
    case .resize(let host, _): "\(host) was resized and restarted"
    case .coldCache: "the caches have refilled"
    case .burst: "the burst is over"
    case .hotKey: "the hot key has cooled down"
    case .outage(let location): "\(simulation.shorteningLocations(location)) is back"
    case .fault("slow", let host, _): "\(host) is no longer slow"
    case .fault("gray", let host, _): "\(host)'s gray failure has ended"
    case .fault("lossy", let host, _): "\(host) no longer drops messages"
    case .fault(_, let host, _): "\(host)'s fault has ended"
    default: "\(action.host ?? "the server") is back"
    }
  }
}

extension [String] {
  fileprivate var uniqued: [String] {
    var seen = Set<String>()
    return filter { seen.insert($0).inserted }
  }
}

extension Simulation {
  /// The active fault that replaced this one, or else the fault itself. A burst that a new burst has
  /// replaced must not be described as over.
  func continuation(of fault: FaultTimeline) -> FaultTimeline {
    activeFaultTimelines.first {
      $0.at == fault.endedAt && $0.action.verb == fault.action.verb && $0.host == fault.host
    } ?? fault
  }
}

extension FaultTimeline {
  /// The name of the one host that the fault or restart affects, if there is one.
  var host: String? { if case .resize(let host, _) = action { host } else { action.host } }
}

extension String {
  /// The string with its first letter capitalized and the rest unchanged.
  var capitalizedFirst: String { prefix(1).uppercased() + dropFirst() }
}
