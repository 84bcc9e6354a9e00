import CellUI
import ClusterSim
import Lessons
import ScenarioFiles

/// The position of every panel on the screen. Each panel adapts to the rectangle that it is given.
struct Layout: Equatable {
  struct Tile: Equatable {
    let panel: PanelID
    /// The panel's frame, including its top and left borders.
    let frame: Rect
    let drawing: Drawing
    /// Whether it is a closed frame, like those of the map beside it.
    let isClosed: Bool

    /// Where the panel draws, from the row of its title on.
    var content: Rect { isClosed ? frame.inset(left: 1, right: 1, bottom: 1) : frame }
  }

  /// What is drawn in a tile.
  enum Drawing {
    /// The panel's own picture.
    case panel
    /// Panel 1 without its chart, which the map has.
    case clientFigures
    /// The chart and the servers of what a lesson is about, such as a queue or a bank.
    case subjectChart, subjectHosts
    /// Panels 2 to 4 of a cluster with one leader.
    case replication, failover, votes
  }

  /// What is drawn in the frames.
  enum MapKind { case cluster, oneLeader, lesson }

  /// The facts about the cluster and the lesson that decide which panels to show.
  struct Content {
    /// The panel that the lesson focuses on, or nil if the lesson names no panel.
    var instrument: PanelID?
    /// Whether the cache panel (panel 5) has anything to show. In a cluster without a cache, the
    /// panel may instead show the replica groups' leaders or some other kind of server.
    var hasCachePanel = true
    /// Whether that panel shows hit ratios, which need only one row.
    var hasHitRatios = true
    var hasWebTier = false
    /// Whether that panel shows who has been the leader.
    var hasLeaderships = false
    /// Whether one group has every key, so that there is no ring to draw beside the map.
    var isOneShard = false
    /// Whether the lesson is about servers other than the storage nodes. If so, the screen shows
    /// those servers instead of the storage panels.
    var hasSubject = false
    /// Whether the chart of a lesson's subject takes the place of the clients and their cluster.
    var hasSubjectChart = false
    /// Whether the list of suggested improvements is open. If so, the list takes the bottom rows of
    /// the screen, and the system diagram is shown above it.
    var hasImprovements = false
    /// Whether the lesson's picture is the system diagram, which needs the full width.
    var showsSystem = false
    /// False in a lesson without traffic, where the clients panel would have nothing to say.
    var hasClients = true
    /// Whether the learner is choosing a number of servers. If so, only that design is shown.
    var isDesigning = false
    var headerRows = 0
    /// The rows of nodes in the fullest box, if panel 2 is the picture of a cluster with one leader.
    var nodeRows: Int?
    /// Whether a lesson's conclusion has a replay, which the cost panel compares with the run.
    var hasReplay = false
    /// The number of frames on the map, or nil if there is no map at any size: without traffic to chart, and
    /// in a lesson with another picture.
    var frames: Int?
  }

  private typealias Tiles = [(panel: PanelID, frame: Rect)]

  let status: Rect
  /// The header of a figure, below the status line.
  let header: Rect
  let footer: Rect
  /// The area between the status line and the footer, excluding the lesson panel.
  let area: Rect
  /// The area of the map's frames, which hold the panels that have no tile. Empty if there is no map.
  private(set) var map = Rect.zero
  private(set) var mapKind: MapKind?
  /// The area of the lesson panel. It is normally on the left. It is at the bottom on a narrow
  /// screen, or if the picture needs the full width.
  let lesson: Rect
  private(set) var visibleTiles: [Tile] = []

