import Formatting
import PastedText
import ScenarioFiles

// Accounts for every line of a paste. A line was used, or is known to be harmless, or is counted in a
// note. If it could change who the members are or what state they are in, the verdicts are generic.
// Any line can hold a secret, so a note has only its number, and our own words for what it says.
extension PastedCluster {
  /// Of a long log, only this many lines at each end are judged. The others are only counted.
  private static let judgedLines = 250

  mutating func accountForLines(in pasted: PastedLines) {
    reportOverlap(in: pasted)
    let (lines, outputs, replaced) = (pasted.lines, pasted.listingNumbers(), pasted.replacedLines)
    let (read, prompts) = (Set(understoodLines.map { outputs[$0] }), pasted.prompts.sorted())
    let settings = Set(mentions.flatMap(\.indices))
    var left =
      lines.indices.filter { !understoodLines.contains($0) && !pasted.isHarmless($0) }
      .map {
        (line: $0, text: lines[$0].utf8.count > 20_000 ? lines[$0].prefix(20_000) : lines[$0])
      } + pasted.remarks
    let middle = left.dropFirst(Self.judgedLines).dropLast(Self.judgedLines)
    left.removeSubrange(middle.indices)
    let judges = Dictionary(grouping: left) { outputs[$0.line] }.mapValues {
      let output = outputs[$0[0].line]
      return LeftoverOutput(
        $0.map(\.text), of: self, command: output > 0 ? lines[prompts[output - 1]] : "",
        wasRead: read.contains(output))
    }
    var (doubtful, others) = ([(line: Int, reason: String)](), middle.map(\.line))
    var outage: (line: Int, phrase: String)?
    for (index, text) in left {
      // The comments in a configuration file describe failures that haven't happened.
      let isComment =
        text.words.first?.first == "#" && !settings.isEmpty && !read.contains(outputs[index])
      if replaced.contains(index) || isComment || text.isGreeting {
        others.append(index)
      } else if outage == nil, let trouble = Trouble(text), trouble.isOutage {
        outage = (index, trouble.phrase)
      } else if let reason = judges[outputs[index]]!.reasonToDoubt(text) {
        doubtful.append((index, reason))
      } else if !settings.contains(index) || text.startIndex != lines[index].startIndex {
        others.append(index)
      }
    }
    if let (line, phrase) = outage {
      reportOutage(
        "\(pasted.name([line])) of the paste says '\(phrase)', so the cluster is already down",
        until: "the outage has ended")
    }
    let reasons = doubtful.map(\.reason).uniqued.map { reason in
      "\(pasted.name(doubtful.filter { $0.reason == reason }.map(\.line))) (\(reason))"
    }
    if !reasons.isEmpty {
      doubtMembers(
        "the paste may say more about the members, in what is not used: \(reasons.listed(first: 6))",
        assuming: "the unused lines don't matter", otherwise: "a member may be down or missing")
    }
    let unjudged = "; only the first and last \(Self.judgedLines) were searched for errors"
    note(
      Set(others).count, "pasted line",
      "not used: \(pasted.name(others))" + (middle.isEmpty ? "" : unjudged))
    (understoodLines, overlap) = ([], Overlap())
  }

  private mutating func reportOverlap(in pasted: PastedLines) {
    if !overlap.disputed.isEmpty {
      doubtMembers(
        "the pasted rows disagree about the members, and the last listing of each is used; in doubt: "
          + pasted.name(overlap.disputed), assuming: "the last listing is true",
        otherwise: "the pasted rows disagree")
    } else if overlap.hasRepeats {
      notes.append("members are listed more than once, so the last listing is used")
    }
    guard !overlap.foreign.isEmpty else { return }
    doubtMembers(
      "the pasted lists share no member, so only the first is used, without "
        + pasted.name(overlap.foreign), assuming: "the first list is the cluster",
      otherwise: "another list has other members")
  }

  /// Makes the verdicts generic, and says why beside them.
  private mutating func doubtMembers(_ note: String, assuming: String, otherwise: String) {
    let verbs = ["kill|wipe|freeze|outage|partition|remove|decommission|restart"]
    assume(note, Doubt(assuming: assuming, otherwise: otherwise, verbs: verbs), isGeneric: true)
  }
}

extension PastedLines {
  /// Whether the line is a command, the rest of one, a border or a code fence.
  fileprivate func isHarmless(_ index: Int) -> Bool {
    let line = lines[index].drop { $0 == " " }
    return prompts.contains(index) || line.allSatisfy { "-+=|:~ {}[](),;\"".contains($0) }
      || line.hasPrefix("```") && line.words.count == 1
      || index > 0 && lines[index - 1].last == "\\" && Trouble(line) == nil
  }
}
