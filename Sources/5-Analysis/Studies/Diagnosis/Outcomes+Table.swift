import ClusterSim
import Formatting

/// The columns of the table of outcomes. Every request is in exactly one of them.
public enum OutcomeColumn: CaseIterable, Sendable {
  /// A read got the latest value, or a write was acknowledged, within `Outcomes.stallAfter`.
  case fresh
  /// A read got an overwritten value, however long that took.
  case stale
  /// Like `fresh`, but only after `Outcomes.stallAfter`.
  case late
  case failed
  /// There has been no response for `Outcomes.stallAfter`.
  case waiting
}

/// A share of requests that suffer in one way.
public struct Harm: Equatable, Sendable {
  public enum Kind: Sendable {
    case failed
    /// The request is late or still waiting.
    case waited
    /// Like `waited`, at a time when most waits end in a failure.
    case waitedToFail
    case failedOrWaited
    case stale
    /// The request succeeded after `Outcomes.slowAfter`.
    case slow

    public var count: KeyPath<Outcomes, Int> {
      switch self {
      case .failed: \.failed
      case .waited, .waitedToFail: \.waited
      case .failedOrWaited: \.failedOrWaited
      case .stale: \.stale
      case .slow: \.slow
      }
    }

    public var verb: String {
      switch self {
      case .failed: "fail"
      case .waited: "wait"
      case .waitedToFail: "wait, then fail"
      case .failedOrWaited: "fail or wait"
      case .stale: "are stale"
      case .slow: "take over \(Outcomes.slowAfter)"
      }
    }

    /// Whether the requests get no response in time, rather than a stale or a slow one.
    public var isOutage: Bool { self != .stale && self != .slow }

    /// The share from which this harm is worth reporting.
    public var threshold: Double {
      self == .stale ? Diagnosis.staleThreshold : Diagnosis.failingThreshold
    }
  }

  public let kind: Kind
  /// The requests that `share` is a share of. Nil stands for reads and writes together.
  public let requests: RequestKind?
  public let share: Double
  public let count: Int
  let total: Int

  /// Fewer requests are counted, as in `2 of 3`, because their share is mostly chance.
  public static let fewestForShare = 20

  public init(_ kind: Kind, of requests: RequestKind?, in outcomes: Outcomes) {
    (self.kind, self.requests) = (kind, requests)
    let all = outcomes.of(requests)
    share = all.share(kind.count)
    count = all[keyPath: kind.count]
    total = all.total
  }

  /// The same share under another name.
  init(_ kind: Kind, _ harm: Harm) {
    (self.kind, requests, share) = (kind, harm.requests, harm.share)
    (count, total) = (harm.count, harm.total)
  }

  /// Such as `93%`, or `2/3` if there are too few requests for a share.
  public var figure: String {
    total < Self.fewestForShare && (1..<max(1, total)).contains(count)
      ? "\(count)/\(total)" : NumberFormat.percent(share)
  }

  /// Such as `93% of writes`.
  public var subject: String {
    "\(NumberFormat.percent(share)) of \(requests?.plural ?? "requests")"
  }

  /// Like `subject`, but `2 of 3 writes` if there are too few of that kind for a share.
  public var countedSubject: String {
    // "100% of writes" says that none can succeed, unless all requests together are this few.
    guard total < Self.fewestForShare, count > 0, count < total || requests == nil else {
      return subject
    }
    return "\(count) of \(total) \(requests?.plural ?? "requests")"
  }
}

extension Outcomes {
  /// The outcomes of one kind of request, or of all if `requests` is nil.
  public func of(_ requests: RequestKind?) -> Outcomes { requests.map { self[$0] } ?? self }

  public func count(_ column: OutcomeColumn) -> Int {
    switch column {
    case .fresh: fresh - count(.late)
    case .stale: stale
    case .late: late - lateStale
    case .failed: failed
    case .waiting: stalled
    }
  }

  /// A column's share of these requests, or nil if there are none.
  public func share(in column: OutcomeColumn) -> Double? {
    total == 0 ? nil : Double(count(column)) / Double(total)
  }

  public var waited: Int { count(.late) + count(.waiting) }
  fileprivate var failedOrWaited: Int { failed + waited }

  /// The stale reads as a share of all reads, whether or not they succeeded. The metric
  /// `stale_share` counts only successful reads.
  public var staleShare: Double? { self[.read].share(in: .stale) }

  /// The shares that describe a harm: one for all requests or, if reads and writes fare
  /// differently, one for each, the worse first.
  public func harms(_ kind: Harm.Kind) -> [Harm] {
    guard kind != .stale else { return [Harm(kind, of: .read, in: self)] }
    guard kind != .slow, let worse = worseKind(in: kind.count) else {
      return [Harm(kind, of: nil, in: self)]
    }
    return [worse, worse.other].map { Harm(kind, of: $0, in: self) }
  }
}
