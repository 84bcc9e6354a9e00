import CellUI
import ClusterSim
import Formatting

/// The layout of the controls for the quorum settings N, R and W. Each setting has a row of
/// squares, one per replica.
struct QuorumControls {
  private let scene: Scene
  private let width: Int
  private let storage: Settings.Storage

  init(_ scene: Scene, width: Int) {
    (self.scene, self.width, storage) = (scene, width, scene.settings.storage)
  }

  private var firstSquare: Int { (storage.n < 10 ? 5 : 6) + (width >= 36 ? 1 : 0) }

  /// Returns the number of squares in the control for N, R or W. The control for N has extra
  /// squares, so that a click can raise N.
  private func squares(_ field: QuorumField) -> Int {
    let wanted = field == .n ? max(storage.n, min(max(5, storage.n + 1), scene.present)) : storage.n
    return max(0, min(wanted, (width - firstSquare + 1) / 2))
  }

  func draw(_ canvas: inout Canvas) {
    let wordsStart = firstSquare + 2 * squares(.n)
    for field in QuorumField.allCases {
      let y = field.rawValue
      if scene.state.focus == .quorum, scene.state.quorumField == field {
        canvas.put(0, y, "▸", .strong)
        canvas.placeCursor(0, y)
      }
      let level = field.level(in: storage)
      let name = "\(field)".uppercased()
      // A level that counts replicas per location has no one number.
      guard let value = level.requiredReplies(n: storage.n, count: field.value(in: storage)) else {
        canvas.text(1, y, "\(name)=\(level.rawValue.uppercased())", .strong)
        continue
      }
      canvas.text(1, y, "\(name)=\(value)", .strong)
      for square in 0..<squares(field) {
        let glyph: Unicode.Scalar = square < value ? "■" : field == .n ? "·" : "□"
        canvas.put(firstSquare + 2 * square, y, glyph, square < value ? .text : .soft)
        canvas.clickable(
          Rect(x: firstSquare + 2 * square, y: y, width: 2, height: 1),
          .quorum(field, square + 1))
      }
      let words = level == .count ? meanings(field) : meanings(of: level, value)
      canvas.phrase(wordsStart, y, .longest(words.map { Phrase($0) }, within: width - wordsStart))
    }
  }

  private func meanings(of level: Settings.Level, _ replicas: Int) -> [String] {
    let endings =
      storage.partialQuorum && replicas > 1 ? [", or as many as are up", ", or fewer"] : []
    return (endings + [""]).map { level.rawValue.uppercased() + $0 }
  }

  private func meanings(_ field: QuorumField) -> [String] {
    let staying = scene.nodes.count { $0.state != .left && $0.ringRole != .leaving }
    return switch field {
    case .n where staying < storage.n:
      ["replicas, but only ", "only "].map { $0 + counted(staying, "node") }
    case .n: ["replicas per key", "replicas"]
    case .r: ["must answer a read", "to read"]
    case .w: ["must acknowledge a write", "must ack a write", "to write"]
    }
  }
}
