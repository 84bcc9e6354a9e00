import CellUI
import ClusterSim
import Formatting

/// Opens on one page of keys: a newcomer's, or those of the screen that the help covers. Its last
/// row leads to all bindings. Typing starts a `HelpSearch`, or gives a whole command.
enum HelpDialog {
  struct Entry {
    var row: ListRow
    /// The row's intent, if it is a binding.
    var intent: Intent?
    /// Whether the covered screen offers the key in its footer, given room.
    var isSuggested = false
    /// Whether it only stands above partial matches, to take the selection from them.
    var isCaution = false
    /// What Enter does. A definition has nothing to run.
    var run: ((inout AppReducer) -> Void)?
  }

  private struct State: PageState {
    var showsAll = false
  }

  private struct Page {
    let entries: [Entry]
    let rows: [ListRow]

    init(_ entries: [Entry], isFound: Bool = false) {
      self.entries = entries
      rows = entries.map { entry in
        var row = entry.row
        row.isAlwaysFound = isFound
        return row
      }
    }
  }

  /// The heading of the bindings that don't work while the covered dialog is open.
  static let outside = "Outside this dialog"

  /// The size of the screen is unknown here, and decides only which hints the footer has.
  private static let size = Size(width: 120, height: 40)

  static func dialog(_ overlay: Overlay, _ scene: Scene, _ lessons: () -> [LessonEntry])
    -> ListDialog
  {
    let pages = overlay.cached(for: scene.state.stack.dropLast(), scene.keyInputs) {
      let covered = scene.state.overlays.last { $0.kind != overlay.kind }
      let table =
        covered.map { KeyTable($0.kind.dialog($0, scene, lessons), $0, size: size) }
        ?? KeyTable(dashboard: scene)
      let all = Self.entries(table, scene)
      return [firstPage(of: all, table, scene), all].map { Page($0) }
    }
    let filter = overlay.filter.text
    let page =
      filter.isEmpty
      ? pages[overlay[State.self].showsAll ? 1 : 0]
      : overlay.cached(for: filter, pages[1].rows, scene.keyInputs) {
        guard !filter.trimmed.isEmpty else { return pages[1] }
        let index = overlay.cached(for: pages[1].rows, scene.settings, scene.status.isPreloading) {
          HelpSearch(
            keys: pages[1].entries, scene, lessons: scene.status.isPreloading ? [] : lessons())
        }
        return Page(search(filter.trimmed, in: index, scene, lessons), isFound: true)
      }
    var dialog = ListDialog("Keys", width: 100, overlay, rows: page.rows, enterLabel: "run") {
      index, reducer in
      if let run = page.entries[index].run { reducer.logging(under: "?", run) }
    }
    if let entry = dialog.chosenIndex.map({ page.entries[$0] }), entry.run == nil {
      if entry.isCaution { dialog.enterRefusal = "" } else { dialog.enterLabel = "" }
    }
    dialog.prompt = filter.isEmpty ? examples(scene) : .soft("find or do: ")
    guard !filter.isEmpty else { return dialog }
    // The longest meanings of settings are wrapped instead.
    dialog.width = 100
    dialog.extraKeys = [ScreenKey("Tab", "complete") { complete(filter, &$1) }]
    return dialog
  }

  /// Three things to type that work on this cluster.
  private static func examples(_ scene: Scene) -> Phrase {
    let node = scene.nodes.last { $0.state == .up && $0.name.columns <= 12 }
    let all = [
      node.map { "kill \($0.name)" }, scene.settings.storage.usesNumericQuorum ? "R=1" : nil,
      "traffic 1200", "back 10", "save",
    ]
    let texts = all.compactMap { $0 }.prefix(3).map(Phrase.strong)
    return .soft("type a word, or try ") + texts[0] + .soft(", ") + texts[1] + .soft(", ")
      + texts[2]
      + " "
  }

  /// The entries for a text. A valid command is the only one, unless it is a guess.
  private static func search(
    _ text: String, in index: HelpSearch, _ scene: Scene, _ lessons: () -> [LessonEntry]
  ) -> [Entry] {
    if let subject = HelpSearch.subject(ofQuestion: text) { return index.answers(about: subject) }
    let preview = CommandPreview(text, scene, lessons)
    let isCommand = preview?.isValid == true
    var found = isCommand && preview?.isGuess == false ? [] : index.entries(for: text)
    // A text with a number was meant as a command, and the parser says what is wrong with it.
    if found.isEmpty, !isCommand, !text.contains(where: \.isNumber) {
      found = index.entries(forAnyWordOf: text)
      // The first row is selected, and Enter must not act on a guess.
      let caution = "Nothing matches all of that. ↓ selects a partial match."
      if !found.isEmpty {
        found.insert(
          Entry(row: ListRow(group: "", name: "", text: caution), isCaution: true), at: 0)
      }
    }
    guard let preview, isCommand || found.isEmpty else { return found }
    let row = ListRow(
      group: found.isEmpty ? "" : "Commands", key: ":", name: "", text: preview.sentence)
    return found + [Entry(row: row) { $0.command(text, LineEntry(.command, text)) }]
  }

  /// Completes as at the prompt, where a setting would follow `set`.
  private static func complete(_ text: String, _ reducer: inout AppReducer) {
    let head = text.prefix { $0 != " " }.contains(".") ? "set " : ""
    let choices = AppReducer.choices(head + text, reducer.simulation, reducer.context.lessons)
    guard let line = choices.first?.line else { return }
    reducer.overlay = Overlay(.help, filter: line.dropFirst(head.count) + " ")
  }

