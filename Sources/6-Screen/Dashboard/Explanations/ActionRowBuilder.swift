import CellUI
import ClusterSim
import Formatting
import ScenarioFiles
import Studies

/// Puts together the row of the actions that one key press or one planned step has made.
struct ActionRowBuilder {
  private(set) var row: ActionRows.Row
  private let scene: Scene
  /// The indexes of the row's actions among those of the run.
  private let pastActions: Range<Int>
  private let first: PastAction
  /// One action that stands for all of them.
  private let action: Action
  /// What stands in parentheses after the label.
  private var notes: [String] = []
  private var simulation: Simulation { scene.simulation }
  private var isLatest: Bool { pastActions.upperBound == simulation.pastActions.count }

  init(_ pastActions: Range<Int>, _ scene: Scene) {
    self.scene = scene
    self.pastActions = pastActions
    first = scene.simulation.pastActions[pastActions.lowerBound]
    action = ActionRows.combined(scene.simulation.pastActions[pastActions].map(\.action))
    row = ActionRows.Row(
      at: first.at, key: ActionRows.pressed(first, scene),
      label: action.styledLabel(scene.simulation), short: action.shortLabel)
    if case .set(let path, let value) = action { nameSetting(path, value) }
    if first.isPlanned { notes.append("planned") }
    if first.action.endsFault { describeRepair() } else { describeChange() }
    if !notes.isEmpty { row.label += .soft(" (\(notes.joined(separator: ", ")))") }
  }

  // MARK: Settings

  private mutating func nameSetting(_ path: String, _ value: String) {
    if pastActions.count > 1 {
      let labels = simulation.pastActions[pastActions].map(\.action.shortLabel)
      row.label = .strong(labels.uniqued.joined(separator: ", "))
    }
    let initial = simulation.configuration.settings
    if ["storage.r", "storage.w"].contains(path) {
      let r = lastValue(of: "storage.r", before: pastActions.upperBound) ?? "\(initial.storage.r)"
      let w = lastValue(of: "storage.w", before: pastActions.upperBound) ?? "\(initial.storage.w)"
      row.short = "R=\(r) W=\(w)"
      row.label = .strong(row.short)
    }
    let controls = scene.lesson?.lesson.steps.compactMap(\.control) ?? []
    guard !first.isPlanned,
      let control = controls.first(where: { $0.path == path && $0.index(of: value) != nil }),
      let index = control.index(of: value)
    else { return }
    let earlier = lastValue(of: path, before: pastActions.lowerBound).flatMap(control.index(of:))
    row.key = earlier ?? control.index(in: initial) ?? 0 > index ? "-" : "+"
    if let name = control.name {
      row.label = .strong("\(name): \(Lesson.Control.words(for: control.values[index]))")
    }
  }

  /// Whether the row sets a value that still holds.
  private var isPresentSetting: Bool {
    guard case .set(let path, let value) = action else { return false }
    return lastValue(of: path, before: simulation.pastActions.count) == value
  }

  /// The value that the run's actions before the index `end` last gave a setting, if any did.
  private func lastValue(of path: String, before end: Int) -> String? {
    for pastAction in simulation.pastActions[..<end].reversed() {
      if case .set(path, let value) = pastAction.action { return value }
    }
    return nil
  }

  // MARK: Repairs

  private mutating func describeRepair() {
    row.relevance = .explainsPast
    row.isRepair = true
    let healed = simulation.faults.first { action == .heal(fault: $0.number) }?.host
    if let host = action.restartedHost ?? healed,
      let lasting = scene.disruptions.first(where: { $0.host == host && $0.at < first.at })?.action
        .degradation
    {
      notes.append("still \(lasting)")
    }
    // The counts are those of the whole cluster, so another fault would add to them.
    guard isLatest, scene.disruptions.isEmpty, let now = scene.divergentKeys,
      first.differingKeys > now
    else { return }
    row.effect = .bold(
      "\(counted(first.differingKeys, "divergent key")), now \(NumberFormat.count(now))",
      now == 0 ? .fresh : .stale)
    if first.pendingHints > simulation.hintsWaiting {
      let waiting = NumberFormat.count(simulation.hintsWaiting)
      row.remark = Phrase("\(counted(first.pendingHints, "hint")), now \(waiting)")
    }
  }

