import TextSearch

/// One row in a list dialog. The dialog's filter searches all of the row's text fields.
struct ListRow: Equatable {
  var group = ""
  /// The shortcut that performs the same action outside the dialog.
  var key = ""
  var name: String
  var text = ""
  /// The values at the right end of the row, one per column.
  var values: [Phrase] = []
  /// Whether the row is dimmed. A row is dimmed if its item is finished or currently has no effect.
  var isDimmed = false
  /// Whether the row is hidden until the user types a filter.
  var isHiddenUntilSearch = false
  /// Extra search terms that are not displayed.
  var keywords = ""
  /// The name by which commands know the row's item, if that isn't `name`.
  var id = ""
  /// What other screens call the row's item.
  var otherTitles: [String] = []
  /// Whether the row was made for the filter, and so passes it.
  var isAlwaysFound = false
  /// The columns before the text, in a group whose rows need more room than the others leave.
  var nameWidth: Int?

  /// How well the row matches, or 0 if it doesn't. Its shortcut counts most, then its titles, and
  /// then all other text alike.
  fileprivate func rank(_ filter: String, _ search: ReviewSearch) -> Int {
    guard !isAlwaysFound else { return 1 }
    guard filter != key else { return .max }
    let parts = [group, key, name, id, keywords, text] + otherTitles + values.map(\.text)
    let all = parts.joined(separator: " ")
    // The search takes a word only from its beginning, but it doesn't see punctuation, as in 9-6.
    guard search.isEmpty || search.score([.text(all, 1)]) > 0 else { return 0 }
    let lowercased = all.lowercased()
    let words = filter.lowercased().split(separator: " ")
    guard words.allSatisfy({ $0.allSatisfy(\.isLetter) || lowercased.contains($0) }) else {
      return 0
    }
    return 1 + search.score([.text(name, 10), .text(id, 10)] + otherTitles.map { .text($0, 1) })
  }
}

extension [ListRow] {
  /// The indices of the rows that a list shows for this filter, with the best match first.
  func matching(_ filter: String) -> [Int] {
    guard !filter.isEmpty else { return indices.filter { !self[$0].isHiddenUntilSearch } }
    let search = ReviewSearch(filter)
    let ranks = map { $0.rank(filter, search) }
    return indices.filter { ranks[$0] > 0 }.sorted { (ranks[$1], $0) < (ranks[$0], $1) }
  }
}
