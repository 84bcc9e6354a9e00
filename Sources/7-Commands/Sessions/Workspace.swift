import ClusterSim
import Dashboard
import Dials
import Formatting
import Products
import ScenarioFiles

/// An open cluster and everything that belongs to it. Opening another cluster, starting a lesson
/// and going back each replace the whole workspace, so nothing can outlive its cluster.
final class Workspace {
  /// The name of the scenario, which files use.
  let name: String
  /// The description of the scenario.
  var about = ""
  /// The scenario, if it opens on a screen of its own, as a figure does. `Z` opens it again.
  private(set) var staged: Scenario?
  /// Counts the session's workspaces in the order in which they were opened, from 0.
  var number = 0
  var timeline: Timeline
  var state: AppState
  var lesson: ActiveLesson?
  /// Whether the user has injected an action. Those of a scenario, a replay or a lesson don't count.
  var hasUserActed = false
  /// The kinds of event that the user has been told are generic for the cluster's product.
  var genericEvents: [ClusterEvent.Kind] = []
  /// The trace number of the read or write that the user started, while that request is in flight.
  var pendingOperation: UInt64?
  /// The job that the user is waiting for.
  var awaitedJob: (any Job)?
  var drawCache = DrawCache()
  var zooms = ZoomStudies()
  /// The run ahead of the clock that shows how the news of a failure will spread.
  var gossipFork: Fork?
  var replay: PartitionReplay?
  /// The jobs of the panels and of the open pages. They wait while another workspace is shown.
  var scheduler = Scheduler()
  /// The point of the run up to which `drawCache` has measured.
  private var measured: Timeline.Moment

  /// Creates the workspace of a cluster. It opens on the system diagram if requests pass through
  /// other tiers, such as a CDN, before they reach the web servers.
  init(_ name: String, _ timeline: Timeline) {
    (self.name, self.timeline, measured) = (name, timeline, timeline.moment)
    state = AppState(home: .clients, of: timeline.simulation)
    clusterName = ClusterName(timeline.simulation, scenario: name)
    if !timeline.simulation.tierMembers.before.isEmpty { state.focus = .path }
  }

  convenience init(_ lesson: ActiveLesson) {
    self.init(lesson.start.simulation.configuration.name, lesson.start)
    self.lesson = lesson
    state = AppState(home: .home(of: lesson.runner), of: lesson.start.simulation)
  }

  /// Runs to the point at which the scenario asks to be opened, and shows its screen.
  func open(as scenario: Scenario) {
    guard let opening = scenario.opening, scenario.recording == nil || opening.isSandbox else {
      return
    }
    timeline.seek(by: opening.after)
    stage(scenario)
    state.isPaused = opening.isPaused
  }

  /// Shows the screen on which the scenario opens, with its figure if it has one.
  func stage(_ scenario: Scenario) {
    guard let screen = scenario.opening?.screen else { return }
    (staged, about) = (scenario, scenario.about)
    state.open(
      on: screen, of: timeline.simulation, isHome: scenario.story != nil || screen == .messages)
    if scenario.opening?.isSandbox == true { state.beginSandbox(in: timeline.simulation) }
    guard let story = scenario.story else { return }
    let figure = StagedStory(
      story, source: scenario.source?.text, screen: screen, on: timeline.simulation,
      subject: state.messageView?.query.subject)
    state.home.story = figure
    state.home.heading = "Figures"
    clusterName = ClusterName(figure.shortSource ?? name)
  }

  /// Returns a workspace that continues independently. It measures afresh what the panels show.
  func copy() -> Workspace {
    let copy = Workspace(name, timeline)
    (copy.number, copy.state, copy.lesson) = (number, state, lesson)
    copy.scheduler = scheduler
    // A replay is a reference, which two workspaces must not share.
    copy.scheduler.restart(MessageJob.self)
    (copy.hasUserActed, copy.awaitedJob) = (hasUserActed, awaitedJob)
    copy.genericEvents = genericEvents
    (copy.about, copy.staged) = (about, staged)
    copy.pendingOperation = pendingOperation
    return copy
  }

  var clusterName: ClusterName {
    get { state.home.name ?? ClusterName(name) }
    set { state.home.name = newValue }
  }

  /// What `O` and the messages call this cluster or lesson.
  var label: String { lesson?.runner.lesson.title ?? clusterName.text }

  /// The label with the time that the run has reached: `Raft at 00:39.0`.
  var title: String { "\(label) at \(StepText.clock(timeline.simulation.now))" }

