import Containers

/// Files on a disk that loses unsynced writes in a power failure.
///
/// This is a value type, so a copy is a snapshot. Blocks are copy-on-write.
public struct Disk: Sendable {
  public static let blockSize = 4096

  /// What happens to unsynced writes when the power fails.
  public enum Failure: Sendable {
    /// Every unsynced write is lost.
    case loses
    /// Each unsynced write is randomly kept, lost or partly written (torn). This models a disk that
    /// reorders writes.
    case reorders
  }

  /// Counts of disk operations.
  public struct Usage: Equatable, Sendable {
    /// The number of block reads that needed a seek.
    public var randomReads = 0
    /// The number of block reads that continued where the previous read ended.
    public var sequentialReads = 0
    /// The number of reads served from the page cache.
    public var hits = 0
    public var writes = 0
    /// The number of whole blocks written. The short headers that SQLite writes to its log, one per
    /// block, are not counted.
    public var blocksWritten = 0
    public var bytesWritten = 0
    public var syncs = 0

    /// An estimate of how long this I/O would take on a fast disk from 2020, at 100µs per random
    /// read, 10µs per sequential read and 1ms per sync.
    public var microseconds: Int { randomReads * 100 + sequentialReads * 10 + syncs * 1000 }

    public static func - (new: Usage, old: Usage) -> Usage {
      Usage(
        randomReads: new.randomReads - old.randomReads,
        sequentialReads: new.sequentialReads - old.sequentialReads,
        hits: new.hits - old.hits, writes: new.writes - old.writes,
        blocksWritten: new.blocksWritten - old.blocksWritten,
        bytesWritten: new.bytesWritten - old.bytesWritten, syncs: new.syncs - old.syncs)
    }
  }

  struct Content: Sendable {
    var blocks: [[UInt8]] = []
    var size = 0
  }

  private struct Write: Sendable {
    var offset: Int
    /// The data written at `offset`. Nil means that the operation truncated the file at `offset`
    /// instead.
    var bytes: [UInt8]?
  }

  private struct File: Sendable {
    var name: String
    var content = Content()
    /// The contents that are sure to survive a power failure.
    var synced = Content()
    var pending: [Write] = []
    var pendingBytes = 0
  }

  public private(set) var usage = Usage()
  private var files: [File] = []
  /// Files whose deletion is not yet durable. A power failure can bring them back.
  private var deleted: [(name: String, content: Content)] = []
  /// The cached blocks in LRU order, with the most recently used last.
  private var cache: [Block] = []
  var cacheLimit: Int
  private var lastRead = Block(file: -1, number: -1)
  /// The maximum number of unsynced bytes per file. Beyond this limit, the oldest data is flushed
  /// to disk without waiting for a sync, as an operating system would do.
  private static let pendingLimit = 4 << 20
  /// The number of writes and syncs left until the power fails, or nil if no failure is scheduled.
  public var stepsUntilFailure: Int?
  /// If true, reads cost nothing and do not change the cache.
  var isUnmetered = false
  /// The maximum total size of all files.
  public var capacity = 1 << 30

  private struct Block: Equatable, Sendable {
    var file: Int
    var number: Int
  }

  /// - Parameter memory: How many blocks the page cache holds.
  public init(memory: Int = 50) { cacheLimit = memory }

  public var size: Int { files.reduce(0) { $0 + $1.content.size } }
}

// MARK: Files
extension Disk {
  func file(_ name: String) -> Int? { files.firstIndex { $0.name == name } }

  mutating func create(_ name: String) -> Int {
    if let file = file(name) { return file }
    if let free = file("") {
      files[free].name = name
      return free
    }
    files.append(File(name: name))
    return files.count - 1
  }

  /// Deletes a file. The file system's journal keeps the directory consistent, but the deletion is
  /// durable only after the next sync of any file or of the directory.
  mutating func delete(_ name: String, syncsDirectory: Bool) {
    guard let file = file(name) else { return }
    if syncsDirectory {
      usage.syncs += 1
      deleted = []
    } else if files[file].synced.size > 0, !deleted.contains(where: { $0.name == name }) {
      deleted.append((name, files[file].synced))
    }
    files[file] = File(name: "")
    cache.removeAll { $0.file == file }
  }

  func size(of file: Int) -> Int { files.indices.contains(file) ? files[file].content.size : 0 }

  /// Reads into the buffer, and returns the number of bytes read.
  mutating func read(_ file: Int, _ offset: Int, into buffer: UnsafeMutableRawBufferPointer) -> Int
  {
    let count = max(0, min(buffer.count, size(of: file) - offset))
    var done = 0
    while done < count {
      let number = (offset + done) / Self.blockSize
      let start = (offset + done) % Self.blockSize
      let part = min(count - done, Self.blockSize - start)
      files[file].content.blocks[number].withUnsafeBytes { block in
        buffer.baseAddress!.advanced(by: done)
          .copyMemory(from: block.baseAddress!.advanced(by: start), byteCount: part)
      }
      touch(Block(file: file, number: number), isRead: true)
      done += part
    }
    return count
  }

  private mutating func touch(_ block: Block, isRead: Bool) {
    if isUnmetered { return }
    if let index = cache.lastIndex(of: block) {
      cache.remove(at: index)
      if isRead { usage.hits += 1 }
    } else if isRead {
      let follows = block.file == lastRead.file && block.number == lastRead.number + 1
      if follows { usage.sequentialReads += 1 } else { usage.randomReads += 1 }
      lastRead = block
    }
    cache.append(block)
    if cache.count > cacheLimit { cache.removeFirst() }
  }

