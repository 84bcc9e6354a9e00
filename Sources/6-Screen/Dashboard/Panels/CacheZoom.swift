import CellUI
import ClusterSim
import Formatting
import Plots

/// The large cache panel: the way of the reads from the clients to the database, which keys are cached,
/// and why reads miss. A tall zoom adds the chart of hits and misses, which the dashboard has instead of the keys.
struct CacheZoom {
  private let scene: Scene
  private let chart: CacheChart
  private let text: CacheText

  /// The columns left of the chart, for its scale.
  private static let margin = 7

  static func draw(_ scene: Scene, _ canvas: inout Canvas) {
    let chart = CacheChart(scene.simulation, width: canvas.width - margin - 2)
    let zoom = CacheZoom(scene: scene, chart: chart, text: CacheText(scene, chart))
    ZoomFrame.draw(scene, sentences: zoom.text.sentences, &canvas) { picture in
      picture.inside(picture.bounds.inset(left: 1, right: 1)) { zoom.drawPicture(&$0) }
    }
  }

  /// The cache's settings, in wordings from long to short.
  static func notes(_ cache: Settings.Cache) -> [Phrase] {
    guard cache.enabled else { return [] }
    let ttl = "TTL \(cache.ttl)"
    let size = "\(cache.policy.rawValue.uppercased()), \(counted(cache.capacity, "key")) each"
    return ["\(cache.mode.rawValue), \(ttl), \(size)", ttl].map(Phrase.soft)
  }

  private func drawPicture(_ canvas: inout Canvas) {
    let gap = canvas.height >= 12 ? 1 : 0
    var head = [Phrase.longest(text.flow, within: canvas.width)]
    if scene.settings.cache.enabled, scene.simulation.locationNames.count > 1,
      !scene.state.isZoomed || canvas.height >= 20
    {
      head.append(
        .soft("hit ratio in ") + .longest(HitRatios(scene).figures, within: canvas.width - 13))
    }
    head += CacheContentsLine.lines(scene, width: canvas.width)
    var area = canvas.bounds.inset(top: canvas.lines(0, canvas.height >= 14 ? 1 : 0, head) + gap)
    if area.height >= 11 { area = area.inset(bottom: 1) }
    if scene.settings.cache.enabled, area.height >= 5 {
      // Keys such as K act on the selected server.
      let server =
        scene.selectedHost.map { .strong("▸") + scene.coloredName($0.id, width: 16) } ?? ""
      let shown = scene.state.isZoomed && CachePanel.selectedServer(scene) != nil ? server : ""
      canvas.phrase(
        0, area.maxY - 1, .longest(text.reasons, within: canvas.width - shown.columns - 1))
      canvas.phraseRight(canvas.width, area.maxY - 1, shown)
      area = area.inset(bottom: 1)
    }
    let chartRows =
      !KeyBars.isWanted(scene) ? area.height : area.height >= 17 ? area.height / 2 : 0
    let (keys, history) = area.splitBottom(chartRows)
    if !keys.isEmpty {
      canvas.inside(keys.inset(bottom: chartRows > 0 ? 1 : 0)) {
        KeyBars(scene, width: $0.width).draw(&$0)
      }
    }
    if !history.isEmpty { canvas.inside(history) { drawChart(&$0) } }
  }

  private func drawChart(_ canvas: inout Canvas) {
    let (upper, axis) = canvas.bounds.inset(top: 1).splitBottom(1)
    let (reads, latency) = upper.splitBottom(upper.height >= 12 ? 5 : 0)
    let plot = reads.inset(left: Self.margin)
    let legend =
      scene.settings.cache.enabled ? chart.legend(width: plot.maxX) : .soft("reads at the database")
    canvas.phraseRight(plot.maxX, 0, .longest([legend], within: plot.maxX))
    canvas.inside(plot) { chart.draw(&$0) }
    canvas.textRight(plot.x - 1, plot.y, NumberFormat.compact(chart.top) + "/s", .soft)
    if plot.height > 1 { canvas.textRight(plot.x - 1, plot.maxY - 1, "0", .soft) }
    canvas.inside(axis.inset(left: Self.margin)) {
      let marks = scene.markedActions.compactMap { chart.axis.column(of: $0.at) }
      if marks.allSatisfy({ $0 > 8 }) { $0.text(0, 0, chart.axis.start, .soft) }
      TimeAxis.draw(scene, chart.axis, &$0)
    }
    guard !latency.isEmpty else { return }
    canvas.phraseRight(
      canvas.width, latency.y, .soft("clients' p99 ") + .strong(scene.diagnosis.latency(0.99)))
    canvas.inside(latency.inset(top: 1)) { drawLatency(&$0) }
  }

  /// Draws the clients' p99 below the reads, so that a spike of misses stands above its effect.
  private func drawLatency(_ canvas: inout Canvas) {
    let record = scene.simulation.metrics.outcomes
    let values = (0..<chart.axis.width).map { column in
      // The p99 of less than half a second would be little more than its slowest request.
      let slices = chart.axis.slices(of: column)
      return record.latencies(in: min(slices.lowerBound, slices.upperBound - 4)..<slices.upperBound)
        .milliseconds(0.99)
    }
    guard let top = values.compactMap({ $0 }).max(), top > 0 else { return }
    canvas.textRight(Self.margin - 1, 0, NumberFormat.duration(milliseconds: top), .soft)
    for (x, value) in values.enumerated() {
      canvas.column(Self.margin + x, share: (value ?? 0) / top, Style(.soft, shade: 6))
    }
  }
}
