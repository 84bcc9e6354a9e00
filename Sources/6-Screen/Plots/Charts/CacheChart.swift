import CellUI
import ClusterSim

/// A stacked chart of reads per second. Those that reach the database stand on the axis, because
/// they are its load. Above them are coalesced misses, stale hits and fresh hits.
///
/// A column shows an average, unless it covers a spike of misses. It then shows the spike's worst
/// time slice, so that a spike is visible however short it is.
public struct CacheChart {
  /// A time slice with far more misses than usual.
  public struct Spike {
    public let slice: Int
    public let counts: CacheRecord.Counts
  }

  public let axis: OutcomeChart
  public let seconds: Double
  /// The spikes in the chart, oldest first.
  public let spikes: [Spike]
  /// The reads per second at the top edge.
  public let top: Double
  /// For each column, the reads per second in each of `layers`.
  private let columns: [SIMD4<Double>]

  /// The color and the shade of each layer, from the bottom up.
  private static let layers: [(role: Role, shade: UInt8, name: String)] = [
    (.text, 5, "miss"), (.text, 10, "coalesced"),
    (.staleArea, StackedOutcomes.shade, "stale hit"), (.freshArea, StackedOutcomes.shade, "hit"),
  ]
  /// The least number of slices that a column averages.
  private static let smoothing = 4

  public init(_ simulation: Simulation, width: Int) {
    let (record, outcomes) = (simulation.metrics.caches, simulation.metrics.outcomes)
    seconds = min(OutcomeChart.span, max(2, simulation.now.seconds.rounded(.down)))
    let axis = OutcomeChart(outcomes, width: width, seconds: seconds)
    self.axis = axis
    let first = max(0, axis.slices(of: 0).lowerBound)
    let slices = first..<max(first, outcomes.current)
    let counts = slices.map { record.counts(in: $0..<$0 + 1) }
    let loads = counts.map { Double($0.databaseReads + $0.coalesced) }
    func median(_ values: [Double]) -> Double {
      values.sorted().dropFirst(values.count / 2).first ?? 0
    }
    // Arrivals are random, so a count varies by about its square root.
    let limit = median(loads) + 4 * median(loads).squareRoot() + 5
    let spikes = counts.indices.filter { loads[$0] > limit }
    self.spikes = spikes.map { Spike(slice: first + $0, counts: counts[$0]) }
    let rates = counts.map(Self.rates)
    columns = (0..<axis.width).map { column in
      let own = axis.slices(of: column).clamped(to: slices)
      guard !own.isEmpty else { return .zero }
      let (from, to) = (own.lowerBound - first, own.upperBound - first)
      let near = max(0, min(from, to - Self.smoothing))..<to
      let calm = near.filter { loads[$0] <= limit }
      if let worst = (from..<to).max(by: { loads[$0] < loads[$1] }), loads[worst] > limit {
        return rates[worst]
      }
      return calm.reduce(SIMD4<Double>.zero) { $0 + rates[$1] } / Double(calm.count)
    }
    let totals = columns.map { $0.sum() }.sorted()
    top = Self.roundedUp(max(1, totals[totals.count * 9 / 10]))
  }

  private static func rates(_ counts: CacheRecord.Counts) -> SIMD4<Double> {
    let stale = min(counts.stale, counts.hits)
    let layers = SIMD4<Int>(counts.databaseReads, counts.coalesced, stale, counts.hits - stale)
    return SIMD4<Double>(layers) / OutcomeRecord.slice.seconds
  }

  /// The next round number, so that the scale seldom changes.
  private static func roundedUp(_ value: Double) -> Double {
    var power = 1.0
    while power * 10 < value { power *= 10 }
    return power * ([1, 1.5, 2, 2.5, 3, 4, 5, 6, 7, 8].first { $0 * power >= value } ?? 10)
  }

  /// The layers that the legend names, from the top down: hits, misses, and the others that occur.
  public var shownLayers: [(role: Role, shade: UInt8, name: String)] {
    [3, 2, 1, 0].filter { layer in [0, 3].contains(layer) || columns.contains { $0[layer] > 0 } }
      .map { Self.layers[$0] }
  }

  public func draw(_ canvas: inout Canvas) {
    for (x, rates) in columns.enumerated() {
      var heights = rates / max(top, rates.sum()) * Double(canvas.height)
      // Stale hits below the chart's resolution would be rounded up in some columns.
      if heights[2] < 0.125 { (heights[2], heights[3]) = (0, heights[3] + heights[2]) }
      // A few misses among many hits still get a sliver.
      if rates[0] > 0.02 * top { heights[0] = max(heights[0], 0.125) }
      let layers = Self.layers.enumerated().map { index, layer -> Canvas.Layer in
        (heights[index], layer.role, layer.shade)
      }
      for row in 0..<canvas.height { canvas.stack(layers, x: x, row: row) }
    }
  }
}
