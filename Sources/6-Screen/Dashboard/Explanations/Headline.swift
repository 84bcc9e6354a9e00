import CellUI
import ClusterSim
import Formatting
import Studies

/// The dashboard's one-line summary: which faults are active, and what clients get.
///
/// It states both, and neither compares nor explains. `causes.md` lists every template, and a test
/// holds the headlines of random runs against that list.
struct Headline {
  private let scene: Scene
  private var diagnosis: Diagnosis { scene.diagnosis }
  private var simulation: Simulation { scene.simulation }

  /// From this share on, a second harm matters more than the faults' names.
  private static let minSecondShare = 0.05

  init(_ scene: Scene) { self.scene = scene }

  /// The longest wording that fits, or else the shortest.
  func phrase(width: Int = .max) -> Phrase {
    let results = results
    let largest = scene.isMeasuring ? [] : harms.max { $0.share < $1.share }.map { [$0] } ?? []
    let brief = largest.map { Self.sentences([$0], ending: diagnosis.endOfWaits).last! }
    // Beside a lesson, there may be no room to tell reads from writes: `29% fail or wait.`
    let bare = largest.filter { $0.kind != .stale }.map {
      let all = Harm($0.kind, of: nil, in: diagnosis.outcomes)
      return Self.sentence([all], isShort: true, isBare: true, ending: diagnosis.endOfWaits)
    }
    func stating(_ states: [String], _ results: [Phrase]) -> [Phrase] {
      states.flatMap { state in results.map { .strong(state + ". ") + $0 } }
    }
    let isSecondSmall = harms.count { $0.share >= Self.minSecondShare } < 2
    let (names, count) = (states, faultCount)
    let wordings =
      stating(names, results) + stating(names, isSecondSmall ? brief : []) + stating(count, results)
      + results + brief + bare
    return wordings.first { $0.columns <= width } ?? wordings.last!
  }

  /// Such as `3 faults`, for several that have no room for their names.
  private var faultCount: [String] {
    faults.count > 1 && !scene.hidesCause ? [counted(faults.count, "fault")] : []
  }

  private var faults: [FaultTimeline] { scene.disruptions.uniqued { $0.action.label(simulation) } }

  /// The state of the cluster, in wordings from long to short.
  private var states: [String] {
    if scene.hidesCause {
      // A cluster can serve some stale reads before anything has happened to it.
      let isWrong = diagnosis.isDisrupted || !diagnosis.harms.isEmpty && !scene.disruptions.isEmpty
      return isWrong ? ["Something is wrong"] : []
    }
    let faults = faults
    let blamed = diagnosis.blamedFaults.map(simulation.continuation)
    // The active faults must not take the blame for one that has just ended.
    // Omitting an old crash can change a fork by chance, so a request must have run into it.
    let met = (diagnosis.mainFailures + diagnosis.mainStaleReads).flatMap(\.faults).map(\.number)
    let isOverloaded = diagnosis.mainFailures.contains { $0.kind == .overloaded }
    let ended = blamed.filter { fault in
      guard let end = fault.endedAt else { return false }
      // No request runs into a load, which matters while it lasts and in the overload that it leaves.
      let isLoad = fault.action.record?.group == .load
      return met.contains(fault.number) || isLoad && (isOverloaded || end > diagnosis.start)
    }
    if !faults.isEmpty, !scene.isMeasuring, !ended.isEmpty {
      let all = faults + ended
      let named = FaultText.state(of: all, simulation, capitalized: true)
      let active = blamed.contains(where: \.isActive) ? [kinds(of: faults)] : []
      return (FaultText.canName(all, simulation) ? [named] : []) + [kinds(of: all)] + active
    }
    // Nor must they take it for an overload that experiments have shown to be there without them.
    let isOwnOverload =
      blamed.isEmpty && diagnosis.blame != Blame()
      && diagnosis.mainFailures.first?.kind == .overloaded
    if !scene.isMeasuring, isOwnOverload || wasAsSlowBefore, let bottleneck = scene.bottleneck {
      let limit = bottleneck.title + " is the bottleneck"
      let both = faults.isEmpty ? [] : ["\(kinds(of: faults)), but \(limit)"]
      return both + [limit.capitalizedFirst]
    }
    let others = faults.filter { !$0.action.isPartition }
    // A deposed primary that no client reaches does no harm.
    let isSplitBrain =
      scene.settings.storage.engine == .primaryReplica
      && scene.leaders.nodes(claims: true).contains { simulation.host($0).servedPerSecond > 0 }
    let partitioned = isSplitBrain ? "Split brain" : "Partitioned"
    guard others.isEmpty else {
      let named =
        others.count == 1 && faults.count > 1
        ? "\(partitioned), and \(FaultText.state(of: others, simulation))"
        : FaultText.state(of: faults, simulation, capitalized: true)
      return (FaultText.canName(faults, simulation) ? [named] : []) + [kinds(of: faults)]
    }
    if !faults.isEmpty { return [partitioned] }
    if scene.situation.isRepaired { return ["Healed"] }
    if diagnosis.outcomes.total == 0 { return [simulation.isQuiet ? "No traffic" : "Starting"] }
    let isHealthy = diagnosis.harms.isEmpty && !diagnosis.hasBacklog && delay == nil
    let loss = scene.settings.network.loss
    if loss > 0 { return [NumberFormat.percent(loss) + " packet loss"] }
    let state = isHealthy && !scene.hasLostWork ? "Healthy" : "No faults"
    guard scene.state.focus == .path || !isHealthy, scene.marksBottleneck,
      let bottleneck = scene.bottleneck
    else { return [state] }
    return [bottleneck.title.capitalizedFirst + " is the bottleneck", state]
  }

