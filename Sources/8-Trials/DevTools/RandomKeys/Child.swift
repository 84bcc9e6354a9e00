import Platform
import Subprocesses

/// Runs a copy of this program in a child process to test one seed.
enum Child {
  /// Runs the named trial in a child process. Returns a description of the failure, or nil if the
  /// trial passed.
  static func play(_ trial: String, _ seed: UInt64, _ pressIndices: [Int]?) -> String? {
    let (termination, lines) = run([trial, "\(seed)", pressIndices.map(list) ?? "all"], seed)
    if termination == .exit(0) { return nil }
    return lines.first { $0.contains("atal error") } ?? lines.last ?? "ended by \(termination)"
  }

  /// Runs `Trials` with these arguments, and returns how it ended and what it printed.
  static func run(
    _ arguments: [String], _ seed: UInt64
  ) -> (termination: ChildProcess.Termination, lines: [String]) {
    let output = path("\(seed).out")
    defer { FileSystem.remove(output) }
    do {
      let termination = try ChildProcess(
        CurrentProcess.executable, arguments: ["Trials"] + arguments,
        environment: environment + ["SWIFT_BACKTRACE=enable=no"], streams: .file(output)
      ).wait()
      return (termination, FileSystem.text(output).split(separator: "\n").map(String.init))
    } catch { return (.exit(127), ["no process: \(error)"]) }
  }

  /// A path in a folder that is removed when this process ends.
  static func path(_ name: String) -> String { "\(home)/\(name)" }

  static var environment: [String] {
    ["HOME=\(home)", "TERM=xterm-256color", "LC_ALL=C.UTF-8", "PATH=/usr/bin:/bin"]
  }

  /// An empty home directory for the child process, because some keyboard shortcuts save files and
  /// themes.
  private static let home: String = {
    guard let folder = try? FileSystem.makeTemporaryFolder(prefix: "/tmp/clustertop-trials-") else {
      preconditionFailure("no temporary folder")
    }
    CurrentProcess.atExit { FileSystem.remove(Child.home) }
    return folder
  }()

  static func useEmptyHome() {
    Environment.set("HOME", to: home)
    Environment.set("XDG_STATE_HOME", to: nil)
    Environment.set("XDG_CONFIG_HOME", to: nil)
  }

  /// Formats the indices of key presses as a command-line argument: `3,17,20`, or `none`.
  static func list(_ pressIndices: [Int]) -> String {
    pressIndices.isEmpty ? "none" : pressIndices.map(String.init).joined(separator: ",")
  }

  static func pressIndices(_ text: String) -> [Int]? {
    text == "all" ? nil : text.split(separator: ",").compactMap { Int($0) }
  }
}
