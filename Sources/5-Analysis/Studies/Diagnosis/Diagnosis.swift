import ClusterSim

/// The request outcomes during a period, and the causes of the failures, stalls and stale reads
/// among them. The simulation records those causes as it runs. Every explanation on screen or in a
/// report is based on a diagnosis. One for the screen has each request's `RequestOutcome`, and one for a
/// report has its end.
///
/// The latest time slices lack the requests that have neither finished nor stalled, so take shares
/// only from `outcomes` and `byLocation`.
public struct Diagnosis: Sendable {
  /// A group of failed or stalled requests, or a group of stale reads, with the same kind of cause.
  /// Each overloaded tier gets its own finding, and a partition's stale reads are apart from those of lag.
  public struct Finding: Sendable {
    /// What the findings of one cause have in common, in any period or run.
    public struct Key: Hashable, Sendable {
      fileprivate let kind: Cause.Kind
      /// The name of the overloaded tier, if that is the cause.
      fileprivate var tier: String?
      /// Whether a partition, rather than lag, kept the write from the replicas.
      fileprivate var isPartition = false
    }

    public let key: Key
    public var kind: Cause.Kind { key.kind }
    public let count: Int
    /// The fraction of all failed and stalled requests, or of all stale reads, that this cause accounts for.
    public let share: Double
    /// The hosts involved, most frequent first. Rarely involved hosts are omitted.
    public let hosts: [NodeID]
    /// The main faults that caused these requests to fail or return stale data, most harmful first.
    /// The list is empty if those faults together account for less than half of the requests.
    public let faults: [FaultTimeline]
    fileprivate let counts: [CauseCount]

    /// How many of these requests have the trait.
    public func count(with trait: Cause.Traits) -> Int {
      counts.filter { $0.cause.traits.contains(trait) }.total
    }

    /// How many of these requests are of a kind, or of any if that is nil.
    func count(of kind: RequestKind?) -> Int {
      kind == .write ? count(with: .write) : kind == .read ? count - count(with: .write) : count
    }

    /// Whether the cause can occur in a cluster without faults.
    private var needsNoFault: Bool { [.replica, .cache, .overloaded].contains(kind) }

    /// Whether 2% of these requests or more ran into other faults than `faults`. If the cause needs no
    /// fault, having none counts as another.
    public var hasOtherFaults: Bool {
      let named = faults.map(\.number)
      let others = counts.filter { $0.cause.fault.map { !named.contains($0) } ?? needsNoFault }
      return others.total * 50 >= count
    }

    public func isMostly(_ trait: Cause.Traits) -> Bool { count(with: trait) * 2 > count }

    /// Whether requests for one key are what overloads the hosts, rather than their having been made
    /// smaller or slower, or a burst.
    public var isHotKey: Bool {
      let isOtherFault = faults.first.map {
        $0.isDownsize || $0.action.isBurst || $0.action.degradation == .slow
      }
      return isMostly(.hotKey) && isOtherFault != true
    }
  }

  /// When this share of requests fails or stalls, the dashboard starts to color them and mention them
  /// in the headline.
  public static let failingThreshold = 0.01
  /// Once this share of reads is stale, the dashboard colors stale reads and mentions them in the
  /// headline. To avoid flicker, the warning remains until the share falls below `freshThreshold`.
  public static let staleThreshold = 0.03
  public static let freshThreshold = 0.02

  /// The time slices of the `OutcomeRecord` in which the diagnosed requests began.
  public let window: Range<Int>
  /// The table of outcomes, from which the screen takes every share of requests.
  public private(set) var byLocation: [Outcomes]
  public private(set) var outcomes: Outcomes
  /// The causes of failed or stalled requests and of stale reads, most frequent first.
  public private(set) var failures: [Finding]
  public let staleReads: [Finding]
  public private(set) var isStale: Bool
  let counts: [CauseCount]
  let faults: [FaultTimeline]
  /// The operations, which have the causes.
  let record: OutcomeRecord
  /// What the table counts. For the screen, a multi-key query is one request there.
  private(set) var requests: OutcomeRecord

  /// Diagnoses the requests of the last two seconds whose outcomes are known.
  ///
  /// - Parameter table: Each location's outcomes, if they are to be those of other requests.
  public init(_ simulation: Simulation, table: [Outcomes]? = nil) {
    self.init(simulation, slices: Self.window(simulation))
    if let table = table?.map(\.afterOneSecond) {
      (byLocation, outcomes) = (table, table.reduce(Outcomes(), +))
    }
    // Apply hysteresis: while the share of stale reads is between the "fresh" and "stale"
    // thresholds, the previous verdict stands. Find that verdict by going back in time until the
    // share is outside that range.
    var (slices, share) = (window, staleShare)
    while (Self.freshThreshold..<Self.staleThreshold).contains(share), slices.lowerBound > 0 {
      let end = slices.upperBound - Self.slicesPerSecond
      slices = max(0, end - 2 * Self.slicesPerSecond)..<max(0, end)
      share = requests.outcomes(in: slices).afterOneSecond.staleShare ?? 0
    }
    isStale = share >= Self.staleThreshold
  }

