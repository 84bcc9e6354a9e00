import ClusterSim
import FileFormats
import Formatting

/// Turns the lines of a trace into requests to a cache, and keeps count of what each operation was
/// taken to mean.
package struct CacheWorkload {
  /// What an operation is taken to do.
  package enum Role: String, CaseIterable {
    case read, write, delete, ignored
  }

  package private(set) var trace = CacheTrace()
  /// For each role, how often each operation had it. An operation such as GETDEL has several.
  private var counts: [Role: [String: Int]] = [:]
  private var redis: RedisKeyspace?
  private var assumption: String?
  /// The number of reads whose responses can't be cached.
  private var uncacheable = 0
  private var partial = 0

  /// The most operation names to keep for one role. A wrongly detected column could have millions.
  private static let maxNames = 200

  package init() {}

  /// An estimate of the memory that reading and replaying need, in bytes.
  package var peakBytes: Int { trace.peakBytes + (redis?.bytes ?? 0) }

  /// Appends the reader's present batch of lines. Returns false if some are left out, because the
  /// trace has reached `CacheTrace.limit` or would need more than `memory` bytes.
  package mutating func append(batch reader: inout KeyReader, usesOperations: Bool, memory: Int)
    -> Bool
  {
    var isWhole = true
    func hasRoom() -> Bool {
      isWhole = isWhole && trace.requests.count < CacheTrace.limit && peakBytes < memory
      return isWhole
    }
    if usesOperations, reader.layout?.hasOperations == true {
      reader.visitEntries { entry in if hasRoom() { append(entry) } }
    } else {
      reader.visitKeys { key, _ in if hasRoom() { append(key: key) } }
    }
    return isWhole
  }

  /// Appends a read from a trace that has no operations.
  package mutating func append(key: UnsafeRawBufferPointer) { trace.append(key) }

  package mutating func append(_ entry: TraceEntry) {
    switch entry {
    case .keys(let keys): for key in keys { key.withUnsafeBytes { trace.append($0) } }
    case .request(let operation, let key):
      let (request, role): (CacheTrace.Operation?, Role) =
        switch operation.effect {
        case .read: (.read, .read)
        case .uncacheable: (.readAbsent, .read)
        case .write: (.write, .write)
        case .delete: (.delete, .delete)
        case .nothing: (nil, .ignored)
        }
      if let request {
        let number = key.withUnsafeBytes { trace.number(of: $0) }
        // The client got this response, so no cached copy was served, and none is left.
        if request == .readAbsent {
          trace.append(.delete, of: number)
          uncacheable += 1
        }
        trace.append(request, of: number)
      }
      if operation.isPartial { partial += 1 }
      count(operation.name, as: role)
    case .repeated(let entry, let count): for _ in 0..<count { append(entry) }
    case .redis(let command):
      if redis == nil { redis = RedisKeyspace() }
      guard let start = redis!.run(command, &trace) else {
        return count(command.name, as: .ignored)
      }
      let added = trace.operations[start...]
      let isRead = added.contains(.read) || added.contains(.readAbsent)
      if isRead { count(command.name, as: .read) }
      if added.contains(.write) { count(command.name, as: .write) }
      if added.contains(.delete) { count(command.name, as: .delete) }
    }
  }

  private mutating func count(_ name: String, as role: Role) {
    let isKept = counts[role]?[name] != nil || counts[role]?.count ?? 0 < Self.maxNames
    counts[role, default: [:]][isKept ? name : "others", default: 0] += 1
  }

  /// Decides what a miss does, once all lines are appended. In Redis it stores nothing, unless
  /// `fills` is set or the trace has no writes, without which nothing could ever hit.
  package mutating func finish(fills: Bool) {
    guard !counts.isEmpty else { return }
    guard redis != nil, !fills, counts[.write] != nil else {
      if redis != nil { trace.fillOnEveryMiss() }
      assumption =
        (redis != nil && !fills ? "The trace has no writes, so every" : "Every")
        + " miss is assumed to fill the cache"
        + (uncacheable == 0
          ? "."
          : ", except \(counted(uncacheable, "response")) with a status that isn't cacheable.")
        + (redis == nil ? "" : " It starts empty, so a warm server had more hits.")
      return
    }
    assumption =
      "The server is assumed to start empty, so a key misses until it is written. "
      + "If it was warm, add --fill, with which only the first read of each key must miss."
  }

  /// The operations that had this role, the most frequent first.
  package func operations(_ role: Role) -> [(name: String, count: Int)] {
    counts[role, default: [:]].map { ($0.key, $0.value) }.sorted {
      ($1.count, $0.name) < ($0.count, $1.name)
    }
  }

  /// Says how partial responses were counted. Nil if there were none.
  package var partialNote: String? {
    partial == 0
      ? nil
      : "\(counted(partial, "partial response")) (status 206) \(plural(partial, "counts", "count")) "
        + "as the whole object, so a read of another byte range is a hit here."
  }

  /// Sentences on what was assumed.
  package var assumptions: [String] {
    let expiry =
      redis == nil
      ? "Nothing expires, so a cache with a TTL can have fewer hits."
      : "Nothing expires, unless a command in the trace gives it a TTL."
    return [assumption, partialNote, expiry].compactMap { $0 }
  }
}
