import CellUI
import ClusterSim
import Lessons

/// The keys of the message view. Those that it doesn't list, such as the faults, work as they do on
/// the dashboard.
struct MessageKeys {
  private let view: MessageViewState
  private let scene: Scene

  static let panelsOnly = "That key works in the panels. Press a panel's number first."

  static func rows(_ view: MessageViewState, _ scene: Scene) -> [ScreenKey] {
    let keys = MessageKeys(view: view, scene: scene)
    guard !view.showsExample else {
      let back = ScreenKey.close("back", also: [.character("o")], help: "Return to your own run.")
      let others = [
        keys.subject.with(.helpOnly), .note("z d Enter . w r e N", "Press Esc for your own run."),
      ]
      return [keys.move, back, .help] + others + keys.jumps
    }
    let held = scene.state.showsOrders ? [] : keys.network.leading
    let upper = upperFooter(scene).map { $0.with(.helpOnly) }
    guard let lesson = scene.lesson, scene.isInLesson else {
      let offer = scene.lesson == nil && !scene.state.home.isSandbox ? [keys.network.sandbox] : []
      return held + upper + keys.free + offer + keys.own
    }
    // The guiding rows go before the view's requests, but a control leaves the view its arrows.
    let (step, guiding) = (LessonKeys.own(lesson, scene), LessonKeys.guiding(lesson, scene))
    let end = [LessonKeys.previous, LessonKeys.leave, ScreenKey.help.with(.low)]
    let (hint, retry, skip) = (LessonKeys.hint, LessonKeys.retry, LessonKeys.skip)
    switch lesson.stage {
    // While a lesson asks for a prediction, the arrows choose the answer.
    case .asking:
      let label = lesson.step?.design == nil ? "predict" : "run"
      return step + [ScreenKey(.lessonContinue, label, .high), hint, skip] + end
        + [keys.write, keys.read, keys.back("back")].map { $0.with(.helpOnly) }
    case .concluding:
      let label = lesson.hasFailed ? "change the design" : "continue"
      return [ScreenKey(.lessonContinue, label, .high)] + ComparedRuns.keys(view, scene) + [
        retry,
        ScreenKey(.lessonSkip, "solution", .high),
        keys.move, keys.back("charts"),
      ] + end.map { $0.with(.low) } + [ScreenKey(.show(.why), "why", .low)] + keys.own
    case _ where lesson.step?.design != nil:
      return [ScreenKey(.faster, "faster", .high), keys.move, retry, skip] + end
    case _ where lesson.instrument == .messages:
      let actions = upper.isEmpty ? LessonKeys.actions(lesson, scene) : upper
      return held + guiding + keys.requests + step + actions
        + [
          keys.move, hint, retry.with(.low), skip.with(.low), end[0], end[1].with(.normal), end[2],
        ]
        + keys.own
    default:
      return held + guiding + [keys.move, keys.next, keys.subject, keys.back("back")] + end
        + keys.own + step
    }
  }

  /// The keys that get a row of their own above the footer: a sandbox's, or a puzzle's actions.
  static func upperFooter(_ scene: Scene) -> [ScreenKey] {
    guard let lesson = scene.lesson, lesson.step?.puzzle != nil, lesson.instrument == .messages,
      scene.state.messageView?.showsExample == false
    else { return SandboxKeys(scene)?.rows ?? [] }
    return LessonKeys.actions(lesson, scene)
  }

  /// The key with which to begin in an empty diagram. A puzzle has none, since every action counts.
  static func firstKey(_ view: MessageViewState, _ scene: Scene) -> ScreenKey? {
    guard case .key = view.query.subject, scene.state.home.story == nil,
      scene.lesson?.isPaused != true, scene.lesson?.step?.design == nil,
      scene.lesson?.step?.puzzle == nil
    else { return nil }
    let keys = MessageKeys(view: view, scene: scene)
    guard let lesson = scene.lesson, let step = lesson.step, step.isGuided,
      let first = step.act.first?.action
    else { return keys.write }
    if let offer = step.offers.firstIndex(where: { $0.action == first }) {
      return LessonKeys.guiding(lesson, scene)[offer]
    }
    guard first.isOperation else { return LessonKeys.actions(lesson, scene).first }
    if case .read = first { return keys.read }
    return keys.write
  }

  private var network: NetworkKeys { NetworkKeys(view: view, scene: scene) }

