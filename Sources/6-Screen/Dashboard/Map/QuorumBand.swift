import CellUI
import ClusterSim
import Formatting

/// Panel 4 on the map: a write and a read of the followed key, across the frames. Where there is no such
/// picture, each frame says whether its clients can use the key, above its replicas if they form a group.
struct QuorumBand {
  private let scene: Scene
  private let frames: Frames
  private var picture: QuorumPicture?

  /// The rows of the title and the sentence.
  private static let headRows = 2

  init(_ scene: Scene, _ frames: Frames) {
    (self.scene, self.frames) = (scene, frames)
    guard scene.settings.storage.engine == .leaderless, !scene.zooms.quorum.hasFailed else {
      return
    }
    let picture = QuorumPicture(scene, progress: scene.quorumPlayback.progress)
    if picture.fits(frames) { self.picture = picture }
  }

  /// The least, the usual and the most rows that the band has a use for.
  var rows: [Int] {
    let cards = scene.settings.storage.engine == .leaderless ? 0 : LeaderPicture.cardRows
    return (picture == nil ? [2, 2 + cards, 4 + cards] : QuorumPlaces.rowsInFrames).map {
      Self.headRows + $0
    }
  }

  func draw(in band: Rect, _ canvas: inout Canvas) {
    guard let picture else { return drawVerdicts(in: band, &canvas) }
    frames.drawTitle(of: QuorumPanel.self, title(picture.isTest), in: band, scene, &canvas) {
      .longest(picture.titleNotes, within: $0)
    }
    let tries = picture.tries.map(Phrase.soft) ?? ""
    let room = frames.width - (frames.boxes.count == 1 ? tries.columns + 1 : 0)
    canvas.phrase(frames.part(0, of: band).x, band.y + 1, picture.text.line(width: room))
    canvas.phraseRight(frames.boxes.last!.maxX - 2, band.y + 1, tries)
    picture.draw(in: frames, rows: band.inset(top: Self.headRows), &canvas)
  }

  private func title(_ isTest: Bool) -> String {
    let name = isTest ? "Quorum test" : "Quorum"
    let keyed = ["\(name) of ", name + " "].map { $0 + scene.followedLabel }
    return keyed.first { $0.columns + 4 <= frames.width } ?? name
  }

  private func drawVerdicts(in band: Rect, _ canvas: inout Canvas) {
    frames.drawTitle(of: QuorumPanel.self, title(false), in: band, scene, &canvas) {
      .longest(QuorumPanel.notes(scene), within: $0)
    }
    let verdicts = QuorumVerdicts(scene).lines(width: frames.width)
    frames.each(in: band.inset(top: 1), &canvas) { location, part in
      if location < verdicts.count { part.phrase(0, 0, verdicts[location]) }
    }
    let notes = QuorumPanel.remarks(scene, width: frames.width)
    var rest = band.inset(top: Self.headRows)
    if scene.settings.storage.engine != .leaderless, rest.height >= LeaderPicture.cardRows + 2 {
      let margin = (rest.height - LeaderPicture.cardRows - notes.count) / 2
      let (cards, below) = rest.inset(top: max(0, margin)).splitTop(LeaderPicture.cardRows)
      LeaderPicture(scene, canvas.glyphs).drawCards(
        scene.replicas.sorted().map(scene.shown), frames, y: cards.y, &canvas)
      rest = below
    }
    canvas.inside(frames.part(0, of: rest)) { $0.lines(0, 0, notes.prefix($0.height)) }
  }
}
