import ClusterSim
import Formatting
import Studies

/// The rows of the dashboard's list of actions. Each row shows a change made to the cluster and its
/// cost to clients.
struct ActionRows {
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
    /// Those of the costs that no bar of outcomes shows, such as lost writes or latency.
    var costsBesidesShares: [Phrase] = []
    /// The action's effect: how the nodes reacted, or how a metric changed.
    var effect: Phrase?
    var remark: Phrase?
    var isFault = false
    /// Whether the fault is over. The label says so if the remark on how long it lasted has no room.
    var hasEnded = false
    /// Whether `costs` has figures without and with the action.
    var hasPair = false
    /// Whether the action was measured, and nothing changed for clients.
    var isFree = false

    var hasDetails: Bool { !costs.isEmpty || effect != nil || remark != nil }

    /// Whether the row has more to say than that the action cost nothing.
    var saysSomething: Bool { !isFree || effect != nil }

    /// The styled label for the keyboard key that triggered the action. For a planned action, the
    /// label is the symbol `plannedMark` in a softer style.
    var mark: Phrase { ActionRows.mark(key) }
  }

  static let plannedMark = "@"

  static func mark(_ key: String) -> Phrase { key == plannedMark ? .soft(key) : .pressed(key) }

  /// Says why there is no what-if run. A few nodes can be too large by their keys.
  static func tooLarge(_ settings: Settings) -> String {
    let keys = settings.workload.keys
    let subject = keys >= 50_000 ? "\(NumberFormat.count(keys)) keys need" : "that needs"
    return "not compared: \(subject) too much memory"
  }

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
      if !pastActions[start].action.isOperation, !isHidden {
        rows.append(ActionRowBuilder(start..<end, scene).row)
      }
      end = start
    }
    return rows
  }

  private static func sharesRow(_ one: PastAction, _ two: PastAction) -> Bool {
    one.at == two.at && one.isPlanned == two.isPlanned && one.action.shortcut == two.action.shortcut
      && (one.action.isSetting || one.action.endsFault && one.action.restartedHost == nil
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
    case .freeze: .freeze(host: hosts)
    case .restart where actions.allSatisfy({ $0.restartedHost != nil }):
      .restart(host: FaultText.list(actions.compactMap(\.restartedHost), of: "server"))
    case .thaw where actions.allSatisfy({ $0.thawedHost != nil }):
      .thaw(host: FaultText.list(actions.compactMap(\.thawedHost), of: "server"))
    case let action where action.endsFault && actions.count > 1: .heal(fault: nil)
    case .fault(let kind, _, let amounts): .fault(kind, host: hosts, amounts: amounts)
    case let action: action
    }
  }

  // MARK: Keys

  /// Returns the key that the user pressed to trigger the action. If the action was triggered
  /// another way, returns its keyboard shortcut.
  static func pressed(_ pastAction: PastAction, _ scene: Scene) -> String {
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
  var restartedHost: String? { if case .restart(let host) = self { host } else { nil } }
  fileprivate var thawedHost: String? { if case .thaw(let host) = self { host } else { nil } }

  var changesMachines: Bool {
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
  var movesKeys: Bool {
    switch self {
    case .join, .decommission, .reshard: true
    default: false
    }
  }

}

extension Scene {
  /// Whether a node has joined a cluster of primaries and replicas, but is in no group.
  func isSpare(_ name: String) -> Bool {
    let members = simulation.replicaGroups.joined().map(\.host)
    return !members.isEmpty
      && nodes.contains { $0.name == name && $0.ringRole != .joining && !members.contains($0.id) }
  }

  var hasLeaders: Bool { [.raft, .primaryReplica].contains(settings.storage.engine) }

  /// Under a leader, replicas that differ don't conflict: one is only behind.
  var differingKeysName: String { hasLeaders ? "lagging keys" : "divergent keys" }

  /// The number of keys whose replicas differ, or nil if they are not being counted.
  var divergentKeys: Int? {
    // Report 0 once the cluster has recovered. Any remaining differences between replicas are only
    // due to writes in flight.
    let hasRecovered =
      simulation.activeFaultTimelines.isEmpty && simulation.lastEndedFault?.recovered != nil
    // But TCP can hold messages back for seconds after packet loss, and replicas then fall behind again.
    // And a replica can have the whole log, but have yet to apply it.
    let isLagging =
      settings.storage.engine == .primaryReplica
      && simulation.replicaGroups.joined().contains { $0.lag ?? .zero > .seconds(1) }
    if hasRecovered, isLagging || diagnosis.mainFailures.first?.kind == .packetLoss { return nil }
    return hasRecovered ? 0 : counterfactuals.recovery.counts.last
  }
}
