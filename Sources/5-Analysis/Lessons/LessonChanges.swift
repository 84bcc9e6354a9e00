import ClusterSim
import ScenarioFiles

/// The changes made to a cluster since the current lesson step began.
struct LessonChanges {
  /// The settings whose values differ from those at the start of the step.
  private(set) var settings: [Action] = []
  /// The faults that began during the lesson step and are still active.
  private(set) var begun: [Action] = []
  /// The faults that were active at the start of the lesson step and have since been repaired.
  private(set) var ended: [Action] = []
  /// All other lasting changes, such as an added node.
  private(set) var others: [Action] = []
  /// The reads and writes that were sent by hand.
  private(set) var requests: [Action] = []
  /// The held messages that were dropped.
  private(set) var drops: [Action] = []

  init(from start: Simulation, to now: Simulation) {
    if now.settings != start.settings {
      for setting in SettingCatalog.all
      where setting.get(now.settings) != setting.get(start.settings) {
        settings.append(.set(path: setting.path, value: setting.text(in: now.settings)))
      }
    }
    let before = start.activeFaultTimelines
    let active = now.activeFaultTimelines
    begun = active.filter { fault in !before.contains { $0.number == fault.number } }.map(\.action)
    ended = before.filter { fault in !active.contains { $0.number == fault.number } }.map(\.action)
      .filter { !$0.endsByItself }
    // If the learner restarted a server and then killed it again, the two actions cancel out.
    for fault in ended {
      guard let index = begun.firstIndex(of: fault) else { continue }
      begun.remove(at: index)
      ended.remove(at: ended.firstIndex(of: fault)!)
    }
    for done in now.actionLog.dropFirst(start.actionLog.count) { track(done.action) }
  }

  private mutating func track(_ action: Action) {
    switch action {
    case .join, .reshard, .transfer, .promote, .splitShard, .moveShard, .tier, .add, .remove,
      .resize:
      others.append(action)
    case .decommission(let node):
      let index = others.firstIndex {
        if case .join(node, _, _, _) = $0 { true } else { false }
      }
      if let index { others.remove(at: index) } else { others.append(action) }
    case .split(let key, let splitCount):
      others.removeAll { if case .split(key, _) = $0 { true } else { false } }
      if splitCount > 1 { others.append(action) }
    case .read, .write, .append: requests.append(action)
    case .dropMessage: drops.append(action)
    case .kill, .restart, .freeze, .thaw, .wipe, .fault, .recover, .partition, .outage, .heal,
      .coldCache, .burst, .hotKey, .ramp, .set, .release, .releaseMessage:
      break
    }
  }
}

extension Lesson.Step {
  /// Whether the learner must take exactly the actions that the lesson step asks for. In such a
  /// step, any other action could make the step's closing explanation wrong.
  private var isScripted: Bool { predict != nil && design == nil && growth == nil && !isUnguided }

  /// Whether the learner must take exactly the step's actions, and all of them are on offer.
  var isPlayedByOffers: Bool { isScripted && !offers.isEmpty && unofferedActions.isEmpty }

  /// Returns the first traffic burst, hot key or cache flush that the learner caused without being
  /// asked to. Such a fault ends by itself, but may leave servers permanently overloaded.
  func disturbance(from start: Instant, in simulation: Simulation) -> LessonRunner.Detour? {
    guard isScripted else { return nil }
    return simulation.faults.first { fault in
      fault.at >= start && fault.action.endsByItself
        && !act.contains { $0.action == fault.action }
    }.map { .did($0.action) }
  }

  /// Says so if the learner's last request by hand is not one that the step asks for, and has had
  /// time to finish. Waiting longer would not make the conclusion true.
  func wrongRequest(in simulation: Simulation, after start: Simulation) -> String? {
    let asked = act.map(\.action).filter { $0.requestedKey != nil }
    let sent = simulation.actionLog.dropFirst(start.actionLog.count)
      .filter { $0.action.requestedKey != nil }
    guard asked.count == 1, let last = sent.last, !sent.contains(where: { $0.action == asked[0] }),
      simulation.now - last.at > simulation.settings.client.timeout
    else { return nil }
    return "you sent '\(last.action.text)', and the step is about '\(asked[0].text)'"
  }

  /// Whether the learner has delivered messages of their first request, where the solution leaves them
  /// held and sends a second one.
  func deliversEarly(_ sent: [Action]) -> Bool {
    guard act.count > 1, act[0].action.holdsMessages, act[1].action.requestedKey != nil else {
      return false
    }
    return sent.count > 1 && sent.dropFirst().allSatisfy { $0.verb == .release }
  }

  /// Whether the learner has performed at least one of the actions that the lesson step asks for.
  func isBegun(_ changes: LessonChanges, in simulation: Simulation) -> Bool {
    let asked = act.map(\.action)
    // A request begins the step only if no fault or setting has to come before it.
    let openingVerbs = asked.prefix(while: \.isOperation).map(\.verb)
    if changes.requests.contains(where: { openingVerbs.contains($0.verb) }) { return true }
    // Count a changed setting only once it has the value that the lesson step asks for. The learner
    // may pass through other values on the way there.
    return changes.settings.contains { change in
      asked.contains {
        guard case .set(let path, let value) = $0, case .set(path, _) = change,
          let setting = SettingCatalog.find(path)
        else { return false }
        return (try? setting.kind.parse(value)) == setting.get(simulation.settings)
      }
    }
      || (changes.begun + changes.others).contains { change in
        asked.contains { $0.isEquivalent(change, in: simulation) }
      }
      || !changes.ended.isEmpty && asked.contains(where: \.endsFault)
  }