  public init(_ simulation: Simulation, slices: Range<Int>) {
    let (record, requests) = (simulation.metrics.outcomes, simulation.metrics.requests)
    self.init(
      record, slices, requests.table(in: slices).map(\.afterOneSecond),
      record.causesAfterOneSecond(in: slices), simulation.faultsAndRestarts, in: simulation)
    self.requests = requests
  }

  /// Diagnoses the last two seconds for a report.
  public init(reporting simulation: Simulation) {
    let (record, slices) = (simulation.metrics.outcomes, Self.window(simulation))
    self.init(
      record, slices, record.table(in: slices), record.causes(in: slices),
      simulation.faultsAndRestarts, in: simulation)
  }

  /// Diagnoses, for a report, a run of which only the outcomes are known, so its tiers can't be told apart.
  ///
  /// - Parameter faults: The faults of the run that `record` belongs to.
  public init(_ record: OutcomeRecord, slices: Range<Int>, faults: [FaultTimeline]) {
    self.init(record, slices, record.table(in: slices), record.causes(in: slices), faults, in: nil)
  }

  /// Diagnoses everything since the start of the run, for a report.
  public init(wholeRun simulation: Simulation) {
    let record = simulation.metrics.outcomes
    self.init(
      record, 0..<record.current + 1, record.totals, record.totalCauses,
      simulation.faultsAndRestarts, in: simulation)
  }

  private init(
    _ record: OutcomeRecord, _ window: Range<Int>, _ table: [Outcomes], _ counts: [CauseCount],
    _ faults: [FaultTimeline], in simulation: Simulation?
  ) {
    (self.record, requests, self.window) = (record, record, window)
    (byLocation, outcomes) = (table, table.reduce(Outcomes(), +))
    (self.counts, self.faults) = (counts, faults)
    failures = Self.findings(counts.filter { !$0.cause.kind.isStale }, faults, in: simulation)
    staleReads = Self.findings(counts.filter(\.cause.kind.isStale), faults, in: simulation)
    isStale = outcomes.staleShare ?? 0 >= Self.staleThreshold
  }

  /// How many of the diagnosed requests have one of a finding's causes. The finding may be that of
  /// another period.
  ///
  /// - Parameter location: Counts only the requests of this location's clients.
  public func count(of finding: Finding, in location: Int? = nil) -> Int {
    count(of: finding, in: location, slices: window)
  }

  private func count(of finding: Finding, in location: Int?, slices: Range<Int>) -> Int {
    let causes = Set(finding.counts.map(\.cause))
    return record.causesAfterOneSecond(in: slices, of: location).filter {
      causes.contains($0.cause)
    }.total
  }

  /// When the last of the diagnosed requests with one of a finding's causes was sent.
  public func lastOccurrence(of finding: Finding) -> Instant? {
    window.last { count(of: finding, in: nil, slices: $0..<$0 + 1) > 0 }.map(Self.start)
  }

  /// A finding's count as a share of the diagnosed requests, or of the reads if it is of stale ones.
  public func share(of finding: Finding) -> Double? {
    let all = record.outcomes(in: window).afterOneSecond.of(finding.kind.isStale ? .read : nil)
    guard all.total > 0 else { return nil }
    let own = Double(count(of: finding))
    let harmed: KeyPath<Outcomes, Int> = finding.kind.isStale ? \.stale : \.unserved
    // The table's share can be that of whole queries or, beside a lesson, of a longer time.
    let whole = outcomes.of(finding.kind.isStale ? .read : nil).share(harmed)
    return whole * own / Double(max(1, all[keyPath: harmed]))
  }

  /// The `share(of:)` of every cause.
  var shares: [Finding.Key: Double] {
    Dictionary(
      uniqueKeysWithValues: (failures + staleReads).map { ($0.key, share(of: $0) ?? 0) })
  }

  /// The same diagnosis with one finding for all of these kinds of cause, which gets the first kind.
  public func merging(_ kinds: [Cause.Kind]) -> Diagnosis {
    let alike = failures.filter { kinds.contains($0.kind) }
    guard !alike.isEmpty else { return self }
    let counts = alike.flatMap(\.counts)
    let sum = Finding(
      key: .init(kind: kinds[0]), count: counts.total,
      share: alike.reduce(0) { $0 + $1.share }, hosts: [], faults: [], counts: counts)
    var result = self
    result.failures = ([sum] + failures.filter { !kinds.contains($0.kind) }).sorted {
      $0.count > $1.count
    }
    return result
  }

