import ClusterSim

/// What some clients get: what fails, what waits and what is stale.
///
/// It decides which harms are named, of which requests each is a share, and which gives way where room is
/// short. That of the whole cluster comes first, and `alike` derives those of its data centers and of
/// other runs. So all shares on a screen are of the same kinds of request, and add up.
public struct ClientExperience: Sendable {
  public let outcomes: Outcomes
  /// What failures and waits are shares of: all requests, or else the writes and the reads.
  public let scopes: [RequestKind?]
  /// What fails, then what waits, and then the stale reads. Unless `isHarmed`, these are a few requests.
  public let harms: [Harm]
  /// Whether a harm is large enough to be reported.
  public let isHarmed: Bool
  private let isStale: Bool

  /// From this share on, a kind of request counts as stopped. A few get through by chance, or from a cache.
  private static let nearlyAll = 0.9

  /// - Parameters:
  ///   - table: The outcomes of each data center's clients.
  ///   - isStale: Whether the cluster's stale reads are to be reported.
  public init(_ table: [Outcomes], isStale: Bool = false) {
    let all = table.reduce(Outcomes(), +)
    let isHidden = ([all] + table).contains { Self.stopsAKind($0) || Self.hidesAKind($0, of: all) }
    let isByKind = isHidden || Self.stopsAKind(all, unlessOver: Self.nearlyAll)
    self.init(all, scopes: isByKind ? [.write, .read] : [nil], isStale: isStale)
  }

  private init(_ outcomes: Outcomes, scopes: [RequestKind?], isStale: Bool) {
    (self.outcomes, self.scopes, self.isStale) = (outcomes, scopes, isStale)
    let unserved = Harm.Kind.unserved.flatMap { kind in
      scopes.map { Harm(kind, of: $0, in: outcomes) }.filter { $0.count > 0 }
    }
    let large = unserved.filter { $0.share >= Diagnosis.failingThreshold }
    let stale = Harm(.stale, of: .read, in: outcomes)
    let isVisible = stale.share >= Diagnosis.failingThreshold && scopes != [.write]
    let isLarge = isVisible && (isStale || stale.share >= Diagnosis.staleThreshold)
    isHarmed = isLarge || !large.isEmpty
    let named = isHarmed ? large : unserved
    let isLargest = isVisible && named.allSatisfy { $0.share < stale.share }
    harms = named + (isLarge || isLargest ? [stale] : [])
  }

  /// Whether the reads or the writes have stopped. Ten writes without a success have, although they are too few
  /// for `worseKind`. Words by kind are long, so that is left out if `share` of all requests are unserved anyway.
  private static func stopsAKind(_ part: Outcomes, unlessOver share: Double = 0.8) -> Bool {
    part.worseKind.map { part[$0].share(\.unserved) >= nearlyAll } == true
      || part[.write].total >= 10 && part[.write].succeeded == 0 && part.share(\.unserved) < share
  }

  /// Whether one share of all requests would hide that one kind is harmed far more.
  private static func hidesAKind(_ part: Outcomes, of all: Outcomes) -> Bool {
    guard let worse = part.worseKind else { return false }
    let (high, low) = (all[worse].share(\.unserved), all[worse.other].share(\.unserved))
    return low < max(Diagnosis.failingThreshold, high / 5)
  }

  /// What other requests get, in the same terms: those of one data center, or of another run.
  public func alike(_ other: Outcomes) -> ClientExperience {
    Self(other, scopes: Self.stopsAKind(other) ? [.write, .read] : scopes, isStale: isStale)
  }

  /// What only the reads or only the writes get.
  public subscript(kind: RequestKind) -> ClientExperience {
    ClientExperience(outcomes, scopes: [kind], isStale: isStale)
  }

  /// What becomes of requests that all fare alike.
  public enum Service: CaseIterable, Sendable { case served, refused, unanswered }

  /// Nil unless the clients get all or nothing. A stale read counts as served.
  public var service: Service? {
    guard outcomes.total >= Harm.fewestForShare else { return nil }
    let counts = [
      outcomes.total - outcomes.unserved, outcomes.count(.failed), outcomes.count(.noAnswer),
    ]
    let least = Double(outcomes.total) * (1 - Diagnosis.failingThreshold)
    let hasHarm = isHarmed && harms.contains { $0.kind != .stale }
    return zip(Service.allCases, counts).first {
      Double($1) > least && ($0 != .served || !hasHarm)
    }?.0
  }

  /// The shares of one harm, for a table that has a row for it even if it is small or absent.
  public func shares(of kind: Harm.Kind) -> [Harm] {
    let named = harms.filter { $0.kind == kind }
    return named.isEmpty ? [Harm(kind, of: kind == .stale ? .read : nil, in: outcomes)] : named
  }

  /// `harms`, and then again and again without the smallest, down to one. That the writes have stopped is
  /// never dropped.
  public var shortenings: [[Harm]] {
    let ranked = harms.indices.sorted { (rank(harms[$0]), $1) > (rank(harms[$1]), $0) }
    return harms.indices.reversed().map { ranked[...$0].sorted().map { harms[$0] } }
  }

  /// The harm to name where only one fits.
  public var largest: Harm? { largest(of: harms) }

  public func largest(of harms: [Harm]) -> Harm? { harms.max { rank($0) < rank($1) } }

  private func rank(_ harm: Harm) -> Double {
    guard harm.requests == .write else { return harm.share }
    let writes = outcomes[.write]
    if writes.share(\.unserved) >= Self.nearlyAll, 2 * harm.count >= writes.unserved { return 2 }
    let other = harms.first { $0.kind == harm.kind && $0.requests == .read }
    guard let reads = other else { return harm.share }
    // Writes are usually few. They stand for the same harm to the reads only if more, or far more often hit.
    let isWorse = writes.total >= Harm.fewestForShare && 3 * reads.share <= harm.share
    let count = harm.count + (isWorse || reads.count < harm.count ? reads.count : 0)
    return Double(count) / Double(outcomes.total)
  }
}
