import CellUI
import ClusterSim
import MessageDiagrams
import Studies

/// One request of the run that shows the cause which Why names first. A large terminal has it below
/// panel 6.
public struct RequestExample: Equatable, Sendable {
  /// What an example is wanted for. It stays for as long as this does.
  public struct Occasion: Equatable, Sendable {
    let subject: Why.Subject?
    private let loss: LostWrite.Cause?
    private let actions: Int

    /// Nil while the effect of an action is still being measured.
    public init?(_ scene: Scene, screen: Size) {
      let hasRoom = !Layout(screen, scene.state, scene.simulation, scene.lesson).example.isEmpty
      guard !hasRoom || !scene.isMeasuring else { return nil }
      subject = hasRoom && scene.simulation.canFork ? Why(scene).subject : nil
      loss = subject == .lostWrites ? scene.mainLossCause : nil
      actions = scene.simulation.pastActions.count
    }

    /// The part of the run that has an example. Nil if there is none.
    public func query(in scene: Scene) -> MessageQuery? {
      let (simulation, key) = (scene.simulation, scene.state.followedKey)
      switch subject {
      case nil: return nil
      case .writesAtRisk:
        return simulation.writeAtRisk(preferring: key).map {
          MessageQuery($0, in: simulation).showing(simulation.activeFaultTimelines)
        }
      case .lostWrites: return Diagnosis.lostWrite(to: loss, in: simulation)?.query(in: simulation)
      case .cause(let cause):
        return scene.explanation.reasons.first { $0.finding.key == cause }.flatMap {
          scene.diagnosis.example(of: $0.finding, preferring: key, in: simulation)
        }?.query(in: simulation)
      }
    }
  }

  let subject: Why.Subject?
  let content: MessageContent
  var query: MessageQuery { content.diagram.query }

  /// Nil if the request has sent no message, and so would show nothing.
  public init?(_ diagram: MessageDiagram, for occasion: Occasion) {
    (subject, content) = (occasion.subject, MessageContent(diagram))
    let rows = content.lines.flatMap(\.rows)
    guard rows.contains(where: { $0.sender != nil && !$0.operations.isEmpty }) else { return nil }
  }

  /// The row that says how the request ended.
  var outcome: MessageRow? { content.line(of: nil).map { content.lines[$0].last } }

  var title: String {
    guard subject != .writesAtRisk else { return "One write at risk" }
    let client = outcome?.operations.first.flatMap { content.diagram.clients[$0] }
    let kind = client.map { $0.isRead ? "read" : "write" } ?? "request"
    let first = content.diagram.rows.first {
      $0.operations.contains { $0 == outcome?.operations.first }
    }
    let isPrompt = first.map { outcome!.at - ($0.sentAt ?? $0.at) <= Outcomes.stallAfter } ?? true
    return switch outcome?.harm {
    case .lostWrite: "One lost write"
    case .stale where isPrompt: "One stale read"
    case .failed where isPrompt: "One failed \(kind)"
    default: "One \(kind) with no answer within \(Outcomes.stallAfter)"
    }
  }

  /// The diagram with as many of the lines that decide the outcome as fit.
  func excerpt(lines count: Int, _ simulation: Simulation) -> MessageDiagram {
    guard let outcome else { return content.diagram }
    func rank(_ line: DiagramLine) -> Int? {
      let row = line.last
      if row.id == outcome.id { return 0 }
      let isLost = line.rows.contains { $0.fate != .delivered }
      guard row.action == nil, row.id < outcome.id || isLost && subject == .writesAtRisk else {
        return nil
      }
      if row.outcome != nil || line.isBeginning && row.sender != nil && !row.operations.isEmpty {
        return 1
      }
      if isLost || row.harm != nil { return 2 }
      guard row.operations.contains(where: outcome.operations.contains) else {
        return row.states.isEmpty ? nil : 5
      }
      return row.sender.map { simulation.host($0).kind == .storage } == true ? 3 : 4
    }
    var ranked = content.lines.compactMap { line in rank(line).map { (rank: $0, line: line) } }
    // One lost message and one replica's answer say more than several of either.
    for rank in [2, 3] {
      for index in ranked.indices.filter({ ranked[$0].rank == rank }).dropLast() {
        ranked[index].rank = 4
      }
    }
    let kept = ranked.sorted { ($0.rank, $1.line.index) < ($1.rank, $0.line.index) }.prefix(count)
    return content.diagram.keeping(kept.map(\.line).sorted { $0.index < $1.index }.flatMap(\.rows))
  }

  func draw(_ scene: Scene, _ canvas: inout Canvas) {
    canvas.title(nil, title, .key(".") + .soft(" all messages"))
    // The title, the hosts and their states stand above the lines.
    let room = canvas.height - 3
    let sentence = Phrase.wrapped(
      outcome?.sentence ?? "", .text, width: canvas.width - 2, rows: 2)
    var view = MessageViewState(query)
    view.show(excerpt(lines: room - sentence.count, scene.simulation))
    // The outcome is selected, and no line before it may leave the page.
    view.anchor = view.content?.lines.last?.last.id
    var end = canvas.height - sentence.count
    canvas.inside(Rect(x: 0, y: 1, width: canvas.width, height: end - 1)) {
      end -= MessageView(view: view, scene: scene).drawDiagram(&$0, leastRows: 0)
    }
    canvas.lines(1, end, sentence)
    canvas.clickable(canvas.bounds, .key(.character(".")))
  }
}

extension Diagnosis.Example {
  func query(in simulation: Simulation) -> MessageQuery {
    switch subject {
    case .request(let trace): MessageQuery(trace, in: simulation).showing(faults)
    case .lostWrite(let write): MessageQuery(write, in: simulation).showing(faults)
    }
  }
}
