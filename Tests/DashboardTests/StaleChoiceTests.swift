import CellUI
import ClusterSim
import Testing

@testable import Dashboard

/// A selected item may no longer exist after a rewind or a switch to another cluster.
@Suite struct StaleSelectionTests {
  private static let missingNode = NodeID(999)

  private static func state(_ focus: PanelID) -> AppState {
    var state = AppState()
    state.focus = focus
    state.selectedHost = missingNode
    state.observers = [missingNode]
    state.location = 7
    state.diagram = DiagramSelection(box: .dns, machine: missingNode)
    return state
  }

  /// Draws every panel and dialog, and presses the keys that use the selection.
  @Test func selectionOfMissingItem_isCleared() throws {
    let plain = Fixture.running
    let withPath = try Fixture.cluster(seconds: 1) { $0.path.servers = 2 }
    let context = ReducerContext(size: Size(width: 120, height: 40))
    for simulation in [plain, withPath] {
      for focus in PanelCatalog.ids {
        for key in "KSPxgowid\r".unicodeScalars.map({ $0 == "\r" ? Key.enter : .character($0) }) {
          var state = Self.state(focus)
          _ = AppReducer.reduce(&state, key, simulation, context)
          _ = Fixture.draw(simulation, state, width: 120, height: 40)
          #expect(
            state.selectedHost != Self.missingNode && !state.observers.contains(Self.missingNode))
        }
      }
    }
  }

  /// A node's details may still be open after a seek to before it joined.
  @Test func detailsOfMissingNode_areClosed() {
    var state = AppState()
    state.overlays = [
      Overlay(.help), .details(.node(Self.missingNode)), .details(.clients(7)),
      .details(.server(Self.missingNode)),
      .details(.cache(9)), .details(.group(GroupID(index: 9))),
      .details(.violation(9)), .details(.prediction("none")),
    ]
    while let top = state.top {
      _ = Fixture.draw(Fixture.running, state, width: 120, height: 40)
      _ = AppReducer.reduce(
        &state, .down, Fixture.running, ReducerContext(size: Size(width: 120, height: 40)))
      if state.top == nil || top == state.top || state.overlays.count > 0 {
        state.overlays.removeLast()
      }
    }
    state.overlays = [.details(.node(Self.missingNode))]
    _ = AppReducer.reduce(
      &state, .down, Fixture.running, ReducerContext(size: Size(width: 120, height: 40)))
    #expect(state.overlays.isEmpty)
  }
}
