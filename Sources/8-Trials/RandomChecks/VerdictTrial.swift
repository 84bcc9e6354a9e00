import ClusterSim
import Consistency
import FileFormats
import HistoryFiles
import Reports
import ScenarioFiles

/// A randomized test that the three ways of checking consistency agree. It runs a cluster under
/// random faults and compares the dashboard's live verdict, the verdict in the report of `run
/// --format json`, and the verdict that `check` gives for the exported history.
public struct VerdictTrial {
  public private(set) var operations = 0
  public private(set) var linearizable = Answer.unknown
  public private(set) var causal = Answer.unknown
  public private(set) var stateHash = ""
  /// A description of how the verdicts differ, or nil if they agree.
  public private(set) var difference: String?

  /// Runs a trial for `seconds` of virtual time. The seed determines every random choice.
  public init(seed: UInt64, seconds: Int = 12) throws(ActionError) {
    guard var scenario = try? Catalog.find("one-ring", folder: nil) else {
      preconditionFailure("there is no default scenario")
    }
    scenario.configuration = Self.configuration(seed, seconds)
    scenario.duration = .seconds(Double(seconds))
    scenario.objectives = []
    var run = try ScenarioRun(scenario)
    run.simulation.recordHistory(limit: 1_000_000)
    run.finish()
    let lines = HistoryLines.text(
      run.simulation.drainHistory(), seed % 2 == 0 ? .jsonLines : .edn)
    let own = run.verdict
    operations = own.operations
    linearizable = own.linearizable
    causal = own.causal
    stateHash = run.simulation.stateHash
    difference =
      Self.difference(onScreen: run.simulation.checker, own)
      ?? Self.difference(inReport: run, own)
      ?? Self.difference(own, fromText: lines)
  }

  /// Compares the dashboard's live verdict with the verdict at the end of the run, and describes
  /// any difference that is not allowed. The dashboard doesn't know how operations in progress will
  /// end, so a live `yes` may become `unknown` or a violation in the final verdict. A violation in
  /// the live verdict must also be in the final one.
  private static func difference(onScreen live: LiveChecker, _ own: Verdict) -> String? {
    for guarantee in SessionGuarantee.allCases where live.answer(guarantee) != own[guarantee] {
      return "\(guarantee.title): dashboard \(live.answer(guarantee)), run \(own[guarantee])"
    }
    if live.linearizable == own.linearizable {
      return live.causal == own.causal && live.causalUnknownReason == own.causalUnknownReason
        ? nil : "causal: dashboard \(live.causal), run \(own.causal)"
    }
    if live.hasOpenOperations,
      live.linearizable == .yes || own.linearizable == .no
    {
      return nil
    }
    return "linearizable: dashboard \(live.linearizable), run \(own.linearizable)"
  }

  private static func difference(inReport run: ScenarioRun, _ own: Verdict) -> String? {
    let fields = VerdictJSON.fields(run.verdict)
    var answers = [("linearizable", own.linearizable), ("causal", own.causal)]
    for guarantee in SessionGuarantee.allCases {
      answers.append((guarantee.rawValue, own[guarantee]))
    }
    for (name, answer) in answers
    where fields.first(where: { $0.0 == name })?.1 != .string(answer.rawValue) {
      return "\(name): the report's answer is not \(answer)"
    }
    return nil
  }

  private static func difference(_ own: Verdict, fromText lines: String) -> String? {
    do {
      var intake = HistoryIntake()
      try intake.feed(lines.utf8)
      var checker = HistoryChecker(try intake.history().0)
      while checker.checkNextKey() {}
      return difference(own, checker.verdict())
    } catch {
      // Ignore the error if the run had no operations. Such a run exports an empty file, which is
      // not a valid history.
      return lines.isEmpty && own.operations == 0 ? nil : "the exported history: \(error)"
    }
  }

