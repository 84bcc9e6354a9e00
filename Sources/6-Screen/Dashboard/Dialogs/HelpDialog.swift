import CellUI
import Formatting

/// Lists the keys of the screen that the help covers, and then all other bindings.
enum HelpDialog {
  struct Entry {
    let row: ListRow
    /// The row's intent, if it is a binding.
    var intent: Intent?
    /// What Enter does.
    let run: (inout AppReducer) -> Void
  }

  /// The heading of the bindings that don't work while the covered dialog is open.
  static let outside = "Outside this dialog"

  /// The size of the screen is unknown here, and decides only which hints the footer has.
  private static let size = Size(width: 120, height: 40)

  static func dialog(_ overlay: Overlay, _ scene: Scene, _ lessons: () -> [LessonEntry])
    -> ListDialog
  {
    let covered = scene.state.overlays.last { $0.kind != overlay.kind }
    let table =
      covered.map { KeyTable($0.kind.dialog($0, scene, lessons), $0, size: size) }
      ?? KeyTable(dashboard: scene, size: size)
    let entries = entries(table, scene)
    return ListDialog("Keys", width: 100, overlay, rows: entries.map(\.row), enterLabel: "run") {
      entries[$0].run(&$1)
    }
  }

  /// The features that take two keys to reach, for those who search for them by name.
  private static var features: [Entry] {
    func row(_ keys: String, _ text: String) -> ListRow {
      ListRow(group: "Features", key: keys, name: "", text: text, isHiddenUntilSearch: true)
    }
    return [
      Entry(row: row("2-5 z", "Dials: what each value of a setting would gain and cost.")) {
        $0.state.overlays = []
        if PanelCatalog.panel($0.state.focus).dials($0.simulation).isEmpty {
          $0.state.focus = .quorum
        }
        $0.leaveMessagesForPanels()
        $0.state.isZoomed = true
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
    var suggested: [(intent: Intent, refusal: String?)] = []
    for row in table.reachableRows {
      let refusal = row.priority == .helpOnly ? row.refusal : table.refusal(of: row, in: scene)
      if let help = row.help {
        let group = table.title ?? HelpRows.Group.lesson.rawValue
        let text = explaining(refusal, help) + also(row, in: table)
        // A row such as ↑↓ doesn't say which of its keys to press.
        let keys = Key.keys(named: row.name)
        own.append(
          Entry(row: ListRow(group: group, key: row.name, name: "", text: text)) {
            if keys.count == 1 { $0.handle(keys[0]) }
          })
        if case .bindings(let bindings) = row.effect { described += bindings.map(\.intent) }
      } else if case .bindings(let bindings) = row.effect {
        suggested += bindings.map { ($0.intent, refusal) }
      }
    }
    let everywhere: [Intent] = [.show(.help), .quit, .pause, .back]
    let bindings = HelpRows.records(inLesson: scene.lesson != nil)
      .filter { $0.intent.isOffered(scene.simulation) && !described.contains($0.intent) }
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
        return Entry(row: row, intent: binding.intent) { reducer in
          if case .panel(let panel) = binding.context { reducer.state.focus = panel }
          reducer.perform(binding.intent)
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
    return "\(text) Not now: \(refusal)" + (refusal.hasSuffix(".") ? "" : ".")
  }
}
