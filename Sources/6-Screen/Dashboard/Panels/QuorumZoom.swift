import CellUI
import ClusterSim
import Dials

/// The zoomed quorum panel. Its picture shows how the storage engine replicates the followed key.
enum QuorumZoom {
  static func draw(_ scene: Scene, _ canvas: inout Canvas) {
    let picture: any ReplicationPicture =
      switch scene.settings.storage.engine {
      case .leaderless: QuorumPicture(scene)
      case .multiPrimary: BacklogPicture(scene)
      default: LogPicture(scene)
      }
    if let picture = picture as? QuorumPicture {
      QuorumPanel.drawTitleWithKey(
        picture.isTest ? "Quorum test" : "Quorum", notes: picture.titleNotes, scene, &canvas)
    } else {
      QuorumPanel.drawTitle(
        "Quorum", note: .longest([.soft(note(scene))], within: canvas.width - 15), scene, &canvas)
    }
    let hasMargin = ZoomFrame.isRoomy(canvas.bounds.size)
    // The frames say more than a further line in each of nine cells.
    let rows = picture.rows + (hasMargin && picture is QuorumPicture ? 5 : 0)
    ZoomFrame.draw(scene, sentences: picture.sentences, pictureRows: rows, &canvas) { part in
      var area = part.bounds.inset(left: 1, right: 1)
      let step = area.height >= 2 * picture.rows ? 2 : 1
      if !hasMargin, area.height > picture.rows * step - step + 1 {
        area = area.inset(top: 1)
      }
      let used = part.inside(area) { picture.draw(&$0, step: step) }
      part.inside(area.inset(top: used + 1)) { drawGroup(scene, &$0) }
    }
  }

  private static func note(_ scene: Scene) -> String {
    let settings = scene.settings
    switch settings.storage.engine {
    case .primaryReplica:
      let target =
        settings.replication.reads == .primary ? "the " + scene.leaders.word : "any replica"
      return "\(settings.replication.mode.rawValue), reads from \(target)"
    case .multiPrimary: return "N=\(scene.promises.n), \(settings.storage.versions.rawValue)"
    default:
      let label = RaftDial.describe(settings.raft.reads).label
      let reads =
        scene.status.product == nil ? "reads: " + label : scene.capChoice.name(in: settings)
      return "N=\(scene.promises.n), " + reads
    }
  }

  /// Fills the room below a group's logs with its members in their frames.
  private static func drawGroup(_ scene: Scene, _ canvas: inout Canvas) {
    guard canvas.height >= LeaderMap.groupRows,
      let frames = Frames(count: scene.simulation.locationNames.count, in: canvas.bounds)
    else { return }
    LeaderMap(scene, frames, canvas.glyphs).drawGroup(&canvas)
  }
}

/// A picture of the followed key's replicas, with what it shows in words.
protocol ReplicationPicture {
  var sentences: [Phrase] { get }
  /// The least number of rows in which the picture is whole.
  var rows: Int { get }
  /// Draws a line every `step` rows, and returns the number of rows used.
  func draw(_ canvas: inout Canvas, step: Int) -> Int
}

extension Scene {
  /// A host's name in its own color, or in red if it is not running.
  func coloredName(_ id: NodeID, width: Int) -> Phrase {
    let host = shown(id)
    return host.state == .up ? label(host, width: width) : .bold(short(host.name, width), .failed)
  }
}
