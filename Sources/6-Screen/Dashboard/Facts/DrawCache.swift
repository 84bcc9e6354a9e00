import CellUI
import ClusterSim
import Dials
import Lessons
import MessageDiagrams
import Plots

/// A cache of values that are slow to compute and seldom change. The drawing loop keeps the cache
/// between frames. Every value can be recomputed, so the cache can be dropped at any time.
public final class DrawCache {
  let memo = Memo()
  /// The app state when the previous frame was drawn.
  private var state: AppState?
  private var status = SessionStatus()
  /// For each location and key number, whether that location reaches too few replicas.
  private(set) var shortages: [[Bool]] = []
  private(set) var usable: [Double] = []
  /// The snapshot of the storage nodes that the panels draw.
  private(set) var record = NodeRecord()
  let pictures = PictureCache()
  private(set) var quorumPlayback = QuorumPlayback()
  public var heartbeat: HeartbeatSpread? { didSet { pictures.metricsChanged() } }
  public var gossipSpread = GossipSpread()
  /// The number of keys whose replicas differ. It is updated at each metrics sample while the
  /// cluster recovers from a fault, and is 0 otherwise.
  private(set) var differingKeys = 0
  private var samples = -1
  /// The number of metrics samples that the cached panels show.
  private var drawnSamples = -1

  public init() {}

  /// What the map or the open zoom needs to have measured.
  ///
  /// - Parameter screen: The terminal's size, which decides whether the dashboard is the map.
  public func zoomQuestions(
    _ simulation: Simulation, _ state: AppState, lesson: LessonRunner? = nil,
    product: String? = nil, screen: Size? = nil
  ) -> ZoomStudies.Questions {
    var open: OpenDial?
    if state.isZoomed {
      let inputs: [any Equatable] = [
        state.focus, state.dial, product, simulation.now, simulation.actionLog.count,
        simulation.settings,
      ]
      open = memo.value(for: inputs) { OpenDial(state, simulation, product: product) }
    }
    var questions = ZoomStudies.Questions()
    (questions.dial, questions.preview) = (open?.dial, open?.previewed)
    questions.showsCache = state.isInSpotlight(.cache, lesson)
    if simulation.settings.storage.engine == .leaderless,
      case let isZoomed = state.isInSpotlight(.quorum, lesson),
      isZoomed || screen.map({ Layout($0, state, simulation, lesson).map.isEmpty }) == false
    {
      questions.quorum = (state.followedKey, isZoomed)
    }
    return questions
  }

  /// Moves the quorum's messages on. Only a live terminal calls this, so any other picture shows their end.
  ///
  /// - Parameter wall: The wall time in nanoseconds, or nil if nothing may move.
  public func play(_ zooms: ZoomStudies, at wall: Int64?) {
    let before = quorumPlayback.progress
    quorumPlayback.advance(to: wall, zooms.quorum.result)
    if quorumPlayback.progress != before { pictures.discard(.map) }
  }

  /// Discards the panels' drawings, which show what the forks measure. While the run is paused,
  /// nothing else would.
  public func forksAdvanced() { pictures.metricsChanged() }

  /// Updates the cached values for the next frame. Computing `shortages` visits every key, so it is
  /// recomputed only when one of its inputs has changed.
  func update(
    _ simulation: Simulation, _ state: AppState, _ status: SessionStatus,
    inLesson: Bool
  ) {
    // Silences grow between two metrics samples, and the zoom draws them as they do.
    let showsSilences =
      state.focus == .nodes && state.profile.showsMotion
      && record.nodes.count < GossipSnapshot.minNodes
    // No panel shows the speed, or what happens in a dialog that dims it.
    var shown = state
    shown.speed = 1
    if state.dimsPanels { shown.overlays = [] }
    let isTouched = inLesson || shown != self.state || status != self.status
    // Dimmed panels are drawn for every other sample.
    let current = 0..<(state.dimsPanels ? 2 : 1)
    if isTouched || showsSilences || !current.contains(simulation.metrics.samples - drawnSamples) {
      metricsChanged(simulation)
    }
    (self.state, self.status) = (shown, status)
    if simulation.metrics.samples != samples {
      samples = simulation.metrics.samples
      if drawnSamples != samples { record = NodeRecord(simulation.storageViews) }
      if record.nodes.count >= GossipSnapshot.minNodes {
        gossipSpread.add(simulation, record.nodes)
      }
      let isRecovering =
        simulation.activeFaultTimelines.isEmpty && Situation.lastRepair(simulation) != nil
      differingKeys = isRecovering ? simulation.differingKeys : 0
    }
    let locations = simulation.locationNames.indices
    let inputs: [any Equatable] = [
      simulation.availabilityInputs, simulation.settings, simulation.placement,
      simulation.primaryChanges, simulation.nodesUp, locations,
    ]
    shortages = memo.value(for: inputs) {
      let shortages = locations.map { simulation.keyAccess(location: $0).shortages }
      usable = shortages.map { keys in
        guard !keys.isEmpty else { return 1 }
        let percent = Double(100 * (keys.count - keys.trueCount)) / Double(keys.count)
        // Otherwise 37.5% and the other 62.5% would be printed as 38% and 63%.
        return ((1...99).contains(percent) ? percent.rounded(.toNearestOrEven) : percent) / 100
      }
      pictures.update(nil)
      metricsChanged(simulation)
      return shortages
    }
  }