  /// Whether slowness is all that clients suffer, and they had about as much just before the faults.
  private var wasAsSlowBefore: Bool {
    guard harms.isEmpty, scene.lesson == nil, let first = faults.first else { return false }
    let record = simulation.metrics.outcomes
    let end = Diagnosis.slice(at: first.at)
    let start = end - diagnosis.window.count
    guard start >= max(0, record.current - OutcomeRecord.capacity + 1) else { return false }
    let (before, now) = (
      record.outcomes(in: start..<end).share(\.slow), diagnosis.outcomes.share(\.slow)
    )
    return now >= Harm.Kind.slow.threshold && before > 0.8 * now
  }

  /// Names several faults in few words, such as `Partition, gray n1, earlier burst; n2 down`.
  private func kinds(of faults: [FaultTimeline]) -> String {
    let down = faults.filter { $0.isActive && $0.action.isCrash }.compactMap(\.host).uniqued
      .sorted { ($0.count, $0) < ($1.count, $1) }
    let others = faults.filter { $0.host.map(down.contains) != true }.compactMap { fault in
      let name: String? =
        switch fault.action {
        case .outage: "outage"
        case .resize: "restart"
        case .coldCache: "cache flush"
        case .kill(let host), .wipe(let host): "crash of \(host)"
        case .fault(let verb, let host, _) where fault.action.degradation != nil: "\(verb) \(host)"
        default: fault.action.record?.name
        }
      return name.map { fault.isActive ? $0 : "earlier " + $0 }
    }
    let dead = down.count <= 2 ? down.listed : counted(down.count, "server")
    return [
      others.uniqued.joined(separator: ", ").capitalizedFirst, down.isEmpty ? "" : dead + " down",
    ]
    .filter { !$0.isEmpty }.joined(separator: "; ")
  }

  /// Whether a request that will time out counts as failed or as waiting depends only on its age, so
  /// the two are one share.
  private var harms: [Harm] {
    let all = diagnosis.harms
    guard Set(all.map(\.kind)).isSuperset(of: [.failed, .waited]) else { return all }
    return diagnosis.outcomes.harms(.failedOrWaited) + all.filter { $0.kind == .stale }
  }

