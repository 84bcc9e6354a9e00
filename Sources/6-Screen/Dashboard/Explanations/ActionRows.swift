import CellUI
import ClusterSim
import Formatting
import ScenarioFiles
import Studies

/// The rows of the dashboard's list of actions. Each row shows a change made to the cluster and its
/// cost to clients.
struct ActionRows {
  /// How much a row helps to understand the present screen. A short panel keeps the highest ones.
  enum Relevance: Comparable {
    /// The action is over or undone, and has cost nothing.
    case past
    /// It is over but has harmed clients, or it has ended a fault.
    case explainsPast
    /// Its fault is active on a host that hasn't been killed since, or it has changed the members.
    case inEffect
    /// Its fault is over, but has harmed clients during the present incident.
    case harmedEarlier
    /// It harms clients now, or has lost acknowledged writes.
    case costly
  }

  struct Row {
    var at: Instant
    /// The keyboard key that triggered the action, or the symbol `plannedMark` if the scenario
    /// scheduled the action.
    var key: String
    var label: Phrase
    /// A word or two that replaces the label in narrow panels.
    var short: String
    /// What the action cost clients, and the settings that it changed on the side.
    var costs: [Phrase] = []
    /// The action's effect: how the nodes reacted, or how a metric changed.
    var effect: Phrase?
    var remark: Phrase?
    var relevance = Relevance.past
    /// By how much the action raised the share of requests that fail or wait. 1 if it lost writes.
    var addedHarm = 0.0
    /// Whether the cost may be chance.
    var isNoisy = false

    /// The styled label for the keyboard key that triggered the action. For a planned action, the
    /// label is the symbol `plannedMark` in a softer style.
    var mark: Phrase { ActionRows.mark(key) }
  }

  static let plannedMark = "@"

  static func mark(_ key: String) -> Phrase { key == plannedMark ? .soft(key) : .pressed(key) }

  static let tooLarge = "not compared: that needs too much memory"

  /// Returns the rows for the list of actions, latest first. All changes made by one key press
  /// share a row.
  static func rows(_ scene: Scene, limit: Int) -> [Row] {
    let pastActions = scene.simulation.pastActions
    var rows: [Row] = []
    var end = pastActions.count
    while end > 0, rows.count < limit {
      var start = end - 1
      while start > 0, sharesRow(pastActions[start - 1], pastActions[end - 1]) { start -= 1 }
      let isHidden =
        scene.hidesCause
        && (start < scene.lesson?.start.pastActions.count ?? 0
          || scene.lesson?.step?.shift?.fault.at == pastActions[start].at)
      if !pastActions[start].action.isOperation, !isHidden { rows.append(row(scene, start..<end)) }
      end = start
    }
    return rows
  }

  private static func sharesRow(_ one: PastAction, _ two: PastAction) -> Bool {
    one.at == two.at && one.isPlanned == two.isPlanned && one.action.shortcut == two.action.shortcut
      && (one.action.isSetting || one.action.endsFault && one.action.shortcut != "K"
        || one.isPlanned
          && (one.action.isSameFault(as: two.action)
            || [one, two].allSatisfy { $0.action.restartedHost != nil }))
  }

  /// Returns a single action that summarizes `actions`, for use in a label. The same fault on
  /// several hosts becomes one fault that lists them all, and several repairs become one `heal`. In
  /// other cases, the result is the last action.
  static func combined(_ actions: [Action]) -> Action {
    let hosts = FaultText.list(actions.compactMap(\.host), of: "server")
    return switch actions.last! {
    case .kill: .kill(host: hosts)
    case .restart where actions.allSatisfy({ $0.restartedHost != nil }):
      .restart(host: FaultText.list(actions.compactMap(\.restartedHost), of: "server"))
    case .thaw where actions.allSatisfy({ $0.thawedHost != nil }):
      .thaw(host: FaultText.list(actions.compactMap(\.thawedHost), of: "server"))
    case let action where action.endsFault && actions.count > 1: .heal(fault: nil)
    case .fault(let verb, _, let amounts): .fault(verb: verb, host: hosts, amounts: amounts)
    case let action: action
    }
  }

