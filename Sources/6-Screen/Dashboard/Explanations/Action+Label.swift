import ClusterSim
import Dials
import Formatting

// Names an action, and the key that triggers it.
extension Action {
  /// The keyboard shortcut for the action, or `x` (the fault menu) if it has none of its own.
  var shortcut: String {
    switch self {
    case .restart: return "K"
    case .add: return "A"
    case .remove: return "D"
    case .resize: return ">"
    case .ramp: return ")"
    case .heal, .recover, .thaw: return "U"
    case .set(let path, _):
      return ["storage.r", "storage.w", "replication.fencing"].contains(path) ? "a" : ","
    default: return record.key.map { "\($0)" } ?? "x"
    }
  }

  func styledLabel(_ simulation: Simulation) -> Phrase {
    switch self {
    case .partition(let shape): return .strong("partition ") + shape.label(simulation)
    case .restart(let host): return .strong("restart \(host)")
    case .heal(let number):
      let fault = simulation.faults.first { $0.number == number }
      switch fault?.action {
      case .burst?: return .strong("end the burst")
      case .hotKey?: return .strong("end hot-key load")
      case .coldCache?: return .strong("refill the caches")
      case .outage?: return .strong("end the outage")
      case .partition?:
        let remains = simulation.activeFaultTimelines.contains {
          $0.action.isPartition && $0.at < fault?.endedAt ?? .zero
        }
        return .strong(remains ? "heal a partition" : "heal the partition")
      case let healed: return .strong(healed?.host.map { "heal \($0)" } ?? "heal")
      }
    case .recover(let host): return .strong("heal \(host)")
    case .fault(let kind, let host, let amounts):
      return .strong(kind.words(host: host, amounts: amounts).label)
    case .burst(let factor, _):
      return .strong("burst x\(NumberFormat.compact(factor))")
    case .hotKey: return .strong("hot key")
    case .coldCache: return .strong("empty the caches")
    case .join(let node, _, _, let position):
      // Nobody reads a 64-bit token.
      let shown = simulation.settings.ringScale.size == nil ? nil : position
      return .strong("add \(node)" + (shown.map { " at \($0)" } ?? ""))
    case .decommission(let node): return .strong("remove \(node)")
    case .add(let kind, let count, let location):
      let machines = kind.phrase(count: count, simulation.settings)
      return .strong("add " + machines + (location.map { " in \($0)" } ?? ""))
    case .ramp(let rate, _): return .strong("traffic to \(NumberFormat.rate(rate))")
    case .resize(let host, let size): return .strong("resize \(host) to \(size.rawValue)")
    case .set(let path, let value)
    where QuorumField.allCases.contains { $0.path == path } && Int(value) != nil:
      return .strong("\(path.suffix(1).uppercased())=\(value)")
    case .set("replication.fencing", let value):
      return .strong("fencing \(value == "true" ? "on" : "off")")
    case .set("storage.anti_entropy", let value):
      return .strong("anti-entropy \(value == "true" ? "on" : "off")")
    case .set(let path, let value):
      return .strong("\(path) = \(value.hasSuffix(".0") ? value.dropLast(2) : value[...])")
    case .tier: return .strong(record.name)
    case .outage(let location):
      return .strong("outage in \(simulation.shorteningLocations(location))")
    case .moveShard: return .strong("move a shard")
    case .splitShard: return .strong("split a shard")
    case .split(let key, let replicas):
      return .strong("split \(key) into \(counted(replicas, "key"))")
    case .transfer(let node, _): return .strong("\(node) becomes leader")
    case .promote(let node, _): return .strong("\(node) becomes the primary")
    default: return .strong(text)
    }
  }

  /// A word or two that replaces the label in narrow panels.
  var shortLabel: String {
    switch self {
    case .coldCache: "cold caches"
    case .hotKey: "hot key"
    case .ramp: "traffic"
    case .join(let node, _, _, _): "add \(node)"
    case .decommission(let host), .remove(let host): "remove \(host)"
    case .moveShard: "shard move"
    case .splitShard: "shard split"
    case .kill(let host), .freeze(let host): "\(verb) \(host)"
    case .fault(_, let host, _) where degradation != nil:
      "\(verb) " + (host.contains(" ") ? "servers" : host)
    case .fault: record.name
    case .set(let path, let value):
      // A word such as `sync` tells which setting it belongs to, but a number doesn't.
      (["true": "on", "false": "off"][value] ?? (value.first?.isLetter == true ? nil : value))
        .map { "\(path.split(separator: ".").last!) \($0)" } ?? value
    default: verb.rawValue
    }
  }

  /// A short name that can follow "with" or "without".
  func noun(_ simulation: Simulation) -> String {
    switch self {
    case .partition: "the partition"
    case .hotKey: "the hot key"
    case .fault(_, let host, _): "\(verb) \(host)"
    case .outage: "the outage"
    case .promote(let node, _), .transfer(let node, _): "the promotion of \(node)"
    case .coldCache: "cold caches"
    case .moveShard: "the shard move"
    case .splitShard: "the shard split"
    case .join(let node, _, _, _): "adding \(node)"
    case .decommission(let node), .remove(let node): "removing \(node)"
    case .add(let kind, let count, _): "adding " + kind.phrase(count: count, simulation.settings)
    default: label(simulation)
    }
  }

  /// The action's label in the dashboard's list of actions.
  public func label(_ simulation: Simulation) -> String { styledLabel(simulation).text }
}
