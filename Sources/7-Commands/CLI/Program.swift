import BatchCommands
import ClusterSim
import CommandSupport
import FileFormats
import Platform
import Products
import ScenarioFiles

/// The program's entry point, which parses the command line and runs the command.
package enum Program {
  /// All commands. The first one, the dashboard, runs if the user names no command.
  static let commands: [Command] = [
    .dashboard, .new, .grow, .lesson, .lessons, .verifyLessons, .review, .scenarios, .run, .compare,
    .sweep,
    .merge, .risks, .improve, .replay, .picture, .check, .predict, .isolation, .database, .ring,
    .cache,
    .themes,
    .explain, .schema, .man, .completions, .bench,
  ]

  package static func run(_ words: some Collection<String>) -> Int32 {
    StopSignal.configure()
    Build.prepareCrashNotice()
    CrashNotice.install()
    PeakMemory.available.map(ForkMemory.setAvailable)
    do throws(Failure) {
      let (command, rest) = command(words)
      let arguments = try Arguments(rest, for: command)
      if arguments.has(.help) {
        try Descriptor.print(HelpText.text(command, among: commands))
        return ExitCode.success
      }
      if arguments.has(.version) {
        try Descriptor.print("clustertop \(Build.id)\n")
        return ExitCode.success
      }
      return try command.run(arguments)
    } catch {
      if !error.message.isEmpty { printError(error.message) }
      error.otherMessages.forEach(printError)
      return error.code
    }
  }

  /// Returns the command named by the first word, together with the remaining words. If that word
  /// names no command, returns the default command and all of the words.
  private static func command(_ words: some Collection<String>) -> (Command, [String]) {
    // `help run` means `run --help`.
    if words.first == "help" { return command(words.dropFirst() + ["--help"]) }
    if let first = words.first, let named = commands.first(where: { $0.name == first }),
      !first.isEmpty
    {
      return (named, Array(words.dropFirst()))
    }
    return (commands[0], Array(words))
  }

  private static func printError(_ message: String) {
    Descriptor.printError("clustertop: \(Sanitized.line(message))\n")
  }
}

extension ScenarioLoader {
  /// Loads a scenario for the dashboard. Works like `load`, but if `name` is not a scenario and
  /// resembles a command, the error suggests that command.
  static func loadOrCommand(_ name: String, _ arguments: Arguments) throws(Failure) -> Scenario {
    do throws(Failure) {
      return try load(name, arguments)
    } catch {
      let commands = Program.commands.map(\.name).filter { !$0.isEmpty }
      if commands.contains(name) {
        throw Failure("'\(name)' is a command; write it before the options")
      }
      let all = commands + Catalog.allNames + NamedCluster.names
      if !name.contains("/"), !name.contains("."), let nearest = Nearest.name(to: name, among: all),
        commands.contains(nearest)
      {
        throw Failure("unknown command or scenario '\(name)'; did you mean '\(nearest)'?")
      }
      throw error
    }
  }
}
