import Formatting
import ScenarioFiles

// Accounts for every line of a paste. A line was used, or is known to be harmless, or is quoted in a
// note. If it could change who the members are or what state they are in, the verdicts are generic.
extension PastedCluster {
  /// The most lines that the notes quote for one reason. They count the rest.
  private static let maxQuotes = 12

  mutating func accountForLines(in pasted: PastedLines) {
    reportOverlap()
    let (lines, outputs) = (pasted.lines, pasted.listingNumbers())
    // A command that is given again replaces its earlier output.
    let prompts = lines.indices.filter { lines[$0].isPrompt }
    let latest = Dictionary(prompts.map { (lines[$0], $0) }) { $1 }
    let replaced = Set(prompts.filter { latest[lines[$0]] != $0 }.map { outputs[$0] })
    let read = Set(understoodLines.map { outputs[$0] })
    let left = lines.indices.filter { !understoodLines.contains($0) && !pasted.isHarmless($0) }
    let names = Set(layout.nodes.flatMap { [$0.name] + $0.aliases }).union(machines.joined())
    var (outage, doubtful, others) = (Substring?.none, [Substring](), [Substring]())
    for (index, text) in left.map({ ($0, lines[$0]) }) + pasted.remarks {
      let trouble = Trouble(text)
      if replaced.contains(outputs[index]) {
        others.append(text)
      } else if trouble == .outage, outage == nil {
        outage = text
      } else if trouble != nil || read.contains(outputs[index]) && text.mayBeRow
        || text.mentions(anyOf: names)
      {
        doubtful.append(text)
      } else {
        others.append(text)
      }
    }
    if let outage {
      reportOutage(
        "the pasted output says \(Self.quote(outage)), so the cluster is already down",
        until: "the outage has ended")
    }
    doubtMembers(
      "the pasted text may say more about the members, in lines that are not used", doubtful,
      assuming: "the unused lines don't matter", otherwise: "a member may be down or missing")
    notes += Self.quotes(others).map { "Pasted, but not used: \($0)" }
    (understoodLines, overlap) = ([], Overlap())
  }

  private mutating func reportOverlap() {
    if overlap.hasRepeats, overlap.disputed.isEmpty {
      notes.append("members are listed more than once, so the last listing is used")
    }
    doubtMembers(
      "the pasted rows disagree about the members, and the last listing of each is used; in doubt",
      overlap.disputed, assuming: "the last listing is true", otherwise: "the pasted rows disagree")
    doubtMembers(
      "the pasted lists share no member, so only the first is used, without", overlap.foreign,
      assuming: "the first list is the cluster", otherwise: "another list has other members")
  }

  /// Quotes `lines` after `reason`, makes the verdicts generic, and says why beside them.
  private mutating func doubtMembers(
    _ reason: String, _ lines: [Substring], assuming: String, otherwise: String
  ) {
    let verbs = ["kill|wipe|freeze|outage|partition|remove|decommission|restart"]
    for (number, quotes) in Self.quotes(lines).enumerated() {
      let doubt = number == 0 ? Doubt(assuming: assuming, otherwise: otherwise, verbs: verbs) : nil
      assume("\(reason): \(quotes)", doubt, isGeneric: true)
    }
  }

  /// Quotes the lines, in groups that are short enough for one note each.
  private static func quotes(_ lines: [Substring]) -> [String] {
    let all = lines.map(quote).uniqued
    let rest = all.count > maxQuotes ? ["and \(counted(all.count - maxQuotes, "more line"))"] : []
    return (all.prefix(maxQuotes) + rest).reduce(into: []) { groups, quote in
      if let last = groups.last, last.count + quote.count < 380 {
        groups[groups.count - 1] += ", " + quote
      } else {
        groups.append(quote)
      }
    }
  }

  /// A long line loses its middle, because an error's cause comes at its end.
  static func quote(_ line: Substring) -> String {
    let text = line.words.joined(separator: " ")
    return "'\(text.count > 160 ? text.prefix(70) + "…" + text.suffix(89) : text[...])'"
  }
}

extension PastedLines {
  /// Whether the line is a command, the rest of one, a border or a code fence.
  fileprivate func isHarmless(_ index: Int) -> Bool {
    let line = lines[index].drop { $0 == " " }
    return line.isPrompt || line.allSatisfy { "-+=|:~ {}[](),;\"".contains($0) }
      || line.hasPrefix("```") && line.words.count == 1
      || index > 0 && lines[index - 1].last == "\\" && PastedCluster.Trouble(line) == nil
  }
}

extension Substring {
  /// Whether the line has cells, an address or a long number, or is the ellipsis of a shortened output.
  fileprivate var mayBeRow: Bool {
    contains("|") || count { $0.isNumber } > 12 || count { $0 == "," } > 1 || contains("Partition:")
      || hasSuffix(" rows)")
      || allSatisfy { " .…".contains($0) }
      || words.contains { $0.count { $0 == "." } == 3 && $0.contains(where: \.isNumber) }
      || words.contains { $0.dropFirst().contains(":") && $0.suffix(4).allSatisfy(\.isNumber) }
  }

  /// Only names with a digit count, because others can be ordinary words.
  fileprivate func mentions(anyOf names: Set<String>) -> Bool {
    split { !$0.isLetter && !$0.isNumber && !"-_.".contains($0) }.contains {
      $0.contains(where: \.isNumber) && names.contains(String($0.last == "." ? $0.dropLast() : $0))
    }
  }
}
