import CellUI
import ClusterSim

/// The dashboard of a large terminal. Each data center's frame holds what its clients get, its nodes'
/// heartbeats, its replicas of the followed key, and its cache.
enum ClusterMap {
  /// The least height of the frames.
  static let leastRows = 30

  /// The least rows of the clients' band, with the frames' top border.
  private static func clientRows(inFramesOf height: Int) -> Int { 6 + max(0, height - 33) / 4 }

  static func draw(_ scene: Scene, _ canvas: inout Canvas) {
    guard let frames = Frames(count: scene.simulation.locationNames.count, in: canvas.bounds)
    else { return }
    let (gossip, quorum) = (GossipBand(scene, frames), QuorumBand(scene, frames))
    let hasCache = CachePanel.showsHitRatios(scene.simulation)
    var rows = RowShares(
      canvas.height - 1,
      least: [clientRows(inFramesOf: canvas.height), 3, quorum.rows[0], hasCache ? 4 : 0])
    // Each instrument gets what makes it whole, before any gets what makes it roomy.
    if !rows.grow(1, to: gossip.leastRows) { rows.grow(1, to: 6) }
    if hasCache { rows.grow(3, to: 5) }
    rows.grow(2, to: quorum.rows[1])
    rows.grow(1, to: gossip.roomyRows)
    if hasCache { rows.grow(3, to: 6) }
    rows.grow(2, to: quorum.rows[2])
    if hasCache { rows.grow(3, to: rows[0] - 1) }
    rows.spread(over: [0, 1, 2] + (hasCache ? [3] : []))
    let bands = rows.bands(width: canvas.width)
    frames.draw(scene, linkY: bands[1].y + bands[1].height / 2, &canvas)
    ClientsBand.draw(scene, frames, in: bands[0], &canvas)
    gossip.draw(in: bands[1], &canvas)
    quorum.draw(in: bands[2], &canvas)
    if hasCache { CacheBand.draw(scene, frames, in: bands[3], &canvas) }
  }
}

/// Shares the rows of the frames among bands that lie one below the other.
struct RowShares {
  private var rows: [Int]
  private var spare: Int

  init(_ total: Int, least: [Int]) { (rows, spare) = (least, max(0, total - least.reduce(0, +))) }

  subscript(band: Int) -> Int { rows[band] }

  /// Gives a band this many rows, and returns true, unless too few are left.
  @discardableResult
  mutating func grow(_ band: Int, to count: Int) -> Bool {
    let more = max(0, count - rows[band])
    guard more <= spare else { return false }
    (rows[band], spare) = (rows[band] + more, spare - more)
    return true
  }

  /// Deals out the remaining rows to these bands in turn.
  mutating func spread(over bands: [Int]) {
    for turn in 0..<spare { rows[bands[turn % bands.count]] += 1 }
    spare = 0
  }

  func bands(width: Int) -> [Rect] {
    rows.indices.map { Rect(x: 0, y: rows[..<$0].reduce(0, +), width: width, height: rows[$0]) }
  }
}
