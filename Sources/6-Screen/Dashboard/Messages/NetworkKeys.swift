import CellUI
import ClusterSim
import Formatting

/// The keys with which the user is the network in the message view, and tries every order.
struct NetworkKeys {
  let view: MessageViewState
  let scene: Scene
  private var simulation: Simulation { scene.simulation }

  /// Whether traffic or a cache is in the way of `N` and `o`, and the user is free to go elsewhere.
  private var offersSandbox: Bool {
    scene.lesson == nil && !scene.state.home.isSandbox
      && (!simulation.isQuiet || scene.settings.cache.enabled)
  }

  private var offer: String {
    offersSandbox ? " Press X for a sandbox: no traffic, no cache." : ""
  }

  var sandbox: ScreenKey {
    ScreenKey(
      "X", "sandbox", offersSandbox && view.isNetwork ? .normal : .helpOnly,
      help: "Open the sandbox: three empty nodes, with you as the network."
    ) { _, reducer in reducer.commands.append(.open("sandbox")) }
  }

  /// The keys that come before the view's usual ones, because they depend on what it shows.
  var leading: [ScreenKey] {
    guard case .key = view.query.subject else { return [] }
    return view.isNetwork || selectedNumber != nil ? held : []
  }

  var toggle: ScreenKey {
    var refusal: String? = "Only a key's messages can be held. Tab shows a key."
    if case .key = view.query.subject { refusal = nil }
    if !simulation.allowsHolding {
      refusal = "Raft's messages serve every request, and can't be held." + offer
    }
    return ScreenKey(
      "N", view.isNetwork ? "stop holding" : "be the network",
      view.isNetwork || !simulation.isQuiet ? .low : .high,
      help: "Be the network, or stop: requests hold their messages until you deliver or drop them.",
      refusal: refusal
    ) { $1.toggleNetwork(view, offer: offer) }
  }

  var orders: ScreenKey {
    var refusal: String?
    do { _ = try OrderPlan(simulation) } catch { refusal = error.message.asSentence + offer }
    return ScreenKey(
      "o", "orders", view.isNetwork ? .high : .low,
      help: "Try every order in which the messages of your reads and writes could arrive.",
      refusal: refusal
    ) { $1.state.stack.append(.orders) }
  }

  /// The number of the selected message, if that is still held.
  private var selectedNumber: Int? {
    guard let selection = view.selection,
      let number = view.content?.lines[selection].first.heldNumber
    else { return nil }
    return simulation.heldMessageNumbers.contains(number) ? number : nil
  }

  private var held: [ScreenKey] {
    guard let number = selectedNumber else {
      let advice =
        simulation.heldMessageCount > 0
        ? "Select a held message first, with ↑ and ↓."
        : "No message was held. w writes and r reads."
      return [.note("Enter Del Backspace", advice)]
    }
    let isLog = simulation.isLogShipment(heldMessage: number)
    return [
      ScreenKey("Enter", "deliver", .essential, help: "Deliver the selected message.") {
        $1.sendAndWatch(.releaseMessage(number))
      },
      ScreenKey(
        "Del", "drop", .essential, also: [.backspace], help: "Lose the selected message.",
        refusal: isLog ? "A log can be late, but is never dropped." : nil
      ) { $1.sendAndWatch(.dropMessage(number)) },
    ]
  }
}

extension String {
  /// An error's message as a sentence of the screen.
  var asSentence: String { capitalizedFirst + (hasSuffix(".") ? "" : ".") }
}
