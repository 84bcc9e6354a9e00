/// A sortable number that orders the writes to a key. It packs three parts, from most to least
/// significant: the shard's generation (how many times the shard has moved), the timeline of the
/// primary that accepted the write, and the write's log index.
///
/// The generation comes first because log indexes from different replica groups can't be compared.
/// A write made after a move must sort after every write made before it.
public struct LogPosition: Equatable, Sendable {
  static let positionBits: Int64 = 30
  static let timelineBits: Int64 = 25
  /// The maximum number of times that a shard can move. A version stores its shard's move count in
  /// 8 bits, so a higher count would not fit.
  static let maxGeneration = 255

  public let generation: UInt8
  let timelineID: TimelineID
  public let position: UInt64

  /// The timeline number, which increases each time a new primary is promoted.
  public var timeline: Int { timelineID.number }

  init(_ generation: UInt8, _ timeline: TimelineID, _ position: UInt64) {
    precondition(timeline.bits < 1 << Self.timelineBits && position < 1 << Self.positionBits)
    self.generation = generation
    timelineID = timeline
    self.position = position
  }

  /// - Parameter time: the `time` field of a `Version`, which holds a packed log position in this
  ///   engine. It is never negative, and is 0 for a key's initial version.
  public init(time: Int64) {
    generation = UInt8(truncatingIfNeeded: time >> (Self.positionBits + Self.timelineBits))
    timelineID = TimelineID(bits: time >> Self.positionBits & (1 << Self.timelineBits - 1))
    position = UInt64(time & (1 << Self.positionBits - 1))
  }

  var time: Int64 {
    (Int64(generation) << Self.timelineBits | Int64(timelineID.bits)) << Self.positionBits
      | Int64(position)
  }
}
