import ClusterSim
import Dials
import Products
import ScenarioFiles

// These methods apply the user's changes to the cluster. Faults are parsed by `ActionGrammar`, so
// adding a fault to the catalog requires no code here.
extension AppReducer {
  var names: ActionNames { knownScene?.actionNames ?? ActionNames(of: simulation) }

  /// The database that the cluster stands for.
  var product: Product? {
    context.status.product.flatMap { Product(named: $0, simulation.settings) }
  }

  /// Applies a fault to the current selection. The fault's magnitude is the one chosen in the menu,
  /// or else the default.
  mutating func act(_ record: FaultDefinition, with choice: String? = nil) {
    guard record.isApplicable(simulation.settings) else {
      say(.note, "Can't \(record.name): this cluster has no \(record.prerequisite).")
      return state.limitRefusal(in: simulation)
    }
    if simulation.isQuiet, record.needsTraffic {
      say(.note, "This cluster has no steady traffic, so a \(record.name) would change nothing.")
      return state.limitRefusal(in: simulation)
    }
    let host = state.target(in: simulation)
    var words = [record.verb.rawValue]
    let sites = product == nil ? [] : simulation.locationNames
    let beside = host.flatMap { sites.count > 1 ? ["in", sites[$0.location]] : nil } ?? []
    switch record.target {
    case .host, .node:
      guard let host else {
        return say(.note, "No machine is selected. Press ← or → to select one.")
      }
      if record.target == .node, host.kind != .storage {
        return say(.note, "\(host.name) is not a database node. Select a database node first.")
      }
      if record.verb == .kill, host.state == .killed { words = ["restart"] }
      if record.verb == .lossy, host.state == .killed {
        say(.note, "\(host.name) is down, so it has no messages to lose.")
        return state.limitRefusal(in: simulation)
      }
      words.append(host.name)
      // The zoom's default is the leader, which this fault may change.
      if state.focus == .quorum { state.selectedHost = host.id }
    case .key: words.append(state.followedKey)
    case .newNode where simulation.joinsAsSpare:
      words = ["add", "replica"] + beside
    case .newNode:
      // The names of the nodes that have left the cluster can't be reused.
      let nodes = simulation.storageViews.map(\.name)
      let hosts = nodes + simulation.otherServers.map { simulation.host($0).name }
      let names = ActionNames(nodes: nodes, hosts: hosts, locations: simulation.locationNames)
      words += ActionGrammar.completions(for: "\(record.verb) ", names: names).map(\.text)
      words += beside
      if state.home.isSandbox, let position = simulation.positionOfSpare(for: state.followedKey) {
        words += ["at", "\(position)"]
      }
    case .partition: return state.overlays.append(Overlay(.partition))
    case .noTarget where record.verb == .moveShard:
      if let shard = shardToMove { words.append("\(shard.number)") }
    case .location, .noTarget: break
    }
    if let choice { words.append(choice) }
    run(words.joined(separator: " "))
  }

  /// The busiest shard of the busiest group. The busiest of all may just have been moved to a group of
  /// its own.
  private var shardToMove: ShardView? {
    let shards = simulation.shards
    var loads: [GroupID: Double] = [:]
    for shard in shards { loads[shard.group, default: 0] += shard.rate }
    return shards.max { (loads[$0.group]!, $0.rate) < (loads[$1.group]!, $1.rate) }
  }

  /// Parses and injects an action, or shows why the text is not valid.
  mutating func run(_ text: String) {
    do { inject(try ActionGrammar.parse(text, names: names)) } catch { say(.error, error.message) }
  }

  /// Injects a list, which one `u` takes back. Each of its requests ends before the next begins.
  mutating func inject(_ actions: [Action]) {
    guard actions.count > 1, actions[0].requestedKey != nil else {
      for action in actions { inject(action) }
      return
    }
    if isRefused(.act(actions[0])) { return }
    for action in actions {
      inject(action, undo: UndoRecord(rewinding: TimedAction(at: simulation.now, action: action)))
      commands.append(.finishRequest)
    }
    state.message = nil
  }

  /// - Parameter undo: How to take the action back, if not in its usual way.
  mutating func inject(_ action: Action, undo: UndoRecord? = nil) {
    if isRefused(.act(action)) { return }
    let record = undo ?? UndoRecord(action, before: simulation)
    if var record {
      record.at = context.lesson?.postponedTime(of: action) ?? record.at
      record.press = pressNumber ?? (state.undo.last?.press ?? 0) + 1
      pressNumber = record.press
      state.undo.append(record)
      if state.undo.count > AppState.undoLimit, state.undo[0].press != record.press {
        state.undo.removeFirst()
      }
    }
    commands.append(.inject(action))
    state.closeFailingOrder()
    state.messageView?.followRun()
    switch action {
    case .read(let key, _, _), .write(let key, _, _), .append(let key, _, _, _):
      state.followedKey = key
      if state.messageView.map({ $0.query.subject != .key(key) || $0.query.isFocused }) == true {
        openMessages(about: .key(key))
      }
    default: break
    }
    if action.requestedKey != nil {
      say(.note, "\(action.text): sent" + (scene.isStill ? ". Space resumes." : ""))
    }
    let back = record == nil ? "" : "  (u undoes it)"
    if let ignored = ignored(action) {
      say(.note, "\(action.text): no effect, \(ignored)\(back)")
    }
  }

