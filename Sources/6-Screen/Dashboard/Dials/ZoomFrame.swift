import CellUI

/// The three parts of an instrument's zoom, below its title: a sentence on what the instrument
/// shows now, a picture of its mechanism, and a dial.
enum ZoomFrame {
  /// Whether a panel of this size has blank rows between its parts.
  static func isRoomy(_ size: Size) -> Bool { size.height >= 30 }

  /// - Parameters:
  ///   - sentences: The first is always drawn, and the others as far as they fit on its row.
  ///   - pictureRows: The rows that the picture needs. A grid grows into the rest.
  static func draw(
    _ scene: Scene, sentences: [Phrase], pictureRows: Int = 6, _ canvas: inout Canvas,
    picture: (inout Canvas) -> Void
  ) {
    let isRoomy = isRoomy(canvas.bounds.size)
    var body = canvas.bounds.inset(top: isRoomy ? 2 : 1)
    let rows = canvas.inside(body.inset(left: 1, right: 1)) { draw(sentences, &$0) }
    body = body.inset(top: rows + (isRoomy ? 1 : 0))
    if let open = scene.dial {
      let view = DialView(open, scene, isRoomy: isRoomy)
      let (rest, area) = body.splitBottom(
        view.height(within: body.height - pictureRows, width: body.width))
      canvas.inside(area) { view.draw(&$0) }
      body = rest
    }
    if body.height >= 3 { canvas.inside(body, picture) }
  }

  /// Returns the number of rows used.
  private static func draw(_ sentences: [Phrase], _ canvas: inout Canvas) -> Int {
    guard let first = sentences.first else { return 0 }
    guard first.columns <= canvas.width else {
      return canvas.lines(0, 0, Phrase.wrapped(first.text, .strong, width: canvas.width))
    }
    var x = 0
    for sentence in sentences where x + sentence.columns <= canvas.width {
      x = canvas.phrase(x, 0, sentence) + 1
    }
    return 1
  }
}
