import CellUI
import ClusterSim
import ScenarioFiles

/// Turns key presses into state changes and commands for the main loop. The reducer is pure: it
/// uses no terminal, clock or files, and it never changes the simulation.
public struct AppReducer {
  var state: AppState
  let simulation: Simulation
  let context: ReducerContext
  var commands: [AppCommand] = []
  /// The number that the undo records of this key press share, once it has made one.
  var pressNumber: Int?
  /// The scene of the frame that is being drawn, if the reducer only tries out a key for it.
  var knownScene: Scene?

  /// Handles one key press and returns the resulting commands. The main loop executes the commands,
  /// and calls `refused` if an `.inject` command fails.
  public static func reduce(
    _ state: inout AppState, _ key: Key, _ simulation: Simulation, _ context: ReducerContext
  ) -> [AppCommand] {
    var reducer = AppReducer(
      state: state.fitting(simulation), simulation: simulation, context: context)
    reducer.handle(key)
    state = reducer.state
    return reducer.commands
  }

  /// Whether a form is open that takes a paste as a whole. A text field takes it as typing.
  public static func awaitsPaste(_ state: AppState, _ simulation: Simulation) -> Bool {
    let table = KeyTable(Scene(simulation, state, lesson: nil), size: Size(width: 80, height: 24)) {
      []
    }
    return table.row(for: .paste(""))?.row.has(.character("a")) == false
  }

  /// Call when the simulation refuses an action: shows the reason and drops the undo record.
  public static func refused(_ state: inout AppState, _ action: Action, _ error: ActionError) {
    let press = state.undo.last?.press
    // A list may name an action twice, and then only the second is refused.
    if let index = state.undo.lastIndex(where: { $0.press == press && $0.action == action }) {
      state.undo.remove(at: index)
    }
    state.message = Message(.error, error.message)
  }

  /// Call when a step of the lesson begins or restarts.
  public static func stepBegan(_ state: inout AppState) {
    state.undo = []
    state.lessonStep = LessonStepState()
  }

  /// Selects the bottleneck in the system diagram, so that the next key press acts on it. Call this
  /// when a lesson has raised the traffic and the learner may start to change the system.
  public static func loadHasRisen(_ state: inout AppState, _ simulation: Simulation) {
    state.focus = .path
    // A note that asks the learner to wait no longer holds.
    if state.message?.kind == .note { state.message = nil }
    if case .tier(let tier)? = simulation.bottleneck {
      state.diagram = DiagramSelection(box: .tier(tier))
    }
  }

  var hasLesson: Bool { context.lesson != nil }

  /// A lightweight `Scene` for determining what is selected. It omits the data that only drawing
  /// needs.
  var scene: Scene {
    knownScene
      ?? Scene(
        simulation, state, status: context.status, lesson: context.lesson,
        counterfactuals: context.counterfactuals, whatIfs: context.whatIfs)
  }

  var layout: Layout { Layout(context.size, state, simulation, context.lesson) }

  mutating func handle(_ key: Key) {
    switch key {
    case .resize, .background: return
    default: break
    }
    let operation = state.message?.operation
    state.message = nil
    let clicked = state.clicked.take()
    switch key {
    case .control("c"), .function(10): commands.append(.quit)
    case .control("l"): commands.append(.redraw)
    case .control("z"): commands.append(.suspend)
    case .mouse(let event): mouse(event, after: clicked)
    default:
      if let operation, key == .enter, state.line == nil, state.top == nil,
        context.lesson?.stage != .concluding
      {
        openMessages(ofOperation: operation)
      } else {
        press(key)
      }
    }
  }

  /// Does what the screen's table of keys says.
  private mutating func press(_ key: Key) {
    let table = KeyTable(scene, size: context.size) { context.lessons }
    let wasQuitting = state.isQuitting
    state.isQuitting = false
    guard let (row, key) = table.row(for: key) else {
      if state.top == nil, state.line == nil { explainUnbound(key) }
      return
    }
    if let refusal = row.refusal {
      if !refusal.isEmpty { say(.note, refusal) }
      return
    }
    switch row.effect {
    case .action(let action): action(key, &self)
    case .moveRow: if let move = Keymap.move(for: key) { moveRow(move) }
    case .note(let text): if !text.isEmpty { say(.note, text) }
    case .bindings:
      guard let binding = table.binding(for: key) else { return }
      // A single key may be a slip, unlike a quit that is typed or chosen in the help.
      if binding.intent == .quit, !wasQuitting, state.top == nil,
        context.lesson.map({ $0.stage != .done }) == true
      {
        state.isQuitting = true
        return say(.note, "Press q again to quit, or X to leave the lesson (resume it with t).")
      }
      press(binding)
    }
  }

  private mutating func explainUnbound(_ key: Key) {
    switch key {
    case .paste(let text) where key.isStatusTable: importCluster(text)
    case .paste:
      say(.error, "That isn't a status table. To describe your cluster, press O and Enter.")
    case .control("s"):
      say(.note, "Ctrl-S does nothing here. R saves the session, and y the screen.")
    case .character("N") where simulation.settings.storage.usesNumericQuorum,
      .character("W") where simulation.settings.storage.usesNumericQuorum:
      say(.note, "\(key) does nothing here. Press 4 to set N, R and W.")
    case .character("p"):
      say(.note, "p does nothing here. P partitions, and :predictions shows formulas.")
    case .character("c"):
      say(.note, "c does nothing here. P cuts the network, and :topology shows it.")
    case .character("Q"): say(.note, "Q does nothing here. q quits, and :queries shows SQL costs.")
    case .character("M"):
      say(.note, "M does nothing here. m turns off the mouse, and :shards shows shards.")
    case .character: say(.error, "\(key) does nothing here; press ? for shortcuts")
    default: break
    }
  }

