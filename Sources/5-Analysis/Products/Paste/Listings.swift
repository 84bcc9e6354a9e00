import Formatting

/// The rows that count, of a pasted text that may list the same members several times.
struct Listings<Row> {
  /// - `listing` is the same for the rows of one table or command.
  /// - `identity` is the same for the rows about one member, and nil if the user masked it.
  typealias Entry = (listing: Int, identity: String?, row: Row)

  let rows: [Row]
  /// Tells the user that only the last listing is used. Nil if no member is listed twice.
  let note: String?

  /// A later row replaces an earlier one about the same member. A member that a later listing lacks
  /// is gone, unless that listing is so short that it looks filtered.
  ///
  /// - Parameter omitsTheDead: whether the product shows a failure by no longer listing the member.
  ///   Even a short listing is then complete.
  init(_ entries: [Entry], omitsTheDead: Bool = false) {
    var (kept, indices) = ([Entry?](), [String: Int]())
    var (repeated, gone) = (0, 0)
    let listings = Dictionary(grouping: entries, by: \.listing)
    for listing in listings.keys.sorted().map({ listings[$0]! }) {
      let identities = Set(listing.compactMap(\.identity))
      let earlier = Set(identities.compactMap { indices[$0].flatMap { kept[$0]?.listing } })
      let old =
        earlier.isEmpty ? [] : kept.indices.filter { earlier.contains(kept[$0]?.listing ?? -1) }
      let isComplete = omitsTheDead || 2 * listing.count > old.count
      for index in old where isComplete && kept[index]!.identity.map(identities.contains) != true {
        if let identity = kept[index]!.identity { indices[identity] = nil }
        kept[index] = nil
        gone += 1
      }
      for entry in listing {
        if let index = entry.identity.flatMap({ indices[$0] }) {
          kept[index] = (
            isComplete ? entry.listing : kept[index]!.listing, entry.identity, entry.row
          )
          repeated += 1
        } else {
          if let identity = entry.identity { indices[identity] = kept.count }
          kept.append(entry)
        }
      }
    }
    rows = kept.compactMap { $0?.row }
    note =
      repeated == 0
      ? nil
      : PastedCluster.lastListingNote
        + (gone == 0 ? "" : ", which no longer has \(counted(gone, "member"))")
  }
}

extension PastedCluster {
  static let lastListingNote = "members are listed more than once, so the last listing is used"
}

extension PastedLines {
  /// For each line, how many prompts and lines for which `isHeader` is true have come so far.
  func listingNumbers(isHeader: (Substring) -> Bool = { _ in false }) -> [Int] {
    var number = 0
    return lines.map { line in
      if line.isPrompt || isHeader(line) { number += 1 }
      return number
    }
  }
}