  private static func row(_ scene: Scene, _ pastActions: Range<Int>) -> Row {
    let simulation = scene.simulation
    let first = simulation.pastActions[pastActions.lowerBound]
    let last = simulation.pastActions[pastActions.upperBound - 1]
    let action = combined(simulation.pastActions[pastActions].map(\.action))
    var row = Row(
      at: first.at, key: pressed(first, scene), label: action.styledLabel(simulation),
      short: action.shortLabel)
    if last.action.isSetting, pastActions.count > 1 {
      let labels = simulation.pastActions[pastActions].map { $0.action.shortLabel }
      row.label = .strong(labels.uniqued.joined(separator: ", "))
    }
    if case .set(let path, _) = last.action, ["storage.r", "storage.w"].contains(path) {
      let (r, w) = (
        quorum("storage.r", \.r, simulation, pastActions.upperBound),
        quorum("storage.w", \.w, simulation, pastActions.upperBound)
      )
      row.short = "R=\(r) W=\(w)"
      row.label = .strong(row.short)
    }
    if !first.isPlanned, case .set(let path, let value) = last.action,
      let control = scene.lesson?.lesson.steps.compactMap(\.control).first(where: {
        $0.path == path && $0.index(of: value) != nil
      }), let index = control.index(of: value)
    {
      let was =
        previous(path, simulation.pastActions[..<pastActions.lowerBound])
        .flatMap(control.index(of:))
        ?? control.index(in: simulation.configuration.settings)
      row.key = was ?? 0 > index ? "-" : "+"
      if let name = control.name {
        row.label = .strong("\(name): \(Lesson.Control.words(for: control.values[index]))")
      }
    }
    if first.isPlanned { row.label += .soft(" (planned)") }
    if let host = action.restartedHost,
      let lasting = scene.disruptions.first(where: { $0.host == host && $0.at < first.at })?.action
        .degradation
    {
      row.label += .soft(" (still \(lasting))")
    }
    if first.action.endsFault {
      row.relevance = .explainsPast
      // The counts are those of the whole cluster, so another fault would add to them.
      guard pastActions.upperBound == simulation.pastActions.count, scene.disruptions.isEmpty
      else { return row }
      if let now = scene.divergentKeys, first.differingKeys > now {
        row.effect = .bold(
          "\(counted(first.differingKeys, "divergent key")), now \(NumberFormat.count(now))",
          now == 0 ? .fresh : .stale)
        if first.pendingHints > simulation.hintsWaiting {
          let waiting = NumberFormat.count(simulation.hintsWaiting)
          row.remark = Phrase("\(counted(first.pendingHints, "hint")), now \(waiting)")
        }
      }
      return row
    }
    let cost = scene.counterfactuals.costs.last {
      $0.at == first.at && $0.actions.contains(first.action)
    }
    let isActive = scene.disruptions.contains { fault in
      let isKilled = scene.disruptions.contains {
        $0.action.isCrash && $0.host == fault.host && $0.at > fault.at
      }
      return (fault.at == first.at || fault.action.isSameLoad(as: action)) && !isKilled
    }
    if isActive || action.changesMembers { row.relevance = .inEffect }
    if let cost {
      row.costs =
        CostWording.parts(cost, in: simulation)
        + cost.sideEffects.map { Phrase("sets " + $0) }
      // Reading from replicas can matter more than the replica that was added, so it is never cut off.
      if cost.sideEffects.contains("replication.reads=any") {
        row.label += .strong(", read from any")
        row.short += ", reads=any"
      }
      // Each of two simultaneous actions is in the other's baseline.
      if cost.baseline.share(\.unserved) >= Diagnosis.failingThreshold,
        let other = scene.counterfactuals.costs.first(where: {
          $0.at == cost.at && $0.actions != cost.actions
        })
      {
        let name = combined(other.actions).shortLabel
        row.costs.append(.soft("on top of " + (name == action.shortLabel ? "the other" : name)))
      }
      row.isNoisy = scene.isNoisy(cost)
      func raises(_ count: KeyPath<Outcomes, Int>, by least: Double) -> Bool {
        cost.actual.share(count) > cost.baseline.share(count) + least
          && cost.actual.differs(from: cost.baseline, in: count)
      }
      let harmed = Harm.Kind.failedOrWaited.count
      row.addedHarm = cost.actual.share(harmed) - cost.baseline.share(harmed)
      let margin = min(Diagnosis.failingThreshold, cost.baseline.share(harmed))
      let harms = raises(harmed, by: margin) || raises(\.stale, by: Diagnosis.staleThreshold)
      if harms {
        let incident = simulation.metrics.phases.last(where: \.beginsIncident)?.from ?? .zero
        let isRecent = !action.isSetting && !scene.disruptions.isEmpty && first.at >= incident
        row.relevance =
          row.relevance == .inEffect ? .costly : isRecent ? .harmedEarlier : .explainsPast
      }
      if cost.doomedWrites != nil { row.relevance = max(row.relevance, .explainsPast) }
      if cost.lostWrites != nil {
        row.relevance = .costly
        row.addedHarm = 1
      }
    }
    if first.action.changesMachines, pastActions.upperBound == simulation.pastActions.count {
      row.effect = progress(simulation)
    }
    if first.action.movesKeys {
      // Keys move for longer than it takes to press another key, so keep counting until the next
      // action that can move keys too.
      let next = simulation.pastActions[pastActions.upperBound...].first {
        $0.action.movesKeys || $0.action.changesMachines
      }
      let moved = (next?.keysMoved ?? simulation.keysMoved) - first.keysMoved
      let limit = next.map { " before \(NumberFormat.clock(wholeSeconds: $0.at))" } ?? ""
      if moved > 0 { row.effect = Phrase("\(counted(moved, "key replica")) moved") + .soft(limit) }
      if case .decommission(let node) = first.action, moved == 0,
        simulation.hostID(named: node).map(simulation.host)?.state != .left
      {
        row.effect = "not done yet"
      }
      if next == nil, simulation.movement?.isBlocked == true {
        row.label += .soft(" (stalled)")
        row.effect = "waits for unavailable replicas"
      }
    }
    if let fault = simulation.faults.last(where: { $0.at == first.at && $0.action == first.action })
    {
      row.effect =
        detection(fault, scene) ?? hitRatioDrop(fault, simulation) ?? cost.flatMap(hotKeyRelief)
      if scene.diagnosis.blamedFaults.contains(where: { $0.at == fault.at }) {
        row.relevance = .costly
      }
      // If the row combines several faults, don't show a duration, because the faults may end at
      // different times.
      guard pastActions.count == 1 else { return row }
      if let earlier = simulation.fault(replacedBy: fault) {
        row.label += .soft(" (was \(earlier))")
        row.short = "kill \(earlier) \(fault.host!)"
      }
      let isAdded = simulation.faults.contains {
        $0.action.isPartition && $0.number < fault.number
          && $0.endedAt.map { $0 > fault.at } ?? true
      }
      if fault.action.isPartition, isAdded, simulation.fault(repeatedBy: fault) == nil {
        row.short = "another partition"
        row.label = .strong("another ") + row.label
      }
      if let planned = simulation.plannedTime(of: fault) {
        row.short += " early"
        row.label += .soft(" (planned for \(NumberFormat.clock(wholeSeconds: planned)) anyway)")
      }
      if let original = simulation.fault(repeatedBy: fault) {
        // Only a load lasts longer for being repeated.
        if fault.action.record?.group != .load { row.costs = [] }
        row.effect = .soft(
          "repeats the fault from \(NumberFormat.clock(wholeSeconds: original.at))")
      } else if let earlier = simulation.load(replacedBy: fault) {
        row.effect = .soft("replaces the one from \(NumberFormat.clock(wholeSeconds: earlier.at))")
      }
      guard fault.endedAt != fault.at, !simulation.continuation(of: fault).isActive else {
        return row
      }
      row.remark = fault.endedAt.map {
        .soft("lasted \(NumberFormat.duration(seconds: ($0 - fault.at).seconds))")
      }
    }
    return row
  }