  mutating func press(_ binding: KeyBinding) {
    if let note = binding.intent.emptyNote(simulation) { return say(.note, note) }
    logging(under: binding.name) { $0.perform(binding.intent) }
  }

  /// Notes the key under which the log shows the actions that `body` injects.
  mutating func logging(under key: String, _ body: (inout AppReducer) -> Void) {
    let before = commands.count
    body(&self)
    for case .inject(let action) in commands.dropFirst(before) {
      state.pressed.append(PressedKey(action: action, at: simulation.now, key: key))
    }
    state.pressed = Array(state.pressed.suffix(AppState.undoLimit))
  }

  mutating func say(_ kind: Message.Kind, _ text: String) { state.message = Message(kind, text) }

  mutating func perform(_ intent: Intent) {
    if isRefused(intent) { return }
    switch intent {
    // The verdict of the page of failures could give a lesson's answer away.
    case .show(.faults) where scene.isInLesson || !simulation.canFork:
      state.overlays.append(FaultMenu.overlay(scene))
    case .show(let kind): state.overlays.append(Overlay(kind))
    case .messages where state.messageView != nil: break
    case .messages where state.stack[0].messages != nil: state.goHome()
    case .messages: openLikelyMessages()
    case .lessons:
      state.openLessons(
        context.lessons, about: hasLesson ? nil : context.status.product,
        instrument: scene.isInLesson ? nil : scene.zoomedInstrument)
    case .open: commands.append(.listClusters)
    case .returnToCluster: commands.append(.returnToCluster)
    case .reset: commands.append(.openWith([]))
    case .quit: commands.append(.quit)
    case .redraw: commands.append(.redraw)
    case .suspend: commands.append(.suspend)
    case .nextTheme: commands.append(.nextTheme)
    case .copyScreen: commands.append(.copyScreen)
    case .saveRecording: commands.append(.saveRecording)
    case .mouse:
      state.profile.isMouseOn.toggle()
      commands.append(.setMouse(state.profile.isMouseOn))
      say(.done, state.profile.isMouseOn ? "mouse on" : "mouse off: you can now select text")
    case .command: state.line = LineEntry(.command)
    case .search: state.line = LineEntry(.search)
    case .follow: state.line = LineEntry(.key)
    case .pause: state.isPaused.toggle()
    case .step where state.isPaused: commands.append(.step)
    case .step: say(.note, "pause first (Space), then type :step to run one event")
    case .seek(let seconds): seek(by: .seconds(Double(seconds)))
    case .live: commands.append(.seekLive)
    case .switchFork where context.status.hasOtherFork: commands.append(.switchFork)
    case .compareForks where context.status.hasOtherFork || context.status.hasAlternativeFork:
      commands.append(.compareForks)
    case .switchFork, .compareForks: say(.note, whyNoFork)
    case .faster: state.speed = Self.speeds.first { $0 > state.speed } ?? Self.speeds.last!
    case .slower: state.speed = Self.speeds.last { $0 < state.speed } ?? Self.speeds[0]
    case .normalSpeed: state.speed = 1
    case .panel, .move, .details, .zoom, .back, .observer:
      performNavigation(intent)
    case .act(let action): inject(action)
    case .fault(let verb): act(verb.record)
    case .undo: undo()
    case .healAll: healAll()
    case .recover: recover()
    case .cap where context.status.canReplay: commands.append(.replayPartition)
    case .cap: makeOpposite(scene.capChoice)
    case .toggleQuorum: makeOpposite(CAPChoice(of: simulation))
    case .addMachine: addMachine()
    case .removeMachine: removeMachine()
    case .resize(let up): resizeTier(up: up)
    case .traffic(let up): changeTraffic(up: up)
    case .lessonContinue, .lessonHint, .lessonRetry, .lessonPrevious, .lessonSkip, .lessonLeave:
      performLesson(intent)
    }
  }

  mutating func seek(by time: SimDuration) {
    if isRefused(.seek(time < .zero ? -1 : 1)) { return }
    // Pause when seeking, or the simulation would immediately run past the target time.
    state.isPaused = true
    commands.append(.seek(time))
  }

  /// The speeds that + and - step through. They double from 0.125 to 64, with the minimum (0.1) and
  /// the maximum (100) at either end.
  static let speeds = [0.1, 0.125, 0.25, 0.5, 1, 2, 4, 8, 16, 32, 64, 100]

  private var whyNoFork: String {
    if context.status.hasAlternativeFork {
      return "V only shows its what-if run. To make one of your own, rewind ([) and act."
    }
    return simulation.canFork
      ? "No what-if run yet. Rewind with [ and change something to start one."
      : "This run is too large for an automatic what-if. Rewind ([) and make a change."
  }
}
