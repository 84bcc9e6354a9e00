import CellUI
import ClusterSim
import Dials
import Plots
import Studies

/// Shows the cache hit ratio of each location or, without traffic, each read.
enum CachePanel: Panel {
  static let id = PanelID.cache

  static func detail(_ scene: Scene) -> Overlay {
    if !scene.simulation.hasWebTier, let server = scene.simulation.tierMembers.behind.first {
      return .details(.server(server.host))
    }
    if LeadershipView.isShown(scene.simulation) { return QuorumPanel.detail(scene) }
    return .details(.cache(selectedServer(scene) ?? 0))
  }

  static func move(_ move: Move, _ state: inout AppState, _ scene: Scene) {
    let hosts = hosts(scene.simulation)
    guard !hosts.isEmpty else { return }
    let row = hosts.firstIndex { $0 == scene.selectedHost?.id }
    state.selectedHost = hosts[row.map { moved($0, move, count: hosts.count) } ?? 0]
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

  static func showsHitRatios(_ simulation: Simulation) -> Bool {
    simulation.settings.cache.enabled && !simulation.isQuiet
      && OtherServerPanel.tier(simulation) == nil
  }

  static func dials(_ simulation: Simulation) -> [Dial] {
    let isAboutCache =
      OtherServerPanel.tier(simulation) == nil && !LeadershipView.isShown(simulation)
    return isAboutCache ? CacheDials.all(simulation) : []
  }

  static func draw(_ scene: Scene, _ canvas: inout Canvas) {
    if let tier = OtherServerPanel.tier(scene.simulation) {
      return OtherServerPanel.draw(tier, scene, &canvas)
    }
    if LeadershipView.isShown(scene.simulation) { return LeadershipView.draw(scene, &canvas) }
    if let table = CacheTable(scene) { return table.draw(&canvas) }
    let title = "Cache hit ratio"
    if scene.state.isZoomed || canvas.height >= 14 && canvas.width >= 50 {
      let note = Phrase.longest(CacheZoom.notes(scene.settings.cache), within: canvas.width - 25)
      drawTitle(title, note: note, scene, &canvas)
      return CacheZoom.draw(scene, &canvas)
    }
    guard scene.settings.cache.enabled else {
      drawTitle(title, scene, &canvas)
      canvas.phrase(2, 1, .soft("This cluster has no cache."))
      return
    }
    let ratios = HitRatios(scene)
    let (body, room) = (canvas.bounds.inset(left: 2, top: 1, right: 1), canvas.width - 24)
    guard body.height > 0 else {
      return drawTitle(title, note: .longest(ratios.figures, within: room), scene, &canvas)
    }
    var rows = canvas.inside(body.inset(left: -1)) { ratios.draw(&$0) }
    if KeyBars.isWanted(scene), body.height - rows >= 6 {
      // The chart gives way to the keys, unless there is room for both.
      let free = body.inset(left: -1, top: rows + 1)
      let keys = free.inset(bottom: free.height >= 13 ? free.height * 2 / 5 + 1 : 0)
      canvas.inside(keys) { KeyBars(scene, width: $0.width).draw(&$0) }
      rows += keys.height + 2
    }
    guard body.height - rows >= 2 else {
      return drawTitle(title, note: .longest(ratios.notes, within: room), scene, &canvas)
    }
    let chart = CacheChart(scene.simulation, width: body.width)
    let legend = chart.legend(width: body.width + 1)
    let spans = ["chart: last", "chart:"].map { Phrase.soft("\($0) \(Int(chart.seconds))s") }
    if let remark = ratios.remark { rows = canvas.lines(body.x, body.y + rows, [remark]) - body.y }
    let hasLegendRow = body.height - rows >= 4
    if hasLegendRow { rows = canvas.lines(body.x, body.y + rows, [legend]) - body.y }
    let note = Phrase.longest(hasLegendRow ? spans : [chart.legend(width: room)], within: room)
    drawTitle(title, note: note, scene, &canvas)
    canvas.inside(body.inset(top: rows)) { chart.draw(&$0) }
  }
}
