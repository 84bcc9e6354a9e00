import CellUI
import ClusterSim
import Formatting
import Plots

/// The details beside the enlarged ring: each node's share of the keys, any data transfer in
/// progress, how one key maps to its replicas, and the nodes' load or else the keys in use.
struct RingZoom {
  private enum Section: CaseIterable { case ownership, streaming, bands, key, keysInUse, load }

  private let scene: Scene
  private let marks: RingMarks
  private let bars: OwnershipBars
  private let keys: KeysInUse?

  init(_ scene: Scene, _ marks: RingMarks) {
    (self.scene, self.marks, bars) = (scene, marks, OwnershipBars(scene, marks))
    keys = KeysInUse(scene, marks)
  }

  static func fits(_ size: Size) -> Bool { size.width >= 76 && size.height >= 17 }

  static func width(in size: Size) -> Int { min(60, max(35, size.width * 2 / 5 - 2)) }

  /// Sections are added in order of importance, as long as they fit.
  private func heights(within rows: Int, hasBands: Bool) -> [Section: Int] {
    let owners = bars.owners.count
    var heights: [Section: Int] = [.ownership: min(owners, 9, max(4, rows - 5)) + 1]
    func add(_ section: Section, _ height: Int) {
      if heights.values.reduce(height, +) <= rows { heights[section] = height }
    }
    if hasBands { add(.bands, 3) }
    // Beside the few keys in use, a count of all stored keys would make no sense.
    if keys == nil, RingModel.rebalance(scene.simulation) != nil { add(.streaming, 2) }
    if let keys { add(.keysInUse, 1 + min(max(1, keys.keys.count), 3)) }
    if marks.model.current.form == .ring, !scene.hidesFollowedKey {
      add(.key, KeyWalk.rows)
    } else if keys == nil {
      add(.key, 2)
    }
    if keys == nil, let load = ReplicaLoad.rows(scene) { add(.load, load) }
    let moreKeys = min(rows - heights.values.reduce(0, +), (keys?.keys.count ?? 0) - 3)
    heights[.keysInUse]? += max(0, moreKeys)
    var spare = rows - heights.values.reduce(0, +)
    if spare >= heights.count - 1 { spare -= heights.count - 1 }
    let more = min(max(0, spare), min(owners, 16) + 1 - heights[.ownership, default: 0])
    heights[.ownership]? += more
    heights[.load]? += min(2, max(0, spare - more) / max(1, scene.present)) * scene.present
    return heights
  }

  func draw(hasBands: Bool, _ canvas: inout Canvas) {
    let heights = heights(within: canvas.height, hasBands: hasBands)
    let gap = max(
      0, min(2, (canvas.height - heights.values.reduce(0, +)) / max(1, heights.count - 1)))
    var y = 0
    for section in Section.allCases {
      guard let height = heights[section] else { continue }
      canvas.inside(Rect(x: 0, y: y, width: canvas.width, height: height)) { part in
        switch section {
        case .ownership:
          guard let histogram = OwnershipHistogram(marks, rows: height) else {
            let withLoad = heights[.load] == nil && keys == nil && scene.ringPreview == nil
            return bars.draw(withLoad: withLoad, &part)
          }
          histogram.draw(&part)
        case .streaming: drawStreaming(&part)
        case .bands:
          part.section("Replicas in reach")
          part.phrase(2, 1, .longest(RingFigure.bandNames(scene), within: part.width - 2))
          part.phrase(1, 2, RingFigure.bandColors(part.glyphs))
        case .key where marks.model.current.form == .ring: KeyWalk.drawSection(scene, marks, &part)
        case .key:
          part.section("◆ " + scene.state.followedKey)
          part.phrase(
            2, 1,
            .soft(scene.ringPreview == nil ? "is stored on " : "would be on ")
              + RingPanel.replicas(scene, marks))
        case .keysInUse: keys?.drawSection(&part)
        case .load: ReplicaLoad.draw(scene, &part)
        }
      }
      y += height + gap
    }
  }

  /// Data may also move between nodes that stay, so the title names no node.
  private func drawStreaming(_ canvas: inout Canvas) {
    guard let rebalance = RingModel.rebalance(scene.simulation) else { return }
    let progress = rebalance.progress
    canvas.section(rebalance.endedAt == nil ? "Streaming" : "Streamed")
    let text = "  \(NumberFormat.count(progress.done)) of \(counted(progress.total, "replica"))"
    let width = canvas.width - 3 - text.columns
    canvas.phrase(2, 1, RingPanel.progressBar(progress.share, width: width) + .soft(text))
  }
}
