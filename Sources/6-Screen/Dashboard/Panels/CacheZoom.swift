import CellUI
import ClusterSim
import Formatting
import Plots

/// The large cache panel: a chart of hits and misses, what the misses do to the database, and why
/// they happen.
struct CacheZoom {
  private let scene: Scene
  private let chart: CacheChart
  private let text: CacheText
  /// The columns left of the chart, for its scale, and right of it, for the present numbers.
  private let margins: (left: Int, right: Int)

  static func draw(_ scene: Scene, _ canvas: inout Canvas) {
    let zoom = CacheZoom(scene, width: canvas.width)
    ZoomFrame.draw(scene, sentences: zoom.text.sentences, &canvas) { zoom.drawPicture(&$0) }
  }

  private init(_ scene: Scene, width: Int) {
    self.scene = scene
    margins = (8, width >= 110 ? 30 : width >= 70 ? 19 : 1)
    chart = CacheChart(scene.simulation, width: width - margins.left - margins.right)
    text = CacheText(scene, chart)
  }

  /// The cache's settings, in wordings from long to short.
  static func notes(_ cache: Settings.Cache) -> [Phrase] {
    guard cache.enabled else { return [] }
    let ttl = "TTL \(cache.ttl)"
    let size = "\(cache.policy.rawValue.uppercased()), \(counted(cache.capacity, "key")) each"
    return ["\(cache.mode.rawValue), \(ttl), \(size)", ttl].map(Phrase.soft)
  }

  private func drawPicture(_ canvas: inout Canvas) {
    let contents = CacheContentsLine.lines(scene, width: canvas.width - 2)
    canvas.lines(1, 0, contents)
    canvas.inside(canvas.bounds.inset(top: contents.count)) { drawChart(&$0) }
  }

  private func drawChart(_ canvas: inout Canvas) {
    var area = canvas.bounds
    let gap = area.height >= 18 ? 1 : 0
    if scene.settings.cache.enabled, area.height >= 7 {
      let rows = area.height >= 10 ? 2 + gap : 1
      canvas.inside(area.splitBottom(rows).bottom.inset(left: 1, top: gap, right: 1)) {
        drawReasons(&$0)
      }
      area = area.inset(bottom: rows)
    }
    let (upper, axis) = area.inset(top: 1).splitBottom(1)
    let (reads, latency) = upper.splitBottom(upper.height >= 15 ? 5 : 0)
    let plot = reads.inset(left: margins.left, right: margins.right)
    let legend =
      scene.settings.cache.enabled ? chart.legend(width: plot.maxX) : .soft("reads at the database")
    canvas.phraseRight(plot.maxX, 0, .longest([legend], within: plot.maxX))
    canvas.inside(plot) { chart.draw(&$0) }
    canvas.textRight(plot.x - 1, plot.y, NumberFormat.compact(chart.top) + "/s", .soft)
    if plot.height > 1 { canvas.textRight(plot.x - 1, plot.maxY - 1, "0", .soft) }
    canvas.inside(axis.inset(left: margins.left, right: margins.right)) {
      let marks = ActionRows.rows(scene, limit: 12).compactMap { chart.axis.column(of: $0.at) }
      if marks.allSatisfy({ $0 > 8 }) { $0.text(0, 0, chart.axis.start, .soft) }
      ClientsPanel.drawMarks(scene, chart.axis, &$0)
    }
    if !latency.isEmpty { canvas.inside(latency.inset(top: 1)) { drawLatency(&$0) } }
    guard margins.right > 1 else { return }
    canvas.inside(Rect(x: plot.maxX + 2, y: 0, width: margins.right - 3, height: plot.maxY)) {
      drawNumbers(&$0)
    }
  }

  /// Draws the caches' numbers beside the hits, and the database's beside the misses.
  private func drawNumbers(_ canvas: inout Canvas) {
    let simulation = scene.simulation
    let busiest = scene.nodes.filter { $0.state == .up }
      .map { simulation.sustainedUtilization(of: $0.id) }.max()
    let peak = chart.spikes.map(\.counts.databaseReads).max().map {
      Double($0) / OutcomeRecord.slice.seconds
    }
    func count(_ rate: Double?) -> String {
      rate.map { NumberFormat.count(Int($0.rounded())) } ?? "-"
    }
    var database: [(Phrase, String)] = [
      (.strong("database"), ""), (.soft("reads/s"), count(text.load)),
    ]
    if let peak, peak > chart.usualLoad {
      let room = canvas.width - count(peak).columns - 1
      database.append((.longest([.soft("at the peak"), .soft("peak")], within: room), count(peak)))
    }
    database.append((.soft("busiest node"), NumberFormat.percent(busiest, decimals: 0)))
    let caches = cacheLines(rows: canvas.height - database.count - 1)
    let bottom = zip((canvas.height - database.count)..., database)
    for (y, (label, value)) in Array(zip(0..., caches)) + bottom {
      canvas.phrase(0, y, label, end: canvas.width - value.columns)
      canvas.textRight(canvas.width, y, value, .strong)
    }
  }