  private static func difference(_ own: Verdict, _ checked: Verdict) -> String? {
    if own.linearizable != checked.linearizable {
      return "linearizable: run \(own.linearizable), check \(checked.linearizable)"
    }
    if (own.keysChecked, own.keysViolated, own.operations)
      != (checked.keysChecked, checked.keysViolated, checked.operations)
    {
      return "the counts of keys or operations differ"
    }
    if own.keysUnknown != checked.keysUnknown { return "the keys with an unknown verdict differ" }
    if own.violations.map(\.key) != checked.violations.map(\.key) {
      return "the violated keys, or their order, differ"
    }
    for guarantee in SessionGuarantee.allCases where own[guarantee] != checked[guarantee] {
      return "\(guarantee.title): run \(own[guarantee]), check \(checked[guarantee])"
    }
    if own.causal != checked.causal || own.causalUnknownReason != checked.causalUnknownReason {
      return "causal: run \(own.causal), check \(checked.causal)"
    }
    if own.causalViolation != checked.causalViolation {
      return "the causal violations differ: run \(own.causalViolation?.pattern ?? "-"), "
        + "check \(checked.causalViolation?.pattern ?? "-")"
    }
    return nil
  }

  // MARK: Random choices

  private static func configuration(_ seed: UInt64, _ seconds: Int) -> ClusterConfiguration {
    var stream = RandomStream(seed: seed, purpose: 4711)
    let count = 3 + stream.below(5)
    let east = 1 + stream.below(count - 1)
    let nodes = (0..<count).map {
      ClusterConfiguration.Node(name: "n\($0 + 1)", location: $0 < east ? "east" : "west")
    }
    var settings = Settings()
    settings.storage.n = 1 + stream.below(min(5, count))
    settings.storage.r = 1 + stream.below(settings.storage.n)
    settings.storage.w = 1 + stream.below(settings.storage.n)
    settings.storage.quorum = stream.chance(1, 2) ? .strict : .sloppy
    settings.storage.readRepair = stream.chance(1, 2)
    settings.storage.hints = stream.chance(2, 3)
    settings.cache.enabled = stream.chance(1, 3)
    settings.network.transport = stream.chance(1, 2) ? .tcp : .udp
    settings.workload.keys = 5 + stream.below(40)
    settings.workload.rate = Double(50 + stream.below(400))
    settings.workload.readShare = 0.3 + 0.6 * stream.unit()
    // One seed in five uses vector clocks, which keep concurrent versions (siblings). Limit the
    // writes per key in those runs, or there would be too many siblings.
    if seed % 5 == 0 {
      settings.storage.versions = .vector
      settings.storage.merge = .client
      settings.workload.keys = 60
      settings.workload.rate = min(80, settings.workload.rate)
    }
    // Clients retry in one of every four runs, so that some writes are repeated.
    if seed % 4 == 1 {
      settings.client.retries = 3
      settings.client.attemptTimeout = .milliseconds(150)
    }
    let actions = (0..<6).map { _ in
      let at = stream.unit() * Double(seconds)
      return TimedAction(
        at: .zero + .milliseconds(Int64(at * 1000)), action: action(&stream, nodes))
    }.sorted { $0.at < $1.at }
    return ClusterConfiguration(
      name: "verdict-trial", seed: seed, locations: [.init(name: "east"), .init(name: "west")],
      nodes: nodes, settings: settings, actions: actions)
  }

  private static func action(
    _ stream: inout RandomStream, _ nodes: [ClusterConfiguration.Node]
  ) -> Action {
    let node = stream.pick(nodes).name
    switch stream.below(15) {
    case 0, 1: return .kill(host: node)
    case 2: return .restart(host: node)
    case 3: return .freeze(host: node)
    case 4: return .wipe(host: node)
    case 5: return .skew(host: node, offset: .seconds(Double(stream.below(7) - 3)), drift: 0)
    case 6, 7: return .partition(.halves)
    case 8: return .partition(.oneWay)
    case 9: return .partition(.isolate(node: node))
    case 10: return .lossy(host: node, share: 0.3)
    case 11: return .delay(host: node, by: .milliseconds(200))
    case 12: return .burst(factor: 3, length: .seconds(2))
    case 13: return .recover(host: node)
    default: return .heal(fault: nil)
    }
  }
}