  /// Describes a change that is still in progress, such as a machine that is starting. If no change
  /// is in progress, returns the system's new monthly price.
  private static func progress(_ simulation: Simulation) -> Phrase {
    let changing = simulation.machines.filter { $0.phase != .serving && $0.phase != .down }
    if let machine = changing.first { return Phrase("\(machine.name) is \(machine.phase)") }
    return simulation.isChanging
      ? "moving data" : Phrase("now \(NumberFormat.dollars(simulation.monthlyPrice)) a month")
  }

  /// The value that the quorum setting R or W had after the first `count` actions of the run.
  private static func quorum(
    _ path: String, _ initial: KeyPath<Settings.Storage, Int>, _ simulation: Simulation,
    _ count: Int
  ) -> String {
    previous(path, simulation.pastActions[..<count])
      ?? "\(simulation.configuration.settings.storage[keyPath: initial])"
  }

  /// Returns the value that the most recent `set` action gave the setting at `path`, or nil if no
  /// action changed that setting.
  private static func previous(_ path: String, _ pastActions: some Collection<PastAction>)
    -> String?
  {
    for pastAction in pastActions.reversed() {
      if case .set(path, let value) = pastAction.action { return value }
    }
    return nil
  }

  private static func detection(_ fault: FaultTimeline, _ scene: Scene) -> Phrase? {
    let simulation = scene.simulation
    // One follower's timeout under a bad link is not the cluster's verdict.
    if case .fault = fault.action, !simulation.settings.actsOnGossip,
      fault.host.flatMap(simulation.hostID).map(simulation.storageNodes.contains) == true
    {
      return nil
    }
    if let time = simulation.detectionTime(of: fault) {
      // A time of zero means that an earlier fault had already taken the host out of service.
      guard time > .zero, !simulation.hasHeadStart(at: fault.at) else { return nil }
      return Phrase("detected in \(NumberFormat.duration(seconds: time.seconds))")
    }
    // Only storage nodes send heartbeats, so a fault on any other host is not detected by gossip.
    if let id = fault.action.host.flatMap(simulation.hostID), !simulation.storageNodes.contains(id)
    {
      return nil
    }
    guard fault.isActive, simulation.settings.actsOnGossip else { return nil }
    // The failure detector has nothing to detect after a traffic burst, a hot key or a cold cache.
    switch fault.action {
    case .burst, .hotKey, .coldCache: return nil
    case .fault(_, let host, _):
      let isUp = simulation.hostID(named: host).map(simulation.host)?.state == .up
      return isUp ? "heartbeats continue" : nil
    default: break
    }
    // After an earlier fault, the nodes may already be marked down.
    let isKnown = scene.nodes.indices.contains { scene.belief($0) == .dead }
    return fault.firstSuspicion == nil && !isKnown ? "not detected yet" : nil
  }