  func entry(as role: OpenCluster.Role) -> OpenCluster {
    let actions = hasUserActed ? ", " + counted(timeline.actionCount, "action") : ""
    let summary =
      lesson.map { "lesson, at step \($0.runner.stepIndex + 1)" }
      ?? counted(timeline.simulation.everyServer.count, "machine") + actions
    return OpenCluster(
      id: number, title: lesson == nil ? title : label, role: role,
      summary: lesson?.runner.stage == .done ? "a finished lesson" : summary)
  }

  var hasUnfinishedLesson: Bool { lesson.map { $0.runner.stage != .done } ?? false }

  /// Drops the cached measurements unless the run has only moved forward since they were taken.
  /// After a rewind or in another fork, the same fault number can mean a different fault.
  func dropStaleMeasurements() {
    let now = timeline.moment
    if !now.follows(measured) {
      (drawCache, zooms, gossipFork, replay) = (DrawCache(), ZoomStudies(), nil, nil)
      scheduler.restart(MessageJob.self)
    }
    measured = now
    scheduler.dropJobsOfClosedPages(state)
  }
}

/// The workspaces that the user has left.
struct LeftWorkspaces {
  /// Those that going back leads through, with the most recent last.
  private var wayBack: [Workspace] = []
  /// Those that were left by going back, oldest first: clusters, and lessons that wait to be resumed.
  private var aside: [Workspace] = []

  /// The maximum numbers of clusters and of lessons to keep. Each holds the memory of a whole run.
  private static let maxClusters = 4
  private static let maxLessons = 8

  var workspaces: [Workspace] { aside + wayBack }

  /// The workspace that going back leads to.
  var previous: Workspace? { wayBack.last }

  /// The cluster with which the program started, unless that is the open one.
  var firstCluster: Workspace? { workspaces.first { $0.number == 0 } }

  func copy() -> LeftWorkspaces {
    LeftWorkspaces(wayBack: wayBack.map { $0.copy() }, aside: aside.map { $0.copy() })
  }

  /// The cluster that has to make room before `next` is kept as well, if there are too many. It
  /// is one in which the user did nothing, or else the oldest. It is never the first, nor one that
  /// `b` and then Esc lead to.
  func surplusCluster(keeping next: Workspace) -> Workspace? {
    let clusters = (workspaces + [next]).filter { $0.lesson == nil }
    guard clusters.count > Self.maxClusters else { return nil }
    let needed = chain(to: next)
    let candidates = clusters.filter { cluster in
      cluster.number > 0 && !needed.contains { $0 === cluster }
    }
    return candidates.first { !$0.hasUserActed } ?? candidates.min { $0.number < $1.number }
  }

  /// The workspaces that Esc leads back through from `shown`, the outermost first and `shown` last.
  private func chain(to shown: Workspace) -> [Workspace] {
    var chain = [shown]
    for workspace in wayBack.reversed() where chain[0].state.home.leadsBack {
      chain.insert(workspace, at: 0)
    }
    return chain
  }

  /// The top row of the workspace to which Esc leads from `shown`.
  func trail(to shown: Workspace) -> [String] {
    guard shown.state.home.heading == nil else { return [] }
    return chain(to: shown).dropLast().reduce([]) {
      $1.state.location(in: $1.timeline.simulation, after: $0)
    }
  }

  /// The lesson that has to make room, if there are too many.
  var surplusLesson: Workspace? {
    let lessons = workspaces.filter { $0.lesson != nil }
    return lessons.count > Self.maxLessons ? lessons[0] : nil
  }

  mutating func push(_ workspace: Workspace) { wayBack.append(workspace) }

  mutating func setAside(_ workspace: Workspace) { aside.append(workspace) }

  /// Removes and returns the first workspace that `isWanted` accepts.
  @discardableResult
  mutating func take(where isWanted: (Workspace) -> Bool) -> Workspace? {
    guard let found = workspaces.first(where: isWanted) else { return nil }
    wayBack.removeAll { $0 === found }
    aside.removeAll { $0 === found }
    return found
  }
}

extension LeftWorkspaces {
  /// Lists these workspaces and the shown one, in the order in which they were opened.
  func entries(with shown: Workspace) -> [OpenCluster] {
    (workspaces + [shown]).sorted { $0.number < $1.number }.map { workspace in
      if workspace === shown { return workspace.entry(as: .shown) }
      if workspace.hasUnfinishedLesson, let id = workspace.lesson?.id {
        return workspace.entry(as: .lesson(id: id))
      }
      return workspace.entry(as: workspace === previous ? .previous : .other)
    }
  }
}
