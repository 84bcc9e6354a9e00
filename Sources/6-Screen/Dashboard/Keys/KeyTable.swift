import CellUI

/// The keys of one screen. Dispatch, the footer, the help and the manual all read it.
struct KeyTable {
  /// The help's heading for the rows. Nil if they need none, because they are the usual keys.
  var title: String?
  /// The rows, in the order of the footer. The first row that has a key gets it.
  var rows: [ScreenKey]
  /// Where to look in `Keymap`, in order, for a key that no row has.
  var contexts: [KeyContext] = []
  /// Whether a dialog has more rows than one to move through. It is costly, and so asked last.
  var hasRows: () -> Bool = { true }

  /// What a press of `key` does, and the key to do it with: a letter such as `j` acts as its arrow.
  func row(for key: Key) -> (row: ScreenKey, key: Key)? {
    for key in [key, Keymap.arrows[key]].compactMap(\.self) {
      if let row = rows.first(where: { $0.has(key) }) { return (row, key) }
    }
    return Keymap.record(for: key, in: contexts).map { (ScreenKey([$0], "", .helpOnly), key) }
  }

  /// The binding that a press of `key` runs, if it runs one.
  func binding(for key: Key) -> KeyBinding? {
    guard let (row, key) = row(for: key), case .bindings(let bindings) = row.effect else {
      return nil
    }
    return bindings.first { $0.keys.contains(key) }
  }

  /// The rows that do something, without those whose keys an earlier row has taken.
  var reachableRows: [ScreenKey] {
    rows.indices.filter { index in
      if case .note = rows[index].effect { return false }
      return rows[index].accepts != nil
        || rows[index].keys.contains { key in !rows[..<index].contains { $0.has(key) } }
    }.map { rows[$0] }
  }

  /// Why the row's keys would do nothing now, or nil if one of them acts. The text is empty if
  /// there is nothing to explain.
  func refusal(of row: ScreenKey, in scene: Scene) -> String? {
    if let refusal = row.refusal { return refusal }
    switch row.effect {
    case .action: return nil
    case .moveRow: return hasRows() ? nil : ""
    case .note(let text): return text
    case .bindings(let bindings):
      var reason = ""
      for binding in bindings {
        guard let refusal = scene.refusal(of: binding.intent) else { return nil }
        if reason.isEmpty { reason = refusal }
      }
      return reason
    }
  }
}

extension KeyTable {
  /// The keys of whatever gets the next key press: the prompt, the topmost dialog or the dashboard.
  init(_ scene: Scene, size: Size, lessons: () -> [LessonEntry]) {
    if let line = scene.state.line {
      self.init(prompt: line, scene.simulation, lessons: lessons)
    } else if let top = scene.state.top {
      self.init(top.kind.dialog(top, scene, lessons), top, size: size)
    } else {
      self.init(dashboard: scene)
    }
  }

  /// The keys of the panels or the message view, with those of a dial and a lesson.
  init(dashboard scene: Scene) {
    let state = scene.state
    let contexts: [KeyContext] =
      (scene.lesson == nil ? [] : [.lesson]) + [.panel(state.focus), .everywhere]
    if let view = state.messageView {
      let orders = state.showsOrders ? OrdersPanel(scene.simulation).keys : []
      self.init(
        title: "In the message view", rows: orders + MessageKeys.rows(view, scene),
        contexts: contexts)
    } else if let lesson = scene.lesson {
      self.init(rows: LessonKeys.rows(lesson, scene), contexts: contexts)
    } else {
      self.init(
        title: state.focus != .clients ? "In this panel" : nil,
        rows: PanelKeys.rows(scene), contexts: contexts)
    }
    rows.insert(contentsOf: StoryHeader(scene)?.keys ?? [], at: 0)
    guard [.concluding, .done].contains(scene.lesson?.stage) else { return }
    let clicker = ScreenKey("PgDn", "continue, as Enter does", .helpOnly) {
      $1.perform(.lessonContinue)
    }
    rows.insert(clicker, at: 0)
  }

  /// The dialog's own keys, followed by those that every dialog has.
  init(_ dialog: any Dialog, _ overlay: Overlay, size: Size) {
    let isTyping = !overlay.filter.text.isEmpty
    var common: [ScreenKey] = [
      .close(), .enter("close") { _ in }, .rows("move"),
      .rows("", name: "PgUp PgDn", help: "Move by a page."),
    ]
    let ends = "Go to the first or the last row."
    if !isTyping { common.append(.rows("", name: "Home End", help: ends)) }
    // No search begins with a question mark, except one in the help itself.
    if !isTyping, overlay.kind != .help { common.append(.help) }
    if dialog.isFilterable {
      common.append(.typing("a…z", "filter", help: "Type to filter the rows.") { $1.filter($0) })
    } else {
      common.append(.rows("", name: "g G", help: ends))
      common += [Intent.quit, .pause, .copyScreen, .nextTheme].map { ScreenKey($0, "") }
      // The key that opened a dialog closes it.
      if let opener = Keymap.record(doing: .show(overlay.kind))?.keys.first {
        common.append(ScreenKey(opener.description, "close") { $1.state.pop() })
      }
    }
    self.init(title: "In this dialog", rows: dialog.keys + common.map { $0.with(.helpOnly) })
    hasRows = { dialog.count(dialog.inside(dialog.area(size)).size) > 1 }
  }
}