  /// A line for each cache server, beginning with those around the selected one. If there is room,
  /// the selected server's counters follow.
  private func cacheLines(rows: Int) -> [(Phrase, String)] {
    guard scene.settings.cache.enabled, rows >= 2 else { return [] }
    let simulation = scene.simulation
    let servers = simulation.cacheServers.indices.filter {
      simulation.host(simulation.cacheServers[$0]).state != .left
    }
    guard let first = servers.first else { return [] }
    let selected = CachePanel.selectedServer(scene) ?? first
    let shown = DialView.window(
      rows - 1, of: servers.count, around: servers.firstIndex(of: selected) ?? 0)
    var lines: [(Phrase, String)] = [
      (.strong("hit ratio"), NumberFormat.percent(text.recent.hitRatio))
    ]
    for index in servers[shown] {
      let (cache, host) = (simulation.cache(index), simulation.host(simulation.cacheServers[index]))
      let ratio = host.state == .up ? NumberFormat.percent(cache.recentRatio, decimals: 0) : "down"
      lines.append((.strong(index == selected ? "▸" : " ") + scene.label(host), ratio))
    }
    let cache = simulation.cache(selected)
    let objects = "\(NumberFormat.count(cache.objects)) of \(NumberFormat.count(cache.capacity))"
    let counters: [(Phrase, String)] = [
      ("", ""), (.soft("objects"), objects),
      (.soft("evictions"), NumberFormat.count(cache.evictions)),
    ]
    return margins.right >= 30 && lines.count + counters.count <= rows ? lines + counters : lines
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
    canvas.textRight(margins.left - 1, 0, NumberFormat.duration(milliseconds: top), .soft)
    for (x, value) in values.enumerated() {
      canvas.column(margins.left + x, share: (value ?? 0) / top, Style(.soft, shade: 6))
    }
    let (x, y) = (canvas.width - margins.right + 2, canvas.height - 1)
    guard margins.right > 1 else { return }
    let value = scene.diagnosis.latency(0.99)
    let labels = [Phrase.strong("clients") + .soft(" p99"), .soft("p99")]
    canvas.phrase(x, y, .longest(labels, within: canvas.width - x - value.columns - 2))
    canvas.textRight(canvas.width - 1, y, value, .strong)
  }

  /// Lists the reasons for recent misses, most frequent first. Where there is room, each is a
  /// segment of a bar.
  private func drawReasons(_ canvas: inout Canvas) {
    let counts = text.recent
    let reasons = MissReason.allCases.filter { counts.misses($0) * 100 >= max(1, counts.misses) }
      .sorted { (counts.misses($1), $0.rawValue) < (counts.misses($0), $1.rawValue) }
    var x = canvas.phrase(0, 0, .soft(canvas.width >= 60 ? "Why reads miss  " : "Misses "))
    guard !reasons.isEmpty else {
      canvas.text(x, 0, "none in the last 5s", .text)
      return
    }
    let shares = reasons.map { Double(counts.misses($0)) / Double(counts.misses) }
    var labels = zip(reasons, shares).map {
      " \(NumberFormat.wholePercent($1))% \(CacheText.name($0)) "
    }
    while labels.count > 1, labels.reduce(x, { $0 + $1.columns }) > canvas.width {
      labels.removeLast()
    }
    // Each segment is as long as its share, except that it is never shorter than its label.
    var spare = canvas.width - labels.reduce(x) { $0 + $1.columns }
    let full = Double(canvas.width - x)
    var widths = labels.map(\.columns)
    for index in labels.indices.reversed() {
      let extra = index == 0 ? spare : max(0, min(spare, Int(shares[index] * full) - widths[index]))
      widths[index] += extra
      spare -= extra
    }
    for (index, label) in labels.enumerated() {
      let background: Role = index.isMultiple(of: 2) ? .chip : .bar
      x += canvas.text(x, 0, label.leftAligned(widths[index]), Style(.strong, on: background))
    }
  }
}
