/// A write's position among all writes to its key, packed into one sortable number. The number has
/// three parts: how many times the key's shard has moved (its generation), the timeline number of
/// the primary that accepted the write, and the position in that replica group's log. The
/// generation is the most significant part, because each group numbers its own log and writes made
/// after a move are newer.
public struct LogPosition: Equatable, Sendable {
  static let positionBits: Int64 = 30
  static let timelineBits: Int64 = 25
  /// The maximum number of moves of one shard that a version can encode.
  static let maxGeneration = 255

  public let generation: UInt8
  /// The timeline number and the server that started that timeline, packed as in
  /// `PrimaryReplicaNode.Disk`. Each promotion of a new primary starts a new timeline.
  let timelineAndAuthor: UInt32
  public let position: UInt64

  /// The timeline number, which increases each time a new primary is promoted.
  public var timeline: Int { Int(timelineAndAuthor >> 4) }

  init(_ generation: UInt8, _ timeline: UInt32, _ position: UInt64) {
    precondition(timeline < 1 << Self.timelineBits && position < 1 << Self.positionBits)
    self.generation = generation
    timelineAndAuthor = timeline
    self.position = position
  }

  /// - Parameter time: the `time` field of a `Version`, which holds a packed log position in this
  ///   engine. It is never negative, and is 0 for a key's initial version.
  public init(time: Int64) {
    generation = UInt8(truncatingIfNeeded: time >> (Self.positionBits + Self.timelineBits))
    timelineAndAuthor = UInt32(time >> Self.positionBits & (1 << Self.timelineBits - 1))
    position = UInt64(time & (1 << Self.positionBits - 1))
  }

  var time: Int64 {
    (Int64(generation) << Self.timelineBits | Int64(timelineAndAuthor)) << Self.positionBits
      | Int64(position)
  }
}