  // MARK: Why

  /// A report's `failures` as the screen has them, and so with the requests that succeeded late.
  var failuresAfterOneSecond: [Finding] {
    Self.findings(
      record.causesAfterOneSecond(in: window).filter { !$0.cause.kind.isStale }, faults, in: nil)
  }

  /// The causes of failure that are worth naming. If the largest cause explains two thirds of the
  /// failures, it is the only one listed, unless up to two more each harm a tenth of all requests. If reads
  /// and writes fare differently, the main cause of the worse kind follows.
  public var mainFailures: [Finding] {
    guard isDisrupted else { return [] }
    let large = failures.prefix(3).filter { $0.share * outcomes.share(\.unserved) >= 0.1 }
    let leading = large.count > 1 ? large : Self.leading(failures)
    // A few writes among many reads can fail as often, but for another reason.
    let areWritesFailing = outcomes[.write].share(\.unserved) >= 0.05
    let main = (worseKind ?? (areWritesFailing ? .write : nil)).flatMap { kind in
      failures.indices.max { failures[$0].count(of: kind) < failures[$1].count(of: kind) }
    }
    guard let main, main >= leading.count else { return leading }
    return leading + [failures[main]]
  }

  public var mainStaleReads: [Finding] { isStale ? Self.leading(staleReads) : [] }

  // MARK: Counting

  private static func leading(_ findings: [Finding]) -> [Finding] {
    Array(findings.prefix(findings.first?.share ?? 0 > 2.0 / 3 ? 1 : 2))
  }

  private static func findings(
    _ counts: [CauseCount], _ faults: [FaultTimeline], in simulation: Simulation?
  ) -> [Finding] {
    func isPartition(_ cause: Cause) -> Bool {
      cause.kind == .replica && cause.traits.contains(.partitioned)
    }
    let separatesPartition =
      counts.contains { isPartition($0.cause) } && simulation?.areStaleReadsFromReplication == true
    func group(_ cause: Cause) -> Finding.Key {
      .init(
        kind: cause.kind,
        tier: cause.kind == .overloaded ? cause.host.flatMap { simulation?.tierName(of: $0) } : nil,
        isPartition: separatesPartition && isPartition(cause))
    }
    let members = Dictionary(grouping: counts) { group($0.cause) }
    return counts.ranked(by: group).map { group, count in
      let own = members[group]!
      // Requests that fail during elections name no leader, and the few others don't explain them.
      let isHostless =
        group.kind == .noLeader && own.filter { $0.cause.host != nil }.total * 2 < count
      let hosts = isHostless ? [] : own.ranked(by: \.host)
      return Finding(
        key: group, count: count, share: Double(count) / Double(counts.total),
        hosts: hosts.filter { $0.count * 5 >= hosts[0].count }.map(\.key),
        faults: mainFaults(own, faults), counts: own)
    }
  }

  /// Returns the faults that most of the requests in `counts` ran into. A fault qualifies if
  /// it affected at least a fifth as many requests as the most frequent cause did. Returns an empty
  /// list if the qualifying faults together affected less than half of the requests.
  private static func mainFaults(_ counts: [CauseCount], _ faults: [FaultTimeline])
    -> [FaultTimeline]
  {
    let ranked = counts.ranked(by: \.fault)
    let large = ranked.filter { $0.count * 5 >= ranked[0].count }
    guard large.reduce(0, { $0 + $1.count }) * 2 >= counts.total else { return [] }
    return large.compactMap { entry in faults.first { $0.number == entry.key } }
  }
}

extension OutcomeRecord {
  fileprivate func table(in slices: Range<Int>) -> [Outcomes] {
    totals.indices.map { outcomes(in: slices, of: $0) }
  }
}

extension [CauseCount] {
  var total: Int { reduce(0) { $0 + $1.count } }

  /// Groups the counts by one property of their cause, and returns the sums, largest first. Causes
  /// that lack the property are skipped.
  fileprivate func ranked<Key: Hashable>(by property: (Cause) -> Key?) -> [(key: Key, count: Int)] {
    var sums: [(key: Key, count: Int)] = []
    var indexes: [Key: Int] = [:]
    for entry in self {
      guard let key = property(entry.cause) else { continue }
      if indexes[key] == nil {
        indexes[key] = sums.count
        sums.append((key, 0))
      }
      sums[indexes[key]!].count += entry.count
    }
    return sums.sorted { $0.count > $1.count }
  }
}

extension Diagnosis {
  public var isPartitioned: Bool { faults.contains { $0.isActive && $0.action.isPartition } }
}
