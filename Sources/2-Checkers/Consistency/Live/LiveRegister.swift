/// What the checker knows about one key while the key's history is being recorded.
///
/// When no operation is in progress, the register has a single possible value. An operation that
/// overlaps no other is simply compared with that value. Only overlapping operations need a
/// `LiveWindow`.
struct LiveRegister: Sendable {
  enum Standing: UInt8, Sendable {
    case explained
    case violated
    /// A limit was reached before an answer was found.
    case unknown
  }

  /// The register's current value. Ignore it while operations on the key overlap, because the key's
  /// `LiveWindow` then tracks the possible values.
  var value: ValueTable.ID = ValueTable.none
  /// The index of the key's `LiveWindow`, or -1 if it has none. A key needs a window while
  /// operations overlap or several values are possible.
  var window: Int32 = -1
  /// The index in `LiveChecker.open` of the key's only operation in progress. It is -1 if there
  /// isn't exactly one, or if the key has a `LiveWindow`.
  var soleOperation: Int32 = -1
  var standing = Standing.explained
  /// The key's position in the order in which keys were first used, starting at 1. It is 0 if the
  /// key has not been used yet.
  var order: Int32 = 0
  var operations: Int32 = 0
  /// Whether a read of this key found several concurrent values.
  var hasSiblings = false
  /// Whether the key's verdict is unknown. No violation was found, but a read returned siblings, so
  /// linearizability can't be confirmed.
  var isLeftOpen: Bool { hasSiblings && standing == .explained }
  /// The time in nanoseconds at which the key's check result (`standing`) last changed.
  var since: Int64 = 0
}
