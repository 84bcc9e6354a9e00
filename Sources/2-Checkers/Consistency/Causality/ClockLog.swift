/// Stores immutable vector clocks. A clock has one entry per session, which counts the writes seen
/// from that session. Missing trailing entries count as 0.
struct ClockLog: Sendable {
  /// Identifies where a vector clock is stored in the log's chunks.
  struct Handle: Sendable {
    var chunk: Int32
    var offset: Int32
    var length: Int32
  }

  /// The number of 4-byte words in each chunk of storage. A vector clock that is longer gets a
  /// chunk of its own.
  private static let chunkWords = 8192
  private var chunks: ContiguousArray<ContiguousArray<Int32>> = []

  mutating func append(_ clock: ContiguousArray<Int32>) -> Handle {
    if chunks.last.map({ $0.count + clock.count > Self.chunkWords }) ?? true {
      chunks.append([])
      chunks[chunks.count - 1].reserveCapacity(max(Self.chunkWords, clock.count))
    }
    let offset = chunks[chunks.count - 1].count
    chunks[chunks.count - 1].append(contentsOf: clock)
    return Handle(
      chunk: Int32(chunks.count - 1), offset: Int32(offset), length: Int32(clock.count))
  }

  func entry(_ handle: Handle, _ slot: Int32) -> Int32 {
    slot < handle.length ? chunks[Int(handle.chunk)][Int(handle.offset + slot)] : 0
  }

  /// Merges the vector clock stored at `handle` into `clock`, taking the maximum of each entry.
  /// `clock` must be at least as long as the stored clock.
  func merge(_ handle: Handle, into clock: inout ContiguousArray<Int32>) {
    let (offset, length) = (Int(handle.offset), Int(handle.length))
    chunks[Int(handle.chunk)].withUnsafeBufferPointer { kept in
      clock.withUnsafeMutableBufferPointer { clock in
        for slot in 0..<length { clock[slot] = max(clock[slot], kept[offset + slot]) }
      }
    }
  }
}
