import CellUI
import ClusterSim
import Formatting
import Studies

/// Draws the system as on a whiteboard: a box for each tier, arrows with their request rates, and
/// dotted boxes for what could be added.
enum SystemPanel: Panel {
  static let id = PanelID.path

  static func detail(_ scene: Scene) -> Overlay {
    let selection = scene.diagramOutline.resolve(scene.state.diagram)
    switch (selection.box, selection.machine) {
    case (.tier(.database), let node?): return .details(.node(node))
    case (.tier(.cache), let server?):
      return .details(.cache(scene.simulation.cacheServers.firstIndex(of: server) ?? 0))
    case (_, let server?): return .details(.server(server))
    case (.dataCenter, nil): return .details(.topology)
    case (.users, nil): return .details(.clients(scene.state.location))
    case (.shard, nil): return .details(.shards)
    default: return Overlay(.why)
    }
  }

  static func move(_ move: Move, _ state: inout AppState, _ scene: Scene) {
    self.move(move, &state, scene, in: Size(width: 0, height: 0))
  }

  /// Moves the selection in the direction of `move`, as the boxes lie in a panel of this size.
  static func move(_ move: Move, _ state: inout AppState, _ scene: Scene, in size: Size) {
    let layout = layout(scene, body(Rect(size)).size, .ascii)
    state.diagram = scene.diagramOutline.selection(after: move, from: state.diagram, in: layout)
  }

  /// The panel's area without its title row.
  private static func body(_ panel: Rect) -> Rect { panel.inset(top: 1) }

  private static func layout(_ scene: Scene, _ size: Size, _ glyphs: Glyphs) -> DiagramLayout {
    DiagramLayout(SystemDiagram(scene: scene, glyphs: glyphs).boxes, scene.diagramOutline, in: size)
  }

  // MARK: Drawing

  static func draw(_ scene: Scene, _ canvas: inout Canvas) {
    drawTitle("System", note: .longest(notes(scene), within: canvas.width - 16), scene, &canvas)
    canvas.inside(body(canvas.bounds)) { part in
      let layout = layout(scene, part.bounds.size, part.glyphs)
      for connector in layout.connectors {
        let glyph = connector.box.isDotted ? part.glyphs.dottedVertical : "│"
        part.fill(connector.frame, glyph, connector.box.edgeStyle)
      }
      let failing = failingArrows(layout.arrows, scene)
      for (index, arrow) in layout.arrows.enumerated() {
        draw(arrow, isFailing: index < failing, &part)
      }
      for item in layout.items {
        part.inside(item.frame) { item.box.draw(&$0, showsRate: layout.isList) }
        part.clickable(item.frame, .box(DiagramSelection(box: item.box.id)))
        for (y, machine) in zip((item.frame.y + 1)..., item.box.rows(inHeight: item.frame.height)) {
          part.clickable(
            Rect(x: item.frame.x, y: y, width: item.frame.width, height: 1),
            .box(DiagramSelection(box: item.box.id, machine: machine.id)))
        }
      }
    }
  }

  /// How many arrows, from the left, carry requests that fail or wait. Those are the ones up to the
  /// farthest host that such requests recorded. The web servers call whatever is beside the path.
  private static func failingArrows(_ arrows: [DiagramLayout.Arrow], _ scene: Scene) -> Int {
    let diagnosis = scene.diagnosis
    guard diagnosis.isDisrupted, !scene.isMeasuring else { return 0 }
    let causes = diagnosis.failures.enumerated().filter { rank, finding in
      rank == 0 || diagnosis.share(of: finding) ?? 0 >= Diagnosis.failingThreshold
    }
    return causes.map { _, finding in
      guard !finding.hosts.isEmpty else { return arrows.count }
      let last = arrows.lastIndex { $0.target.machines.contains { finding.hosts.contains($0.id) } }
      return last.map { $0 + 1 } ?? max(1, arrows.count - 1)
    }.max() ?? 0
  }

  private static func draw(_ arrow: DiagramLayout.Arrow, isFailing: Bool, _ canvas: inout Canvas) {
    let frame = arrow.frame
    let isDown =
      !arrow.target.isDotted
      && arrow.target.machines.allSatisfy { $0.condition?.style.role == .failed }
    let style = Style(isDown || isFailing ? .failed : arrow.target.rate ?? 0 > 0 ? .fresh : .soft)
    canvas.fill(frame, "━", style)
    if isFailing, !isDown, frame.width > 2 {
      canvas.put(frame.x + (frame.width - 1) / 2, frame.y, canvas.glyphs.dead, style)
    }
    canvas.put(frame.maxX - 1, frame.y, isDown ? canvas.glyphs.dead : "▶", style)
    guard arrow.isLabeled else { return }
    let label = DiagramBox.label(arrow.target.rate, width: frame.width - 1)
    canvas.text(frame.x + (frame.width - label.columns + 1) / 2, frame.y - 1, label, .text)
  }

  /// Returns longer and shorter versions of the note for the panel's title row. The note can
  /// include the diagram's legend and what pressing `A` would add.
  private static func notes(_ scene: Scene) -> [Phrase] {
    guard scene.state.focus == id else { return [.soft("bars: how busy")] }
    let legends = [
      "bars: how busy; dotted boxes can be added",
      "bars: how busy; dotted: can be added",
      "dotted: can be added",
    ].map(Phrase.soft)
    let box = scene.diagramOutline.resolve(scene.state.diagram).box
    var offer: Phrase = .key("(") + " " + .key(")") + " lower/raise traffic"
    if box != .users {
      guard let kind = box.machineKind(scene.settings) else { return legends }
      offer = .key("A") + " add \(kind.phrase(count: 1, scene.settings))"
    }
    return legends.map { offer + "   " + $0 } + [offer]
  }
}

extension MachineKind {
  /// Names a number of machines of this kind, such as "a web server" or "3 web servers".
  func phrase(count: Int, _ settings: Settings) -> String {
    let noun = self == .shard && settings.storage.engine == .leaderless ? "node" : noun
    return count == 1 ? "a " + noun : counted(count, noun)
  }
}
