import CellUI
import ClusterSim
import ScenarioFiles

/// One input to the dashboard.
enum Press: Equatable {
  case key(Key)
  case wait(milliseconds: Int)
  case size(Size)
  /// Random bytes, as from a broken terminal.
  case bytes([UInt8])
}

extension Press: CustomStringConvertible {
  /// The input in the syntax of `clustertop picture --keys`. Pastes, resizes and raw bytes, which
  /// that syntax can't express, have their own notation.
  var description: String {
    switch self {
    case .key(.paste(let text)): "Paste\(text.debugDescription)"
    case .key(let key): "\(key)"
    case .wait(let milliseconds): "+\(Double(milliseconds) / 1000)"
    case .size(let size): "\(size.width)x\(size.height)"
    case .bytes(let bytes): "\(bytes)"
    }
  }
}

/// A step of a built-in lesson.
struct LessonStep {
  let lesson: String
  let index: Int

  static let all: [LessonStep] = ((try? Catalog.lessons()) ?? []).flatMap { id, scenario in
    (scenario.lesson?.steps ?? []).indices.map { LessonStep(lesson: id, index: $0) }
  }
}

/// A monkey tester, which picks a scenario and generates random input for it from one seed. The
/// input doesn't depend on how the program reacts, so any subset of the input can be replayed.
struct Monkey {
  let scenario: String
  /// The index of the lesson's step in which the input begins, if the scenario is played as a lesson.
  private(set) var step: Int?
  /// Setting overrides in the syntax of `--set`.
  private(set) var changes: [String] = []
  private(set) var presses: [Press] = []
  private var stream: RandomStream

  static let largest = Size(width: 400, height: 120)

  init(seed: UInt64, presses count: Int) {
    stream = RandomStream(seed: seed, purpose: 1902)
    scenario = stream.pick(Catalog.names + Catalog.lessonNames)
    let engines = Settings.Engine.allCases.map { ["storage.engine=\($0.rawValue)"] }
    changes = stream.below(2) == 0 ? [] : stream.pick(engines)
    while presses.count < count { add() }
  }

  /// A learner who goes back, by rewinding, undo or retry, as often as they inject a fault.
  init(in step: LessonStep, seed: UInt64, presses count: Int) {
    stream = RandomStream(seed: seed, purpose: 1902)
    scenario = step.lesson
    self.step = step.index
    while presses.count < count {
      switch stream.below(10) {
      case 0..<3: presses.append(.key(.character(stream.pick(["[", "{", "{", "u", "R"]))))
      case 3..<6:
        presses.append(.key(.character(stream.pick(["K", "K", "P", "a", "r", "w", "U"]))))
      case 6: presses.append(.key(stream.pick([.enter, .end, .character("]"), .character(" ")])))
      case 7, 8: presses.append(.wait(milliseconds: 100 << stream.below(5)))
      default: add()
      }
    }
  }

  private mutating func add() {
    switch stream.below(40) {
    case 0..<16: presses.append(.key(letter()))
    case 16..<26: presses.append(.key(stream.pick(Self.special)))
    case 26..<30: presses.append(.key(.mouse(mouse())))
    case 30: presses.append(.key(.paste(text())))
    case 31..<34: typeCommand()
    case 34: presses.append(.size(size()))
    case 35: presses.append(.bytes((0...stream.below(8)).map { _ in UInt8(stream.below(256)) }))
    case 36: presses.append(.bytes([0x1b] + Array(stream.pick(Self.broken).utf8)))
    default: presses.append(.wait(milliseconds: 1 << stream.below(12)))
    }
  }

  /// Any printable character except `q`, which quits.
  private mutating func letter() -> Key {
    let letter = Unicode.Scalar(UInt8(32 + stream.below(95)))
    return .character(letter == "q" ? "}" : letter)
  }

  private mutating func size() -> Size {
    let common = [Size(width: 80, height: 24), Size(width: 120, height: 40), Self.largest]
    if stream.below(2) == 0 { return stream.pick(common) }
    return Size(
      width: 1 + stream.below(Self.largest.width), height: 1 + stream.below(Self.largest.height))
  }

  private mutating func mouse() -> MouseEvent {
    MouseEvent(
      stream.pick([.click, .click, .doubleClick, .wheelUp, .wheelDown]), x: stream.below(125),
      y: stream.below(42))
  }

  /// Types a command at the prompt, built from the prompt's completions and a random value.
  private mutating func typeCommand() {
    var keys: [Key] = [.character(":")]
    if stream.below(3) == 0 {
      keys.append(.paste("set \(stream.pick( SettingCatalog.all).path) \(text())"))
    } else {
      for _ in 0...stream.below(3) {
        keys += Array(repeating: .down, count: 1 + stream.below(30)) + [.tab]
      }
      if stream.below(4) == 0 { keys.append(.paste(text())) }
    }
    presses += (keys + [.enter]).map { .key($0) }
  }

  private mutating func text() -> String {
    if stream.below(3) > 0 { return stream.pick(Self.texts) }
    let scalars = (0...stream.below(12)).compactMap { _ in
      Unicode.Scalar(UInt32(stream.below(stream.pick([128, 0x3000, 0x2_0000]))))
    }
    return scalars.map { String(Character($0)) }.joined()
  }

  private static let special: [Key] =
    [
      .enter, .enter, .escape, .escape, .tab, .backTab, .up, .down, .left, .right, .home, .end,
      .pageUp, .pageDown, .backspace, .delete, .insert, .character("{"), .character("}"),
    ] + "abdefghklmnoprstuvwxyz@[]^_\\".unicodeScalars.map { .control($0) }
    + (1...9).map { .function($0) } + [.function(11)]

  private static let texts = [
    "0", "1", "-1", "64", "1000000", "9223372036854775807", "0ms", "1ms", "10s", "3600s", "0%",
    "50%", "100%", "on", "off", "raft", "kill n3", "partition halves", "user:1", "漢字かな", "👩‍👩‍👧‍👦 🏴",
    "e\u{301}",
    "\u{1b}[31m", "\u{202e}abc", "\u{0}", String(repeating: "long ", count: 300),
  ]

  private static let broken = [
    "[", "[200~", "[201~", "[<", "[<0;", "[<0;999;999M", "[<64;1;1m", "[M", "[?", "]11;rgb:", "P",
    "O",
    "[1;5", "[999999999999~", "[I", "[O", "\\", "_G", "]0;title",
  ]
}
