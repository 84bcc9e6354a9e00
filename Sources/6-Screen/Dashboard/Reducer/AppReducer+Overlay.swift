import CellUI

// These methods handle keys while a dialog is open.
extension AppReducer {
  var dialog: (any Dialog)? {
    state.top.map { $0.kind.dialog($0, scene) { context.lessons } }
  }

  /// The topmost dialog's state. Use it only while a dialog is open.
  var overlay: Overlay {
    get { state.top! }
    set { state.stack[state.stack.count - 1] = .dialog(newValue) }
  }

  /// Edits the filter and selects the first matching row.
  mutating func filter(_ key: Key) {
    if overlay.filter.handle(key) { overlay.select(row: overlay.startingRow) }
  }

  mutating func moveRow(_ move: Move) {
    guard let dialog else { return }
    let size = dialog.inside(dialog.area(context.size)).size
    let count = max(1, dialog.count(size))
    let row = moved(min(overlay.row, count - 1), move, count: count, page: dialog.page(size))
    select(row: max(dialog.firstRow, row), in: dialog, size)
  }

  /// Keeps the list's scroll position if possible, so that the second click of a double click lands
  /// on the same entry.
  mutating func select(row: Int, in dialog: any Dialog, _ size: Size) {
    overlay.select(row: row, first: dialog.first(size))
  }
}
