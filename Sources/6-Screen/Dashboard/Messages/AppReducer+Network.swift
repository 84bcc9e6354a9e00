import ClusterSim
import MessageDiagrams

// Lets the user be the network in the message view, and shows the search of every order.
extension AppReducer {
  /// - Parameter offer: A sentence about the sandbox, or nothing.
  mutating func toggleNetwork(_ view: MessageViewState, offer: String) {
    state.messageView?.isNetwork.toggle()
    openMessages(
      view.query.isFocused ? MessageQuery(view.query.subject, in: simulation) : view.query)
    let held =
      simulation.settings.cache.enabled ? "the cache's fills and invalidations" : "messages"
    say(
      .note,
      view.isNetwork
        ? "New requests hold no messages."
        : "You are the network. After w or r, \(held) wait until you deliver or drop them." + offer)
  }

  /// Sends a request, or delivers or drops a message. A paused run goes on until the message view has
  /// shown the effect.
  mutating func sendAndWatch(_ action: Action) {
    let before = commands.count
    inject(action)
    guard commands.count > before, action.isOperation, state.messageView != nil else { return }
    state.message = nil
    if state.isPaused { commands.append(.runToResponse) }
  }

  /// Shows a failing order in place of the run.
  mutating func show(_ example: OrderSearch.Example) {
    guard let view = state.messageView, var run = try? Simulation(example.configuration) else {
      return
    }
    run.run(until: example.end)
    guard let key = run.checker.concluded().violatedKeys.first.map(run.keyName),
      let diagram = MessageDiagram(MessageQuery(.key(key), from: .zero), ofWholeRun: run)
    else { return }
    state.stack.append(.messages(MessageViewState(example: diagram, of: view)))
  }
}

extension Simulation {
  /// Whether requests by hand can hold their messages. Raft's messages serve all requests at once.
  var allowsHolding: Bool { settings.storage.engine != .raft }

  /// Whether the user who is the network can send a request from this host. One through the cache
  /// starts at the clients, and a leaderless one at its coordinator.
  func sendsHeldRequests(from side: NodeID) -> Bool {
    let isClient = host(side).kind == .clients
    return settings.cache.enabled ? isClient : !isClient || settings.storage.engine != .leaderless
  }

  /// A request as the user who is the network sends it: from a client that isn't waiting, and with its
  /// messages held.
  func holdingMessages(of request: Action, from side: NodeID) -> Action {
    let isRead = request.isRead
    var script = RequestScript(client: isRead ? nextReader : nextWriter)
    if settings.cache.enabled {
      // A write that goes through its own cache invalidates only the others.
      let passed = !isRead && settings.cache.mode.acceptsWrites ? host(side).location : nil
      script.held = cacheServers.map(host).filter { $0.state != .left && $0.location != passed }
        .map(\.name)
    } else if !isRead || settings.storage.engine == .leaderless {
      script.heldReplicas = .others
    }
    return request.sent(via: request.via, script)
  }

  private var nextWriter: String {
    (1...).lazy.map { $0 == 1 ? "writer" : "writer\($0)" }.first { !isWaiting(client: $0) }!
  }

  /// Alice and Bob take turns, and others join only while both are waiting.
  private var nextReader: String {
    let last = requestsByHand.last { $0.isRead }?.script?.client
    let names = (last == "alice" ? ["bob", "alice"] : ["alice", "bob"]) + ["carol", "dave"]
    return (0...).lazy.map { $0 < names.count ? names[$0] : "reader\($0 + 1)" }
      .first { !isWaiting(client: $0) }!
  }
}

extension AppState {
  /// Whether the screen or a lesson's goal may be waiting for an order search.
  public var mayAwaitOrders: Bool { showsOrders || lessonStep.place != nil }
}