  /// The reason why a change to a setting would have no effect, or nil if it would have an effect.
  func ignored(_ action: Action) -> String? {
    guard case .set(let path, let value) = action, let setting = SettingCatalog.find(path) else {
      return nil
    }
    var changed = simulation.settings
    // The same key may have made other changes, which the simulation doesn't have yet.
    for case .inject(.set(let path, let value)) in commands { try? changed.set(path, to: value) }
    guard (try? changed.set(path, to: value)) != nil else { return nil }
    return setting.ignored(in: changed)
  }

  mutating func undo() {
    if let cause = context.lesson?.setback?.cause, context.lesson?.detour == nil,
      cause.at <= simulation.now
    {
      state.undo.removeAll { $0.at >= cause.at }
      return commands.append(.revert(UndoRecord(rewinding: cause)))
    }
    // If the learner took an action that the lesson didn't ask for, undo it by restoring the exact
    // earlier state. This also removes the action's side effects, such as a backlog or a stale
    // replica.
    let isExact = context.lesson?.detour != nil
    // Changes made in earlier lesson steps can't be undone.
    let first = context.lesson.flatMap { $0.stage == .done ? nil : $0.start.now } ?? .zero
    while let last = state.undo.last, last.at >= first {
      // One key press can change both R and W, or heal several faults.
      let records = state.undo.reversed().prefix { $0.press == last.press }.map(\.self)
      state.undo.removeLast(records.count)
      let ways = records.compactMap { record in
        isExact && record.at <= simulation.now ? .rewind : record.inverse(in: simulation)
      }
      guard !ways.isEmpty, let oldest = records.last else { continue }
      guard !ways.contains(.rewind) else { return commands.append(.revert(oldest)) }
      for case .actions(let inverse) in ways { commands += inverse.map { .inject($0) } }
      let actions = records.reversed().map(\.action)
      let labels =
        scene.capChoice.option(madeBy: actions).map { [$0.name] }
        ?? actions.map { $0.label(simulation) }.uniqued
      say(.done, "Undone: " + labels.joined(separator: ", "))
      return state.limitMessage(from: simulation.now)
    }
    if let restarted = state.home.restartedCluster,
      context.status.openClusters.contains(where: { $0.id == restarted && $0.role == .previous })
    {
      return commands.append(.returnToCluster)
    }
    say(.note, "nothing to undo")
    state.limitRefusal(in: simulation)
  }

  mutating func healAll() {
    let named = context.lesson?.step?.faultsToHeal(in: simulation) ?? []
    let active = named.isEmpty ? simulation.activeFaultTimelines : named
    for fault in active { inject(.heal(fault: fault.number)) }
    guard active.isEmpty else { return }
    let diverged = scene.divergedNodes.first.map(scene.name)
    say(.note, diverged.map { "\($0) has diverged: r reinitializes it." } ?? "nothing to heal")
    state.limitRefusal(in: simulation)
  }

  /// Heals the selected host. If that has no fault, a node that has diverged starts again with an empty disk.
  mutating func recover() {
    guard let host = state.target(in: simulation) else { return }
    let hasFault = simulation.activeFaultTimelines.contains { $0.host == host.name }
    let diverged = scene.divergedNodes
    guard !hasFault, let node = diverged.contains(host.id) ? host.id : diverged.first else {
      return inject(.recover(host: host.name))
    }
    inject([.wipe(host: scene.name(node)), .restart(host: scene.name(node))])
  }

  /// Switches to the other option of a choice, or says why there is none.
  mutating func makeOpposite(_ choice: CAPChoice) {
    let option = choice.opposite(of: simulation.settings)
    inject(option?.actions ?? [])
    if case .lacking(let reason) = choice {
      say(.note, reason)
    } else if let note = option?.note {
      say(.done, note)
    } else {
      return
    }
    state.limitMessage(from: simulation.now)
  }

  /// Sets N, R or W in a sandbox.
  mutating func setQuorum(_ field: QuorumField, to value: Int) {
    let storage = simulation.settings.storage
    let level = field.level(in: storage)
    guard level == .count else {
      let path = field == .r ? "storage.read_level" : "storage.write_level"
      let name = level.rawValue.uppercased()
      return say(.note, "The level is \(name). Change \(path) in the settings (press ',').")
    }
    guard value != field.value(in: storage) else { return }
    if field == .n, value > max(storage.n, scene.present) {
      return say(.note, "N can't exceed the number of nodes, \(scene.present). Press A to add one.")
    }
    if field != .n, value > max(storage.n, field.value(in: storage)) {
      return say(.note, "R and W can't exceed N, which is \(storage.n).")
    }
    if let kind = SettingCatalog.find(field.path)?.kind, case .integer(let range) = kind.single,
      !range.contains(value)
    {
      return say(.error, "\(field.path) must be \(kind.range)")
    }
    let text = field == .n ? ReplicaCounts(simulation).value(for: value) : "\(value)"
    inject(.set(path: field.path, value: text))
  }
}