  private var free: [ScreenKey] {
    let around = [subject, back("back"), ScreenKey.help.with(.normal)]
    guard !view.query.isFocused else { return [move] + around }
    let faults: [ScreenKey] = [
      .kill(scene, .low), ScreenKey(.fault(.partition), "partition"),
      ScreenKey(.healAll, "heal"), .pause(scene.state.isPaused ? "run" : "pause", .low),
    ]
    guard case .key = view.query.subject else {
      return [move, next, side("node")] + faults + around
    }
    guard !view.isNetwork else {
      let release = release.with(scene.simulation.heldMessageCount > 0 ? .normal : .helpOnly)
      return [move.with(.high)] + requests
        + [network.orders, release, network.toggle, subject.with(.low)] + around.dropFirst()
    }
    return [move, next, release] + requests + [network.toggle, network.orders]
      + [ScreenKey(.follow, "key", .low)] + faults + around
  }

  /// Every key that has a meaning of its own in the view, whether or not the footer offers it.
  private var own: [ScreenKey] {
    let inPanels = ScreenKey.note(scene.lesson == nil ? "z d Enter" : "z d", Self.panelsOnly)
    return
      ((scene.state.home.story == nil || view.isNetwork ? [] : [.playFigure])
      + [move, next, subject, back("back"), inPanels, release] + requests
      + [network.toggle, network.orders] + jumps)
      .map { $0.with(.helpOnly) }
  }

  private var jumps: [ScreenKey] {
    [
      ("PgUp PgDn", [], "move by ten messages"),
      ("g G", [Key.home], "go to the first or the last message"),
    ].map { name, others, label in
      ScreenKey(name, label, .helpOnly, also: others) { key, reducer in
        if let move = Keymap.move(for: key) { reducer.moveMessage(move) }
      }
    }
  }

  private var move: ScreenKey {
    ScreenKey(
      "↑↓", "message", help: "Select a message, and see what it carried.",
      refusal: view.content.map { $0.lines.count < 2 } == true ? "" : nil
    ) { $1.moveMessage($0 == .up ? .up : .down) }
  }

  private var next: ScreenKey {
    var refusal: String?
    if let content = view.content, view.selection == content.lines.indices.last {
      if view.query.isFocused {
        refusal = "That was the last message. Tab shows other subjects, and Esc goes back."
      } else if scene.lesson?.isPaused == true {
        refusal = "That was the last message. Enter continues."
      } else {
        refusal = view.ending(at: scene.now)
      }
    }
    return ScreenKey(
      ".", "next",
      help: "Go to the next message. After the last, run until the next, if one comes within 30s.",
      refusal: refusal
    ) { $1.nextMessage(view) }
  }

  private var subject: ScreenKey {
    let subjects = AppReducer.subjects(around: view.query.subject, scene.state, scene.simulation)
    return ScreenKey(
      "Tab", "subject", .high, also: [.backTab],
      help: "Show another subject: a key, gossip or an election.",
      refusal: subjects.count > 1 || view.query.isFocused
        ? nil : "This database has neither gossip nor elections."
    ) { $1.openMessages(about: subjects.cycled(from: view.query.subject, by: $0.step)) }
  }

  private func back(_ label: String) -> ScreenKey {
    guard scene.state.shownIndex == 0 else { return .close(label, help: "Close the message view.") }
    guard scene.lesson == nil else {
      return .close("back", help: "Leave the lesson. The menu resumes it.")
    }
    return ScreenKey(.back, "back", .essential)
  }

  private func side(_ label: String) -> ScreenKey {
    let sides = AppReducer.sides(of: view, scene.simulation, scene.lesson)
    return ScreenKey(
      "←→", label, .high,
      help: "Choose where your reads and writes start or, for gossip, which node to follow.",
      refusal: view.query.isFocused || sides.count < 2 ? "" : nil
    ) { $1.move(to: sides.cycled(from: view.side, by: $0.step), in: view) }
  }

  private var requests: [ScreenKey] {
    let simulation = scene.simulation
    let origin = view.side.map { side in
      let host = simulation.host(side)
      return host.kind != .clients
        ? "via \(host.name)"
        : simulation.clientHosts.count == 1
          ? "via" : "from \(simulation.shortLocationNames[host.location])"
    }
    return [side(origin ?? "from"), write, read]
  }

  private var write: ScreenKey {
    var label = "write"
    if case .key(let key) = view.query.subject, scene.simulation.hasItems(key: key) {
      label = "add \(scene.simulation.items.nextName)"
    }
    return ScreenKey(
      "w", label, .high, help: "Write the key, or add an item to it, from the chosen side."
    ) { $1.writeByHand(view) }
  }

  private var release: ScreenKey {
    let count = scene.simulation.heldMessageCount
    return ScreenKey(
      "e", count > 0 ? "release \(count) held" : "release", .essential,
      help: "Deliver the messages that requests are holding.",
      refusal: scene.simulation.isHoldingMessages ? nil : "No message is held."
    ) { $1.inject(.release) }
  }

  private var read: ScreenKey {
    ScreenKey("r", "read", .high, help: "Read the key, from the chosen side.") {
      $1.sendByHand({ .read(key: $0, via: $1) }, view)
    }
  }
}
