import ClusterSim
import Lessons
import MessageDiagrams
import Studies

// Opens the message view, and does what `MessageKeys` lists.
extension AppReducer {
  /// Opens the view on a part of the run. The dialogs that are open now return when it closes.
  ///
  /// - Parameter pauses: Whether to pause even for a diagram that the run would not move.
  mutating func openMessages(_ query: MessageQuery, pauses: Bool = false) {
    if isRefused(.messages) { return }
    state.closeFailingOrder()
    if state.messageView == nil || state.top != nil {
      state.open(query)
      state.messageView?.isNetwork = simulation.requestsByHand.last?.script?.holdsReplicas == true
    }
    guard var view = state.messageView else { return }
    // Requests begin at the clients, whichever node another subject had marked.
    switch view.query.subject {
    case .key: break
    case .gossip, .election: view.side = nil
    }
    view.show(query)
    if case .key(let key) = query.subject, !query.isFocused { state.followedKey = key }
    // A diagram stays still. Only that of a key without traffic does so while the run goes on.
    var isStill = query.isFocused && !pauses
    if case .key = query.subject, simulation.isQuiet { isStill = true }
    if !isStill, !scene.isStill {
      (state.isPaused, view.resumesRun) = (true, true)
    } else if isStill, view.resumesRun {
      (state.isPaused, view.resumesRun) = (false, false)
    }
    let sides = Self.sides(of: view, simulation, context.lesson)
    if view.side.map(sides.contains) != true {
      view.side = sides.first
      if case .election = query.subject {
        view.side = sides.first { $0 == state.selectedHost } ?? sides.first
      }
    }
    if case .gossip(let node) = query.subject { view.side = node }
    state.messageView = view
    selectSide()
  }

  mutating func openMessages(about subject: MessageSubject) {
    openMessages(MessageQuery(subject, in: simulation))
  }

  mutating func openMessages(ofOperation number: UInt64) {
    guard let trace = simulation.traces.trace(number) else {
      return say(.note, "This request's details are no longer kept.")
    }
    openMessages(MessageQuery(trace, in: simulation))
  }

  /// Opens the view as `.` does: on an example of what the headline reports, if it reports any harm.
  mutating func openLikelyMessages() {
    if let query = context.lesson?.messageQuery(in: simulation) { return openMessages(query) }
    let scene = scene
    if Why(scene).subject == .writesAtRisk, !scene.experience.isHarmed,
      let write = simulation.writeAtRisk(preferring: state.followedKey)
    {
      let query = MessageQuery(write, in: simulation).showing(simulation.activeFaultTimelines)
      return openMessages(query, pauses: true)
    }
    // Without traffic, the harm to an earlier request is not what a later fault did.
    let isAboutFault =
      simulation.isQuiet && simulation.pastActions.last?.action.isOperation == false
    if isAboutFault, !scene.hasLostWork, let story = faultStory { return openMessages(story) }
    let loss = scene.hasLostWork ? scene.mainLossCause : nil
    guard let example = scene.diagnosis.example(in: simulation, loss: loss)
    else { return openMessages(likelyQuery) }
    // On a quiet cluster, the whole story of a key is short enough, and the user can continue it.
    let query =
      switch example.subject {
      case .request(let trace) where simulation.isQuiet:
        MessageQuery(.key(simulation.keyName(trace.key)), in: simulation)
      case .lostWrite(let write) where simulation.isQuiet:
        MessageQuery(keyOf: write, in: simulation)
      default: example.query(in: simulation)
      }
    openMessages(query, pauses: true)
  }

  /// What to show if clients notice nothing: what the open panel is about, or else what the latest
  /// fault did.
  private var likelyQuery: MessageQuery {
    if simulation.settings.actsOnGossip, state.focus == .nodes, let node = scene.selectedHost {
      return MessageQuery(.gossip(node.id), in: simulation)
    }
    let key = simulation.isQuiet ? simulation.lastRequestedKey : nil
    return (key == nil ? faultStory : nil)
      ?? MessageQuery(.key(key ?? state.followedKey), in: simulation)
  }

