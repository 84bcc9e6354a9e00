/// The sender's side of a copy of data to one receiver. Ring moves, snapshots and shard moves all
/// send their keys through it, in chunks whose size a `CopyPace` sets.
///
/// Every chunk is acknowledged, and an acknowledgment counts however late it is. If the receiver
/// stops answering, the sender sends only empty probes. The answer to a probe shows which chunks
/// were lost, and the copy resumes with those. Times are in nanoseconds.
struct CopyStream {
  /// How long a sender keeps its log for a receiver that doesn't answer.
  static let patience: Int64 = 60_000_000_000
  private static let timeouts: ClosedRange<Int64> = 150_000_000...patience / 2

  /// The smoothed time from sending a chunk or a probe to its answer, or nil before the first answer.
  private(set) var roundTrip: Int64?
  /// When the stream timed out, or nil if the receiver is answering.
  private(set) var silentSince: Int64?
  private var unacknowledged: [(chunk: Int, sentAt: Int64)] = []
  private var waitingSince: Int64 = 0

  init(roundTrip: Int64? = nil) { self.roundTrip = roundTrip }

  var timeout: Int64 {
    min(Self.timeouts.upperBound, max(Self.timeouts.lowerBound, 3 * (roundTrip ?? 0)))
  }

  /// Whether the receiver is answering, and fewer than `window` chunks are unacknowledged.
  func hasRoom(window: Int = 1) -> Bool { silentSince == nil && unacknowledged.count < window }

  mutating func send(_ chunk: Int, now: Int64) {
    if unacknowledged.isEmpty { waitingSince = now }
    unacknowledged.append((chunk, now))
  }

  /// Returns true once for each timeout that passes without an answer. The caller then sends a probe.
  mutating func takeProbe(now: Int64) -> Bool {
    guard !unacknowledged.isEmpty, now - waitingSince >= timeout else { return false }
    silentSince = silentSince ?? now
    waitingSince = now
    return true
  }

  /// Handles the acknowledgment of a chunk that was sent at `sentAt`.
  mutating func acknowledge(_ chunk: Int, sentAt: Int64, now: Int64) {
    noteAnswer(sentAt: sentAt, now: now)
    unacknowledged.removeAll { $0.chunk == chunk }
    if unacknowledged.isEmpty { silentSince = nil }
  }

  /// Handles the answer to a probe, and returns the chunks that it has overtaken. They are lost.
  mutating func acknowledgeProbe(sentAt: Int64, now: Int64) -> [Int] {
    noteAnswer(sentAt: sentAt, now: now)
    return giveUp(sentBefore: sentAt)
  }

  /// Stops waiting for the chunks that were sent before `time`, and returns them.
  mutating func giveUp(sentBefore time: Int64 = .max) -> [Int] {
    let lost = unacknowledged.prefix { $0.sentAt < time }.map(\.chunk)
    unacknowledged.removeFirst(lost.count)
    silentSince = nil
    return lost
  }

  private mutating func noteAnswer(sentAt: Int64, now: Int64) {
    roundTrip = ((roundTrip ?? now - sentAt) + now - sentAt) / 2
    waitingSince = now
  }
}

/// Holds a copy of data to its rate in keys per second. Times are in nanoseconds.
struct CopyPace {
  /// The interval between chunks, if the round trip is shorter.
  static let period: Int64 = 50_000_000
  private static let second: Int64 = 1_000_000_000

  /// The time at which the keys sent so far would all be sent at exactly the rate.
  private(set) var due: Int64

  init(now: Int64) { due = now }

  /// How many keys may be sent now. A chunk makes up for the time that the previous one took to be
  /// acknowledged, up to a second, but not for a pause.
  mutating func allowance(rate: Int, roundTrip: Int64? = nil, now: Int64) -> Int {
    due = max(due, now - min(Self.second - Self.period, (roundTrip ?? 0) + Self.period))
    return due > now ? 0 : max(1, rate * Int(now - due + Self.period) / Int(Self.second))
  }

  mutating func spend(_ keys: Int, rate: Int) { due += Int64(keys) * Self.second / Int64(rate) }
}
