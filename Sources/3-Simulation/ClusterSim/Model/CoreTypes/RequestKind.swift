/// What a client asks of a key.
public enum RequestKind: UInt8, CaseIterable, Sendable, BitwiseCopyable {
  case read, write

  public var other: RequestKind { self == .read ? .write : .read }
  /// "reads" or "writes".
  public var plural: String { self == .read ? "reads" : "writes" }
}
