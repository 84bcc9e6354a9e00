import ClusterSim
import CommandSupport
import Products
import ScenarioFiles

extension Command {
  static let completions = Command(
    "completions", operands: "bash|zsh|fish", count: 1...1,
    "Prints the completion script for a shell", options: [],
    notes: """
      bash   add to ~/.bashrc: source <(clustertop completions bash)
      zsh    save the output as _clustertop in a folder on your $fpath
      fish   add to ~/.config/fish/config.fish: clustertop completions fish | source
      """,
    run: { arguments throws(Failure) in
      let shells = ["bash", "zsh", "fish"]
      switch arguments.operands[0] {
      case "bash": try Descriptor.print(Completions.bash)
      case "zsh": try Descriptor.print(Completions.zsh)
      case "fish": try Descriptor.print(Completions.fish)
      case let other: throw Failure(Nearest.message("shell", other, among: shells))
      }
      return ExitCode.success
    })
}

/// Generates shell completion scripts from the command, option and scenario definitions.
enum Completions {
  private static var named: [Command] { Program.commands.filter { !$0.name.isEmpty } }
  private static var scenarios: String {
    (Catalog.allNames + NamedCluster.names).joined(separator: " ")
  }

  /// Returns the words that the shell should offer as operands of `command`. File names are not
  /// included.
  private static func operands(_ command: Command) -> String {
    switch command.name {
    case "lesson", "verify-lessons":
      (Catalog.review.compactMap(\.path) + Catalog.lessonNames).joined(separator: " ")
    case "explain": Topic.all.map(\.name).joined(separator: " ")
    case "review": Catalog.review.map(\.name).map(slug).joined(separator: " ")
    case "completions": command.operands.replacing("|", with: " ")
    default: command.operands.contains("SCENARIO") ? scenarios : ""
    }
  }

  /// Turns "Load balancer" into `load-balancer`, which needs no shell quoting and still matches the
  /// topic's name.
  private static func slug(_ name: String) -> String {
    name.lowercased().split { !$0.isLetter && !$0.isNumber }.joined(separator: "-")
  }

  private static func cases(_ line: (Command) -> String) -> String {
    Program.commands.map { "    \($0.name.isEmpty ? "*" : $0.name)) \(line($0)) ;;\n" }
      // The shell pattern for the default command (the dashboard) matches everything, so it must
      // come last.
      .sorted { !$0.hasPrefix("    *") && $1.hasPrefix("    *") }.joined()
  }

  static var bash: String {
    """
    _clustertop() {
      local word=${COMP_WORDS[COMP_CWORD]} command= words
      [ "$COMP_CWORD" -gt 1 ] && command=${COMP_WORDS[1]}
      case $command in
    \(cases { command in
      let names = command.name.isEmpty ? named.map(\.name) : []
      let words = command.options.map { "--\($0.name)" } + names + [operands(command)]
      return "words='\(words.joined(separator: " "))'"
    })  esac
      # One completion per line, because file names may contain spaces.
      mapfile -t COMPREPLY < <(compgen -W "$words" -- "$word"; compgen -f -- "$word")
    }
    complete -o filenames -F _clustertop clustertop

    """
  }

  static var zsh: String {
    let commands = named.map { "'\($0.name):\(escaped($0.summary))'" }.joined(separator: " ")
    return """
      #compdef clustertop
      local -a commands=(\(commands))
      if (( CURRENT == 2 )); then
        _describe command commands
        compadd -- \(scenarios)
      fi
      case $words[2] in
      \(cases { command in
        let options = command.options.map { "--\($0.name)" }.joined(separator: " ")
        return "compadd -- \(options) \(operands(command))"
      })esac
      _files

      """
  }

  static var fish: String {
    var text = ""
    for command in Program.commands {
      let isFirst = command.name.isEmpty
      let condition =
        isFirst ? "__fish_use_subcommand" : "'__fish_seen_subcommand_from \(command.name)'"
      if !isFirst {
        text += "complete -c clustertop -n __fish_use_subcommand -a \(command.name) "
        text += "-d '\(escaped(command.summary))'\n"
      }
      let words = operands(command)
      if !words.isEmpty { text += "complete -c clustertop -n \(condition) -a '\(words)'\n" }
      for option in command.options {
        text += "complete -c clustertop -n \(condition) -l \(option.name)"
        text += (option.value == nil ? "" : " -r") + " -d '\(escaped(option.meaning))'\n"
      }
    }
    return text
  }

  /// Escapes `text` for use between single quotes in zsh and fish. Colons are replaced because zsh
  /// treats them as separators.
  private static func escaped(_ text: String) -> String {
    text.replacing("'", with: #"'\''"#).replacing(":", with: ",")
  }
}
