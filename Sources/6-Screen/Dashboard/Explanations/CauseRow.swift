import ClusterSim
import Studies

/// One row of `WhyDialog`: the requests that a cause has harmed during an incident.
struct CauseRow {
  let finding: Diagnosis.Finding
  /// The requests that the same cause only made late.
  private(set) var late: Diagnosis.Finding?

  private var parts: [Diagnosis.Finding] { [finding] + (late.map { [$0] } ?? []) }
  var count: Int { parts.reduce(0) { $0 + $1.count } }

  func count(in diagnosis: Diagnosis, location: Int? = nil) -> Int {
    parts.reduce(0) { $0 + diagnosis.count(of: $1, in: location) }
  }

  func lastOccurrence(in diagnosis: Diagnosis) -> Instant? {
    parts.compactMap(diagnosis.lastOccurrence).max()
  }

  /// The row's share of the diagnosed requests, or of the reads if it is of stale ones.
  func share(in diagnosis: Diagnosis) -> Double? {
    let shares = parts.compactMap(diagnosis.share)
    return shares.isEmpty ? nil : shares.reduce(0, +)
  }

  /// Divides an incident's causes into those that get a row and the rest. The present causes come
  /// first, whatever each has cost.
  static func rows(of incident: Diagnosis, present: Diagnosis)
    -> (shown: [CauseRow], rest: [CauseRow])
  {
    let main = present.frequentFailures + present.mainFailures + present.mainStaleReads
    func isCurrent(_ row: CauseRow) -> Bool {
      main.contains(where: row.finding.hasSameCause)
        || row.share(in: present) ?? 0 >= Diagnosis.failingThreshold
    }
    func ranked(_ rows: [CauseRow]) -> [CauseRow] {
      rows.map { (row: $0, now: isCurrent($0) ? $0.count(in: present) : 0) }
        .sorted { ($0.now, $0.row.count) > ($1.now, $1.row.count) }.map(\.row)
    }
    let harmed = ranked(failuresAndDelays(of: incident))
    let total = harmed.reduce(0) { $0 + $1.count }
    let failures = harmed.enumerated().filter { rank, row in
      let isMainFailure = incident.failures.first?.hasSameCause(as: row.finding) == true
      return harmed.count <= 3 || isCurrent(row) || isMainFailure
        || row.count * (rank < 3 ? 100 : 10) >= total
    }.prefix(5).map(\.element)
    let stale = ranked(incident.staleReads.map { CauseRow(finding: $0) })
    let isMostlyStale =
      present.isStale
      && present.staleShare > present.outcomes.worst.share(Harm.Kind.failedOrWaited.count)
    let shown: [CauseRow] = isMostlyStale ? stale.prefix(2) + failures : failures + stale.prefix(2)
    let rest = (harmed + stale).filter { row in
      !shown.contains { $0.finding.hasSameCause(as: row.finding) }
    }
    return (shown, rest)
  }

  /// A request that waits now is late a moment later, so the two share a row. But the late requests
  /// that only queued behind others never met their cause.
  private static func failuresAndDelays(of incident: Diagnosis) -> [CauseRow] {
    var rows = incident.failures.map { CauseRow(finding: $0) }
    for late in incident.lateRequests {
      if !late.wasOnlyQueued,
        let twin = rows.firstIndex(where: { $0.finding.measure == late.measure })
      {
        rows[twin].late = late
      } else {
        rows.append(CauseRow(finding: late))
      }
    }
    return rows
  }
}
