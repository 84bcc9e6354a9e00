import CellUI

/// The top of each frame: what that data center's clients get, now and over the last 30s.
enum ClientsBand {
  static func draw(_ scene: Scene, _ frames: Frames, in band: Rect, _ canvas: inout Canvas) {
    frames.claim(band, for: .clients, &canvas)
    let headings = LocationHeadings(scene)
    frames.each(in: band.inset(top: 1), &canvas) { location, part in
      part.phrase(0, 0, headings.clients(in: location, width: part.width))
      guard !scene.hasNoClients(in: location) else { return }
      part.inside(part.bounds.inset(top: 1)) {
        ClientsPanel.drawChart(scene, of: location, &$0, seconds: ClientsPanel.seconds(scene))
      }
    }
  }
}