  // MARK: Faults and other changes

  private mutating func describeChange() {
    let cost = scene.counterfactuals.costs.last {
      $0.at == first.at && $0.actions.contains(first.action)
    }
    let isActive = scene.disruptions.contains { fault in
      let isKilled = scene.disruptions.contains {
        $0.action.isCrash && $0.host == fault.host && $0.at > fault.at
      }
      let began = [fault, simulation.fault(repeatedBy: fault)].map { $0?.at }
      return (began.contains(first.at) || fault.action.isSameLoad(as: action)) && !isKilled
    }
    if isActive || action.changesMembers { row.relevance = .inEffect }
    if let cost {
      describe(cost)
      rank(by: cost)
    }
    if first.action.changesMachines, isLatest { row.effect = progress }
    if first.action.movesKeys { describeMovement() }
    describeHandover()
    guard
      let fault = simulation.faults.last(where: { $0.at == first.at && $0.action == first.action })
    else { return }
    row.effect = FaultEffect.phrase(of: fault, scene)
    if !row.costs.isEmpty, let share = scene.staleShare(after: fault) {
      row.costs.append(Phrase("then ") + .bold(NumberFormat.percent(share) + " stale", .stale))
    }
    let continuation = simulation.continuation(of: fault)
    let own = simulation.faults.filter { fault in
      simulation.pastActions[pastActions].contains {
        $0.at == fault.at && $0.action == fault.action
      }
    }
    row.hasEnded =
      !own.map(simulation.continuation).contains(where: \.isActive) && !fault.action.isColdCache
    // Once a lone fault has ended, there is no other that could be mistaken for the cause.
    if !scene.disruptions.isEmpty || simulation.faults.count > 1,
      scene.diagnosis.blamedFaults.contains(where: {
        [fault.number, continuation.number].contains($0.number)
          || $0.at == fault.at && $0.action.isSameFault(as: fault.action)
      })
    {
      row.relevance = .blamed
    }
    // Several faults that share a row may differ in what came before, and in when they end.
    if pastActions.count == 1 { describeCircumstances(of: fault) }
  }

  private mutating func describe(_ cost: ActionCost) {
    row.isNoisy = scene.isNoisy(cost)
    row.costs =
      CostWording.parts(cost, in: simulation, isNoisy: row.isNoisy, relief: relief(cost))
      + cost.sideEffects.map { Phrase("sets " + $0) }
    // Reading from replicas can matter more than the replica that was added, so it is never cut off.
    if cost.spreadsReads {
      row.label += .strong(", read from any")
      row.short += ", reads=any"
    }
    if let other = underlyingAction(cost)?.shortLabel {
      row.costs.append(.soft("on top of " + (other == action.shortLabel ? "the other" : other)))
    }
    // The baseline still has the node, and with it the node's planned faults.
    if let skipped = simulation.plannedAction(preventedBy: action, at: cost.at),
      cost.period.contains(Diagnosis.slice(at: skipped.at))
    {
      row.costs.append(.soft("avoids planned " + skipped.action.shortLabel))
    }
    let age = scene.now - cost.at
    if row.costs.isEmpty, (.seconds(1)...SimDuration.seconds(3)).contains(age), !simulation.isQuiet
    {
      row.remark = .soft("measuring")
    }
  }

  /// Explains a fault with which fewer requests suffer. The label of a single kill does that itself.
  private func relief(_ cost: ActionCost) -> String? {
    let harmed = Harm.Kind.failedOrWaited.count
    guard cost.actual.share(harmed) < 0.9 * cost.baseline.share(harmed),
      cost.actual.differs(from: cost.baseline, in: harmed),
      !action.stopsHost || pastActions.count > 1, !row.isNoisy
    else { return nil }
    return simulation.faults(begunBy: cost).compactMap { FaultEffect.relief(by: $0, simulation) }
      .first
  }