  init(_ size: Size, _ state: AppState, _ simulation: Simulation, _ lesson: LessonRunner?) {
    // A finished lesson has nothing more to say, and leaves its room to a zoom.
    let hasText = lesson.map { $0.stage != .done || !state.isZoomed } ?? false
    let hasMap = lesson?.hasMap(simulation) ?? true
    // The logs need a wide pane. Without one, a named database has its own screen.
    let lacksLogs = lesson?.database != nil && lesson?.instrument == .gossip && size.width < 110
    self.init(
      size, focus: state.focus, isZoomed: state.isZoomed, withLesson: hasText,
      Content(
        instrument: lacksLogs ? nil : lesson?.instrument.map(PanelID.init),
        hasCachePanel: CachePanel.hasContent(simulation),
        hasHitRatios: CachePanel.showsHitRatios(simulation), hasWebTier: simulation.hasWebTier,
        hasLeaderships: LeadershipView.isShown(simulation),
        isOneShard: simulation.shardCounts.values.reduce(0, +) == 1,
        hasSubject: SubjectHosts.isShown(lesson, simulation),
        hasSubjectChart: lesson?.trace.subject != nil,
        hasImprovements: state.showsImprovements,
        showsSystem: lesson?.showsSystem == true, hasClients: lesson == nil || !simulation.isQuiet,
        isDesigning: DesignPicture.hidesCluster(lesson),
        headerRows: StoryHeader.rows(state, size),
        nodeRows: lacksLogs || lesson?.showsDatabase != false
          ? LeaderPicture.nodeRows(simulation) : nil,
        hasReplay: lesson?.replays.isEmpty == false,
        frames: hasMap && !simulation.isQuiet ? simulation.locationNames.count : nil))
  }

  init(
    _ size: Size, focus: PanelID, isZoomed: Bool, withLesson: Bool, _ content: Content = Content()
  ) {
    let (status, below) = Rect(size).splitTop(min(1, size.height))
    let isTiny = size.width < 40 || size.height < 8
    let (header, page) = below.splitTop(isTiny ? 0 : content.headerRows)
    let (rest, footer) = page.splitBottom(isTiny ? 0 : 1)
    self.status = status
    self.header = header
    self.footer = footer
    guard !isTiny else {
      (area, lesson) = (rest, .zero)
      return
    }
    guard !content.hasImprovements else {
      let list = ImprovementList.rows(onScreenOfHeight: size.height)
      (area, lesson) = (rest.splitBottom(list).rest, .zero)
      visibleTiles = Self.system(area).map { tile($0, $1, content, isZoomed: false) }
      return
    }
    let hasRoom = rest.width >= 76 && rest.height >= 19
    let needsWidth =
      content.showsSystem || withLesson && content.nodeRows != nil && rest.width < 120
    if needsWidth, rest.width >= 72 {
      (area, lesson) = rest.splitBottom(min(rest.height, rest.height >= 30 ? 11 : 9))
    } else if withLesson, hasRoom || size.width >= 100 {
      (lesson, area) = rest.splitLeft(size.width >= 100 ? LessonPanel.width(on: size.width) : 40)
    } else {
      (area, lesson) = rest.splitBottom(withLesson ? min(13, rest.height * 2 / 3) : 0)
    }
    var tiles: Tiles = []
    if content.isDesigning {
      tiles = [(.cluster, area)]
    } else if isZoomed {
      tiles = [(focus, area)]
    } else if content.showsSystem {
      tiles = Self.system(area)
    } else if focus != .path, let around = Self.aroundMap(area, content) {
      (map, tiles) = around
      mapKind =
        content.instrument == .cluster ? .lesson : content.nodeRows == nil ? .cluster : .oneLeader
    } else if focus == .path {
      tiles =
        area.height < 14 ? [(focus, area)] : Self.system(area, costRows: area.height >= 34 ? 6 : 3)
    } else if hasRoom {
      tiles = withLesson ? Self.besideLesson(area, content) : Self.dashboard(area, content)
      tiles.removeAll { $0.frame.isEmpty }
    }
    visibleTiles = tiles.map { tile($0, $1, content, isZoomed: isZoomed) }
  }

  private func tile(_ panel: PanelID, _ frame: Rect, _ content: Content, isZoomed: Bool) -> Tile {
    let hasOneLeader = content.nodeRows != nil && !isZoomed
    let drawing: Drawing =
      switch panel {
      case .clients where mapKind != nil: .clientFigures
      case .clients where content.hasSubjectChart: .subjectChart
      case .cache where content.hasSubject: .subjectHosts
      case .ring where hasOneLeader: .replication
      case .nodes where hasOneLeader: .failover
      case .quorum where hasOneLeader: .votes
      default: .panel
      }
    return Tile(panel: panel, frame: frame, drawing: drawing, isClosed: frame.maxX < map.x)
  }

