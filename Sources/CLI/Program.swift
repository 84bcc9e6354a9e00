import ClusterSim
import FileFormats
import Platform
import Scenarios

/// The program's entry point, which parses the command line and runs the command.
package enum Program {
  /// All commands. The first one, the dashboard, runs if the user names no command.
  static let commands: [Command] = [
    .dashboard, .new, .grow, .lesson, .lessons, .verifyLessons, .review, .scenarios, .run, .compare,
    .sweep,
    .merge, .risks, .improve, .replay, .picture, .check, .predict, .isolation, .database, .ring,
    .cache,
    .themes,
    .explain, .schema, .man, .completions, .bench(),
  ]

  package static func run(_ words: some Collection<String>, tools: DeveloperTools? = nil) -> Int32 {
    StopSignal.configure()
    do throws(Failure) {
      let hidden = tools.map { [Command.swarm($0.swarm), .bench($0.benches)] } ?? []
      let (command, rest) = command(words, among: hidden + commands)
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
      return error.code
    }
  }

  /// Returns the command named by the first word, together with the remaining words. If that word
  /// names no command, returns the default command and all of the words.
  private static func command(
    _ words: some Collection<String>, among all: [Command]
  ) -> (Command, [String]) {
    if let first = words.first, let named = all.first(where: { $0.name == first }),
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
