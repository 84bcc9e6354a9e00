import ClusterSim
import ScenarioFiles

/// Draws actions from `FaultCatalog` by filling in the placeholders of their syntax.
///
/// Each seed switches most verbs off and weights the rest, so that two rare actions often meet in one
/// run (Groce et al., "Swarm Testing", ISSTA 2012).
package struct RandomActions {
  private var stream: RandomStream
  /// The verbs that this seed uses, each repeated according to its weight.
  private var verbs: [FaultDefinition] = []
  /// The last node that an action targeted. The next action is more likely to target it too.
  private var lastNode: String?
  /// The key of the action that is being drawn, whose replicas it may name.
  private var lastKey = ""
  /// The kinds of machines that `add` draws from, or nil for all.
  private var kinds: [MachineKind]?

  /// - Parameter isAllowed: whether an action of this kind may be drawn at all.
  package init(seed: UInt64, isAllowed: (FaultDefinition) -> Bool = { _ in true }) {
    stream = RandomStream(seed: seed, purpose: 98)
    let allowed = FaultCatalog.all.filter(isAllowed)
    for record in allowed {
      // These verbs stand for many different actions each.
      let isBroad =
        record.target == .partition || record.syntax.contains("KIND")
        || [.set, .remove, .kill].contains(record.verb)
      guard stream.chance(isBroad ? 2 : 1, 3) else { continue }
      verbs += repeatElement(record, count: stream.pick([1, 2, 6]) * (isBroad ? 3 : 1))
    }
    let undoing = verbs.compactMap(\.undo).filter { _ in stream.chance(1, 2) }
    verbs += undoing.compactMap { verb in allowed.first { $0.verb == verb } }
    if verbs.isEmpty { verbs = allowed }
  }

  /// Makes about half of the actions use one of these verbs, and adds only machines of these kinds.
  mutating func favor(_ favored: [Verb], kinds: [MachineKind]) {
    self.kinds = kinds
    let weight = max(1, verbs.count / max(1, favored.count))
    for verb in favored {
      verbs += repeatElement(verb.record, count: weight)
    }
  }

  /// Returns an action that is well formed. The cluster may still reject it.
  package mutating func next(for simulation: Simulation) -> Action {
    let names = ActionNames(of: simulation)
    while true {
      let record = stream.pick(verbs)
      let text = ([record.verb.rawValue] + arguments(of: record, simulation, names)).joined(
        separator: " ")
      if let action = try? ActionGrammar.parse(text, names: names) { return action }
    }
  }

  private mutating func arguments(
    of record: FaultDefinition, _ simulation: Simulation, _ names: ActionNames
  ) -> [String] {
    if record.target == .partition {
      let form = stream.pick(PartitionShape.forms())
      let several = form.takesSeveral ? " " + stream.pick(names.nodes) : ""
      let forms = PartitionShape.forms(
        node: node(simulation, names) + several, location: stream.pick(names.locations))
      return forms.filter { $0.word == form.word }.map(\.shape.text)
    }
    var words: [String] = []
    var isSkipping = false
    for part in record.syntax.split(separator: " ").dropFirst() {
      // The arguments of a host's fault are positional, so only the others are ever left out.
      if part.hasPrefix("[") {
        // Many clusters refuse these, so they are mostly left out.
        let isSpecial = ["[from", "[holding", "[at"].contains(part)
        isSkipping = !record.isHostFault && stream.chance(isSpecial ? 2 : 1, 3)
      }
      let placeholder = String(part.filter { $0 != "[" && $0 != "]" })
      if !isSkipping { words.append(word(for: placeholder, of: record, simulation, names)) }
    }
    return words
  }

  private mutating func word(
    for placeholder: String, of record: FaultDefinition, _ simulation: Simulation,
    _ names: ActionNames
  ) -> String {
    switch placeholder {
    case "NODE" where record.target != .newNode: return node(simulation, names)
    case "HOST" where stream.chance(1, 2): return node(simulation, names)
    case "KIND" where kinds != nil: return stream.pick(kinds!).rawValue
    // The prompt's completions also offer new names, kinds of machines and whole tiers.
    case "NODE", "HOST", "KIND":
      return stream.pick(ActionGrammar.completions(for: "\(record.verb) ", names: names)).text
    case "LOCATION": return stream.pick(names.locations + names.zones)
    case "KEY":
      lastKey = simulation.keyName(UInt32(stream.below(simulation.settings.workload.keys)))
      return lastKey
    case "NAME": return stream.pick(["alice", "bob"])
    case "HOST..." where stream.chance(1, 3): return RequestScript.HeldReplicas.others.rawValue
    case "NUMBER"
    where [.release, .drop].contains(record.verb) && simulation.heldMessageCount > 0:
      return "\(stream.pick(simulation.heldMessageNumbers))"
    case "NODE...", "HOST...":
      let caches = placeholder == "HOST..." && stream.chance(1, 4) ? simulation.cacheServers : []
      let hosts = caches.isEmpty ? simulation.replicas(ofKey: lastKey) : caches
      let chosen = hosts.filter { _ in stream.chance(1, 2) }
      return (chosen.isEmpty ? [stream.pick(hosts)] : chosen).map { simulation.host($0).name }
        .joined(separator: " ")
    case "POSITION":
      let size = simulation.settings.ring.size
      return "\(size > 0 ? Int64(stream.below(size)) : Int64(bitPattern: stream.next()))"
    case "ITEM": return stream.pick(["milk", "eggs", "tea"])
    case "SIZE": return stream.pick(MachineSize.allCases).rawValue
    case "xFACTOR": return stream.pick(["x2", "x5", record.isHostFault ? "x100" : "x10"])
    case "SHARE%": return stream.pick(["5%", "30%", "60%", "100%"])
    case "SPAN":
      let isOffset = record.amounts.contains { if case .offset = $0 { true } else { false } }
      return (isOffset && stream.chance(1, 2) ? "-" : "") + stream.pick(["30ms", "300ms", "3s"])
    case "DRIFTppm": return stream.pick(["0ppm", "0ppm", "100000ppm", "-100000ppm"])
    case "xCOUNT": return stream.pick(["x1", "x1", "x2", "x3"])
    case "COUNT", "NUMBER", "SHARD", "W": return "\(1 + stream.below(stream.pick([2, 6])))"
    case "RATE": return stream.pick(["0", "5", "200"])
    // A change of the replication factor moves data, which no other number does.
    case "PATH" where simulation.settings.storage.engine == .leaderless && stream.chance(1, 4):
      return "storage.n \(1 + stream.below(5))"
    case "PATH":
      let change = RandomSettings.change(of: simulation.settings, isLive: true, &stream)
      return "\(change.path) \(change.value)"
    case "VALUE": return ""
    default:
      precondition(placeholder == placeholder.lowercased(), "no values for \(placeholder)")
      return placeholder
    }
  }

  private mutating func node(_ simulation: Simulation, _ names: ActionNames) -> String {
    let leaders = simulation.leaders.map { simulation.host($0).name }
    let newest = names.nodes.suffix(1)
    let likely = [lastNode].compactMap { $0 } + leaders.prefix(1) + newest
    lastNode = stream.pick(stream.chance(1, 3) ? likely : names.nodes)
    return lastNode!
  }
}