  func tile(of panel: PanelID) -> Tile? { visibleTiles.first { $0.panel == panel } }

  /// Places the map, and the panels that belong to no data center. Returns nil if the frames have no room.
  private static func aroundMap(_ area: Rect, _ content: Content) -> (map: Rect, tiles: Tiles)? {
    if content.instrument == .cluster { return aroundLessonMap(area, content) }
    guard let count = content.frames, area.height >= ClusterMap.leastRows + 5 else { return nil }
    // The cost panel grows once the quorum's picture has its long stems.
    let spare = area.height - ClusterMap.leastRows - (content.nodeRows == nil ? 2 : 0)
    let (upper, cost) = area.splitBottom(min(7, max(5, spare)))
    // What takes the place of the cache is about the whole cluster.
    let last: PanelID? =
      content.hasHitRatios
      ? nil : content.hasCachePanel ? .cache : content.hasWebTier ? .path : nil
    var (map, tiles): (Rect, Tiles)
    if content.nodeRows != nil {
      let (clients, rest) = upper.splitTop(3)
      let (upper, cache) = rest.splitBottom(content.hasCachePanel ? min(6, rest.height - 25) : 0)
      let (frames, below) = upper.splitBottom(min(10, 5 + max(0, upper.height - 25) / 5))
      let (failover, votes) = below.splitLeft(min(below.width * 3 / 5, below.width - 38))
      map = frames
      tiles =
        [(.clients, clients), (.nodes, failover), (.quorum, votes)]
        + (cache.isEmpty ? [] : [(.cache, cache)])
    } else if content.isOneShard {
      // The frames have the one group's replicas, and panel 2 would only draw them again.
      let (clients, rest) = upper.splitTop(3)
      let rows = last == nil ? 0 : content.hasLeaderships ? 2 : min(8, rest.height - 25)
      let (frames, below) = rest.splitBottom(rows)
      (map, tiles) = (frames, [(.clients, clients)] + (last.map { [($0, below)] } ?? []))
    } else {
      // The ring gives up columns before a frame does.
      let widest = min(area.width / (count == 1 ? 2 : 3), upper.height * 2, 75)
      let width = max(34, min(widest, area.width - count * 35 + 2))
      let (left, right) = upper.splitLeft(width)
      let (clients, ring) = left.splitTop(upper.height >= 36 ? 6 : 5)
      let (frames, below) = right.splitBottom(last == nil ? 0 : min(8, upper.height - 25))
      map = frames.inset(left: 1)
      tiles = [(.clients, clients), (.ring, ring)] + (last.map { [($0, below)] } ?? [])
    }
    return Frames(count: count, in: map) == nil ? nil : (map, tiles + [(.cost, cost)])
  }

  /// Places a lesson's frames between the headline and the cost. Returns nil if they have no room.
  private static func aroundLessonMap(_ area: Rect, _ content: Content) -> (
    map: Rect, tiles: Tiles
  )? {
    guard let count = content.frames, area.height >= LessonMap.leastRows + 3 else {
      return nil
    }
    let (clients, rest) = area.splitTop(3)
    let (upper, cost) = rest.splitBottom(rest.height >= LessonMap.leastRows + 10 ? 6 : 0)
    let map = upper.inset(left: 1, right: 1)
    let tiles: Tiles = [(.clients, clients), (.cost, cost)]
    return Frames(count: count, in: map) == nil ? nil : (map, tiles.filter { !$0.frame.isEmpty })
  }

  /// Stacks the clients panel, the system diagram and the cost panel. The first is left out if the
  /// diagram would get fewer than nine rows.
  private static func system(_ area: Rect, costRows: Int = 0) -> Tiles {
    let (upper, lower) = area.splitBottom(costRows)
    let top =
      switch upper.height {
      case ..<13: 0
      case ..<23: 4
      case ..<27: 6
      default: 9
      }
    let (clients, diagram) = upper.splitTop(top)
    let tiles: Tiles = [(.clients, clients), (.path, diagram), (.cost, lower)]
    return tiles.filter { !$0.frame.isEmpty }
  }

