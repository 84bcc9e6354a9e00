import Formatting
import ScenarioFiles

/// The text of `--help`, generated from the command definitions.
public enum HelpText {
  public static func text(_ command: Command, among all: [Command]) -> String {
    var text = "Usage: \(command.synopsis) [OPTION]...\n\(command.summary).\n"
    if command.name.isEmpty { return text + overview(of: command, among: all) }
    text += "\nOptions:\n"
    text += table(command.options.map { ([wrappedChoices($0.usage)], $0.meaning) })
    if !command.notes.isEmpty { text += "\n\(command.notes)\n" }
    return wrapped(text)
  }

  /// Breaks the lines that are too long for a terminal of 80 columns. A row of a table continues
  /// below its last column:
  ///
  ///     --history FILE  write every operation as a line
  ///                     of JSON
  static func wrapped(_ text: String) -> String {
    let width = 80
    return text.split(separator: "\n", omittingEmptySubsequences: false).map { line in
      guard String(line).columns > width else { return String(line) }
      let head = String(line.prefixMatch(of: /.*\s\s/)?.output ?? "")
      let indent = String(repeating: " ", count: head == "  " ? 4 : head.columns)
      let rest = String(line.dropFirst(head.count)).wrapped(width: width - indent.count)
      return head + rest.joined(separator: "\n" + indent)
    }.joined(separator: "\n")
  }

  /// Breaks a long list of choices, such as `--hash md5|crc16|…`, after a bar.
  private static func wrappedChoices(_ usage: String) -> String {
    guard usage.columns > 78 else { return usage }
    return usage.replacing("|", with: "| ").wrapped(width: 76).joined(separator: "\n    ")
      .replacing("| ", with: "|")
  }

  /// Returns the command and option lists of `clustertop --help`, which must fit an 80x24 screen.
  /// The commands and options that a learner needs first are described, and the others are listed
  /// by name only.
  private static func overview(of dashboard: Command, among all: [Command]) -> String {
    func names(_ words: [String]) -> String {
      words.joined(separator: ", ").wrapped(width: 78).map { "  \($0)\n" }.joined()
    }
    let others = all.dropFirst().map(\.name).filter { name in
      !firstCommands.contains { $0.words[0] == name }
    }
    return "\nStart here:\n" + table(firstCommands.map { ($0.words, $0.summary) })
      + "\nMore commands (`clustertop COMMAND --help` describes each one):\n" + names(others)
      + "\nOptions (`clustertop explain commands` describes each one):\n"
      + names(dashboard.options.map { "--\($0.name)" }) + "\n\(dashboard.notes)\n"
  }

  private static let firstCommands: [(words: [String], summary: String)] = [
    (["lesson", "[ID]"], "Opens the lessons; `lesson cap` starts the CAP course"),
    (["grow"], "Scales one server to 2,400 req/s, step by step"),
    (["scenarios"], "Lists the built-in scenarios"),
    (["explain", "[WORD]"], "Prints a page of the manual, or defines a term"),
    (["new"], "Creates a scenario file for your own cluster"),
    (["risks", "SCENARIO"], "Measures how each single failure affects clients"),
    (["run", "SCENARIO"], "Runs a scenario headless and prints a report"),
  ]

  public static func table(_ rows: [([String], String)]) -> String {
    let left = rows.map { $0.0.filter { !$0.isEmpty }.joined(separator: " ") }
    let limit = 28
    let width = left.filter { $0.columns <= limit }.map(\.columns).max() ?? 0
    var text = ""
    for (head, row) in zip(left, rows) {
      let fits = head.columns <= width
      text += "  " + head
      text += fits ? String(repeating: " ", count: width - head.columns) : "\n  "
      if !fits { text += String(repeating: " ", count: width) }
      text += "  \(row.1)\n"
    }
    return text
  }
}
