import CellUI
import ClusterSim
import Formatting
import Plots
import Studies

/// Shows the cache hit ratio of each location or, without traffic, each read.
enum CachePanel: Panel {
  static let id = PanelID.cache

  static func detail(_ scene: Scene) -> Overlay {
    if !scene.simulation.hasWebTier, let server = scene.simulation.tierMembers.behind.first {
      return .details(.server(server.host))
    }
    return .details(.cache(selectedServer(scene) ?? 0))
  }

  static func move(_ move: Move, _ state: inout AppState, _ scene: Scene) {
    let hosts = hosts(scene.simulation)
    guard let row = hosts.firstIndex(where: { $0 == scene.selectedHost?.id }) else { return }
    state.selectedHost = hosts[moved(row, move, count: hosts.count)]
  }

  /// The hosts that can be selected in this panel, which depend on what it shows.
  static func hosts(_ simulation: Simulation) -> [NodeID] {
    if let tier = OtherServerPanel.tier(simulation) {
      return simulation.tierMembers.behind.filter { $0.tier == tier.name }.map(\.host)
    }
    guard simulation.settings.cache.enabled else { return simulation.storageNodes }
    return simulation.cacheServers.filter { simulation.host($0).state != .left }
  }

  /// The selected host as an index into the cache servers, or nil if it is not one of them.
  static func selectedServer(_ scene: Scene) -> Int? {
    scene.simulation.cacheServers.firstIndex { $0 == scene.selectedHost?.id }
  }

  /// Whether the cache panel has anything to show. Besides a cache, the panel can show the leaders
  /// of the replica groups or another tier, such as the message queue.
  static func hasContent(_ simulation: Simulation) -> Bool {
    simulation.settings.cache.enabled || LeadershipView.isShown(simulation)
      || OtherServerPanel.tier(simulation) != nil
  }

  static func dials(_ simulation: Simulation) -> [Dial] {
    OtherServerPanel.tier(simulation) == nil ? CacheDials.all(simulation) : []
  }

  static func draw(_ scene: Scene, _ canvas: inout Canvas) {
    if let tier = OtherServerPanel.tier(scene.simulation) {
      return OtherServerPanel.draw(tier, scene, &canvas)
    }
    if LeadershipView.isShown(scene.simulation), !scene.state.isZoomed {
      let title = scene.settings.leadersWord.capitalizedFirst
      drawTitle(title, note: .soft("last 30s"), scene, &canvas)
      return LeadershipView.draw(scene, &canvas)
    }
    if let table = CacheTable(scene) { return table.draw(&canvas) }
    if scene.state.isZoomed || canvas.height >= 14 && canvas.width >= 50 {
      let note = Phrase.longest(CacheZoom.notes(scene.settings.cache), within: canvas.width - 25)
      drawTitle("Cache hit ratio", note: note, scene, &canvas)
      return CacheZoom.draw(scene, &canvas)
    }
    let body = canvas.bounds.inset(left: 2, top: 1, right: 1)
    let chart = CacheChart(scene.simulation, width: body.width)
    let spans = ["chart: last", "chart:"].map { Phrase.soft("\($0) \(Int(chart.seconds))s") }
    drawTitle("Cache hit ratio", note: .longest(spans, within: canvas.width - 24), scene, &canvas)
    guard scene.settings.cache.enabled else {
      canvas.phrase(2, 1, .soft("This cluster has no cache."))
      return
    }
    var rows = canvas.inside(body.inset(left: -1)) { drawHitRatios(scene, &$0) }
    if body.height >= 7 {
      canvas.phrase(body.x, body.y + rows, chart.legend(width: body.width))
      rows += 1
    }
    canvas.inside(body.inset(top: rows)) { chart.draw(&$0) }
  }

  /// Draws each location's hit ratio, and returns the number of rows used.
  private static func drawHitRatios(_ scene: Scene, _ canvas: inout Canvas) -> Int {
    var (x, y) = (0, 0)
    let quoted =
      scene.simulation.locationNames.count == 1
      ? scene.lesson?.quotedValue(of: "hit_ratio", in: scene.simulation) : nil
    for (location, name) in scene.simulation.shortLocationNames.enumerated() {
      let isSelected = selectedServer(scene) != nil && scene.selectedHost?.location == location
      let ratio =
        quoted.map { NumberFormat.percent($0) }
        ?? NumberFormat.percent(hitRatio(in: location, scene), decimals: 0)
      let name = scene.simulation.locationNames == ["here"] ? "hits" : name
      let phrase =
        Phrase.strong(isSelected ? "▸" : " ") + .bold(scene.short(name, 8), .location(location))
        + .strong(" " + ratio)
      if x > 0, x + phrase.columns > canvas.width { (x, y) = (0, y + 1) }
      x = canvas.phrase(x, y, phrase) + 1
    }
    // Each retry of a failed read is one more miss, so more reads can succeed than the ratio suggests.
    if scene.diagnosis.outcomes.retries * 5 > scene.diagnosis.outcomes.total {
      y += 1
      canvas.text(1, y, "counting retries", .soft)
    } else if scene.failsReadsDespiteHits, !scene.isMeasuring {
      y += 1
      canvas.text(1, y, "of reads that arrive", .soft)
    }
    return y + 1
  }

  /// A location's hit ratio during the period that panel 1 describes, or since the change that panel 1
  /// has yet to measure. NaN if there were no lookups.
  private static func hitRatio(in location: Int, _ scene: Scene) -> Double {
    let metrics = scene.simulation.metrics
    let sinceChange = scene.unmeasuredChange.map {
      Diagnosis.slice(at: $0)..<Diagnosis.slice(at: scene.now) + 1
    }
    return metrics.caches.hitRatio(in: sinceChange ?? scene.diagnosis.window, of: location) ?? .nan
  }
}
