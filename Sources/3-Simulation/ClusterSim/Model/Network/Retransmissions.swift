/// What connections still have to send again. It is in the senders' memory, so it outlives a process,
/// but not a power failure.
struct Retransmissions {
  private struct Connection: Hashable {
    let from: UInt16
    let to: UInt16

    init(_ message: Message) { (from, to) = (message.from, message.to) }
    init(from: NodeID, to: NodeID) { (self.from, self.to) = (from.rawValue, to.rawValue) }
  }

  /// What becomes of a message whose sender has lost power.
  enum Orphan {
    /// It has left the sender, and arrives unless it has to be sent again.
    case onTheWire
    /// It still had to be sent again, or was behind such a message on its connection.
    case unsent
  }

  /// The number of times that a message was sent again.
  private(set) var count = 0
  /// When connections will send again, in nanoseconds. Some of these times may have passed.
  private var pending = Fifo<(connection: Connection, time: Int64)>()
  /// By the message's handle. Never iterate this dictionary: its order is not deterministic.
  private(set) var orphans: [UInt64: Orphan] = [:]
  private var backoffs: [Connection: (wait: Int64, due: Int64)] = [:]

  mutating func note(_ message: Message, resentAt time: Int64, now: Int64) {
    count += 1
    while let first = pending.first, first.time < now { pending.removeFirst() }
    pending.append((Connection(message), time))
  }

  /// Returns when a blocked connection sends again. Each wait is twice the last, up to Linux's limit
  /// of 120s.
  @discardableResult
  mutating func backOff(from: NodeID, to: NodeID, first: Int64, now: Int64) -> Int64 {
    let connection = Connection(from: from, to: to)
    var backoff = backoffs[connection] ?? (wait: 0, due: .min)
    guard backoff.due <= now else { return backoff.due }
    let continues = backoff.due + backoff.wait >= now
    backoff.wait = continues ? min(2 * backoff.wait, 120_000_000_000) : first
    backoff.due = now + backoff.wait
    backoffs[connection] = backoff
    return backoff.due
  }

  /// Lets the next backoff of a connection begin with the shortest wait.
  mutating func endBackoff(from: NodeID, to: NodeID) {
    backoffs[Connection(from: from, to: to)] = nil
  }

  var hasBackoffs: Bool { !backoffs.isEmpty }

  /// When the last wait of a connection that has backed off began and ends, in nanoseconds.
  func lastBackoff(from: NodeID, to: NodeID) -> Range<Int64>? {
    backoffs[Connection(from: from, to: to)].map { $0.due - $0.wait..<$0.due }
  }

  /// Marks messages that are under way when their senders lose power.
  mutating func orphan(_ messages: [(handle: UInt64, message: Message)], now: Int64) {
    var stalled: Set<Connection> = []
    pending.visit { if $0.time >= now { stalled.insert($0.connection) } }
    for (handle, message) in messages where orphans[handle] != .unsent {
      orphans[handle] = stalled.contains(Connection(message)) ? .unsent : .onTheWire
    }
  }

  /// Forgets an arriving message. Returns nil unless it is an orphan.
  @inline(__always)
  mutating func takeOrphan(_ handle: UInt64) -> Orphan? {
    orphans.isEmpty ? nil : orphans.removeValue(forKey: handle)
  }
}
