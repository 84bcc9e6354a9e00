/// The older history of acknowledged writes. `AcknowledgedWrites` holds each key's two latest
/// writes, and this type holds the earlier ones. A write is recorded only if its version was the
/// key's newest acknowledged version at the time. The oldest entries are dropped first.
///
/// Without this history, a read that is a hundred versions behind would seem only two versions
/// behind, and only two of a hundred lost writes would be found.
///
/// Entries are stored in chunks, so that a checkpoint can share all but the last chunk with the
/// live run.
struct OlderAdvances {
  private struct Entry {
    var advance: AcknowledgedWrites.Advance
    /// Links to the previous entry for the same key, by entry number. It is 0 if there is no
    /// earlier entry.
    var previous: UInt64
  }
  private static var chunkSize: UInt64 { 1024 }
  /// The maximum number of chunks. Together they hold a quarter of a million acknowledged writes in
  /// 14 MB.
  private static var chunkLimit: UInt64 { UInt64(BoundedRecord.writeHistory.limit) / chunkSize }

  private var chunks: ContiguousArray<ContiguousArray<Entry>> = []
  /// For each key, the number of its most recent history entry, or 0 if it has none.
  private var last: ContiguousArray<UInt64> = []
  /// The number of entries appended so far. Entries are numbered from 1.
  private var count: UInt64 = 0

  mutating func append(_ advance: AcknowledgedWrites.Advance, key index: Int) {
    last.grow(toInclude: index, with: 0)
    let chunk = Int(count / Self.chunkSize % Self.chunkLimit)
    if count % Self.chunkSize == 0 {
      var fresh = ContiguousArray<Entry>()
      fresh.reserveCapacity(Int(Self.chunkSize))
      if chunk == chunks.count { chunks.append(fresh) } else { chunks[chunk] = fresh }
    }
    chunks[chunk].append(Entry(advance: advance, previous: last[index]))
    count += 1
    last[index] = count
  }

  /// Visits a key's entries, newest first, until `body` returns false.
  func visit(key index: Int, _ body: (AcknowledgedWrites.Advance) -> Bool) {
    var number = index < last.count ? last[index] : 0
    while let (chunk, offset) = position(of: number) {
      let entry = chunks[chunk][offset]
      guard body(entry.advance) else { return }
      number = entry.previous
    }
  }

  /// Marks some of the key's recorded writes as lost or not, beginning with the newest.
  mutating func mark(
    isLost: Bool, key index: Int, while isInRange: (Version) -> Bool,
    where isMeant: (Versioned) -> Bool
  ) {
    var number = index < last.count ? last[index] : 0
    while let (chunk, offset) = position(of: number) {
      let write = chunks[chunk][offset].advance.write
      guard isInRange(write.version) else { return }
      if isMeant(write) { chunks[chunk][offset].advance.isLost = isLost }
      number = chunks[chunk][offset].previous
    }
  }

  /// Returns the chunk and offset at which an entry is stored, or nil if the entry has been
  /// dropped.
  private func position(of number: UInt64) -> (chunk: Int, offset: Int)? {
    guard number > 0 else { return nil }
    let chunk = (number - 1) / Self.chunkSize
    guard chunk + Self.chunkLimit > (count - 1) / Self.chunkSize else { return nil }
    return (Int(chunk % Self.chunkLimit), Int((number - 1) % Self.chunkSize))
  }
}
