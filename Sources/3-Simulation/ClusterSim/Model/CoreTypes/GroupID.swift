/// Identifies a replica group. Arrays count groups from 0 and people from 1, so every conversion
/// from or to an integer says which of the two it means.
public struct GroupID: Hashable, Strideable, Sendable, BitwiseCopyable, CustomStringConvertible {
  /// Counts from 0, for arrays, messages and hashes.
  public let index: Int

  @inline(__always)
  public init(index: Int) { self.index = index }
  public init(number: Int) { index = number - 1 }

  /// Counts from 1, for the screen, JSON and the text of actions.
  public var number: Int { index + 1 }
  public var description: String { String(number) }

  @inline(__always)
  public static var first: GroupID { GroupID(index: 0) }

  /// The groups of a cluster that has `count` of them.
  @inline(__always)
  public static func all(_ count: Int) -> Range<GroupID> { first..<GroupID(index: count) }

  @inline(__always)
  public static func == (left: GroupID, right: GroupID) -> Bool { left.index == right.index }
  @inline(__always)
  public static func < (left: GroupID, right: GroupID) -> Bool { left.index < right.index }
  @inline(__always)
  public func advanced(by count: Int) -> GroupID { GroupID(index: index + count) }
  @inline(__always)
  public func distance(to other: GroupID) -> Int { other.index - index }
}

// These members are for arrays that have one element per replica group.
extension MutableCollection where Indices == Range<Int> {
  @inlinable @inline(__always)
  public var groupIDs: Range<GroupID> { GroupID(index: startIndex)..<GroupID(index: endIndex) }

  /// Like `enumerated()`, but pairs each element with its group.
  @inlinable
  public var byGroup: Zip2Sequence<Range<GroupID>, Self> { zip(groupIDs, self) }

  @inlinable @inline(__always)
  public subscript(group: GroupID) -> Element {
    get { self[group.index] }
    // A setter would copy an element that is itself an array at each change.
    _modify { yield &self[group.index] }
  }
}
