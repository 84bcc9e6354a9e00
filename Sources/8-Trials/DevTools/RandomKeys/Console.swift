import CellUI
import Platform
import Subprocesses

/// Runs the `clustertop` executable on a pseudo-terminal, as a user would run it.
final class Console {
  private let terminal: PseudoTerminal
  private let process: ChildProcess
  private let before: [UInt8]
  /// The last part of the program's output.
  private var tail: [UInt8] = []
  /// The terminal modes that the program has set, by number. Mode 25 shows the cursor, and mode
  /// 1049 selects the alternate screen.
  private var modes: [Int: Bool] = [:]

  /// Starts the program on a pseudo-terminal. Returns nil if no pseudo-terminal is available or
  /// there is no program at `path`.
  init?(_ path: String, _ arguments: [String], size: Size) {
    guard let terminal = try? PseudoTerminal() else { return nil }
    self.terminal = terminal
    before = terminal.lineSettings
    terminal.resize(columns: size.width, rows: size.height)
    guard
      let process = try? ChildProcess(
        path, arguments: [path] + arguments, environment: Child.environment,
        streams: .terminal(terminal.path))
    else { return nil }
    self.process = process
  }

  func resize(_ size: Size) { terminal.resize(columns: size.width, rows: size.height) }

  func send(_ bytes: [UInt8]) {
    var rest = bytes[...]
    while !rest.isEmpty, isRunning {
      let ready = terminal.wait(milliseconds: 100, toWrite: true)
      if ready.canRead { readOutput() }
      guard ready.canWrite else { continue }
      rest.prefix(512).withUnsafeBytes { _ = try? terminal.controller.write($0) }
      rest = rest.dropFirst(512)
    }
  }

  /// Reads the program's output for the given time.
  func listen(milliseconds: Int32) {
    let end = Clock.wallMilliseconds + Int64(milliseconds)
    while terminal.wait(milliseconds: Int(max(0, end - Clock.wallMilliseconds))).canRead {
      readOutput()
    }
  }

  private func readOutput() {
    var bytes: [UInt8] = []
    guard (try? terminal.controller.append(to: &bytes)) == true else { return }
    // Include the end of the previous read, because an escape sequence may be split between two
    // reads.
    noteModes(tail.suffix(16) + bytes)
    tail = Array((tail + bytes).suffix(1 << 20))
  }

  /// Tracks terminal modes. A sequence such as `ESC [ ? 12 ; 25 h` turns modes on, and the same
  /// sequence ending in `l` turns them off.
  private func noteModes(_ output: ArraySlice<UInt8>) {
    for sequence in output.split(separator: 0x1b) where sequence.starts(with: "[?".utf8) {
      let rest = sequence.dropFirst(2)
      guard let end = rest.firstIndex(where: { $0 >= 0x40 }), [0x68, 0x6c].contains(rest[end])
      else { continue }
      for number in String(decoding: rest[..<end], as: UTF8.self).split(separator: ";") {
        modes[Int(number) ?? 0] = rest[end] == 0x68
      }
    }
  }

  /// Sends Ctrl-L to the program, and returns true if the program redraws the whole screen within
  /// two seconds of CPU time.
  func responds() -> Bool {
    listen(milliseconds: 0)
    tail = []
    let begin = (Clock.wallMilliseconds, process.cpuSeconds)
    while isRunning {
      send([0x0c])
      listen(milliseconds: 50)
      if wrote("\u{1b}[2J") || wrote("\u{1b}[J") { return true }
      // Earlier input may have started a bracketed paste, which would swallow the redraw request. A
      // paste ends after 200ms without input, so wait longer than that before requesting again.
      listen(milliseconds: 250)
      if process.cpuSeconds - begin.1 > 2 || Clock.wallMilliseconds - begin.0 > 30_000 {
        return false
      }
    }
    return true
  }

  func wrote(_ text: String) -> Bool { tail.firstRange(of: text.utf8) != nil }

  var isRunning: Bool { process.termination == nil }

  /// Stops the program with a signal. Returns a description of the problem if it didn't exit
  /// cleanly, or nil if it did.
  func end(by signal: Int32) -> String? {
    let wasRunning = isRunning
    process.send(signal)
    for _ in 0..<1200 where isRunning { listen(milliseconds: 50) }
    guard let termination = process.termination else { return "does not end on signal \(signal)" }
    listen(milliseconds: 0)
    let isClean =
      switch termination {
      case .exit(let code): [0, 130, 131].contains(code) || (wasRunning && code == 128 + signal)
      // Death by SIGINT or SIGQUIT is not a crash, because pressing ^C or ^\ twice in a row kills
      // the program immediately.
      case .signal(let number): [SIGINT, SIGQUIT].contains(number)
      }
    guard isClean else { return "crashed: " + (crash ?? "\(termination)") }
    guard terminal.lineSettings == before else { return "left the line settings changed" }
    if modes[1049] == true { return "stayed on the alternate screen" }
    return modes[25] == false ? "left the cursor hidden" : nil
  }

  /// The Swift runtime's "Fatal error" line in the program's output, or nil if there is none.
  private var crash: String? {
    String(decoding: tail, as: UTF8.self).split(whereSeparator: \.isNewline)
      .first { $0.contains("atal error") }.map(String.init)
  }
}
