import Formatting

extension Level {
  /// A display name, such as `PostgreSQL repeatable read`.
  public var title: String {
    let parts = rawValue.split(separator: "-", maxSplits: 1)
    let database = parts[0] == "mysql" ? "MySQL" : "PostgreSQL"
    return "\(database) \(parts[1].replacing("-", with: " "))"
  }
}

extension Playback {
  /// Describes how the schedule ran at each isolation level. Levels with the same result are listed
  /// together.
  public static func text(_ schedule: Schedule, _ playbacks: [Playback]) -> String {
    var blocks: [(titles: [String], lines: String)] = []
    for playback in playbacks {
      let lines = playback.lines(schedule)
      if let same = blocks.firstIndex(where: { $0.lines == lines }) {
        blocks[same].titles.append(playback.level.title)
      } else {
        blocks.append(([playback.level.title], lines))
      }
    }
    return blocks.map { $0.titles.joined(separator: "\n") + "\n" + $0.lines }
      .joined(separator: "\n")
  }

  private func lines(_ schedule: Schedule) -> String {
    let heads = schedule.steps.map { "  \($0.transaction) \($0.text)" }
    let width = heads.map(\.count).max()! + 3
    var text = ""
    for (head, step) in zip(heads, steps) {
      let result = step.read.map { $0.isEmpty ? "no rows" : Self.shown($0) }
      let outcome: String? =
        switch step.outcome {
        case .ok: nil
        case .waited: "waited \(step.note)"
        case .aborted: "aborted: \(step.note)"
        case .deadlock: "deadlock: \(step.note)"
        }
      let parts = [result, outcome].compactMap { $0 }.joined(separator: "   ")
      text +=
        parts.isEmpty ? head : head + String(repeating: " ", count: width - head.count) + parts
      text += "\n"
    }
    return text + "  committed: \(committed.isEmpty ? "none" : committed.joined(separator: ", "))"
      + "; rows: \(Self.shown(rows))\n"
  }

  private static func shown(_ rows: [Schedule.Row]) -> String {
    rows.map { "\($0.id)=\($0.value)" }.joined(separator: " ")
  }
}

extension Anomaly {
  /// A table of the anomalies that each isolation level prevents, measured by running their
  /// schedules.
  public static func matrix(_ levels: [Level]) -> String {
    let first = Level.allCases.map(\.title.count).max()! + 2
    let widths = all.map { max(4, $0.name.count) + 2 }
    var text = "".leftAligned(first) + zip(all, widths).map { $0.name.leftAligned($1) }.joined()
    text += "\n"
    for level in levels {
      let cells = zip(all, widths).map { anomaly, width in
        switch anomaly.protection(at: level) {
        case .prevented: "✓".leftAligned(width)
        case .readOnly: "R/O".leftAligned(width)
        case .possible: "-".leftAligned(width)
        }
      }
      text += level.title.leftAligned(first) + cells.joined() + "\n"
    }
    text += "\n✓ = prevented; - = possible; R/O = prevented only in read-only transactions\n\n"
    for anomaly in all { text += anomaly.name.leftAligned(10) + anomaly.title + "\n" }
    return text.split(separator: "\n", omittingEmptySubsequences: false).map { line in
      String(line.reversed().drop { $0 == " " }.reversed())
    }.joined(separator: "\n")
  }
}
