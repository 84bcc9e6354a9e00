import ClusterSim
import Formatting

// The words for what a failure costs, which the dashboard and `clustertop risks` share.
extension Risk.Cost {
  /// A description of whether and when service recovers from the failure, such as `back after
  /// 25s`, `stays down` or `writes are down`.
  public var recovery: String {
    settlement.text(locations: locations)
      + (hidesNewWrites ? ", but consumers get nothing new" : "")
  }

  /// The first words of `recovery`, for a narrow column.
  public var shortRecovery: String {
    hidesNewWrites && recoveryTime != nil
      ? "consumers stall" : settlement.text(locations: locations, isShort: true)
  }

  /// The lost writes for a column: a count, or `all` if older data is gone too.
  public var lostWritesText: String {
    let isLowerBound = laggingSuccessor != nil || !areLostWritesExact
    return losesAllData
      ? "all" : NumberFormat.count(max(0, loss.writes)) + (isLowerBound ? "+" : "")
  }

  /// Whether a complete count has found no lost write.
  public var losesNoWrite: Bool { loss.writes <= 0 && areLostWritesExact }

  private var bound: String { areLostWritesExact ? "" : "at least " }

  /// Says what else is lost from the time before the run began.
  public var earlierLoss: String? {
    if losesAllData { return "and all older data is lost" }
    return laggingSuccessor.map {
      "and what \($0.name) missed in \($0.properties.lag.roughly) of lag is lost"
    }
  }

  /// Describes the recovery and any lost writes, such as `back after 25s, 5 acknowledged writes
  /// lost`.
  public func summary(isShort: Bool = false) -> String {
    guard loss.writes > 0 else { return recovery + (losesNoWrite ? "" : ", lost writes unknown") }
    let areOverwritten = lostWrites.keys.allSatisfy(\.isOverwrite)
    let lost =
      isShort
      ? "\(bound)\(counted(loss.writes, "write")) lost"
      : "\(bound)\(counted(loss.writes, "acknowledged write")) lost\(recoveryTime == .zero || areOverwritten ? " in \(span)" : "")"
        + (areOverwritten ? " (overwritten)" : "") + (earlierLoss.map { ", \($0)" } ?? "")
    // In the short form, put the lost writes first if the recovery text is long. Otherwise the
    // lost writes could be pushed off the screen.
    return isShort && recovery.count > 22 ? "\(lost), \(recovery)" : "\(recovery), \(lost)"
  }

  /// What happens, as the end of a sentence such as `If the leader dies, …`.
  public var consequence: String {
    let lost =
      losesAllData
      ? "all data is lost"
      : loss.writes > 0
        ? bound + counted(loss.writes, "acknowledged write is", "acknowledged writes are") + " lost"
        : losesNoWrite ? "no write is lost" : "lost writes could not all be counted"
    guard let recoveryTime, !hidesNewWrites else {
      return lastingConsequence + (loss.writes > 0 ? ", and \(lost)" : "")
    }
    guard recoveryTime > .zero else {
      return "there is no pause, \(loss.writes > 0 ? "but" : "and") \(lost)"
    }
    let harm = initialHarm.flatMap { [.failed, .waiting].contains($0.kind) ? $0 : nil }
    let who = harm.map {
      "\(NumberFormat.percent($0.share)) of \($0.requests?.plural ?? "requests")"
    }
    let time = NumberFormat.duration(seconds: recoveryTime.seconds)
    return
      "\(who ?? "some requests") \(harm?.kind == .failed ? "fail" : "wait") for \(time), and \(lost)"
  }

  private var lastingConsequence: String {
    if recoveryTime != nil { return "consumers get nothing new" }
    if settlement.isWhollyDown { return "the cluster stays down" }
    let share = NumberFormat.percent(settlement.lastingShare)
    guard settlement.staysDown else { return "\(share) of requests stay degraded" }
    return settlement.oneSidedOutage ?? "\(share) of requests keep failing"
  }

  /// Why writes were lost, the most frequent cause first.
  public var lossCauses: [LostWrite.Cause] {
    lostWrites.keys.sorted { (lostWrites[$1]!, $0.rawValue) < (lostWrites[$0]!, $1.rawValue) }
  }

  /// Why requests failed or were stale in the observation period.
  public var diagnosis: Diagnosis {
    Diagnosis(record, slices: Diagnosis.slice(at: start)..<record.current + 1, faults: [])
  }

  /// Whether service never returns to normal.
  public var isLasting: Bool { recoveryTime == nil || hidesNewWrites }

  /// Whether clients lose anything but speed.
  public var isHarmful: Bool {
    recoveryTime != .zero || hidesNewWrites || loss.writes > 0 || initialHarm?.kind == .stale
  }
}