  /// What clients get, in wordings from long to short.
  private var results: [Phrase] {
    let (outcomes, waiting) = (diagnosis.outcomes, diagnosis.stalledCount)
    if outcomes.total == 0, waiting == 0, simulation.isQuiet {
      return [Phrase("The key ") + .key(".") + " lets you send requests by hand.", "No requests."]
    }
    if scene.isMeasuring { return ["Measuring."] }
    let harms = harms
    if let harm = harms.first, harms.allSatisfy({ $0.kind == .failed }), scene.lesson == nil,
      let end = diagnosis.endOfFailures
    {
      let past = Phrase("\(harm.subject) failed", harm.kind.style)
      // The clock rounds down to tenths, which would make it too early.
      let since = NumberFormat.clock(end + .milliseconds(99))
      return [past + ", but none since \(since).", past + "."]
    }
    let largest = harms.sorted { $0.share > $1.share }.prefix(2)
    if !harms.isEmpty {
      return Self.sentences(harms.filter(largest.contains), ending: diagnosis.endOfWaits)
    }
    if waiting > 0 {
      let noun = outcomes.stalled == 0 ? "earlier request" : "request"
      return [.strong("\(counted(waiting, noun + " is", noun + "s are")) waiting.")]
    }
    if outcomes.total == 0 { return ["No requests have finished yet."] }
    if outcomes.failed > 0 { return Self.sentences([outcomes.harms(.failed)[0]]) }
    if !scene.hidesCause, case .healing(let keys) = scene.situation.status, keys > 0 {
      let about = simulation.comparesAllKeys ? "" : "about "
      return [.bold("Replicas still differ on \(about)\(counted(keys, "key")).", .stale)]
    }
    return delay ?? ["No requests are failing."]
  }

  /// What is slow or behind although every request succeeds. Nil if nothing is.
  private var delay: [Phrase]? {
    // The share must agree with the p99 below it, even where a lesson's figures are of a longer time.
    let slow = simulation.metrics.outcomes.outcomes(in: diagnosis.window).harms(.slow)
    let quoted = scene.lesson?.quotedValue(of: "p99", in: simulation)
    let isRefuted = quoted.map { $0 <= Outcomes.slowAfter.seconds * 1000 } ?? false
    if slow[0].share >= Harm.Kind.slow.threshold, !isRefuted { return Self.sentences(slow) }
    if let missed = scene.missedObjective {
      return [
        .strong("The run so far misses \(missed.text): \(missed.measured)."),
        .strong("The run misses \(missed.text)."),
      ]
    }
    guard let backlog = simulation.backlog, !scene.hidesCause else { return nil }
    return [backlog.text, backlog.brief].map { .bold($0.capitalizedFirst + ".", .stale) }
  }

  /// Words one or two shares, from long to short. Only two different harms need the shortest wording,
  /// `16% fail, 35% of reads stale`, to leave room for the faults.
  private static func sentences(_ harms: [Harm], ending: OutcomeColumn? = nil) -> [Phrase] {
    [false, true].map { sentence(harms, isShort: $0, ending: ending) }
      + (harms.count > 1 ? [sentence(harms, isShort: true, isBare: true, ending: ending)] : [])
  }

  private static func sentence(
    _ harms: [Harm], isShort: Bool, isBare: Bool = false, ending: OutcomeColumn?
  ) -> Phrase {
    func clause(_ harm: Harm) -> Phrase {
      let subject = isBare && harm.requests == nil ? NumberFormat.percent(harm.share) : harm.subject
      return switch (harm.kind, ending) {
      case (.waited, .failed):
        .bold("\(subject) \(predicate(.failedOrWaited, isShort: isShort))", .failed)
      case (.waited, .late) where harms.count == 1:
        .strong(
          "\(subject) \(predicate(.waited, isShort: isShort))\(isShort ? " or" : ", and") succeed late"
        )
      default: Phrase("\(subject) \(predicate(harm.kind, isShort: isShort))", harm.kind.style)
      }
    }
    let last = harms.last!
    let end = clause(last) + "."
    guard harms.count > 1, let first = harms.first else { return end }
    return first.kind == last.kind
      ? Phrase(first.subject + " and ", first.kind.style) + end
      : clause(first) + (isShort ? ", " : ", and ") + end
  }

  private static func predicate(_ kind: Harm.Kind, isShort: Bool) -> String {
    switch kind {
    case .failed: isShort ? "fail" : "are failing"
    case .waited: isShort ? "wait" : "have waited over \(Outcomes.stallAfter)"
    case .failedOrWaited: "fail or wait"
    case .stale: isShort ? "stale" : "are stale"
    case .slow: "take over \(Outcomes.slowAfter)"
    }
  }
}

extension Harm.Kind {
  var style: Style {
    switch self {
    case .failed, .failedOrWaited: Style(.failed, .bold)
    case .stale: Style(.stale, .bold)
    case .waited, .slow: .strong
    }
  }
}
