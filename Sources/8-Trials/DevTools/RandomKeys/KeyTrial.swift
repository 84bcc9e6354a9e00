import CLI
import CellUI
import ClusterSim
import Formatting
import Platform
import RandomChecks
import Sessions

/// Sends random input to the dashboard in this process. Checks that each key press is handled
/// within two seconds, that the terminal shows each frame as it was drawn, and that no panel draws
/// outside its bounds.
enum KeyTrial {
  /// Sends the random input to the dashboard. Returns a description of the first problem, or nil if
  /// there was none. A crash in the dashboard ends this process.
  ///
  /// - Parameter pressIndices: indices of the presses to play; nil for all.
  static func play(_ monkey: Monkey, only pressIndices: [Int]? = nil) -> String? {
    guard let start = open(monkey) else { return "\(monkey.scenario) does not begin" }
    return play(monkey, from: start, only: pressIndices)
  }

  /// The number of presses after which the input returns to the start of a lesson's step. Random
  /// keys soon leave the step, or get lost in a dialog.
  static let round = 12

  static func play(
    _ monkey: Monkey, from start: HeadlessDashboard, only pressIndices: [Int]? = nil
  ) -> String? {
    var start = start
    start.skipPrediction()
    start.maxChunks = 30
    var session = start
    var previous = 0
    for index in pressIndices ?? Array(monkey.presses.indices) {
      // Random input may also close the session, by clicking Quit or pressing ^C.
      let isNewRound = monkey.step != nil && index / round != previous / round
      if isNewRound || !session.isOpen { session = start }
      previous = index
      let press = monkey.presses[index]
      let begin = Clock.threadCPUTime
      switch press {
      case .key(let key): session.press(key)
      case .wait(let milliseconds): session.advance(.milliseconds(Int64(milliseconds)))
      case .size(let size): session.resize(size)
      case .bytes: continue
      }
      // Drawing takes most of the trial's time, so skip some frames. A frame then shows the effect
      // of several key presses.
      if pressIndices != nil || index % 4 == 0 {
        let grid = session.draw()
        let gap = session.firstGap(grid).map { "a panel is left at \($0.x),\($0.y)" }
        if let problem = problem(grid) ?? gap { return "after \(press): \(problem)" }
      }
      let seconds = Double(Clock.threadCPUTime - begin) / 1e9
      if seconds > 2 { return "no response to \(press) for \(seconds) s" }
    }
    return nil
  }

  static func open(_ monkey: Monkey) -> HeadlessDashboard? {
    let size = Size(width: 80, height: 24)
    // Opening the session may fail, because not every scenario works with every engine.
    var session =
      (try? HeadlessDashboard(monkey.scenario, monkey.changes, size: size))
      ?? (try? HeadlessDashboard(monkey.scenario, [], size: size))
    guard let step = monkey.step else { return session }
    session?.startLesson(monkey.scenario)
    for _ in 0..<step { session?.skipStep() }
    return session?.lesson?.stepIndex == step ? session : nil
  }

  /// The reason why a terminal would display the frame incorrectly, or nil if it would display it
  /// correctly.
  private static func problem(_ grid: CellGrid) -> String? {
    for y in 0..<grid.height {
      for x in 0..<grid.width {
        let cell = grid[x, y]
        if cell.isFiller {
          if x == 0 || grid[x - 1, y].scalar.columns != 2 { return "half a character at \(x),\(y)" }
          continue
        }
        let columns = cell.scalar.columns
        let isWhole =
          columns == 1 || (columns == 2 && x + 1 < grid.width && grid[x + 1, y].isFiller)
        let isControl = cell.code < 0x20 || (0x7f..<0xa0).contains(cell.code)
        if !isWhole || isControl { return "\(cell.scalar.debugDescription) at \(x),\(y)" }
      }
    }
    return nil
  }
}

extension Trial {
  private static let keyCount = 2000

  /// The odd seeds begin in each step of each lesson in turn.
  private static func keyMonkey(_ seed: UInt64) -> Monkey {
    guard seed % 2 == 1 else { return Monkey(seed: seed, presses: keyCount) }
    let step = LessonStep.all[Int(seed / 2 % UInt64(LessonStep.all.count))]
    return Monkey(in: step, seed: seed, presses: keyCount)
  }

  /// Each seed runs in its own process, so that a crash in one seed doesn't stop the others.
  static let keys: Trial = Trial(
    name: "keys", about: "random keys, mouse, pastes and sizes against the dashboard",
    seeds: UInt64(max(500, 2 * LessonStep.all.count))
  ) { seed in
    let monkey = keyMonkey(seed)
    var outcome = Outcome(counts: [("keys", monkey.presses.count)])
    guard let problem = Child.play(keys.name, seed, nil) else { return outcome }
    let few = shortest(Array(monkey.presses.indices)) { Child.play(keys.name, seed, $0) != nil }
    outcome.violations = [problem]
    outcome.story = story(monkey, few) + ["Trials keys \(seed) \(Child.list(few))"]
    return outcome
  }

  /// Runs `Trials keys SEED INDICES` in this process. Returns the exit code.
  static func playKeys(_ seed: UInt64, _ pressIndices: String) -> Int32 {
    Child.useEmptyHome()
    let problem = KeyTrial.play(keyMonkey(seed), only: Child.pressIndices(pressIndices))
    if let problem { print(problem) }
    return problem == nil ? 0 : 1
  }

  static func story(_ monkey: Monkey, _ pressIndices: [Int]) -> [String] {
    [
      ([monkey.scenario] + monkey.changes.map { "--set \($0)" }).joined(separator: " ")
        + (monkey.step.map { ", step \($0 + 1)" } ?? ""),
      pressIndices.map { monkey.presses[$0].description }.joined(separator: " "),
    ]
  }
}
