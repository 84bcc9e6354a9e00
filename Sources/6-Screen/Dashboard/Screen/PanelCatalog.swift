import CellUI
import ClusterSim
import Dials

/// A part of the screen. It draws only inside its canvas, adapts to the canvas's size, and has no
/// state of its own.
protocol Panel: SendableMetatype {
  static var id: PanelID { get }
  static func draw(_ scene: Scene, _ canvas: inout Canvas)
  /// Moves the selection in the panel. By default, it moves through the nodes.
  static func move(_ move: Move, _ state: inout AppState, _ scene: Scene)
  /// The dialog that `d` opens. By default, it has the selected host's details.
  static func detail(_ scene: Scene) -> Overlay
  /// The dials of the panel's zoom. This is called for every frame, so it must be cheap.
  static func dials(_ simulation: Simulation) -> [Dial]
}

extension Panel {
  static func move(_ move: Move, _ state: inout AppState, _ scene: Scene) {
    NodesPanel.selectNode(move, &state, scene)
  }

  static func detail(_ scene: Scene) -> Overlay {
    let host = scene.selectedHost ?? scene.nodes[0]
    if host.kind == .storage { return .details(.node(host.id)) }
    return .details(CachePanel.selectedServer(scene).map { .cache($0) } ?? .server(host.id))
  }

  static func dials(_ simulation: Simulation) -> [Dial] { [] }

  static func drawTitle(
    _ title: String, note: Phrase = "", _ scene: Scene, _ canvas: inout Canvas
  ) {
    // A note such as `N=3 R=2 W=2` opens the zoom, which has its dial.
    if PanelCatalog.digit(id) != nil {
      canvas.clickable(
        Rect(x: canvas.width - 2 - note.columns, y: 0, width: note.columns, height: 1), .title(id))
    }
    canvas.title(PanelCatalog.digit(id), title, note)
    let frame = Rect(x: 1, y: 0, width: title.columns + 4, height: 1)
    canvas.clickable(frame, .title(id))
    guard let pointer = scene.pointer, pointer.panel == id else { return }
    // The digit stays a key, and the underline remains where there is no color.
    canvas.restyle(frame.inset(left: 2)) { _ in
      Style(.strong, [.bold, .underline], on: pointer.area, backgroundShade: 4)
    }
  }
}

enum PanelCatalog {
  /// All panels, sorted by the digit key that opens them, starting with 1.
  static let all: [any Panel.Type] = [
    ClientsPanel.self, RingPanel.self, NodesPanel.self, QuorumPanel.self, CachePanel.self,
    CostPanel.self, ReachabilityPanel.self, LatencyPanel.self, SystemPanel.self, ClusterPanel.self,
    LessonPanel.self,
  ]

  static let ids = all.map { $0.id }

  static func panel(_ id: PanelID) -> any Panel.Type {
    all.first { $0.id == id } ?? ClientsPanel.self
  }

  /// The panels that can be opened with a number key.
  static let numbered = ids.filter { $0 != .cluster && $0 != .lesson }

  static func digit(_ id: PanelID) -> Int? { numbered.firstIndex(of: id).map { $0 + 1 } }
}

/// Returns the index of the selected row after the selection moves. The list has `count` rows, and
/// Page Up and Page Down move by `page` rows.
func moved(_ index: Int, _ move: Move, count: Int, page: Int = 10) -> Int {
  let next =
    switch move {
    case .up: index - 1
    case .down: index + 1
    case .first: 0
    case .last: count - 1
    case .pageUp: index - page
    case .pageDown: index + page
    case .left, .right: index
    }
  return min(max(0, next), max(0, count - 1))
}

extension Array where Element: Equatable {
  /// The element `step` places from `current`, or from the first. The last is followed by the first.
  func cycled(from current: Element?, by step: Int) -> Element {
    self[((firstIndex { $0 == current } ?? 0) + step + count) % count]
  }
}