  /// The most keys of a screen of its own that fit on one page at 80x24, with some of them wrapped.
  private static let maxSuggested = 10

  private static func firstPage(of all: [Entry], _ table: KeyTable, _ scene: Scene) -> [Entry] {
    let title = table.title ?? (scene.lesson == nil ? nil : HelpRows.Group.lesson.rawValue)
    var page = Array(all.filter(\.isSuggested).prefix(maxSuggested))
    if title == nil {
      page = HelpRows.firstKeys.compactMap { intent, text in
        var entry = all.first { $0.intent == intent }
        entry?.row.text = text
        return entry
      }
    }
    for index in page.indices {
      page[index].row.group = title ?? HelpRows.Group.essentials.rawValue
    }
    let rest = ListRow(
      group: page.first?.row.group ?? "", key: "…", name: "",
      text: "Show all keys. Or type what to do, or a word to define.")
    return page + [
      Entry(row: rest) { $0.state.overlays.append(Overlay(.help, state: State(showsAll: true))) }
    ]
  }

  /// The features that take two keys to reach, for those who search for them by name.
  private static var features: [Entry] {
    func row(_ keys: String, _ text: String) -> ListRow {
      ListRow(group: "Features", key: keys, name: "", text: text, isHiddenUntilSearch: true)
    }
    return [
      Entry(
        row: row("2-5", "Dials, in the zooms: what each value of a setting would gain and cost.")
      ) {
        $0.state.overlays = []
        guard $0.leaveMessagesForPanels() else { return }
        let hasDials = !PanelCatalog.panel($0.state.focus).dials($0.simulation).isEmpty
        $0.state.show(PanelScreen(panel: hasDials ? $0.state.focus : .quorum))
      },
      Entry(row: row("w Tab", "Guarantees: which have held so far, such as linearizability.")) {
        $0.state.overlays += [Overlay(.why), Overlay(.consistency)]
      },
    ]
  }

  static func entries(_ table: KeyTable, _ scene: Scene) -> [Entry] {
    var own: [Entry] = []
    // The intents that the screen describes in its own words.
    var described: [Intent] = []
    // The intents that the screen suggests, each with the reason why its footer doesn't offer it.
    var suggested: [(intent: Intent, refusal: String?, isInFooter: Bool)] = []
    for row in table.reachableRows {
      let refusal = row.priority == .helpOnly ? row.refusal : table.refusal(of: row, in: scene)
      if let help = row.help {
        let group = table.title ?? HelpRows.Group.lesson.rawValue
        let text = explaining(refusal, help) + also(row, in: table)
        // A row such as ↑↓ doesn't say which of its keys to press.
        let keys = row.unnamedKey.map { [$0] } ?? Key.keys(named: row.name)
        own.append(
          Entry(
            row: ListRow(group: group, key: row.name, name: "", text: text),
            isSuggested: row.priority != .helpOnly
          ) {
            if keys.count == 1 { $0.handle(keys[0]) }
          })
        if case .bindings(let bindings) = row.effect { described += bindings.map(\.intent) }
      } else if case .bindings(let bindings) = row.effect {
        suggested += bindings.map { ($0.intent, refusal, row.priority != .helpOnly) }
      }
    }
    let everywhere: [Intent] = [.show(.help), .quit, .pause, .back]
    let bindings = HelpRows.records(inLesson: scene.lesson != nil)
      .filter { $0.intent.isOffered(scene) && !described.contains($0.intent) }
      .compactMap { binding -> Entry? in
        var row = HelpRows.row(binding, focus: scene.state.focus)
        let keys = binding.keys.filter { table.binding(for: $0)?.intent == binding.intent }
        let suggestion = suggested.first { $0.intent == binding.intent }
        row.text = explaining(suggestion?.refusal, row.text)
        if let title = table.title, suggestion != nil, !everywhere.contains(binding.intent) {
          row.group = title
        }
        if keys.isEmpty, case .move = binding.intent { return nil }
        if keys.isEmpty, table.contexts.isEmpty {
          row.group = outside
        } else if table.contexts.isEmpty, let title = table.title {
          row.group = title
        } else if keys != binding.keys, !row.isHiddenUntilSearch {
          // A key that does something else here is left out. Enter still runs the binding.
          row.key = keys.map(\.description).joined(separator: " ")
        }
        let isSuggested = suggestion?.isInFooter == true && binding.intent != .show(.help)
        return Entry(row: row, intent: binding.intent, isSuggested: isSuggested) { reducer in
          if case .panel(let panel) = binding.context { reducer.state.focus = panel }
          // Unlike its digit, a panel's row never leads out of the panel.
          guard case .panel(let digit) = binding.intent else {
            return reducer.perform(binding.intent)
          }
          reducer.open(PanelCatalog.numbered[digit - 1])
        }
      }
    func rank(_ group: String) -> Int { group == table.title ? 0 : group == outside ? 2 : 1 }
    return features + own
      + (0...2).flatMap { place in bindings.filter { rank($0.row.group) == place } }
  }

  /// Names the further keys that lead to a row.
  private static func also(_ row: ScreenKey, in table: KeyTable) -> String {
    let letters = (row.keys + row.otherKeys).compactMap { arrow in
      Keymap.arrows.first { $0.value == arrow }?.key
    }
    let others = (row.otherKeys + letters).filter { table.row(for: $0)?.row.name == row.name }
    return others.isEmpty ? "" : " Also \(others.map(\.description).joined(separator: " "))."
  }

  private static func explaining(_ refusal: String?, _ text: String) -> String {
    guard let refusal, !refusal.isEmpty else { return text }
    return text + " " + "Not now: \(refusal)".asSentence
  }
}
