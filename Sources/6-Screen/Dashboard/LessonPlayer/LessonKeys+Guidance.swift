import CellUI
import ClusterSim
import Formatting
import Lessons
import ScenarioFiles

// Makes the keys that a step's words suggest do what the step means, or say which key would.
extension LessonKeys {
  static func guiding(_ lesson: LessonRunner, _ scene: Scene) -> [ScreenKey] {
    guard let step = lesson.step, lesson.stage == .acting else { return [] }
    let done = scene.simulation.actionLog.dropFirst(lesson.start.actionLog.count).map(\.action)
    return offered(step) + usualKeysOfOffers(step, done) + detours(step, done, scene)
      + missedShifts(lesson, step)
  }

  private static func offered(_ step: Lesson.Step) -> [ScreenKey] {
    guard !step.offers.isEmpty else { return [] }
    let others = (1...9).dropFirst(step.offers.count).map { "\($0)" }.joined(separator: " ")
    return step.offers.enumerated().map { index, offer in
      // The step's text lists them all, and the footer has room for one.
      ScreenKey("\(index + 1)", offer.label, step.offers.count == 1 ? .high : .helpOnly) {
        $1.sendAndWatch(offer.action)
      }
    } + [.note(others, "Press \(digits(of: Array(step.offers.indices))).")]
  }

  private static func digits(of offers: [Int]) -> String {
    offers.map { "\($0 + 1)" }.listed(with: "or")
  }

  /// If the step offers "read tea" and "read jam", `r` does the first and then the second. If choosing
  /// among the offers is the task, `r` names their digits instead.
  private static func usualKeysOfOffers(_ step: Lesson.Step, _ done: [Action]) -> [ScreenKey] {
    let solution = step.act.map(\.action)
    return ["r", "w", "K", "P", "U", "A"].compactMap { key in
      let offers = step.offers.indices.filter { step.offers[$0].action.usualKey == key }
      let asked = solution.filter { $0.usualKey == key }
      guard !asked.isEmpty, !step.unofferedActions.contains(where: { $0.usualKey == key }) else {
        return nil
      }
      guard offers.allSatisfy({ asked.contains(step.offers[$0].action) }) else {
        return .note(key, "Press \(digits(of: offers)) to choose which.")
      }
      var left = asked
      for action in done { if let index = left.firstIndex(of: action) { left.remove(at: index) } }
      // A request can be repeated. A fault's key has its usual meaning again once it has done its part.
      guard let next = left.first ?? asked.last(where: \.isOperation),
        let offer = step.offers.first(where: { $0.action == next })
      else { return nil }
      return ScreenKey(key, offer.label, step.offers.count == 1 ? .helpOnly : .high) {
        $1.sendAndWatch(next)
      }
    }
  }

  /// The keys that would lead away from the step, because the selection or the screen isn't right yet.
  private static func detours(_ step: Lesson.Step, _ done: [Action], _ scene: Scene) -> [ScreenKey]
  {
    guard step.isGuided else { return [] }
    let asked = step.unofferedActions
    var rows: [ScreenKey] = []
    if scene.state.messageView == nil {
      rows = ["r", "w"].filter(asked.map(\.usualKey).contains).map {
        .note($0, "Press . for the messages first, and then \($0).")
      }
    }
    let kills = [asked, done].map { $0.count { $0.isKill } }
    if kills[1] > 0, kills[1] < kills[0], scene.selectedHost?.state == .killed,
      !asked.contains(where: \.endsFault)
    {
      rows.append(
        .note(
          "K", "\(scene.selectedName) is dead. Select another with the arrows, and then press K."))
    }
    return rows
  }

  /// If the step asks for a capital letter, the same letter without Shift says so. It stays silent
  /// where naming the key would give the answer away.
  private static func missedShifts(_ lesson: LessonRunner, _ step: Lesson.Step) -> [ScreenKey] {
    guard !lesson.isUnguided, step.puzzle == nil else { return [] }
    let asked = step.growth != nil ? ["A", "D"] : step.unofferedActions.map(\.usualKey)
    return asked.compactMap { capital in
      let letter = capital.lowercased()
      guard !asked.contains(letter), let key = Key(letter),
        Keymap.record(for: key, in: [.lesson]) == nil
      else { return nil }
      return .note(letter, "That was \(letter). Press Shift+\(capital).")
    }
  }
}

extension Action {
  /// The key that does this kind of thing outside a lesson.
  fileprivate var usualKey: String {
    requestedKey == nil ? shortcut : verb == .read ? "r" : "w"
  }
}

extension LessonRunner {
  /// The partition that the step asks for, which the dialog then lists first.
  var askedPartition: PartitionShape? {
    guard let step, step.isGuided,
      case .partition(let shape)? = step.act.first(where: \.action.isPartition)?.action
    else { return nil }
    return shape
  }
}
