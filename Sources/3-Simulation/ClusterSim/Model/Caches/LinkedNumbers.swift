/// Doubly linked lists whose elements are small whole numbers, such as array indexes or key
/// numbers. Several lists share one set of links, and each number is in at most one list. No more
/// memory is allocated once the largest number has been added.
struct LinkedNumbers {
  /// The two ends and the length of one linked list. Its elements are in the order in which they
  /// were added.
  struct List {
    fileprivate(set) var oldest = LinkedNumbers.none
    fileprivate(set) var newest = LinkedNumbers.none
    fileprivate(set) var count = 0
  }

  /// Marks the end of a list.
  static var none: Int32 { -1 }
  private static var absent: Int32 { -2 }

  private var links: ContiguousArray<(older: Int32, newer: Int32)> = []

  /// Whether the number is in any of the lists.
  @inline(__always)
  func contains(_ number: Int32) -> Bool {
    Int(number) < links.count && links[Int(number)].older != Self.absent
  }

  /// Returns the element that follows `number` in its list, going from oldest to newest. Returns
  /// `none` if `number` is the newest.
  @inline(__always)
  func newer(than number: Int32) -> Int32 { links[Int(number)].newer }

  /// Appends `number` to `list`. The number must not already be in any list.
  @inline(__always)
  mutating func append(_ number: Int32, to list: inout List) {
    while links.count <= Int(number) { links.append((Self.absent, Self.absent)) }
    links[Int(number)] = (older: list.newest, newer: Self.none)
    if list.newest == Self.none {
      list.oldest = number
    } else {
      links[Int(list.newest)].newer = number
    }
    list.newest = number
    list.count += 1
  }

  /// Removes `number` from `list`, which must contain it.
  @inline(__always)
  mutating func remove(_ number: Int32, from list: inout List) {
    let (older, newer) = links[Int(number)]
    if older == Self.none { list.oldest = newer } else { links[Int(older)].newer = newer }
    if newer == Self.none { list.newest = older } else { links[Int(newer)].older = older }
    links[Int(number)] = (Self.absent, Self.absent)
    list.count -= 1
  }

  /// Removes the oldest number; the list must not be empty.
  @inline(__always)
  mutating func removeOldest(of list: inout List) -> Int32 {
    let number = list.oldest
    remove(number, from: &list)
    return number
  }

  /// Moves a number that is already in the list to the end, making it the newest.
  @inline(__always)
  mutating func moveToNewest(_ number: Int32, in list: inout List) {
    guard number != list.newest else { return }
    remove(number, from: &list)
    append(number, to: &list)
  }
}
