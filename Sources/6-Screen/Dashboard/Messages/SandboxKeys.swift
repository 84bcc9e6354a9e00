import CellUI
import ClusterSim
import Dials
import MessageDiagrams

/// The keys that change the quorum in a sandbox.
struct SandboxKeys {
  private let storage: Settings.Storage
  private let field: QuorumField

  /// Returns nil unless the message view shows the key of a leaderless sandbox.
  init?(_ scene: Scene) {
    guard scene.state.home.isSandbox, let view = scene.state.messageView,
      case .key = view.query.subject, scene.settings.storage.engine == .leaderless
    else { return nil }
    storage = scene.settings.storage
    field = scene.state.quorumField
  }

  /// The letter of the value that `-` and `+` change.
  var letter: String { "\(field)".uppercased() }

  var rows: [ScreenKey] {
    let (value, blocks) = (field.value(in: storage), storage.blockingReadRepair)
    let change = ScreenKey(
      "- +", "change \(letter)", .essential, also: [.character("=")],
      help: "Lower or raise the value marked ▸."
    ) { $1.setQuorum(field, to: value + $0.step) }
    let choose = ScreenKey(
      "Tab", "N, R or W", .essential, also: [.backTab], help: "Mark N, R or W."
    ) { $1.state.quorumField = QuorumField.allCases.cycled(from: field, by: $0.step) }
    let repair = ScreenKey(
      "B", "blocking read repair: \(blocks ? "on" : "off")", .essential,
      help: "Turn blocking read repair on or off."
    ) { _, reducer in
      reducer.inject(.set(path: "storage.blocking_read_repair", value: "\(!blocks)"))
    }
    return [change, choose, repair, ScreenKey(.reset, "start over")]
  }
}

extension Simulation {
  /// Where a node can join the ring without taking a key from its replicas, so that no copy bypasses
  /// the user. That is just before the key, where a walk clockwise ends, and after the nodes that
  /// joined earlier. Nil unless the ring has room for that.
  func positionOfSpare(for key: String) -> Int64? {
    guard settings.storage.engine == .leaderless, settings.ring.scheme == .ring,
      settings.ringScale.size == nil
    else { return nil }
    return Int64(bitPattern: token(ofKey: key) &- UInt64(Int(UInt16.max) - storageNodes.count))
  }
}

extension AppState {
  /// Makes the user the network of the message view that a scenario has just opened.
  public mutating func beginSandbox(in simulation: Simulation) {
    guard var view = messageView, case .key = view.query.subject else { return }
    home.isSandbox = true
    if simulation.configuration.actions.isEmpty { followedKey = "x" }
    view.show(MessageQuery(.key(followedKey), in: simulation))
    view.isNetwork = simulation.allowsHolding
    view.side = AppReducer.sides(of: view, simulation, nil).first
    messageView = view
  }
}
