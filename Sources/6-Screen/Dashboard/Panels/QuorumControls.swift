import CellUI
import ClusterSim
import Dials
import Formatting

/// Draws N, R and W, each as a row of squares, one per replica.
struct QuorumControls {
  private let scene: Scene
  private let width: Int
  private let storage: Settings.Storage

  init(_ scene: Scene, width: Int) {
    (self.scene, self.width, storage) = (scene, width, scene.settings.storage)
  }

  private var firstSquare: Int { (storage.n < 10 ? 5 : 6) + (width >= 36 ? 1 : 0) }

  private var squares: Int { max(0, min(storage.n, (width - firstSquare + 1) / 2)) }

  func draw(_ canvas: inout Canvas) {
    let wordsStart = firstSquare + 2 * squares
    for field in QuorumField.allCases {
      let y = field.rawValue
      let level = field.level(in: storage)
      let name = "\(field)".uppercased()
      // A level that counts replicas per location has no one number.
      guard let value = level.requiredReplies(n: storage.n, count: field.value(in: storage)) else {
        canvas.text(1, y, "\(name)=\(level.rawValue.uppercased())", .strong)
        continue
      }
      canvas.text(1, y, "\(name)=\(value)", .strong)
      for square in 0..<squares {
        let glyph: Unicode.Scalar = square < value ? "■" : "□"
        canvas.put(firstSquare + 2 * square, y, glyph, square < value ? .text : .soft)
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
