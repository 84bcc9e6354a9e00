/// Whether a location's clients get fresh data, stale data or errors for a key. This is based on
/// the cluster's actual state.
public enum KeyAccess: UInt8, Sendable {
  /// Clients get the latest value.
  case fresh
  /// Clients get a value, but it may be stale because clients on the other side of a partition can
  /// write the key. Their own writes may fail.
  case stale
  /// Clients cannot read the key, or cannot write it.
  case unavailable
}
