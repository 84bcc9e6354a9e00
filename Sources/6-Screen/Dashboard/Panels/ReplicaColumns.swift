import CellUI
import ClusterSim

/// The layout of a picture that has a column for each replica of the followed key, with labels on its
/// left and words on its right.
struct ReplicaColumns {
  let replicas: [HostView]
  /// Where the first replica's column begins.
  let left: Int
  let width: Int

  var wordsStart: Int { left + width * replicas.count + (width > 3 ? 1 : 0) }

  /// Where a phrase begins that is centered in a replica's column.
  func start(of phrase: Phrase, in column: Int) -> Int {
    left + column * width + max(0, (width - phrase.columns) / 2)
  }

  /// - Parameter words: Wordings from long to short.
  func drawRow(
    _ y: Int, _ label: Phrase, _ words: [Phrase], _ canvas: inout Canvas, cell: (Int) -> Phrase
  ) {
    canvas.phrase(0, y, label, end: left - 1)
    for column in replicas.indices {
      let phrase = cell(column)
      canvas.phrase(start(of: phrase, in: column), y, phrase, end: left + (column + 1) * width)
    }
    canvas.phrase(wordsStart, y, .longest(words, within: canvas.width - wordsStart))
  }

  /// A replica's name, with a cross if it is down and there is room for that.
  func name(_ column: Int, _ scene: Scene) -> Phrase {
    let name = scene.coloredName(replicas[column].id, width: width - 1)
    let isCrossed = replicas[column].state != .up && name.columns + 1 < width
    return isCrossed ? .bold("✗", .failed) + name : name
  }
}

extension Scene {
  /// The followed key's replicas, with those of one location side by side.
  var replicasByLocation: [HostView] {
    replicas.map(simulation.host).enumerated()
      .sorted { ($0.element.location, $0.offset) < ($1.element.location, $1.offset) }.map(\.element)
  }
}
