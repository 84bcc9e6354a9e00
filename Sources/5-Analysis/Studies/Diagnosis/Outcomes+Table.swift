import ClusterSim
import Formatting

/// A share of requests that suffer in one way.
public struct Harm: Equatable, Sendable {
  public enum Kind: Sendable {
    case failed
    /// `RequestOutcome.noAnswer`, which the screen shows.
    case noAnswer
    /// The request succeeded late or is still waiting. Reports count it as failed if it ends so.
    case waited
    case failedOrWaited
    case stale
    /// The request succeeded after `Outcomes.slowAfter`.
    case slow

    /// The two ways in which the screen shows a request as not served.
    public static let unserved: [Kind] = [.failed, .noAnswer]

    public var count: KeyPath<Outcomes, Int> {
      switch self {
      case .failed: \.failed
      case .noAnswer: \.unanswered
      case .waited: \.waited
      case .failedOrWaited: \.failedOrWaited
      case .stale: \.stale
      case .slow: \.slow
      }
    }

    public var verb: String {
      switch self {
      case .failed: "fail"
      case .noAnswer: "get no answer"
      case .waited: "wait"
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
  public var countedSubject: String { countedSubject(named: requests?.plural ?? "requests") }

  public func countedSubject(named noun: String) -> String {
    // "100% of writes" says that none can succeed, unless all requests together are this few.
    let isCounted = total < Self.fewestForShare && count > 0 && (count < total || requests == nil)
    return (isCounted ? "\(count) of \(total)" : NumberFormat.percent(share) + " of") + " " + noun
  }
}

extension Outcomes {
  /// The outcomes of one kind of request, or of all if `requests` is nil.
  public func of(_ requests: RequestKind?) -> Outcomes { requests.map { self[$0] } ?? self }

  fileprivate var unanswered: Int { count(.noAnswer) }
  public var waited: Int { late - lateStale + stalled }
  fileprivate var failedOrWaited: Int { failed + waited }

  /// The stale reads as a share of all reads, whether or not they succeeded. The metric
  /// `stale_share` counts only successful reads.
  public var staleShare: Double? { self[.read].total == 0 ? nil : self[.read].share(\.stale) }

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