  /// The heights of the dashboard's first and last panel. The instruments get the rest.
  private static func rows(_ area: Rect) -> (clients: Int, cost: Int) {
    let (clients, cost) =
      switch area.height {
      case ..<21: (4, 3)
      case ..<26: (4, 5)
      case ..<32: (6, 6)
      case ..<37: (7, 6)
      default: (9, 7)
      }
    return (clients + max(0, area.height - clients - cost - max(21, area.width / 8)) / 2, cost)
  }

  /// Lays out the dashboard in three rows. The clients panel is at the top, and the cost panel is
  /// at the bottom. The middle row holds the ring, gossip, quorum and cache panels.
  private static func dashboard(_ area: Rect, _ content: Content) -> Tiles {
    let rows = rows(area)
    let (clients, rest) = area.splitTop(content.hasClients ? rows.clients : 0)
    let (middle, cost) = rest.splitBottom(rows.cost)
    let tiles =
      content.nodeRows.map { oneLeader(middle, nodeRows: $0, content) }
      ?? instruments(middle, content)
    return [(.clients, clients)] + tiles + [(.cost, cost)]
  }

  /// Places the picture across the screen, the failover and the votes below it, and then panel 5. That
  /// shrinks to its title before a box hides its third node.
  private static func oneLeader(_ area: Rect, nodeRows: Int, _ content: Content) -> Tiles {
    let middleRows = min(8, max(4, area.height - 12))
    let spare = area.height - middleRows - LeaderPicture.frameRows - max(2, min(3, nodeRows))
    let (upper, cache) = area.splitBottom(content.hasCachePanel ? max(1, min(spare, 4)) : 0)
    let (picture, middle) = upper.splitBottom(middleRows)
    let (failover, votes) = middle.splitLeft(middle.width / 2)
    return [(.ring, picture), (.nodes, failover), (.quorum, votes), (.cache, cache)]
  }

  /// Places the ring on the left. On the right, the gossip, quorum and cache panels stand one above
  /// the other. The last two stand side by side if the quorum's words fit then, or if the last needs
  /// more rows.
  private static func instruments(_ area: Rect, _ content: Content) -> Tiles {
    let (ring, right) = area.splitLeft(max(30, min(area.height * 2 + 5, area.width * 39 / 100)))
    if content.hasHitRatios, right.width < 70 {
      let cacheRows =
        switch area.height {
        case ..<13: 1
        case ..<16: 2
        case ..<20: 4
        default: 6
        }
      let (upper, cache) = right.splitBottom(cacheRows)
      let (gossip, quorum) = upper.splitBottom(area.height >= 17 ? 5 : 4)
      return [(.ring, ring), (.nodes, gossip), (.quorum, quorum), (.cache, cache)]
    }
    let (gossip, below) = right.splitBottom(area.height >= 20 ? 8 : area.height >= 16 ? 7 : 5)
    // If the cluster has no cache, show the web tier in place of the cache panel. If it has no web
    // tier either, widen the quorum panel.
    let last: PanelID? = content.hasCachePanel ? .cache : content.hasWebTier ? .path : nil
    let least = content.hasHitRatios ? 46 : 43
    let width = below.width >= 70 ? max(least, below.width / 2) : max(25, below.width * 11 / 20 - 2)
    let (quorum, rest) = below.splitLeft(last == nil ? below.width : width)
    return [(.ring, ring), (.nodes, gossip), (.quorum, quorum), (last ?? .cache, rest)]
  }