  /// The messages that tell of the latest fault: a request that it delayed, the election that it
  /// caused, or its node's silence. Nil if it has no such story.
  private var faultStory: MessageQuery? {
    guard let fault = simulation.activeFaultTimelines.last else { return nil }
    let host = fault.host.flatMap { simulation.hostID(named: $0) }
    let silenced = Self.silencedNode(simulation)
    if let host, silenced == nil, simulation.host(host).state == .up,
      let trace = simulation.slowestRequest(through: host, since: fault.at)
    {
      var query = MessageQuery(trace, in: simulation).showing([fault])
      query.slowdown = FaultText.state(of: [fault], simulation)
      return query
    }
    if let group = simulation.electingGroup(near: state.followedKey),
      simulation.lastLeaderChange.map({ $0 >= fault.at }) == true
    {
      return MessageQuery(.election(group: group), in: simulation)
    }
    guard let silenced else { return nil }
    if simulation.settings.actsOnGossip { return MessageQuery(.gossip(silenced), in: simulation) }
    // A dead follower is missing from its group's heartbeats.
    return GroupID.all(simulation.electingGroups).first {
      simulation.hosts(ofGroup: $0).contains(silenced)
    }
    .map { MessageQuery(.election(group: $0), in: simulation) }
  }

  /// The node that the latest active fault has silenced, if any.
  private static func silencedNode(_ simulation: Simulation) -> NodeID? {
    switch simulation.activeFaultTimelines.last?.action {
    case .kill(let name)?, .freeze(let name)?, .wipe(let name)?, .partition(.isolate(let name))?:
      let host = simulation.hostID(named: name)
      return simulation.storageNodes.first { $0 == host }
    case .partition? where !simulation.isQuiet:
      // Any other partition silences the nodes that reach the fewest others. Without traffic, its
      // story is that of the requests which the user is about to send.
      let nodes = simulation.storageNodes.filter { simulation.host($0).state == .up }
      let reached = nodes.map { node in nodes.count { simulation.reachable(node, $0) } }
      return zip(nodes, reached).filter { $1 < nodes.count }.min { $0.1 < $1.1 }?.0
    default: return nil
    }
  }

  /// The subjects that Tab goes through: one of each kind that this database has.
  static func subjects(around current: MessageSubject, _ state: AppState, _ simulation: Simulation)
    -> [MessageSubject]
  {
    var key = state.followedKey
    var node =
      silencedNode(simulation) ?? simulation.storageNodes.first { $0 == state.selectedHost }
      ?? simulation.storageNodes[0]
    if case .key(let shown) = current { key = shown }
    var group = simulation.electingGroup(near: key)
    if case .gossip(let shown) = current { node = shown }
    if case .election(let shown) = current { group = shown }
    return [.key(key)] + (simulation.settings.actsOnGossip ? [.gossip(node)] : [])
      + (group.map { [.election(group: $0)] } ?? [])
  }

  /// The hosts that ← and → go through, from left to right. A request comes from a data center's
  /// clients. The nodes count too if there is only one data center, or if a lesson is about them.
  static func sides(of view: MessageViewState, _ simulation: Simulation, _ lesson: LessonRunner?)
    -> [NodeID]
  {
    switch view.query.subject {
    case .gossip: return simulation.storageNodes.filter { simulation.host($0).state != .left }
    case .election(let group): return simulation.hosts(ofGroup: group).sorted()
    case .key(let key):
      let crosses =
        lesson != nil && simulation.clientHosts.allSatisfy(simulation.sendsHeldRequests(from:))
      let hasNodes =
        view.isNetwork && !crosses || simulation.clientHosts.count == 1
        || lesson?.actsOnNodes(in: simulation) == true
      let replicas = hasNodes ? simulation.replicas(ofKey: key) : []
      return simulation.clientHosts.enumerated().flatMap { location, clients in
        let nodes = replicas.filter { simulation.host($0).location == location }.sorted()
        return location == 0 ? [clients] + nodes : nodes + [clients]
      }
      .filter { !view.isNetwork || simulation.sendsHeldRequests(from: $0) }
    }
  }

