import CellUI
import ClusterSim
import Platform
import RandomChecks

/// Sends random input to the built program on a terminal. The program must neither crash nor hang,
/// and it must restore the terminal.
enum TerminalTrial {
  /// Sends `monkey`'s random key presses to the program. Returns a description of the first
  /// problem, or nil if there was none.
  static func play(_ monkey: Monkey, only pressIndices: [Int]? = nil) -> String? {
    let arguments = [monkey.scenario] + monkey.changes.flatMap { ["--set", $0] }
    guard let program, var console = Console(program, arguments, size: Size(width: 80, height: 24))
    else { return "no clustertop beside \(CommandLine.arguments[0]), or no terminal" }
    guard console.responds() else { return "does not open" }
    for (count, index) in (pressIndices ?? Array(monkey.presses.indices)).enumerated() {
      if !console.isRunning {
        // The random input clicked Quit or pressed ^C or ^\, which ended the program. Check that it
        // exited cleanly, then start it again.
        if let problem = console.end(by: SIGTERM) { return problem }
        guard let another = Console(program, arguments, size: Size(width: 80, height: 24)),
          another.responds()
        else { return "does not open again" }
        console = another
      }
      switch monkey.presses[index] {
      case .key(let key): console.send(bytes(key))
      case .bytes(let bytes): console.send(bytes)
      case .wait(let milliseconds): console.listen(milliseconds: Int32(milliseconds / 8))
      case .size(let size): console.resize(size)
      }
      if count % 16 == 15, !console.responds() {
        return "no answer within two seconds after \(monkey.presses[index])"
      }
    }
    guard console.responds() else { return "no answer within two seconds at the end" }
    let signals = [SIGTERM, SIGHUP, SIGINT, SIGUSR1, SIGUSR2, SIGXCPU]
    return console.end(by: signals[monkey.presses.count % signals.count])
  }

  /// The path of the `clustertop` executable in the folder of this program or of the test bundle.
  private static let program: String? = {
    let own = FileSystem.linkTarget(CurrentProcess.executable) ?? ""
    return ([own] + CommandLine.arguments).compactMap { path in
      path.lastIndex(of: "/").map { path[..<$0] + "/clustertop" }
    }.map { String($0) }.first(where: FileSystem.isExecutable)
  }()

  /// Returns the bytes that xterm sends when the key is pressed.
  private static func bytes(_ key: Key) -> [UInt8] {
    let names: [Key: String] = [
      .up: "OA", .down: "OB", .right: "OC", .left: "OD", .home: "OH", .end: "OF", .insert: "[2~",
      .delete: "[3~", .pageUp: "[5~", .pageDown: "[6~", .backTab: "[Z", .function(1): "OP",
      .function(2): "OQ", .function(3): "OR", .function(4): "OS", .function(5): "[15~",
      .function(6): "[17~", .function(7): "[18~", .function(8): "[19~", .function(9): "[20~",
      .function(11): "[23~",
    ]
    if let name = names[key] { return [0x1b] + Array(name.utf8) }
    switch key {
    case .character(let scalar): return Array(String(Character(scalar)).utf8)
    case .control(let scalar): return [UInt8(truncatingIfNeeded: scalar.value) & 0x1f]
    case .enter: return [0x0d]
    case .tab: return [0x09]
    case .backspace: return [0x7f]
    case .escape: return [0x1b]
    case .paste(let text): return Array("\u{1b}[200~\(text)\u{1b}[201~".utf8)
    case .mouse(let event):
      let button = event.action == .wheelUp ? 64 : event.action == .wheelDown ? 65 : 0
      let coordinates = "\(button);\(event.x + 1);\(event.y + 1)"
      let click = "\u{1b}[<\(coordinates)M" + (button == 0 ? "\u{1b}[<\(coordinates)m" : "")
      return Array((event.action == .doubleClick ? click + click : click).utf8)
    default: return []
    }
  }
}

extension Trial {
  static let terminal = Trial(
    name: "terminal", about: "random keys and invalid bytes against the program on a terminal",
    seeds: 50
  ) { seed in
    let monkey = Monkey(seed: seed, presses: 300 + Int(seed % 6))
    var outcome = Outcome(counts: [("keys", monkey.presses.count)])
    guard let problem = TerminalTrial.play(monkey) else { return outcome }
    let few = shortest(Array(monkey.presses.indices)) {
      TerminalTrial.play(monkey, only: $0) != nil
    }
    outcome.violations = [problem, TerminalTrial.play(monkey, only: few)].compactMap { $0 }
    outcome.story = story(monkey, few)
    return outcome
  }
}
