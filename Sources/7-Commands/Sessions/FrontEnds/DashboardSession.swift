import CellUI
import ClusterSim
import CommandSupport
import Dashboard
import Platform
import Products
import ScenarioFiles
import Studies
import Synchronization

/// The main loop of the dashboard: the only place where wall time, key presses, the session and the
/// screen come together.
package final class DashboardSession: Session {
  var theme: ThemeStore.Entry
  /// Whether to pick a light or dark theme to match the terminal's background. This is true if the
  /// user has not chosen a theme.
  package var followsBackground = false
  package var background = Theme.Variant.dark
  let terminal: any Terminal

  private var speedReached: Double?
  /// Whether the learner has been idle for a while.
  private var isWaiting = false
  private var pacer = Pacer()
  private var pendingKeys: [Key] = []
  private var lastKey = Clock.wall
  private var frames = FrameClock()
  private var lastTrim: Int64 = 0
  private(set) var shown = CellGrid(width: 0, height: 0)
  /// The regions of `shown`, which say what a click means and which texts were truncated.
  private(set) var regions: [Region] = []
  /// The frame that was drawn before `shown`. It is kept so that the next frame can reuse its
  /// memory.
  private var spare = CellGrid(width: 0, height: 0)
  var exitCode: Int32?
  /// Whether pressing F12 crashes the program on purpose. Tests use this to check that the terminal
  /// is restored after a crash.
  private let trapsOnF12 = Environment.variable("CLUSTERTOP_TEST_TRAP") != nil

  package init(
    _ simulation: Simulation, _ scenario: Scenario, theme: ThemeStore.Entry, seed: UInt64?,
    terminal: any Terminal
  ) {
    self.theme = theme
    self.terminal = terminal
    super.init(simulation, scenario, seed: seed)
    workspace.open(as: scenario)
  }

  /// Creates a dashboard that continues independently from the state of `other`, on the same
  /// terminal. Benchmarks and trials use it to try many keys from one state.
  init(branching other: DashboardSession) {
    (theme, terminal, exitCode) = (other.theme, other.terminal, other.exitCode)
    (followsBackground, background) = (other.followsBackground, other.background)
    (shown, regions) = (other.shown, other.regions)
    super.init(copying: other)
  }

  /// Runs the dashboard until the user quits or a signal arrives. Returns the exit code.
  package func run() -> Int32 {
    _ = pacer.target(wall: Clock.wall, now: timeline.simulation.now, speed: speed)
    draw()
    draftRecording()
    while exitCode == nil {
      let key = nextKey()
      if let number = terminal.pendingSignal { return 128 + number }
      if let key { handleKeys(key) }
      if isBusy {
        work(since: Clock.wall) { finishPendingWork(while: $0) }
        pacer.reset()
      } else if scheduler.pausesRun {
        pacer.reset()
      } else if !isTimeStopped, frames.isDue(at: Clock.wall) {
        runFrame()
      }
      if let number = terminal.pendingSignal { return 128 + number }
      guard exitCode == nil else { break }
      workspace.drawCache.play(
        workspace.zooms, at: state.profile.showsMotion && !isTimeStopped ? Clock.wall : nil)
      draw()
    }
    return exitCode ?? ExitCode.success
  }

  private var speed: Double { isTimeStopped ? 0 : state.speed }

  /// Waits for a key press, and does background work meanwhile. The wait ends when the next frame
  /// is due. While simulated time is stopped, the wait may be unlimited.
  private func nextKey() -> Key? {
    if !pendingKeys.isEmpty { return pendingKeys.removeFirst() }
    if isBusy { return terminal.readKey(milliseconds: 0) }
    let start = Clock.wall
    var hasWorked = false
    while isTimeStopped || scheduler.pausesRun || !frames.isDue(at: Clock.wall),
      case let progress = advanceJobs(), progress != .idle
    {
      hasWorked = true
      let wait = progress == .waiting ? Self.studyPoll : 0
      if let key = terminal.readKey(milliseconds: wait) { return key }
      if terminal.pendingSignal != nil || Clock.wall - start > FrameClock.interval { break }
    }
    // If background simulations made progress, return without waiting for a key, so that the screen
    // is redrawn even while the run is paused.
    if hasWorked, isTimeStopped || scheduler.pausesRun { return nil }
    if isTimeStopped {
      // Outside a lesson, wait for a key press indefinitely. During a lesson, use a timeout, so
      // that a hint can be offered to an idle user.
      let limit = activeLesson == nil || isWaiting ? nil : Self.hintDelay
      let key = terminal.readKey(milliseconds: limit)
      isWaiting = key == nil && limit != nil && terminal.pendingSignal == nil
      return key
    }
    isWaiting = Clock.wall - lastKey > Int64(Self.hintDelay) * 1_000_000
    return terminal.readKey(milliseconds: frames.milliseconds(at: Clock.wall))
  }

  /// The milliseconds between two looks at a study on other threads.
  private static let studyPoll = 10

  /// The idle time in milliseconds after which a lesson offers a hint.
  private static let hintDelay = 25_000

  /// Handles a key press and the presses queued behind it, up to 64 in all, so that the screen is
  /// drawn only once for all of them.
  func handleKeys(_ first: Key) {
    var key: Key? = first
    lastKey = Clock.wall
    isWaiting = false
    let wasTimeStopped = isTimeStopped
    var count = 0
    while let next = key, exitCode == nil {
      if trapsOnF12, next == .function(12) { fatalError("test crash (CLUSTERTOP_TEST_TRAP)") }
      undoBefore = state.undo
      handle(next)
      count += 1
      key = count < 64 && pendingKeys.isEmpty ? terminal.readKey(milliseconds: 0) : nil
    }
    if wasTimeStopped != isTimeStopped {
      // Resynchronize simulated time with the wall clock, so that the simulation doesn't try to
      // make up for the time spent paused.
      _ = pacer.target(wall: Clock.wall, now: timeline.simulation.now, speed: 0)
      frames.restart(at: Clock.wall)
      speedReached = nil
    }
  }

  private func handle(_ key: Key) {
    if case .background(let isLight) = key { return follow(isLight: isLight) }
    if case .alt(let scalar) = key { return handleEscape(followedBy: .character(scalar)) }
    if case .paste(let text) = key, !readAhead(text) { return }
    // Nobody waits for the next message after pressing another key, so Esc leaves the view at once.
    if workspace.awaitedJob is MessageLookahead, key != .character(".") {
      workspace.awaitedJob = nil
    }
    if key == .escape, workspace.awaitedJob != nil {
      workspace.awaitedJob = nil
      say(.note, "stopped")
      return
    }
    catchUpWithHeldMessages()
    let before = state
    var commands = reduce(key)
    if isBusy, commands.contains(where: \.dependsOnCurrentTime) {
      // A key press during a seek (a jump in simulated time) takes effect at the seek's target
      // time. So finish the seek first, and then handle the key.
      state = before
      let start = Clock.wall
      finishPendingWork { Clock.wall - start < 1_000_000_000 }
      pacer.reset()
      if isBusy {
        if let destination = timeline.destination {
          say(.note, "still seeking to \(destination); press End to jump to the latest time")
        }
        return
      }
      commands = reduce(key)
    }
    let moment = timeline.moment
    perform(commands.filter { !performOnTerminal($0) })
    if !timeline.moment.follows(moment) { pacer.reset() }
    // The next key may already be about a row of the diagram.
    workspace.updateMessageViewForFrame()
    loadCourseIfNeeded()
  }

  /// Reads a long paste on another thread, while the run and the screen go on. Other keys wait for it.
  /// Returns false if Esc or a signal has ended the wait.
  private func readAhead(_ text: String) -> Bool {
    guard keepsProgress, text.utf8.count > 20_000 else { return true }
    final class Flag: Sendable { let isSet = Atomic(false) }
    let done = Flag()
    let thread = SystemThread {
      _ = try? PastedCluster.readOnce(text)
      done.isSet.store(true, ordering: .releasing)
    }
    guard let thread else { return true }
    while !done.isSet.load(ordering: .acquiring) {
      if !isTimeStopped, !isBusy, !scheduler.pausesRun, frames.isDue(at: Clock.wall) { runFrame() }
      say(.note, "Reading the paste; Esc stops.")
      draw()
      if let key = terminal.readKey(milliseconds: 50) { pendingKeys.append(key) }
      guard pendingKeys.contains(.escape) || terminal.pendingSignal != nil else { continue }
      pendingKeys = []
      say(.note, "stopped")
      return false
    }
    thread.join()
    state.message = nil
    return true
  }

  /// A key that is typed ahead is about the messages that the key before it has yet to cause.
  private func catchUpWithHeldMessages() {
    guard state.messageView != nil, timeline.simulation.isQuiet, !isBusy,
      let last = timeline.simulation.pastActions.last, last.at == timeline.simulation.now,
      last.action.isOperation, last.action.holdsMessages || last.action.requestedKey == nil
    else { return }
    advance(.milliseconds(100))
    pacer.reset()
    workspace.updateMessageViewForFrame()
  }

  /// Executes a command that concerns the terminal. Returns false for any other command.
  private func performOnTerminal(_ command: AppCommand) -> Bool {
    switch command {
    case .quit: exitCode = ExitCode.success
    case .redraw: terminal.redraw()
    case .suspend: terminal.suspend()
    case .nextTheme: nextTheme()
    case .theme(let name): chooseTheme(name)
    case .setMouse(let isOn): terminal.setMouse(isOn)
    case .copyScreen: saveScreenshot()
    case .copyPage(let markdown): saveScreenshot(markdown: markdown)
    default: return false
    }
    return true
  }

  /// Alt with a key sends the same bytes as Esc and then that key, and a slow link or tmux delivers
  /// those two together. Both are handled, unless the key would change the cluster.
  private func handleEscape(followedBy key: Key) {
    guard Keymap.record(for: key, focus: state.focus)?.intent.changesCluster == true else {
      handle(.escape)
      return handle(key)
    }
    if state.top != nil || state.line != nil { handle(.escape) }
    say(.note, "Alt+\(key) does nothing; press \(key) on its own")
  }

  /// Whether text that arrived at once, without the markers of a paste, is one all the same. Other
  /// text stays keys, as scripts send them.
  package func isPaste(_ text: String) -> Bool {
    if text.contains(" "), AppReducer.awaitsPaste(state, timeline.simulation) { return true }
    return Key.paste(text).isStatusTable
  }

  private func reduce(_ key: Key) -> [AppCommand] {
    let (menu, progress) = (menu, progress)
    var context = ReducerContext(
      size: terminal.size, lesson: activeLesson?.runner, lessons: menu.entries(progress))
    context.regions = regions
    context.status = status
    context.counterfactuals = timeline.counterfactuals
    context.whatIfs = timeline.whatIfStudy.whatIfs
    return AppReducer.reduce(&workspace.state, key, workspace.timeline.simulation, context)
  }

  /// Advances simulated time by one frame.
  private func runFrame() {
    let start = Clock.wall
    frames.adjustInterval(nodes: timeline.simulation.storageNodes.count, isDimmed: state.dimsPanels)
    frames.tick(at: start)
    pacer.budgetNanoseconds = frames.interval / 5 * 3
    // Return free memory to the system. Otherwise the process would keep half of the memory that it
    // used during a burst.
    if start - lastTrim > 10_000_000_000 {
      lastTrim = start
      Heap.trim()
    }
    let target = pacer.target(wall: start, now: timeline.simulation.now, speed: speed)
    work(since: start) { advance(to: target, while: $0) }
    pacer.reached(timeline.simulation.now)
    speedReached = isTimeStopped ? nil : pacer.lag
  }

  /// Runs the simulation for at most one frame's duration, and stops early if a key is pressed.
  private func work(since start: Int64, _ body: (() -> Bool) -> Void) {
    var early: Key?
    body {
      // If a key has been read but not yet handled, don't read another, which would overwrite it.
      // This can happen when a job polls the keyboard again after a key interrupted it.
      if early == nil { early = terminal.readKey(milliseconds: 0) }
      return early == nil && terminal.pendingSignal == nil
        && pacer.mayContinue(spentNanoseconds: Clock.wall - start)
    }
    if let early { pendingKeys.append(early) }
  }

  /// Draws a frame. Only the changed cells are sent to the terminal.
  func draw() {
    if let failure = saveFailure.take() { state.message = failure }
    workspace.dropStaleMeasurements()
    workspace.updateMessageViewForFrame()
    workspace.updateReplayForFrame()
    var status = status
    status.speedReached = speedReached
    status.isWaiting = isWaiting && activeLesson != nil
    var grid = CellGrid(width: 0, height: 0)
    swap(&grid, &spare)
    grid.clear(terminal.size)
    var canvas = Canvas(grid: consume grid, glyphs: terminal.glyphs)
    canvas.palette = Palette(theme.theme, terminal.depth)
    do {
      let scene = Scene(
        timeline.simulation, state, status: status, lesson: activeLesson?.runner,
        counterfactuals: timeline.counterfactuals, whatIfs: timeline.whatIfStudy.whatIfs,
        writes: workspace.replay?.comparison, replay: workspace.replay?.timeline.simulation,
        objectives: timeline.objectives,
        zooms: workspace.zooms, cache: workspace.drawCache)
      Screen.draw(scene, lessons: menu.entries(progress), &canvas)
    }
    terminal.present(canvas)
    spare = shown
    (shown, regions) = (canvas.grid, canvas.regions)
  }

  /// Saves the screen both as a full-color SVG and as text.
  private func saveScreenshot(markdown: String? = nil) {
    do throws(Failure) {
      let picture = SVGPicture(shown, theme.theme).text(title: "clustertop: \(workspace.name)")
      let files =
        [(".svg", picture), (".txt", shown.withoutColor.text)]
        + (markdown.map { [(".md", $0)] } ?? [])
      let name = try StateFolder.add("clustertop-\(workspace.fileStem)") { _ in files }
      say(.done, "screenshot saved as \(Self.location(of: name + files.map(\.0).listed))")
    } catch {
      say(.error, "screenshot not saved: \(error.message)")
    }
  }
}
