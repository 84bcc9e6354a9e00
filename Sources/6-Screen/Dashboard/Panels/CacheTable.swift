import CellUI
import ClusterSim
import Formatting

/// The cache panel of a cluster without traffic. Each column is one step at the selected server:
/// its key, what happened, and the keys that were cached afterward, with the next victim last.
///
///     key        k1    k2    k1    k3
///               miss  miss  hit   miss
///     cached     k1    k2    k1    k3
///     next out         k1    k2    k1
struct CacheTable {
  private let scene: Scene
  private let server: Int
  private let cache: CacheView
  private let steps: [CacheJournal.Step]

  /// Returns nil under traffic, or without a cache.
  init?(_ scene: Scene) {
    guard scene.simulation.isQuiet, scene.settings.cache.enabled,
      let server = CachePanel.selectedServer(scene) ?? scene.simulation.cacheServers.indices.first
    else { return nil }
    (self.scene, self.server) = (scene, server)
    cache = scene.simulation.cache(server)
    steps = scene.simulation.cacheJournal(server).steps
  }

  func draw(_ canvas: inout Canvas) {
    let note = Phrase.longest(CacheZoom.notes(scene.settings.cache), within: canvas.width - 15)
    CachePanel.drawTitle("Cache", note: note, scene, &canvas)
    guard canvas.height >= 10 else {
      canvas.phrase(1, 1, .longest(counts.map(Phrase.strong), within: canvas.width - 1))
      return canvas.inside(canvas.bounds.inset(left: 1, top: 2)) { drawSteps(&$0) }
    }
    let total = counts.first { $0.columns <= canvas.width - 2 } ?? ""
    ZoomFrame.draw(scene, sentences: [.strong(total)], &canvas) { picture in
      let (table, latest) = picture.bounds.inset(left: 1, top: 1, right: 1).splitBottom(1)
      let rows = picture.inside(table) { drawSteps(&$0) }
      picture.phrase(
        1, min(latest.y, table.y + rows + 1), .longest([Phrase(latestStep)], within: table.width))
    }
  }

  /// The hits and misses since the start, in wordings from long to short.
  private var counts: [String] {
    let host = scene.simulation.host(cache.host)
    let (hits, misses) = (counted(cache.hits, "hit"), counted(cache.misses, "miss", "misses"))
    guard scene.facts(of: host.id).trueState ?? .up == .up else {
      return ["\(host.name) is down.", "down"]
    }
    guard cache.hits + cache.misses > 0 else { return ["No key has been read yet.", "No reads"] }
    let ratio = NumberFormat.percent(Double(cache.hits) / Double(cache.hits + cache.misses))
    let name = scene.simulation.cacheServers.count > 1 ? host.name + ": " : ""
    return [
      "\(name)\(hits) and \(misses) so far, a hit ratio of \(ratio).",
      "\(name)\(hits) and \(misses).", "\(hits), \(misses)",
    ]
  }

  private var latestStep: String {
    guard let step = steps.last else { return "" }
    let before = steps.dropLast().last?.contents ?? []
    let gone = before.filter { $0 != step.key && step.contents?.contains($0) == false }
    let last = scene.simulation.cacheContents(server, limit: CacheJournal.maxKeys)?.lastEvicted
    let eviction = gone.first { $0 == last }.map { " It took the place of \($0)." } ?? ""
    return switch step.event {
    case .hit: "\(step.key) was a hit."
    case .miss(.evicted): "\(step.key) was a miss: it had been evicted." + eviction
    case .miss(let reason): "\(step.key) was a miss: \(CacheText.name(reason))." + eviction
    case .set: "\(step.key) was stored." + eviction
    case .invalidation: "A write invalidated \(step.key)."
    }
  }

  /// Draws the latest steps that fit, and returns the number of rows used.
  @discardableResult
  private func drawSteps(_ canvas: inout Canvas) -> Int {
    let names = steps.flatMap { [$0.key] + ($0.contents ?? []) }
    let narrow = 1 + min(16, max(1, names.map(\.columns).max() ?? 0))
    let labelWidth = 9
    let margin =
      canvas.width >= 50 || labelWidth + steps.count * narrow <= canvas.width ? labelWidth : 0
    let hasWords = margin + steps.count * max(5, narrow) <= canvas.width
    let pitch = hasWords ? max(5, narrow) : narrow
    let shown = steps.suffix(max(0, canvas.width - margin + 1) / pitch)
    let fullest = shown.map { $0.contents?.count ?? 0 }.max() ?? 0
    let slots = cache.capacity <= 8 ? max(cache.capacity, fullest) : max(1, fullest)
    let rows = canvas.height - 2 >= min(slots, 2) ? min(slots, canvas.height - 2) : 0
    if margin > 0 {
      canvas.text(0, 0, "key", .soft)
      if rows > 0 { canvas.text(0, 2, "cached", .soft) }
      if rows > 1, rows == cache.capacity { canvas.text(0, 1 + rows, "next out", .soft) }
    }
    for (column, step) in shown.enumerated() {
      let x = margin + column * pitch
      canvas.text(x, 0, step.key, .strong, width: pitch - 1)
      let (word, sign, style) = Self.label(step.event)
      canvas.text(x, 1, hasWords ? word : sign, style)
      guard let keys = step.contents.map({ Array($0.reversed()) }) else { continue }
      for row in 0..<rows {
        let isOverflow = row == rows - 1 && keys.count > rows
        let key = isOverflow ? "+\(keys.count - row)" : row < keys.count ? keys[row] : "·"
        let style = key == step.key ? Style(.strong, .bold, on: .chip) : Style(.soft, on: .bar)
        canvas.text(x, 2 + row, key.leftAligned(pitch - 1), style, width: pitch - 1)
      }
    }
    let changes = formerEvents.suffix(shown.count)
    guard changes.contains(where: { $0 != nil }) else { return 2 + rows }
    if margin > 0 { canvas.text(0, 2 + rows, "original", .soft) }
    for case (let column, let event?) in changes.enumerated() {
      let (word, sign, style) = Self.label(event)
      canvas.phrase(
        margin + column * pitch - 1, 2 + rows, .changeMark + Phrase(hasWords ? word : sign, style))
    }
    return 3 + rows
  }

  /// For each step of a figure's variant, what happened in the figure's own run, if that differs.
  private var formerEvents: [CacheJournal.Event?] {
    guard let former = scene.state.home.story?.baseline?.cacheSteps.dropFirst(server).first else {
      return []
    }
    return steps.enumerated().map { index, step in
      guard index < former.count, former[index].key == step.key else { return nil }
      let event = former[index].event
      return Self.label(event).sign == Self.label(step.event).sign ? nil : event
    }
  }

  private static func label(_ event: CacheJournal.Event) -> (String, sign: String, Style) {
    switch event {
    case .hit: ("hit", "✓", Style(.fresh, .bold))
    case .miss: ("miss", "✗", .soft)
    case .set: ("set", "s", .text)
    case .invalidation: ("del", "d", .text)
    }
  }
}