  /// Whether the step's instructions include an action that the learner has taken. A step that kills
  /// a node and then restarts it undoes its own goal on the way.
  func asks(for action: Action, in simulation: Simulation) -> Bool {
    isGuided
      && act.map(\.action).contains { asked in
        if action.isOperation { return asked.verb == action.verb }
        guard asked.endsFault, action.endsFault else {
          return asked.isEquivalent(action, in: simulation)
        }
        return simulation.faults.contains {
          $0.endedAt == simulation.now && action.ends($0) && asked.ends($0)
        }
      }
  }

  /// The active faults that the step asks to end next. Empty if it names none of them.
  public func faultsToHeal(in simulation: Simulation) -> [FaultTimeline] {
    let active = isGuided ? simulation.activeFaultTimelines : []
    let repairs = act.filter { active.contains(where: $0.action.ends) }
    return active.filter { fault in
      repairs.contains { $0.at == repairs[0].at && $0.action.ends(fault) }
    }
  }

  /// The servers that the step's goals mention by name. If the step asks for an action on one of
  /// them, applying that action to a different server doesn't count.
  private var namedHosts: [String] {
    goals.flatMap { $0.condition.alternatives.joined() }.compactMap { clause in
      if case .measured(_, .part(let part?, _)) = clause.metric { part } else { nil }
    }
  }

  /// Returns the learner's first departure from the step's instructions: making an extra change, or
  /// ending a fault too early. Either one would make the step's conclusion disagree with what the
  /// learner sees. Returns nil if the learner followed the instructions, or if the step has no
  /// prediction and so accepts any approach.
  func detour(_ changes: LessonChanges, in simulation: Simulation) -> LessonRunner.Detour? {
    guard isScripted else { return nil }
    var asked = act.map(\.action)
    if isPlayedByOffers, let drop = changes.drops.first(where: { !asked.contains($0) }) {
      return .did(drop)
    }
    let paths = asked.compactMap { action -> String? in
      if case .set(let path, _) = action {
        path
      } else {
        action.verb == .ramp ? "workload.rate" : nil
      }
    }
    for change in changes.settings {
      guard case .set(let path, _) = change else { continue }
      if path != control?.path, !paths.contains(path) { return .did(change) }
    }
    let named = namedHosts
    for change in changes.begun + changes.others {
      let index = asked.firstIndex {
        $0.isEquivalent(change, in: simulation)
          && ($0.host == change.host || !named.contains($0.host ?? ""))
      }
      guard let index else { return .did(change) }
      asked.remove(at: index)
    }
    return asked.contains(where: \.endsFault) ? nil : changes.ended.first.map { .ended($0) }
  }
}

extension Action {
  /// Whether the action is a transient fault, which ends without a repair.
  var endsByItself: Bool {
    switch self {
    case .burst, .hotKey, .coldCache: true
    default: false
    }
  }

  func ends(_ fault: FaultTimeline) -> Bool {
    switch self {
    case .heal(let number?): fault.number == number
    case .heal: fault.action.record.undo == .heal
    case .restart(let host), .thaw(let host), .recover(let host): fault.action.host == host
    default: false
    }
  }

  /// Whether both actions do the same thing to the same kind of server.
  fileprivate func isEquivalent(_ other: Action, in simulation: Simulation) -> Bool {
    // Returns the kind of server that an action targets. For example, `worker1` and `worker2` have
    // the same kind, and `queue` has a different one.
    func kind(_ action: Action) -> String? {
      action.host.flatMap(simulation.hostID).map {
        let host = simulation.host($0)
        return "\(host.kind) \(host.kind == .tier ? host.name.filter { !$0.isNumber } : "")"
      }
    }
    switch (self, other) {
    case (.partition(let one), .partition(let two)): return (one == .oneWay) == (two == .oneWay)
    // Any two clock skews are equivalent, because the lessons work whether the clock is ahead or
    // behind.
    case (.fault(.skew, _, _), .fault(.skew, _, _)): return true
    case (.fault(let one, _, let amounts), .fault(let two, _, let others)):
      return one == two && amounts == others && kind(self) == kind(other)
    case (.set(let path, let one), .set(let other, let two)) where path == other:
      let kind = SettingCatalog.find(path)?.kind
      return (try? kind?.parse(one)) == (try? kind?.parse(two))
    case (.kill, .kill), (.freeze, .freeze), (.wipe, .wipe): return kind(self) == kind(other)
    case (.join, .join), (.split, .split), (.moveShard, .moveShard), (.promote, .promote),
      (.transfer, .transfer), (.splitShard, .splitShard), (.decommission, .decommission):
      return true
    default: return self == other
    }
  }
}