  /// Another action that both runs have, and without which the cost would be misread.
  private func underlyingAction(_ cost: ActionCost) -> Action? {
    let (without, with) = (cost.baseline.share(\.unserved), cost.actual.share(\.unserved))
    // Each of two simultaneous actions is in the other's baseline.
    if without >= Diagnosis.failingThreshold,
      let other = scene.counterfactuals.costs.first(where: {
        $0.at == cost.at && $0.actions != cost.actions && simulation.ownHarm(of: $0) > 0
      })
    {
      return ActionRows.combined(other.actions)
    }
    // A burst leaves the shares as they are, but multiplies the writes that another fault loses.
    if cost.lostWrites != nil,
      let burst = simulation.faults.last(where: {
        $0.action.isBurst && $0.at < cost.at && $0.endedAt ?? scene.now > cost.at
      })
    {
      return burst.action
    }
    // An action that is harmless alone can send far more requests into an earlier fault.
    guard with > 2 * without + Diagnosis.failingThreshold else { return nil }
    return simulation.faults.last { fault in
      fault.at < cost.at && fault.endedAt ?? scene.now > cost.at
        && simulation.share(ofHarmIn: cost.period) {
          $0.fault == fault.number || fault.action.isBurst && $0.kind == .overloaded
        } > 0.9
    }?.action
  }

  private mutating func rank(by cost: ActionCost) {
    func raises(_ count: KeyPath<Outcomes, Int>, by least: Double) -> Bool {
      cost.actual.share(count) > cost.baseline.share(count) + least
        && cost.actual.differs(from: cost.baseline, in: count)
    }
    let harmed = Harm.Kind.failedOrWaited.count
    row.addedHarm = cost.actual.share(harmed) - cost.baseline.share(harmed)
    row.addedHarm += max(0, cost.actual.share(\.stale) - cost.baseline.share(\.stale))
    let margin = min(Diagnosis.failingThreshold, cost.baseline.share(harmed))
    let harms = raises(harmed, by: margin) || raises(\.stale, by: Diagnosis.staleThreshold)
    if harms {
      let incident = simulation.metrics.phases.last(where: \.beginsIncident)?.from ?? .zero
      let isRecent = !action.isSetting && !scene.disruptions.isEmpty && first.at >= incident
      row.relevance =
        row.relevance == .inEffect || isPresentSetting && scene.diagnosis.affectsClients
        ? .costly : isRecent ? .harmedEarlier : .explainsPast
    }
    let blame = scene.diagnosis.blame
    if action.changesMembers, let run = blame.omissions.first(where: { $0.actions == [action] }),
      scene.diagnosis.measures.contains(where: { blame.isNeeded(run, for: $0) })
    {
      row.relevance = .blamed
    }
    if cost.doomedWrites != nil { row.relevance = max(row.relevance, .explainsPast) }
    if cost.lostWrites != nil || cost.lostItems != nil {
      row.relevance = .costly
      row.addedHarm = max(row.addedHarm, 0.5)
    }
  }

  /// A promotion only asks a node to take over, which a fault can keep it from doing.
  private mutating func describeHandover() {
    let (verb, node): (String, String)
    switch action {
    case .promote(let name, _): (verb, node) = ("promote", name)
    case .transfer(let name, _): (verb, node) = ("hand over to", name)
    default: return
    }
    let hasLed = simulation.leaderships.contains {
      scene.name($0.host) == node && $0.until ?? scene.now >= first.at
    }
    guard !hasLed else { return }
    row.label = .strong("\(verb) \(node)")
    row.short += ", not done"
    notes.append("not done")
  }

  private mutating func describeMovement() {
    // Keys move for longer than it takes to press another key, so keep counting until the next
    // action that can move keys too.
    let next = simulation.pastActions[pastActions.upperBound...].first {
      $0.action.movesKeys || $0.action.changesMachines
    }
    let moved = (next?.keysMoved ?? simulation.keysMoved) - first.keysMoved
    let limit = next.map { " before \(NumberFormat.clock(wholeSeconds: $0.at))" } ?? ""
    if moved > 0 { row.effect = Phrase("\(counted(moved, "key replica")) moved") + .soft(limit) }
    if case .decommission(let node) = first.action,
      let host = simulation.hostID(named: node).map(simulation.host), host.state != .left
    {
      if moved == 0 {
        row.effect = simulation.movement == nil ? "off the ring, but not gone yet" : "not done yet"
      } else if host.ringRole == .leaving, simulation.movement?.isBlocked != true || next != nil {
        notes.append("not gone yet")
      }
    }
    // A spare takes no keys, so the move that has stalled is an earlier one.
    if case .join(let node, _, _, _) = first.action, scene.isSpare(node) {
      row.effect = scene.forwardsRequests ? "only forwards" : "is a spare"
    } else if next == nil, simulation.movement?.isBlocked == true {
      notes.append("stalled")
      row.effect = "waits for unavailable replicas"
    } else if next == nil, simulation.movement?.awaitsRequests == true {
      notes.append("stalled")
      row.effect = "keys move once waiting requests end"
    }
  }

