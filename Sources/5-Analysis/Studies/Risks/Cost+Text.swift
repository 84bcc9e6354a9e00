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

  /// What clients get and when, such as `100% fail from 15s to 26s` or `54% stay down`.
  public var effect: String {
    guard let recoveryTime else { return settlement.lastingText(isShort: true) }
    if hidesNewWrites { return "consumers stall" }
    return worstHarm?.text ?? (recoveryTime == .zero ? "no errors" : retries(for: recoveryTime))
  }

  /// Requests were disrupted, but their retries succeeded in time.
  private func retries(for time: SimDuration) -> String {
    "clients retry for \(NumberFormat.duration(seconds: time.seconds))"
  }

  /// The lost writes for a column: a count, or `all` if older data is gone too. One run that loses
  /// none proves nothing, so the count is 0 only if a loss is ruled out.
  public var lostWritesText: String {
    if losesAllData { return "all" }
    if losesNoWrite, canLoseWrites { return "can lose" }
    let isLowerBound = laggingSuccessor != nil || !areLostWritesExact
    return NumberFormat.count(max(0, loss.writes)) + (isLowerBound ? "+" : "")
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
    let service =
      if let recoveryTime {
        hidesNewWrites
          ? "consumers get nothing new"
          : worstHarm?.clause
            ?? (recoveryTime == .zero ? "no request fails" : retries(for: recoveryTime))
      } else {
        settlement.lastingText(isShort: false)
      }
    return "\(service), and \(lossText)"
  }

  /// A clause on the lost writes, such as `5 writes are lost`.
  public var lossText: String {
    if losesAllData { return "all data is lost" }
    if loss.writes > 0 { return bound + counted(loss.writes, "write is", "writes are") + " lost" }
    if !areLostWritesExact { return "lost writes could not all be counted" }
    return canLoseWrites ? "writes can be lost" : "no write is lost"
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
    recoveryTime != .zero || hidesNewWrites || loss.writes > 0 || worstHarm?.kind == .stale
  }
}