  /// Places the clients panel above the panel that the lesson focuses on. A lesson that names no
  /// panel gets all of them if there is room.
  private static func besideLesson(_ area: Rect, _ content: Content) -> Tiles {
    let isWide = area.width >= 76
    if let nodeRows = content.nodeRows, area.height < 22 {
      // The headline alone says more than some of the clients' figures without the others.
      let (upper, below) = area.splitBottom(content.hasReplay && area.height >= 13 ? 4 : 3)
      let spare = upper.height - LeaderPicture.frameRows - max(2, nodeRows)
      let (clients, picture) = upper.splitTop(spare >= 4 ? 4 : 1)
      let (failover, votes) = below.splitLeft(below.width / 2)
      return [(.clients, clients), (.ring, picture)]
        + (content.hasReplay ? [(.cost, below)] : [(.nodes, failover), (.quorum, votes)])
    }
    if content.hasSubject {
      let (subject, hosts) = area.splitBottom(area.width >= 70 ? 9 : area.height / 2)
      return [(.clients, subject), (.cache, hosts)]
    }
    let taught = content.instrument ?? (content.hasWebTier ? .path : .nodes)
    if !content.hasClients, !isWide || content.instrument != nil { return [(taught, area)] }
    if content.hasSubjectChart, taught == .cluster { return [(.clients, area)] }
    let least = taught == .cluster && area.height >= 21 ? 6 : 4
    let (clients, rest) = area.splitTop(area.height >= 32 ? 9 : area.height >= 26 ? 6 : least)
    if !isWide { return [(.clients, clients), (taught, rest)] }
    if taught == .path, area.height >= 32 { return [(.clients, clients), (.path, rest)] }
    if taught == .cluster {
      let (chart, below) = area.splitTop(max(clients.height, area.height / 3))
      let (cluster, cost) = below.splitBottom(below.height >= 24 ? 6 : 0)
      return [(.clients, chart), (.cluster, cluster), (.cost, cost)]
    }
    if taught == .quorum, area.height >= 30 {
      let (upper, cost) = area.splitBottom(6)
      let (chart, quorum) = upper.splitBottom(15)
      return [(.clients, chart), (.quorum, quorum), (.cost, cost)]
    }
    guard content.instrument != nil else { return dashboard(area, content) }
    return [(.clients, clients), (taught, rest)]
  }
}

extension LessonRunner {
  /// Whether the step has a named database's own screen, because it asks for no other picture.
  var showsDatabase: Bool { database != nil && instrument == nil && !showsSystem }

  /// Whether the step's picture is the cluster, or the screen of a database with one leader.
  fileprivate func hasMap(_ simulation: Simulation) -> Bool {
    guard instrument == .cluster else {
      return showsDatabase && LeaderPicture.nodeRows(simulation) != nil
    }
    return trace.subject == nil && !SubjectHosts.isShown(self, simulation)
      && !PagePicture.isShown(simulation)
  }

  /// The replay that a database's screen draws instead of the learner's run, because the conclusion is about it.
  var picturedReplay: StepReplay? {
    showsDatabase && step?.kind == .replay ? replays.first : nil
  }

  /// Whether the learner grows a system or watches their design run, and the step names no picture.
  var showsSystem: Bool {
    lesson.isGrowth || step?.design != nil && step?.instrument == nil && stage != .asking
  }
}

extension AppState {
  /// Whether a panel is zoomed, or is the one that a lesson teaches with.
  func isInSpotlight(_ panel: PanelID, _ lesson: LessonRunner?) -> Bool {
    isZoomed && focus == panel || lesson?.instrument.map(PanelID.init) == panel
  }
}

extension Scene {
  func isInSpotlight(_ panel: PanelID) -> Bool { state.isInSpotlight(panel, lesson) }

  /// The one of the four instruments that is zoomed. In some clusters, its panel shows something else.
  var zoomedInstrument: Instrument? {
    guard state.isZoomed else { return nil }
    let isLeaderless = settings.storage.engine == .leaderless
    return switch state.focus {
    case .ring where isLeaderless: .ring
    case .nodes where settings.actsOnGossip: .gossip
    case .quorum where isLeaderless: .quorum
    case .cache where settings.cache.enabled || !CachePanel.hasContent(simulation): .cache
    default: nil
    }
  }
}

extension PanelID {
  init(_ instrument: Instrument) {
    switch instrument {
    case .ring: self = .ring
    case .gossip: self = .nodes
    case .quorum: self = .quorum
    case .cache: self = .cache
    // This panel also shows when the learner closes the message view.
    case .cluster, .messages: self = .cluster
    }
  }
}
