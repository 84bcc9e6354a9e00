import ClusterSim
import Formatting

// The words for what a failure costs, which the dashboard and `clustertop risks` share.
extension Risk.Cost {
  /// What clients get and when, such as `100% fail from 15s to 26s` or `54% fail from then on`.
  public var effect: String {
    let failsAnyway = clients.share(\.failed) >= Diagnosis.failingThreshold
    return service(worstHarm?.text, unharmed: failsAnyway ? "no extra errors" : "no errors")
  }

  private func service(_ harm: String?, unharmed: String) -> String {
    if hidesNewWrites, recoveryTime != nil { return "consumers get nothing new" }
    if let harm {
      let isNoisy = dropsPackets && worstHarm!.phases[0].until != nil
      return harm + (endsOutage ? ", then service is back" : "")
        + (staleReads.map { "; " + $0.clause } ?? "") + (isNoisy ? " (noisy)" : "")
    }
    if endsOutage { return "service is back" }
    if settlement.isCutShort { return "the cluster is overloaded" }
    guard recoveryTime != .zero else {
      // A few requests were on their way to the host. They are certain only if none fails anyway.
      let isCertain = clients.failed > 0 && loss.failed == clients.failed
      return isCertain ? counted(loss.failed, "request fails", "requests fail") : unharmed
    }
    // Some requests fail anyway, and those that the failure added may be chance.
    guard clients.retries > 0 else { return "errors don't clearly rise" }
    // Requests were disrupted, but their retries succeeded in time.
    let time = recoveryTime.map { "for " + NumberFormat.duration(seconds: $0.seconds) }
    return "clients retry \(time ?? "from then on")"
  }

  /// The lost writes for a column: a count, or `all` if older data is gone too.
  public var lostWritesText: String {
    if losesAllData { return "all" }
    let isLowerBound = laggingSuccessor != nil || !bound.isEmpty || keepsLosingWrites
    return NumberFormat.count(max(0, loss.writes)) + (isLowerBound ? "+" : "")
  }

  /// Whether a complete count has found no lost write.
  public var losesNoWrite: Bool { loss.writes <= 0 && areLostWritesExact }

  /// A group that is still without a primary can lose more writes when it gets one.
  private var bound: String {
    areLostWritesExact && (obstacle == nil || loss.writes <= 0) ? "" : "at least "
  }

  /// Says what else is lost from the time before the run began.
  public var earlierLoss: String? {
    if losesAllData { return "and all older data is lost" }
    return laggingSuccessor.map {
      "and what \($0.name) missed in \($0.properties.lag.roughly) of lag is lost"
    }
  }

  /// Warns of waits whose end was not simulated.
  public var openWaits: String? {
    let count = worstHarm?.phases.map(\.stillWaiting).reduce(0, +) ?? 0
    guard count > 0 else { return nil }
    return counted(count, "request was", "requests were")
      + " still waiting at the end, and may time out"
  }

  /// What clients get and any lost writes, such as `100% fail for 25s, 5 acknowledged writes lost`.
  public func summary(isShort: Bool = false) -> String {
    guard loss.writes > 0 else { return effect + (losesNoWrite ? "" : ", lost writes unknown") }
    guard !isShort else { return "\(effect), \(bound)\(counted(loss.writes, "write")) lost" }
    let areOverwritten = lostWrites.keys.allSatisfy(\.isOverwrite)
    return "\(effect), \(bound)\(counted(loss.writes, "acknowledged write")) lost"
      + (recoveryTime == .zero || areOverwritten || keepsLosingWrites ? " in \(span)" : "")
      + (areOverwritten ? " (overwritten)" : "") + (earlierLoss.map { ", \($0)" } ?? "")
  }

  /// What happens, as the end of a sentence such as `If the leader dies, …`.
  public var consequence: String {
    let service = service(worstHarm?.clause, unharmed: "no request fails")
    return mayMissLoss ? service : "\(service), and \(lossText)"
  }

  /// Whether this run lost no write, although nothing rules that out.
  public var mayMissLoss: Bool { losesNoWrite && canLoseWrites }

  /// A clause on the lost writes, such as `5 writes are lost`.
  public var lossText: String {
    if losesAllData { return "all data is lost" }
    if loss.writes > 0 {
      return bound + counted(loss.writes, "write is", "writes are") + " lost"
        + (keepsLosingWrites ? " in \(span)" : "")
    }
    return areLostWritesExact ? "no write is lost" : "lost writes could not all be counted"
  }

  /// Why writes were lost, the most frequent cause first.
  public var lossCauses: [LostWrite.Cause] {
    lostWrites.keys.sorted { (lostWrites[$1]!, $0.rawValue) < (lostWrites[$0]!, $1.rawValue) }
  }

  /// Why requests failed or were stale in the observation period.
  public var diagnosis: Diagnosis {
    Diagnosis(record, slices: Diagnosis.slice(at: start)..<record.current + 1, faults: [])
  }

  /// Whether this is a repair after which a failing cluster serves its clients again.
  public var endsOutage: Bool { repairsOutage && worstHarm?.lasting == nil && !isLasting }

  /// Whether service never returns to normal.
  public var isLasting: Bool { recoveryTime == nil || hidesNewWrites }

  /// Whether clients lose anything but speed.
  public var isHarmful: Bool {
    recoveryTime != .zero || hidesNewWrites || loss.writes > 0 || worstHarm?.kind == .stale
  }
}