  /// Says which earlier or planned fault this one replaces, repeats or adds to, and how long it lasted.
  private mutating func describeCircumstances(of fault: FaultTimeline) {
    if let earlier = simulation.fault(replacedBy: fault) {
      notes.append("was \(earlier)")
      row.short += " (\(earlier))"
    }
    // A host can lose more or fewer of its messages than before.
    if case .fault("lossy", _, let amounts) = fault.action, let share = amounts.first?.number,
      simulation.faults.contains(where: {
        $0.action.degradation == .lossy && $0.host == fault.host && $0.action != fault.action
      })
    {
      row.short += " (\(NumberFormat.percent(share)))"
    }
    // The restart between two kills may have no room.
    if fault.action.isCrash,
      simulation.faults.contains(where: { $0.action == fault.action && $0.at < fault.at })
    {
      row.label += .strong(" again")
      row.short += " again"
    }
    let isAdded = simulation.faults.contains {
      $0.action.isPartition && $0.number < fault.number
        && $0.endedAt.map { $0 > fault.at } ?? true
    }
    if fault.action.isPartition, isAdded, simulation.fault(repeatedBy: fault) == nil {
      row.short = fault.action == .partition(.oneWay) ? "one-way partition" : "another partition"
      row.label = .strong("another ") + row.label
    }
    if fault.action.isPartition, fault.host != nil,
      simulation.metrics.outcomes.totalCauses.contains(where: {
        $0.cause.kind == .noServer && $0.cause.fault == fault.number
      })
    {
      notes.append("clients too")
    }
    if let planned = simulation.plannedTime(of: fault) {
      row.short += " early"
      notes.append("planned for \(NumberFormat.clock(wholeSeconds: planned)) anyway")
    }
    if let original = simulation.fault(repeatedBy: fault) {
      // Only a load lasts longer for being repeated.
      if fault.action.record?.group != .load {
        row.costs = []
        row.relevance = .past
      }
      row.effect = .soft(
        "repeats the fault from \(NumberFormat.clock(wholeSeconds: original.at))")
    } else if let earlier = simulation.load(replacedBy: fault) {
      row.effect = .soft("replaces the one from \(NumberFormat.clock(wholeSeconds: earlier.at))")
    }
    if let earlier = simulation.load(replacedBy: fault) {
      let suffix =
        switch (earlier.action, action) {
        case (.hotKey(let old, _), .hotKey(let new, _)) where old != new:
          " \(NumberFormat.percent(new)) (was \(NumberFormat.percent(old)))"
        case (.burst(let old, _), .burst(let new, _)) where old != new:
          " (was x\(NumberFormat.compact(old)))"
        default: " again"
        }
      row.label += .strong(suffix)
      row.short = action.isBurst && suffix != " again" ? row.label.text : row.short + suffix
    }
    if simulation.faults.contains(where: { simulation.load(replacedBy: $0)?.number == fault.number }
    ) {
      notes.append("replaced")
    }
    if fault.endedAt == fault.at { row.remark = nil }
    guard fault.endedAt != fault.at, !simulation.continuation(of: fault).isActive else {
      return
    }
    row.remark = simulation.effectiveEnd(of: fault).map {
      .soft("lasted \(NumberFormat.duration(seconds: ($0 - fault.at).seconds))")
    }
  }

  /// Describes a change that is still in progress, such as a machine that is starting. If no change
  /// is in progress, returns the system's new monthly price.
  private var progress: Phrase {
    let changing = simulation.machines.filter { $0.phase != .serving && $0.phase != .down }
    if let machine = changing.first { return Phrase("\(machine.name) is \(machine.phase)") }
    return simulation.isChanging
      ? "moving data" : Phrase("now \(NumberFormat.dollars(simulation.monthlyPrice)) a month")
  }

}
