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

  init(_ scene: Scene) { self.scene = scene }

  /// The longest wording that fits, or else the shortest.
  func phrase(width: Int = .max) -> Phrase {
    let results = results
    let wordings =
      states.flatMap { state in results.map { .strong(state + ". ") + $0 } } + results
    if let fitting = wordings.first(where: { $0.columns <= width }) { return fitting }
    guard !scene.isMeasuring, let largest = diagnosis.harms.max(by: { $0.share < $1.share }) else {
      return wordings.last!
    }
    return Self.sentences([largest]).last!
  }

  /// The state of the cluster, in wordings from long to short.
  private var states: [String] {
    if scene.hidesCause { return diagnosis.harms.isEmpty ? [] : ["Something is wrong"] }
    let faults = scene.disruptions.uniqued { $0.action.label(simulation) }
    // The active faults must not take the blame for one that has just ended.
    let blamed = diagnosis.blamedFaults.map(simulation.continuation)
    if !faults.isEmpty, !scene.isMeasuring, !blamed.isEmpty, !blamed.contains(where: \.isActive) {
      return [FaultText.state(of: faults + blamed, simulation, capitalized: true), "After a fault"]
    }
    // Nor must they take it for an overload that experiments have shown to be there without them.
    if !faults.isEmpty, !scene.isMeasuring, blamed.isEmpty, diagnosis.blame != Blame(),
      diagnosis.mainFailures.first?.kind == .overloaded, let bottleneck = scene.bottleneck
    {
      return [bottleneck.title.capitalizedFirst + " is the bottleneck"]
    }
    let others = faults.filter { !$0.action.isPartition }
    let isSplitBrain = scene.leaders.isSplit && scene.settings.storage.engine == .primaryReplica
    let partitioned = isSplitBrain ? "Split brain" : "Partitioned"
    guard others.isEmpty else {
      let named =
        others.count == 1 && faults.count > 1
        ? "\(partitioned), and \(FaultText.state(of: others, simulation))"
        : FaultText.state(of: faults, simulation, capitalized: true)
      return [named, counted(faults.count, "fault")]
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

  /// What clients get, in wordings from long to short.
  private var results: [Phrase] {
    let (outcomes, waiting) = (diagnosis.outcomes, diagnosis.stalledCount)
    if outcomes.total == 0, waiting == 0, simulation.isQuiet {
      return [Phrase("The key ") + .key(".") + " lets you send requests by hand.", "No requests."]
    }
    if scene.isMeasuring { return ["Measuring."] }
    var harms = diagnosis.harms
    // There is room for two shares, and a third must not go unsaid.
    if Set(harms.map(\.kind)).count == 3 {
      harms = [outcomes.harms(.failedOrWaited)[0]] + harms.filter { $0.kind == .stale }
    }
    let largest = harms.sorted { $0.share > $1.share }.prefix(2)
    if !harms.isEmpty {
      let sentences = Self.sentences(harms.filter(largest.contains))
      let ending = Phrase.bold(" Earlier ones failed.", .failed)
      return (diagnosis.areWaitsTimingOut ? sentences.map { $0 + ending } : []) + sentences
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

  /// Words one or two shares, in full and in short.
  private static func sentences(_ harms: [Harm]) -> [Phrase] {
    [false, true].map { isShort in
      let last = harms.last!
      let end = clause(last.subject, last.kind, isShort: isShort) + "."
      guard harms.count > 1, let first = harms.first else { return end }
      return first.kind == last.kind
        ? Phrase(first.subject + " and ", first.kind.style) + end
        : clause(first.subject, first.kind, isShort: isShort) + (isShort ? ", " : ", and ") + end
    }
  }

  private static func clause(_ subject: String, _ kind: Harm.Kind, isShort: Bool) -> Phrase {
    let predicate =
      switch kind {
      case .failed: isShort ? "fail" : "are failing"
      case .waited: isShort ? "wait" : "have waited over \(Outcomes.stallAfter)"
      case .failedOrWaited: "fail or wait"
      case .stale: isShort ? "stale" : "are stale"
      case .slow: "take over \(Outcomes.slowAfter)"
      }
    return Phrase("\(subject) \(predicate)", kind.style)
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

extension Scene {
  /// The active faults and the planned restarts that are under way, oldest first.
  var disruptions: [FaultTimeline] {
    (simulation.activeFaultTimelines + simulation.restarts.filter(\.isActive)).sorted {
      $0.at < $1.at
    }
  }

  /// The disruptions that take replicas away, as opposed to slowing them down.
  var blockingFaults: [FaultTimeline] {
    disruptions.filter { fault in
      switch fault.action {
      case .partition, .outage: true
      case .kill(let host), .wipe(let host), .freeze(let host), .resize(let host, _),
        .fault("gray", let host, _):
        simulation.hostID(named: host).map(simulation.storageNodes.contains) ?? false
      default: false
      }
    }
  }

  /// Whether a fault has begun or ended since the diagnosed requests, so that they say nothing about
  /// the present state.
  var isMeasuring: Bool {
    guard !hidesCause, lesson?.stage != .concluding else { return false }
    // Caches refill gradually, so nothing changes at the moment when that counts as done.
    let ended: Instant? = simulation.lastEndedFault.flatMap {
      if case .coldCache = $0.action { nil } else { $0.endedAt }
    }
    let changes = [disruptions.last?.at, ended]
    return changes.contains { $0.map { diagnosis.end <= $0 } ?? false }
  }
}
