import ClusterSim
import Formatting
import MessageDiagrams

/// The words of `:messages`, and a diagram as text for `--plain`.
public enum MessageText {
  /// The subject that these words name, as in `key cart`, `gossip n1` or `election 2`.
  public static func subject(_ text: String, followedKey: String, in simulation: Simulation)
    throws(ActionError) -> MessageSubject
  {
    let words = text.split(separator: " ").map(String.init)
    guard words.count <= 2 else { throw ActionError("too many words; expected \(usage)") }
    let argument = words.count == 2 ? words[1] : nil
    switch words.first {
    case nil, "key":
      guard argument?.utf8.count ?? 0 <= 256 else {
        throw ActionError("a key must be 1 to 256 bytes long")
      }
      return .key(argument ?? followedKey)
    case "gossip":
      guard simulation.settings.actsOnGossip else {
        throw ActionError("this database doesn't gossip; try `messages key` or `messages election`")
      }
      let names = simulation.storageNodes.map { simulation.host($0).name }
      guard let argument else { throw ActionError("'gossip' needs a node, such as \(names[0])") }
      guard let index = names.firstIndex(of: argument) else {
        throw ActionError(Nearest.message("node", argument, among: names))
      }
      return .gossip(simulation.storageNodes[index])
    case "election":
      guard let usual = simulation.electingGroup(near: followedKey) else {
        throw ActionError(
          "a \(simulation.settings.storage.engine.rawValue) cluster has no elections; "
            + "they need storage.engine raft or primary-replica")
      }
      guard let argument else { return .election(group: usual) }
      guard let number = Int(argument), (1...simulation.electingGroups).contains(number) else {
        throw ActionError("the group number must be from 1 to \(simulation.electingGroups)")
      }
      return .election(group: GroupID(number: number))
    case let word?: throw ActionError("unknown subject '\(word)'; expected \(usage)")
    }
  }

  /// The words that can follow `messages`, with their meanings.
  static let subjects = [
    ("key", "the reads and writes of a key"), ("gossip", "what the other nodes hear about a node"),
    ("election", "a group's election or failover"),
  ]

  private static let usage = "key KEY, gossip NODE or election [GROUP]"

  static func name(of subject: MessageSubject, _ simulation: Simulation) -> String {
    switch subject {
    case .key(let key): "key \(key.count > 20 ? key.prefix(19) + "…" : key)"
    case .gossip(let node): "gossip about \(simulation.host(node).name)"
    case .election(let group):
      simulation.electingGroups == 1
        ? "election" : "election in " + simulation.settings.name(ofGroup: group)
    }
  }

  static func name(of diagram: MessageDiagram, _ simulation: Simulation) -> String {
    guard !diagram.keys.isEmpty else { return name(of: diagram.query.subject, simulation) }
    return "keys " + diagram.keys.map { $0.count > 12 ? $0.prefix(11) + "…" : $0 }.listed
  }

  /// What stands beside the row of states above the first message.
  static func statesLabel(of subject: MessageSubject) -> String {
    switch subject {
    case .key: "value was"
    case .gossip: " believed"
    case .election: " role was"
    }
  }

  /// The most rows that are printed. The earlier ones are counted.
  private static let maxRows = 200

  /// The diagram with one message per line.
  ///
  /// - Parameter changed: The IDs of the rows that a replay has changed.
  public static func lines(
    _ diagram: MessageDiagram, _ simulation: Simulation, changed: Set<Int> = []
  )
    -> [String]
  {
    let names = PartyNames(diagram, simulation)
    func states(_ states: [HostLabel]) -> String {
      states.map { "\(simulation.host($0.host).name): \($0.text)" }.joined(separator: ", ")
    }
    let skipped = max(0, diagram.rows.count - maxRows)
    let before = diagram.states(before: skipped).values.sorted { $0.host < $1.host }
    var lines = [
      "Messages: \(name(of: diagram, simulation)). At first, "
        + states(Array(before.prefix(12))) + (before.count > 12 ? ", and more." : ".")
    ]
    for row in diagram.rows.dropFirst(skipped) {
      func name(_ host: NodeID) -> String { names.name(names.party(host, in: row)) }
      var text =
        switch row.event {
        case .message(let from, let to): "\(name(from)) to \(name(to)): \(row.label)"
        case .local(let host): name(host) + (row.label.isEmpty ? "" : ": \(row.label)")
        case .action(let action): action.label(simulation)
        case .note: row.label
        }
      text = row.counting(text)
      switch row.fate {
      case .delivered, .unanswered: break
      case .blocked: text += " (lost at the partition)"
      case .dropped: text += " (lost in the network)"
      case .held: text += " (held as message \(row.heldNumber ?? 0))"
      case .unhandled: text += " (never handled)"
      }
      if !row.states.isEmpty { text += " [\(states(Array(row.states.prefix(12))))]" }
      if changed.contains(row.id) { text += " (changed)" }
      lines.append("\(NumberFormat.fixed(row.at.seconds, 4))s  \(text)")
    }
    let main = diagram.rows.first { $0.id == diagram.landmark } ?? diagram.rows.last
    lines.append(main?.sentence ?? "Nothing has happened to it lately.")
    lines += main?.detail.map { DetailLines.lines($0, simulation).map(\.text) } ?? []
    if diagram.hidden + skipped > 0 {
      lines.append("Not shown: \(counted(diagram.hidden + skipped, "other message")).")
    }
    return lines.filter { !$0.isEmpty }
  }
}