  mutating func writeByHand(_ view: MessageViewState) {
    guard simulation.hasItems(key: keyByHand(view)) else {
      return sendByHand({ .write(key: $0, via: $1) }, view)
    }
    let item = simulation.items.nextName
    sendByHand({ .append(key: $0, item: item, via: $1) }, view)
  }

  /// A lesson that asks a question in the message view keeps the learner there.
  var mayLeaveMessages: Bool { state.messageView == nil || context.lesson?.stage != .asking }

  /// Shows the panels for a key that acts on them. Returns false if the view has to stay.
  @discardableResult
  mutating func leaveMessagesForPanels() -> Bool {
    guard mayLeaveMessages else { return false }
    state.closeMessages()
    if state.messageView != nil { state.show(PanelScreen(panel: .home(of: context.lesson))) }
    return true
  }

  mutating func moveMessage(_ move: Move) {
    guard let content = state.messageView?.content, let selection = state.messageView?.selection
    else { return }
    selectMessage(line: moved(selection, move, count: content.lines.count, page: 10))
  }

  mutating func selectMessage(line: Int) {
    guard var view = state.messageView, let content = view.content,
      content.lines.indices.contains(line), let home = content.line(of: nil)
    else { return }
    if view.selected == nil { view.anchor = content.lines[home].first.id }
    view.selected = content.lines[line].first.id
    // Back where it began, the selection follows the run again.
    if line == home { (view.selected, view.anchor) = (nil, nil) }
    state.messageView = view
  }

  /// Goes to the next message. After the last one, the run goes on until there is another.
  mutating func nextMessage(_ view: MessageViewState) {
    guard let content = view.content else { return }
    guard view.selection == content.lines.indices.last else { return moveMessage(.down) }
    commands.append(.runToMessage(after: content.lines.last { !$0.last.isOngoing }?.last.id))
  }

  mutating func move(to side: NodeID, in view: MessageViewState) {
    if case .gossip = view.query.subject { return openMessages(about: .gossip(side)) }
    state.messageView?.side = side
    selectSide()
  }

  /// Makes the marked node the one that K and the other faults apply to.
  private mutating func selectSide() {
    guard let view = state.messageView, !view.query.isFocused, let side = view.side,
      simulation.host(side).kind == .storage
    else { return }
    state.selectedHost = side
  }

  mutating func sendByHand(_ request: (String, String?) -> Action, _ view: MessageViewState) {
    let key = keyByHand(view)
    if view.query.subject != .key(key) || view.query.isFocused {
      openMessages(about: .key(key))
    }
    guard let side = state.messageView?.side else { return }
    let host = simulation.host(side)
    let action = request(
      key, host.kind == .clients ? simulation.locationNames[host.location] : host.name)
    sendAndWatch(view.isNetwork ? simulation.holdingMessages(of: action, from: side) : action)
  }

  /// The key of a request by hand. It is the key on screen, unless the traffic also uses that one and
  /// would hide what the request did.
  private func keyByHand(_ view: MessageViewState) -> String {
    var key = state.followedKey
    if case .key(let shown) = view.query.subject { key = shown }
    guard context.lesson?.instrument != .messages else { return key }
    let candidates = [key, "mine"] + (2...9).map { "mine-\($0)" }
    return candidates.first { !simulation.hasTraffic(on: $0) } ?? key
  }
}

extension Diagnosis.Example {
  fileprivate func query(in simulation: Simulation) -> MessageQuery {
    switch subject {
    case .request(let trace): MessageQuery(trace, in: simulation).showing(faults)
    case .lostWrite(let write): MessageQuery(write, in: simulation).showing(faults)
    }
  }
}