  mutating func write(_ file: Int, _ offset: Int, _ bytes: UnsafeRawBufferPointer) -> Outcome {
    guard step() else { return .failed }
    let growth = offset + bytes.count - files[file].content.size
    guard growth <= 0 || size + growth <= capacity else { return .full }
    usage.writes += 1
    if bytes.count >= Self.blockSize { usage.blocksWritten += 1 }
    usage.bytesWritten += bytes.count
    files[file].content.write(offset, bytes)
    // Merge repeated writes to the same range of the file. Otherwise, retries on a full disk would
    // pile up in memory.
    if let last = files[file].pending.last, last.offset == offset, last.bytes?.count == bytes.count
    {
      files[file].pending.removeLast()
      files[file].pendingBytes -= bytes.count
    }
    files[file].pending.append(Write(offset: offset, bytes: Array(bytes)))
    files[file].pendingBytes += bytes.count
    for number in offset / Self.blockSize...(offset + max(1, bytes.count) - 1) / Self.blockSize {
      touch(Block(file: file, number: number), isRead: false)
    }
    writeBackOldest(file)
    return .done
  }

  enum Outcome { case done, failed, full }

  private mutating func writeBackOldest(_ file: Int) {
    guard files[file].pendingBytes > Self.pendingLimit else { return }
    let half = files[file].pending.count / 2
    for write in files[file].pending[..<half] {
      files[file].synced.apply(write.offset, write.bytes)
      files[file].pendingBytes -= write.bytes?.count ?? 0
    }
    files[file].pending.removeFirst(half)
  }

  mutating func truncate(_ file: Int, at size: Int) -> Outcome {
    guard step() else { return .failed }
    files[file].content.apply(size, nil)
    files[file].pending.append(Write(offset: size, bytes: nil))
    return .done
  }

  mutating func sync(_ file: Int) -> Outcome {
    guard step() else { return .failed }
    usage.syncs += 1
    deleted = []
    files[file].synced = files[file].content
    files[file].pending = []
    files[file].pendingBytes = 0
    return .done
  }

  mutating func syncAll() {
    deleted = []
    for file in files.indices {
      files[file].synced = files[file].content
      files[file].pending = []
      files[file].pendingBytes = 0
    }
  }

  private mutating func step() -> Bool {
    guard let left = stepsUntilFailure else { return true }
    stepsUntilFailure = max(0, left - 1)
    return left > 0
  }
}

// MARK: Power failures
extension Disk {
  /// Simulates a power failure and restart. `random` returns a random number below its argument.
  public mutating func failPower(_ failure: Failure, _ random: (Int) -> Int) {
    for file in files.indices {
      if failure == .reorders {
        for write in files[file].pending where random(2) == 0 {
          var bytes = write.bytes
          // A torn write ends on a sector boundary, because 512-byte sectors are written
          // atomically.
          if let all = bytes, random(4) == 0 {
            bytes = Array(all.prefix(random(all.count / 512 + 1) * 512))
          }
          files[file].synced.apply(write.offset, bytes)
        }
      }
      files[file].content = files[file].synced
      files[file].pending = []
      files[file].pendingBytes = 0
    }
    for entry in deleted where failure == .loses || random(2) == 0 {
      let file = create(entry.name)
      files[file] = File(name: entry.name, content: entry.content, synced: entry.content)
    }
    deleted = []
    cache = []
    stepsUntilFailure = nil
  }

  /// An FNV hash of the files' sizes and of the work that the disk has done. The contents stay out,
  /// because they depend on SQLite's version: it is in the header, and the unused bytes of a page
  /// differ too.
  var fingerprint: UInt64 {
    let work = [usage.randomReads, usage.sequentialReads, usage.bytesWritten, usage.syncs]
    return (files.map(\.content.size) + work).fnv1a
  }
}

extension Disk.Content {
  mutating func write(_ offset: Int, _ bytes: UnsafeRawBufferPointer) {
    grow(to: offset + bytes.count)
    var done = 0
    while done < bytes.count {
      let number = (offset + done) / Disk.blockSize
      let start = (offset + done) % Disk.blockSize
      let part = min(bytes.count - done, Disk.blockSize - start)
      blocks[number].withUnsafeMutableBytes { block in
        block.baseAddress!.advanced(by: start)
          .copyMemory(from: bytes.baseAddress!.advanced(by: done), byteCount: part)
      }
      done += part
    }
  }

  private mutating func grow(to size: Int) {
    self.size = max(self.size, size)
    while blocks.count * Disk.blockSize < self.size {
      blocks.append([UInt8](repeating: 0, count: Disk.blockSize))
    }
  }

  /// Writes the bytes at the offset. If `bytes` is nil, truncates the file there.
  mutating func apply(_ offset: Int, _ bytes: [UInt8]?) {
    if let bytes {
      if !bytes.isEmpty { bytes.withUnsafeBytes { write(offset, $0) } }
      return
    }
    guard offset < size else { return }
    size = offset
    let count = (offset + Disk.blockSize - 1) / Disk.blockSize
    blocks.removeSubrange(count...)
    let rest = offset % Disk.blockSize
    if rest > 0 { for index in rest..<Disk.blockSize { blocks[count - 1][index] = 0 } }
  }
}