  private func metricsChanged(_ simulation: Simulation) {
    pictures.metricsChanged()
    drawnSamples = simulation.metrics.samples
    record = NodeRecord(simulation.storageViews)
  }
}

/// Caches the parts of the screen that seldom change. A part is redrawn only when its size or its
/// data changes.
final class PictureCache {
  let ringModel = Memo()
  let keys = Memo()
  var writesBehind = WritesBehind()
  enum Part: Hashable {
    case panel(PanelID)
    /// The dividing lines between the panels.
    case borders
    case map
    /// The chart of a location's clients, or of all.
    case outcomes(Int?)
    case hitRatios(Int)
    case footer
  }

  /// The pictures that outlast a metrics sample.
  private var pictures: [Part: Memo] = [:]

  private struct Drawn {
    let frame: Rect
    let screen: Size
    let picture: CellGrid
    let cursor: Point?
    let regions: [Region]
  }
  private var panels: [Part: Drawn] = [:]
  /// The wordings of the top row, which last as long as the panels' drawings.
  var topRow: (health: [Phrase], harm: [Phrase], extras: [Phrase])?

  /// Discards the cached drawing of every panel. Call this whenever the metrics are sampled, and
  /// after each user action.
  func metricsChanged() {
    panels = panels.filter { $0.key == .footer }
    topRow = nil
  }

  func discard(_ part: Part) { panels[part] = nil }

  /// Discards the footer and what is known about its keys, if their inputs have changed.
  func update(_ inputs: KeyInputs?) {
    guard inputs != keyInputs else { return }
    if inputs?.progress != keyInputs?.progress { rejections = [:] }
    keyInputs = inputs
    panels[.footer] = nil
    refusals = [:]
  }

  private var keyInputs: KeyInputs?
  /// What the simulation has said to each action that was tried on a copy. It depends on no selection.
  var rejections: [Action: String?] = [:]
  /// Why each intent that was tried out would do nothing. It lasts as long as the footer.
  var refusals: [Intent: String?] = [:]

  /// Draws a panel in the given rectangle. If nothing that the panel shows has changed, its cached
  /// drawing is copied instead.
  func draw(_ id: Part, at frame: Rect, _ canvas: inout Canvas, _ draw: (inout Canvas) -> Void) {
    if let known = panels[id], known.frame == frame, known.screen == canvas.grid.size {
      canvas.inside(frame) { part in
        part.paste(known.picture)
        if let cursor = known.cursor { part.placeCursor(cursor.x, cursor.y) }
      }
      canvas.regions += known.regions
      return
    }
    let (cursor, earlierRegions) = (canvas.cursor, canvas.regions.count)
    canvas.inside(frame, draw)
    guard canvas.bounds.intersection(frame) == frame else { return }
    panels[id] = Drawn(
      frame: frame, screen: canvas.grid.size, picture: canvas.picture(of: frame),
      cursor: canvas.cursor == cursor
        ? nil : canvas.cursor.map { Point($0.x - frame.x, $0.y - frame.y) },
      regions: Array(canvas.regions[earlierRegions...]))
  }

  /// Fills the canvas with a cached picture. `draw` runs again only when an input, the size or the
  /// palette changes.
  func draw(
    _ id: Part, _ inputs: [any Equatable], _ canvas: inout Canvas, _ draw: (inout Canvas) -> Void
  ) {
    let memo = pictures[id] ?? Memo()
    pictures[id] = memo
    let picture = memo.value(for: inputs + [canvas.bounds, canvas.palette]) {
      var own = Canvas(width: canvas.width, height: canvas.height, glyphs: canvas.glyphs)
      own.palette = canvas.palette
      draw(&own)
      return own
    }
    canvas.paste(picture.grid)
    for region in picture.regions { canvas.mark(region.frame, as: region.meaning) }
  }
}
