import CellUI
import ScenarioFiles

// The keys with which the learner answers a step's question. No digit selects a panel meanwhile.
extension LessonKeys {
  static func predicting(_ predict: Lesson.Prediction, _ typed: InputLine) -> [ScreenKey] {
    let last: Int
    var rows: [ScreenKey]
    func choose(_ name: String, also: [Key], last: Int) -> ScreenKey {
      ScreenKey(name, "choose", also: also, help: "Choose your prediction.") { key, reducer in
        let position = PredictionInput.position(reducer.state, predict) + key.step
        reducer.state.lessonStep.choose(min(last, max(0, position)))
      }
    }
    switch predict.kind {
    case .number:
      last = PredictionInput.steps
      // After a digit, a point or a unit belongs to the number, as in `99.9%` or `1.5s`.
      let others = typed.scalars.isEmpty ? [] : Key.keys(named: ". % m s")
      func isPartOfNumber(_ key: Key) -> Bool { key.editsNumber || others.contains(key) }
      let digits = ScreenKey.typing(
        "0-9", "type", .normal, help: "Type your prediction. Backspace corrects it.",
        accepts: isPartOfNumber
      ) { key, reducer in
        guard key == .backspace || typed.scalars.count < 9 else { return }
        _ = reducer.state.lessonStep.typed.handle(key)
      }
      rows = [choose("←→", also: signs, last: last), digits]
    case .choices(let choices):
      last = choices.count - 1
      let digits = ScreenKey.typing(
        "1-\(choices.count)", "choose the answer with that number", accepts: \.isDigit
      ) { key, reducer in
        guard let digit = key.digit, choices.indices.contains(digit - 1) else {
          return reducer.say(.note, "Choose an answer from 1 to \(choices.count).")
        }
        reducer.state.lessonStep.prediction = digit - 1
      }
      rows = [choose("↑↓", also: [], last: last), digits]
    }
    rows.append(
      ScreenKey("Home End", "choose the first or the last answer", .helpOnly) {
        $1.state.lessonStep.choose($0 == .home ? 0 : last)
      })
    return rows
  }

  /// The field takes every letter, so that "nine hundred" skips nothing. A lesson's key acts only
  /// once Enter has shown that its letter stands alone.
  static func estimating(_ field: InputLine) -> [ScreenKey] {
    func edit(_ key: Key, _ reducer: inout AppReducer) {
      _ = reducer.state.lessonStep.typed.handle(key)
    }
    let back = ScreenKey(.back, "leave", .high)
    guard field.scalars.isEmpty else {
      return [
        .typing("a…z", "type the number and its unit", accepts: \.editsText, action: edit), back,
      ]
    }
    func letter(_ name: String, _ label: String) -> ScreenKey {
      .typing("\(name) Enter", label, .normal, accepts: { $0 == Key(name) }, action: edit)
    }
    return [
      .typing("0-9", "type your estimate", .high, accepts: \.isDigit, action: edit),
      letter("i", "hint"), letter("n", "skip"),
      .typing("a…z", "type it in words", accepts: \.beginsText, action: edit), back,
    ]
  }

  static func choosing(among questions: [ScopeQuestion]) -> [ScreenKey] {
    func select(_ index: Int, _ reducer: inout AppReducer) {
      reducer.state.lessonStep.prediction = min(questions.count - 1, max(0, index))
    }
    return [
      ScreenKey("↑↓", "choose", help: "Choose a question.") {
        select(($1.state.lessonStep.prediction ?? 0) + $0.step, &$1)
      },
      .typing("1-\(questions.count)", "choose the question with that number", accepts: \.isDigit) {
        select(($0.digit ?? 1) - 1, &$1)
      },
    ]
  }

  static func designing(_ design: Design) -> [ScreenKey] {
    func part(_ state: AppState, by step: Int = 0) -> Int {
      let last = design.parts.count - 1
      return min(last, max(0, min(last, state.lessonStep.prediction ?? 0) + step))
    }
    return [
      ScreenKey("↑↓", "part", help: "Select a part of the design.") {
        $1.state.lessonStep.choose(part($1.state, by: $0.step))
      },
      .typing(
        "0-9", "type the selected part's value", accepts: \.editsNumber
      ) { key, reducer in reducer.type(key, intoPart: part(reducer.state), of: design) },
      ScreenKey("←→", "change", also: signs, help: "Change the selected part.") { key, reducer in
        let row = part(reducer.state)
        var choice = reducer.scene.designChoice
        choice[row] = min(design.parts[row].values.count - 1, max(0, choice[row] + key.step))
        reducer.state.lessonStep.design = choice
        reducer.state.lessonStep.choose(row)
      },
    ]
  }
}

extension Key {
  /// A colon opens the prompt, and a question mark the help.
  fileprivate var beginsText: Bool { isPaste || beginsSearch && self != .character(":") }
  fileprivate var editsNumber: Bool { isDigit || self == .backspace }
  fileprivate var editsText: Bool { self != .character("?") && InputLine.accepts(self) }
}

extension AppState {
  /// The lesson's key whose letter stands alone in the field of an estimate, if one does.
  var keyInEstimate: KeyBinding? {
    let typed = lessonStep.typed.scalars
    guard typed.count == 1 else { return nil }
    return Keymap.record(for: .character(typed[0]), in: [.lesson])
  }
}

extension AppReducer {
  /// Chooses the first value of a design's part that begins with the typed digits. A digit that
  /// continues no value begins a new one.
  fileprivate mutating func type(_ key: Key, intoPart row: Int, of design: Design) {
    let part = design.parts[row]
    var continued = state.lessonStep.typed
    _ = continued.handle(key)
    for typed in [continued, InputLine(key.digit.map { "\($0)" } ?? "")] {
      let exact = part.values.firstIndex { $0.prefix(while: \.isNumber) == typed.text }
      guard let index = exact ?? part.values.firstIndex(where: { $0.hasPrefix(typed.text) }) else {
        continue
      }
      var choice = scene.designChoice
      if !typed.text.isEmpty { choice[row] = index }
      (state.lessonStep.design, state.lessonStep.typed) = (choice, typed)
      return
    }
    say(.note, "No value of \(part.name) begins with \(key). ← and → go through them.")
  }
}
