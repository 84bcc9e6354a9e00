import CellUI
import ClusterSim
import Formatting
import Plots

/// Draws a bar for each of the workload's hottest keys. Its height says how often the key is read, and its
/// color what the selected location's cache holds of it.
struct KeyBars {
  private let scene: Scene
  private let location: Int
  private let keys: [PopularKey]
  private let values: [CachedValue?]
  /// The dial's value, if the colors are those of a what-if run with it.
  private let previewed: String?

  private static let kinds: [(value: CachedValue?, name: String, style: Style)] = [
    (.fresh, "cached", Style(.freshArea, shade: StackedOutcomes.shade)),
    (.stale, "stale", Style(.staleArea, shade: StackedOutcomes.shade)),
    (nil, "not cached", Style(.soft, shade: 7)),
  ]

  /// Whether the cache panel is zoomed, or a lesson teaches with it and has keys to compare.
  static func isWanted(_ scene: Scene) -> Bool {
    scene.state.isZoomed || scene.isInSpotlight(.cache) && scene.simulation.workloadKeys > 1
  }

  init(_ scene: Scene, width: Int) {
    let preview = scene.hidesFigures ? nil : scene.dial?.previewed
    let whatIf = preview.flatMap { scene.zooms.cache.run(with: $0, of: scene.simulation) }
    previewed = whatIf == nil ? nil : "\(scene.dial!.dial.title) \(preview!.label)"
    let (simulation, memo) = (whatIf ?? scene.simulation, scene.pictures.keys)
    let location = scene.selectedHost?.location ?? 0
    let workload: [any Equatable] = [
      width, scene.settings.workload, simulation.workloadKeys,
      simulation.activeFaultTimelines.map(\.number),
    ]
    let keys = memo.value(for: workload) { simulation.hottestKeys(width) }
    // The colors hold still for a second, unless the user acts.
    let second = Int(simulation.now.seconds / (scene.isStill ? 0.001 : scene.state.speed))
    values = memo.value(for: workload + [location, second, simulation.actionLog.count, previewed]) {
      keys.map { simulation.cachedValue(of: $0.number, in: location) }
    }
    (self.scene, self.location, self.keys) = (scene, location, keys)
  }

  func draw(_ canvas: inout Canvas) {
    guard let top = keys.first?.share, canvas.height >= 3 else { return }
    let isPlain = canvas.palette.depth == .mono || canvas.glyphs.isASCII
    let names = scene.simulation.shortLocationNames
    let place =
      .soft("in ") + .bold(scene.short(names[location], 8), .location(location)) + .soft(": ")
    let legend =
      (names.count > 1 ? place : "")
      + Self.kinds.map { kind in
        Phrase(kind.value == nil && isPlain ? "░" : "■", kind.style) + .soft(" " + kind.name)
      }.joined("  ")
    if scene.settings.cache.enabled { canvas.phraseRight(canvas.width, 0, legend) }
    let scales = [
      "reads of each key, on a square root scale", "reads of each key, root scale",
      "reads, root scale",
    ]
    let titles = previewed.map {
      ["in a what-if run with \($0)", "what if: " + $0].map(Phrase.strong)
    }
    canvas.phrase(
      0, 0, .longest(titles ?? scales.map(Phrase.soft), within: canvas.width - legend.columns - 2))
    let step = min(8, canvas.width / keys.count)
    canvas.inside(canvas.bounds.inset(top: 1, bottom: 1)) { plot in
      for (index, (key, value)) in zip(keys, values).enumerated() {
        let (share, style) = (
          (key.share / top).squareRoot(), Self.kinds.first { $0.value == value }!.style
        )
        for x in index * step..<(index + 1) * step - (step > 2 ? 1 : 0) {
          guard isPlain else {
            plot.column(x, share: share, style, least: 2)
            continue
          }
          // A pattern needs whole cells.
          let rows = max(1, Int((share * Double(plot.height)).rounded()))
          plot.vline(x, plot.height - rows, rows, style, value == nil ? "░" : "█")
        }
      }
    }
    canvas.phrase(0, canvas.height - 1, .longest(captions, within: canvas.width))
  }

  private var captions: [Phrase] {
    let (share, count) = (keys.reduce(0) { $0 + $1.share }, NumberFormat.count(keys.count))
    guard share < 0.9999 else { return [.soft("\(counted(keys.count, "key")), a bar each")] }
    let isLevel = keys.last?.share == keys.first?.share
    let percent = .soft(" get ") + Phrase(NumberFormat.percent(share)) + .soft(" of reads")
    let which = isLevel ? "\(count) keys" : "the \(count) hottest keys"
    let others = NumberFormat.count(scene.simulation.workloadKeys - keys.count)
    let long = .soft(which + ", a bar each,") + percent
    return [long + .soft("; \(others) others get the rest"), long, .soft(which) + percent]
  }
}
