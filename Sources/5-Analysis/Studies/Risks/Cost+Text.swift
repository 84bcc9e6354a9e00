import ClusterSim
import Formatting

// The words for what a failure costs, which the dashboard and `clustertop risks` share.
extension Risk.Cost {
  /// A harm that no share describes.
  public enum Symptom: String, Sendable {
    case nothingNew = "nothing-new"
    case overloaded
    /// A few requests were on their way to the failed host.
    case fewFail = "failed"
    /// Requests were disrupted, but their retries succeeded in time.
    case retried
    /// Requests wait for over a second anyway, and now wait longer.
    case longerWaits = "waited"
  }

  /// One line of the columns "at worst" and "in the end".
  public typealias Cells = (worst: String, end: String)

  /// If there is a symptom, it is the whole verdict. It lasts if `isLasting` is true.
  public var symptom: Symptom? {
    if hidesNewWrites, recoveryTime != nil { return .nothingNew }
    if settlement.hasLongerWaits, [nil, .slow].contains(worstHarm?.kind) { return .longerWaits }
    guard worstHarm == nil, !endsOutage else { return nil }
    if settlement.isCutShort { return .overloaded }
    guard recoveryTime == .zero else { return clients.retries > 0 ? .retried : nil }
    // So few failures are certain only if no request fails anyway.
    return clients.failed > 0 && loss.failed == clients.failed ? .fewFail : nil
  }

  /// The clauses of any other verdict: queries first, and then each kind of harm to requests.
  public var harms: [WorstHarm] {
    symptom == nil ? [worstHarm, requestHarm, secondHarm].compactMap { $0 } : []
  }

  /// Whether the worst period has an end that packet loss decided by chance.
  public var isNoisy: Bool { dropsPackets && harms.first?.until != nil }

  /// Whether requests fail without the failure too, so that `no errors` would be false.
  public var failsAnyway: Bool { clients.share(\.failed) >= Diagnosis.failingThreshold }

  /// What clients get and when, such as `100% fail from 15s to 26s` or `54% fail from then on`.
  public var effect: String {
    service(isBrief: true, unharmed: failsAnyway ? "no extra errors" : "no errors")
  }

  /// `effect` as the columns "at worst" and "in the end", with a line for each clause.
  public var cells: [Cells] {
    var cells = harms.map { $0.cells(isBrief: requestHarm == nil) }
    if cells.isEmpty { cells = [symptom != nil && isLasting ? ("", effect) : (effect, "")] }
    if isNoisy { cells[0].worst += " (noisy)" }
    if cells.allSatisfy(\.end.isEmpty) {
      // A smaller share can be harmed for long after the worst period.
      let worstEnd = harms.compactMap(\.until).max()
      let later = recoveryTime.flatMap { $0 > (worstEnd ?? $0) + .seconds(2) ? $0 : nil }
      cells[cells.count - 1].end =
        (isHarmedAnyway ? "as before" : "ok")
        + (later.map { " from " + NumberFormat.duration(seconds: $0.seconds) } ?? "")
    }
    return cells
  }

  private func service(isBrief: Bool, unharmed: String) -> String {
    switch symptom {
    case .nothingNew: return "consumers get nothing new"
    case .overloaded: return "the cluster is overloaded"
    case .fewFail: return counted(loss.failed, "request fails", "requests fail")
    case .retried, .longerWaits:
      let time = recoveryTime.map { "for " + NumberFormat.duration(seconds: $0.seconds) }
      return "clients \(symptom == .retried ? "retry" : "wait longer") \(time ?? "from then on")"
    case nil:
      guard let worstHarm else {
        // Where some requests fail anyway, those that the failure added may be chance.
        return endsOutage
          ? "service is back" : recoveryTime == .zero ? unharmed : "errors don't clearly rise"
      }
      return worstHarm.text(isBrief: isBrief) + (endsOutage ? ", then service is back" : "")
        + harms.dropFirst().map { "; " + $0.text(isBrief: false) }.joined()
        + (isNoisy ? " (noisy)" : "")
    }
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
  private var earlierLoss: String? {
    if losesAllData { return "and all older data is lost" }
    return laggingSuccessor.map {
      "and what \($0.name) missed in \($0.properties.lag.roughly) of lag is lost"
    }
  }

  private var overwriteText: String? {
    overwrittenWrites > 0
      ? "\(counted(overwrittenWrites, "more write")) overwritten by concurrent ones in \(span)"
      : nil
  }

  /// What the counts leave out, such as waits whose end was not simulated.
  public var notes: [String] {
    let waiting = worstHarm?.stillWaiting ?? 0
    let waits = "\(counted(waiting, "request was", "requests were")) still waiting at the end"
    return [
      earlierLoss, overwriteText, waiting > 0 ? waits + ", and may time out" : nil,
      areLostWritesExact ? nil : "more may be lost: there were too many writes to track",
    ].compactMap { $0 }
  }

  /// What clients get and any lost writes, such as `100% fail for 25s, 5 acknowledged writes lost`.
  public func summary(isShort: Bool = false) -> String {
    guard loss.writes > 0 else { return effect + (losesNoWrite ? "" : ", lost writes unknown") }
    guard !isShort else { return "\(effect), \(bound)\(counted(loss.writes, "write")) lost" }
    let areReplaced = lostWrites.keys.allSatisfy(\.isOverwrite)
    return "\(effect), \(bound)\(counted(loss.writes, "acknowledged write")) lost"
      + (recoveryTime == .zero || areReplaced || keepsLosingWrites ? " in \(span)" : "")
      + (earlierLoss.map { ", \($0)" } ?? "")
  }

  /// What happens, as the end of a sentence such as `If the leader dies, …`.
  public var consequence: String {
    let service = service(
      isBrief: false, unharmed: failsAnyway ? "no extra requests fail" : "no request fails")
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
  public var endsOutage: Bool { repairsOutage && worstHarm?.end == nil && !isLasting }

  /// The share that still fails or waits at the end, of the reads or the writes if those fare worse.
  public var endShare: Double {
    [worstHarm?.end, requestHarm?.end].compactMap { $0 }.filter(\.kind.isOutage)
      .map(\.harms[0].share).max() ?? 0
  }

  /// How much harm is left without a repair, such as `33% until healed`.
  public var lastingText: String {
    let share = hidesNewWrites ? nil : harms.compactMap(\.end).first?.harms[0].share
    return Self.untilHealed(share ?? (settlement.lastingShare > 0 ? settlement.lastingShare : nil))
  }

  public static func untilHealed(_ share: Double?) -> String {
    (share.map { NumberFormat.percent($0, decimals: $0 < 0.01 ? 1 : 0) + " " } ?? "")
      + "until healed"
  }

  /// Whether service never returns to normal.
  public var isLasting: Bool {
    recoveryTime == nil || hidesNewWrites || endShare >= Diagnosis.failingThreshold
  }

  /// Whether clients lose anything but speed.
  public var isHarmful: Bool {
    recoveryTime != .zero || isLasting || loss.writes > 0 || worstHarm?.kind == .stale
  }
}
