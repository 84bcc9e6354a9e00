/// The kinds of place that can hold a copy of a key's value.
struct CopyPlaces: OptionSet {
  let rawValue: UInt8

  static let disks = CopyPlaces(rawValue: 1)
  static let hints = CopyPlaces(rawValue: 2)
  /// The log entries that a server has yet to apply.
  static let logs = CopyPlaces(rawValue: 4)
  /// The writes that a write-back cache has yet to flush.
  static let dirtyCaches = CopyPlaces(rawValue: 8)
  /// What is on its way to a disk: in a message, at a coordinator, or in a log that is being shipped.
  static let transit = CopyPlaces(rawValue: 16)
  /// What a client has read or may yet read, and could write back: in clean caches, tiers and requests.
  static let requestPath = CopyPlaces(rawValue: 32)
  /// The log entries that every server has applied, and that are kept for a while longer.
  static let shippedLogs = CopyPlaces(rawValue: 64)
  /// The queue's jobs, which a consumer may write again even if it has stored them before.
  static let jobs = CopyPlaces(rawValue: 128)

  /// The places that keep a write even if no message arrives.
  static let stored: CopyPlaces = [.disks, .hints, .logs, .dirtyCaches]
  static let all = CopyPlaces(rawValue: .max)
}
