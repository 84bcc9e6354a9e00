import CommandSupport
import Formatting
import ScenarioFiles

extension Command {
  static let man = Command(
    "man", "Prints the man page: clustertop man > clustertop.1", options: [],
    run: { _ throws(Failure) in
      try Descriptor.print(ManPage.text)
      return ExitCode.success
    })
}

/// The man page in roff format, generated from the same command definitions as `--help`.
enum ManPage {
  static var text: String {
    let commands = Program.commands
    var page = ".TH CLUSTERTOP 1 \"\" \"clustertop \(quoted(Build.id))\"\n"
    page += ".SH NAME\nclustertop \\- \(escaped(commands[0].summary.lowercasedFirst))\n"
    page += ".SH SYNOPSIS\n"
    for command in commands { page += ".B \(escaped(command.synopsis))\n[OPTION]...\n.br\n" }
    page += ".SH COMMANDS\n"
    for command in commands {
      page += ".SS \(escaped(command.synopsis))\n\(lines(command.summary + "."))"
      for option in command.options where option.name != "help" {
        page += ".TP\n.B \(escaped(option.usage))\n\(lines(option.meaning))"
      }
      if !command.notes.isEmpty { page += ".PP\n.nf\n\(lines(command.notes)).fi\n" }
    }
    for topic in Topic.all
    where !["index", "settings", "metrics", "actions", "commands"].contains(topic.name) {
      page += ".SH \(topic.name.uppercased())\n.nf\n\(lines(topic.text)).fi\n"
    }
    page += ".SH EXIT STATUS\n"
    for (code, meaning) in ExitCode.meanings { page += ".TP\n.B \(code)\n\(lines(meaning))" }
    return page
  }

  /// Escapes `text` for roff. Without escaping, roff would treat a line that starts with a dot or
  /// an apostrophe as a formatting command.
  private static func lines(_ text: String) -> String {
    text.split(separator: "\n", omittingEmptySubsequences: false).map { line in
      let safe = escaped(String(line))
      return (safe.hasPrefix(".") || safe.hasPrefix("'") ? "\\&" : "") + safe + "\n"
    }.joined()
  }

  private static func escaped(_ text: String) -> String {
    text.replacing("\\", with: "\\e").replacing("-", with: "\\-")
  }

  private static func quoted(_ text: String) -> String { text.replacing("\"", with: "") }
}
