/// Maps keys to replica groups. The key space is divided into shards, each owned by one group. The
/// directory's epoch increases with every change. See Bigtable (OSDI 2006), section 5.1, where a
/// shard is called a tablet.
///
/// A shard's number is never reused, and its lower bound never moves. In a split, the lower half
/// keeps the old number. The upper half becomes a new shard, whose `parent` is the old shard. A
/// node that hasn't heard of the split sends the new shard's requests to the parent's group. That
/// is the right group until the new shard moves.
struct ShardDirectory: Equatable, Sendable {
  struct Shard: Equatable, Sendable {
    let start: ShardPosition
    /// The shard that this one was split from; an initial shard is its own parent.
    let parent: Int
    fileprivate(set) var group: GroupID
  }

  let sharding: Settings.Sharding
  /// The initial number of replica groups. Key hashes are always taken modulo this number, not the
  /// current number of groups. Adding a group therefore moves only the keys that the new group
  /// takes over.
  let parts: Int
  var groups: Int
  private(set) var epoch = 1
  /// The shards, indexed by shard number.
  private(set) var shards: [Shard] = []
  /// Shard numbers, sorted by start position.
  private(set) var order: [Int] = []

  /// Creates a directory with one shard per replica group.
  ///
  /// - Parameter names: the names of the existing keys. Range sharding divides them evenly among
  ///   the groups.
  init(_ sharding: Settings.Sharding, groups: Int, names: ContiguousArray<String>) {
    precondition(groups > 0)
    self.sharding = sharding
    self.groups = groups
    parts = groups
    let sorted =
      switch sharding {
      case .range: names.sorted { $0.utf8.lexicographicallyPrecedes($1.utf8) }
      case .hash, .function: [String]()
      }
    for number in 0..<groups {
      let start: ShardPosition
      switch sharding {
      case .hash, .function: start = ShardPosition(part: UInt32(number), token: 0, name: "")
      case .range:
        let boundary = sorted.count * number / groups
        let name = number == 0 ? "" : boundary < sorted.count ? sorted[boundary] : "\u{10FFFF}"
        start = ShardPosition(part: 0, token: 0, name: name)
      }
      shards.append(Shard(start: start, parent: number, group: GroupID(index: number)))
      order.append(number)
    }
  }

  /// A key's position in the ordered key space that shards divide.
  func position(of name: String, token: UInt64) -> ShardPosition {
    switch sharding {
    case .hash:
      return ShardPosition(part: UInt32(token % UInt64(parts)), token: token, name: "")
    case .range: return ShardPosition(part: 0, token: 0, name: name)
    case .function:
      guard let family = KeyFamily(of: name) else {
        return ShardPosition(part: UInt32(token % UInt64(parts)), token: token, name: "")
      }
      let own = family.groups(of: parts)
      return ShardPosition(
        part: UInt32(own[Int(token % UInt64(own.count))]), token: token, name: "")
    }
  }

  /// The number of the shard that contains a position.
  func shard(at position: ShardPosition) -> Int {
    order[order.dropFirst().partitioningIndex { position < shards[$0].start } - 1]
  }

  /// Returns the replica group that owns a shard. If this directory is too stale to list the shard,
  /// returns the owner of the shard's nearest listed ancestor. Ancestors are looked up in
  /// `parents`, a newer directory that must list the shard.
  func group(of shard: Int, parents: ShardDirectory) -> GroupID {
    var shard = shard
    while shard >= shards.count { shard = parents.shards[shard].parent }
    return shards[shard].group
  }

  func mix(into hash: inout StateHash) {
    for shard in shards { hash.mix(UInt64(shard.parent) << 32 | UInt64(shard.group.index)) }
    hash.mix(UInt64(epoch))
  }

  // MARK: Changes

  /// Splits a shard: everything from `position` on becomes a new shard in the same group. Returns
  /// the new shard's number.
  mutating func split(_ shard: Int, at position: ShardPosition) -> Int {
    precondition(shards[shard].start < position && self.shard(at: position) == shard)
    let number = shards.count
    shards.append(Shard(start: position, parent: shard, group: shards[shard].group))
    order.insert(number, at: order.firstIndex(of: shard)! + 1)
    epoch += 1
    return number
  }

  mutating func move(_ shard: Int, to group: GroupID) {
    precondition(GroupID.all(groups).contains(group))
    shards[shard].group = group
    epoch += 1
  }
}

/// A key's position in the sorted key space, in which each shard is a range. With hash and
/// functional sharding, keys are sorted by `part` (the replica group that they initially map to)
/// and then by token. With range sharding, they are sorted by name, byte by byte.
struct ShardPosition: Comparable, Sendable {
  let part: UInt32
  let token: UInt64
  let name: String

  static func < (lhs: ShardPosition, other: ShardPosition) -> Bool {
    if lhs.part != other.part { return lhs.part < other.part }
    if lhs.token != other.token { return lhs.token < other.token }
    return lhs.name.utf8.lexicographicallyPrecedes(other.name.utf8)
  }
}
