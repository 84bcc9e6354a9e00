/// Why a cache lacks a key. Unless its server is down, that is whatever last removed the key's object.
public enum MissReason: Int, CaseIterable, Sendable {
  case neverCached, expired, invalidated, evicted
  /// The cache was flushed, or its server restarted.
  case flushed
  /// The key's own cache server is down, so the read went to another server or to the database.
  case serverDown
}
