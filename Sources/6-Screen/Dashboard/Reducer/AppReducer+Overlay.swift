import CellUI
import ClusterSim

// These methods handle keys while a dialog is open.
extension AppReducer {
  var dialog: (any Dialog)? {
    state.top.map { $0.kind.dialog($0, scene) { context.lessons } }
  }

  /// The topmost dialog's state. Use it only while a dialog is open.
  var overlay: Overlay {
    get { state.overlays[state.overlays.count - 1] }
    set { state.overlays[state.overlays.count - 1] = newValue }
  }

  /// Edits the filter and selects the first matching row.
  mutating func filter(_ key: Key) {
    let last = state.overlays.count - 1
    guard state.overlays[last].filter.handle(key) else { return }
    state.overlays[last].row = 0
    state.overlays[last].first = nil
    state.overlays[last].isInLeftPane = false
    state.overlays[last].amount = 0
  }

  mutating func moveRow(_ move: Move) {
    guard let dialog else { return }
    let size = dialog.inside(dialog.area(context.size)).size
    let row = min(state.overlays[state.overlays.count - 1].row, dialog.count(size) - 1)
    select(
      row: moved(row, move, count: max(1, dialog.count(size)), page: dialog.page(size)),
      in: dialog, size)
  }

  mutating func select(row: Int, in dialog: any Dialog, _ size: Size) {
    let last = state.overlays.count - 1
    // Keep the list's scroll position if possible, so that the second click of a double click lands
    // on the same entry.
    state.overlays[last].first = dialog.first(size)
    state.overlays[last].row = row
    state.overlays[last].isInLeftPane = false
    state.overlays[last].amount = 0
  }

  /// Prefills the prompt with a setting so that the user can edit it.
  mutating func edit(_ setting: SettingDefinition) {
    state.line = LineEntry(
      .command, "set \(setting.path) \(setting.text(in: simulation.settings))")
  }
}
