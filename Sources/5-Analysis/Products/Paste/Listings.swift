/// The rows that count, of a pasted text that may list members several times, and what became of the
/// others.
struct Listings<Row> {
  struct Entry {
    /// The number of the listing that has the row.
    var listing = 0
    /// The same for all rows about one member.
    let identity: String
    /// Tells apart the members of one listing that share an identity, as masked ones do.
    var distinction = ""
    /// The row as it was pasted, and the index of its first line.
    let text: Substring
    let line: Int
    var row: Row
  }

  private(set) var rows: [Row] = []
  /// The index of the last listing that is used.
  private(set) var latest = 0
  private(set) var overlap = Overlap()

  /// A later row replaces an earlier one about the same member. A member that a later listing lacks
  /// is gone, unless that listing is so short that it looks filtered. A listing that shares no member
  /// with the earlier ones is another cluster's, and is left out.
  ///
  /// - Parameters:
  ///   - omitsTheDead: whether the product shows a failure by no longer listing the member. Even a
  ///     short listing is then complete.
  ///   - joinsSingleRows: whether a command can show one member at a time.
  ///   - areAlike: whether two rows show a member in the same state.
  init(
    _ listings: [[Entry]], omitsTheDead: Bool = false, joinsSingleRows: Bool = false,
    areAlike: (Row, Row) -> Bool
  ) {
    var (order, kept) = ([String](), [String: Entry]())
    var (isFirst, hasOnlySingleRows) = (true, joinsSingleRows)
    for (number, listing) in listings.enumerated() where omitsTheDead || !listing.isEmpty {
      let keys = Self.keys(of: listing)
      let (own, isDisjoint) = (Set(keys), keys.allSatisfy { kept[$0] == nil })
      if isDisjoint, !kept.isEmpty, !keys.isEmpty, !hasOnlySingleRows {
        overlap.foreign += listing.map(\.line)
        continue
      }
      if omitsTheDead || !isDisjoint && 2 * own.count > kept.count {
        overlap.disputed += order.filter { !own.contains($0) }.map {
          kept.removeValue(forKey: $0)!.line
        }
        order.removeAll { !own.contains($0) }
      }
      var texts: Set<Substring> = []
      for (key, entry) in zip(keys, listing) {
        let isRepeated = !texts.insert(entry.text).inserted
        if let old = kept.updateValue(entry, forKey: key) {
          overlap.hasRepeats = true
          if !areAlike(old.row, entry.row) { overlap.disputed.append(old.line) }
        } else {
          order.append(key)
          if !isFirst && !hasOnlySingleRows || isRepeated && !entry.distinction.isEmpty {
            overlap.disputed.append(entry.line)
          }
        }
      }
      (latest, isFirst) = (number, false)
      hasOnlySingleRows = hasOnlySingleRows && own.count == 1
    }
    rows = order.map { kept[$0]!.row }
  }

  /// Groups entries by the number of their listing.
  static func grouped(_ entries: [Entry]) -> [[Entry]] {
    Dictionary(grouping: entries, by: \.listing).sorted { $0.key < $1.key }.map(\.value)
  }

  /// Numbers the members that share an identity, so that they match those of another listing in order.
  private static func keys(of listing: [Entry]) -> [String] {
    var numbers: [String: [String: Int]] = [:]
    return listing.map { entry in
      let number =
        numbers[entry.identity]?[entry.distinction] ?? numbers[entry.identity]?.count ?? 0
      numbers[entry.identity, default: [:]][entry.distinction] = number
      return "\(entry.identity) \(number)"
    }
  }
}

/// What became of the rows of a paste that don't simply stand for one member each. A row is given by the
/// index of its line.
struct Overlap: Equatable, Sendable {
  /// Whether some member is listed more than once.
  var hasRepeats = false
  /// The rows that another row or listing contradicts or lacks, and identical ones that each count.
  var disputed: [Int] = []
  /// The rows of a list that shares no member with the first.
  var foreign: [Int] = []

  static func += (all: inout Overlap, more: Overlap) {
    all.hasRepeats = all.hasRepeats || more.hasRepeats
    all.disputed += more.disputed
    all.foreign += more.foreign
  }
}