  /// Explains a hot key that lowers the share of failures, by drawing requests away from other keys.
  private static func hotKeyRelief(_ cost: ActionCost) -> Phrase? {
    guard cost.actions[0].isHotKey, cost.actual.differs(from: cost.baseline, in: \.unserved),
      cost.actual.share(\.unserved) < 0.8 * cost.baseline.share(\.unserved)
    else { return nil }
    return "that key fails less"
  }

  /// How far the hit ratio fell after the caches were emptied.
  private static func hitRatioDrop(_ fault: FaultTimeline, _ simulation: Simulation) -> Phrase? {
    guard case .coldCache = fault.action else { return nil }
    // The slice of the flush also has earlier requests.
    let flush = Diagnosis.slice(at: fault.at)
    let (before, after) = (max(0, flush - 8)..<flush, flush + 1..<flush + 5)
    guard Diagnosis.slice(at: simulation.now) >= after.upperBound,
      let was = simulation.metrics.caches.counts(in: before).hitRatio,
      let now = simulation.metrics.caches.counts(in: after).hitRatio, now < was - 0.02
    else { return nil }
    return Phrase(
      "hit ratio fell from \(NumberFormat.percent(was)) to \(NumberFormat.percent(now)) (first 0.5s)"
    )
  }

  // MARK: Keys

  /// Returns the key that the user pressed to trigger the action. If the action was triggered
  /// another way, returns its keyboard shortcut.
  private static func pressed(_ pastAction: PastAction, _ scene: Scene) -> String {
    guard !pastAction.isPlanned else { return plannedMark }
    return scene.state.pressed.last { $0.at == pastAction.at && $0.action == pastAction.action }?
      .key
      ?? pastAction.action.shortcut
  }

  /// Returns a label that shows which keyboard shortcut started this fault.
  static func mark(of fault: FaultTimeline, _ scene: Scene) -> Phrase {
    let cause = scene.simulation.pastActions.last { $0.at == fault.at && $0.action == fault.action }
    return mark(cause.map { pressed($0, scene) } ?? fault.action.shortcut)
  }

}

extension Action {
  fileprivate var restartedHost: String? { if case .restart(let host) = self { host } else { nil } }
  fileprivate var thawedHost: String? { if case .thaw(let host) = self { host } else { nil } }

  fileprivate var changesMachines: Bool {
    switch self {
    case .add, .remove, .resize: true
    default: false
    }
  }

  /// Whether both are the same burst or hot key, however long each lasts.
  func isSameLoad(as other: Action) -> Bool {
    switch (self, other) {
    case (.burst(let one, _), .burst(let two, _)), (.hotKey(let one, _), .hotKey(let two, _)):
      one == two
    default: false
    }
  }

  var changesMembers: Bool { changesMachines || movesKeys }

  /// Whether the action changes ring membership, so that keys move to new replicas.
  fileprivate var movesKeys: Bool {
    switch self {
    case .join, .decommission, .reshard: true
    default: false
    }
  }

}

extension Scene {
  /// The number of keys whose replicas differ, or nil if they are not being counted.
  var divergentKeys: Int? {
    // Report 0 once the cluster has recovered. Any remaining differences between replicas are only
    // due to writes in flight.
    let hasRecovered =
      simulation.activeFaultTimelines.isEmpty && simulation.lastEndedFault?.recovered != nil
    return hasRecovered ? 0 : counterfactuals.recovery.counts.last
  }
}
