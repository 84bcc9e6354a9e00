import ClusterSim
import MessageDiagrams

/// What the message view shows, and where the reader is in it.
public struct MessageViewState: Equatable, Sendable {
  public let id = PageID()
  public private(set) var query: MessageQuery
  /// Nil until the run has been replayed for this query.
  public var content: MessageContent? { example ?? run }
  private var run: MessageContent?
  /// A failing order, which is shown instead of the run.
  private var example: MessageContent?
  /// Whether requests by hand hold their messages, for the user to deliver or drop.
  var isNetwork = false
  public var showsOrders = false
  /// The ID of the selected row. If nil, the selection is the diagram's landmark or its last line.
  var selected: Int?
  /// The row that was selected when the reader first moved. The pages are laid out around it.
  var anchor: Int?
  /// The host whose column is marked. Requests by hand are sent through it.
  var side: NodeID?
  /// The dialogs that return when the view closes.
  var returnsTo: [Overlay] = []
  /// Whether opening the view paused the run.
  var resumesRun = false
  /// How far the diagram is behind the clock, if it can't keep up with the run.
  public var lag: SimDuration?

  public init(_ query: MessageQuery) { self.query = query }

  /// Turns to another query, and forgets the place in the old one.
  public mutating func show(_ query: MessageQuery) {
    (self.query, run, example, selected, anchor) = (query, nil, nil, nil, nil)
    lag = nil
  }

  public mutating func show(_ diagram: MessageDiagram) {
    run = MessageContent(isNetwork ? diagram.withHeldMessagesLast : diagram)
  }

  mutating func show(example diagram: MessageDiagram) {
    followRun()
    example = MessageContent(diagram)
    selected =
      diagram.rows.last { row in
        diagram.provingRows.contains(row.id) && diagram.clients[row.operations[0]]?.isRead == true
      }?.id
  }

  var showsExample: Bool { example != nil }

  /// Selects the first line after the row with this ID. Returns false if there is none yet.
  public mutating func selectLine(after id: Int?) -> Bool {
    guard let line = content?.lines.first(where: { $0.first.id > id ?? -1 && !$0.first.isOngoing })
    else { return false }
    (selected, anchor) = (line.first.id, content?.lines.last?.first.id)
    return true
  }

  /// Moves the selection to the latest news, and keeps it there.
  mutating func followRun() { (selected, anchor, example) = (nil, nil, nil) }

  /// The index of the selected line.
  var selection: Int? { content?.line(of: selected) }
}

/// A diagram, prepared for drawing.
public final class MessageContent: Equatable, Sendable {
  let diagram: MessageDiagram
  let lines: [DiagramLine]

  init(_ diagram: MessageDiagram) {
    self.diagram = diagram
    lines = DiagramLine.lines(of: diagram)
  }

  /// The line with this row or, if the row is no longer drawn, the next one.
  func line(of id: Int?) -> Int? {
    guard let id = id ?? diagram.landmark else { return lines.indices.last }
    return lines.firstIndex { $0.last.id >= id } ?? lines.indices.last
  }

  public static func == (one: MessageContent, other: MessageContent) -> Bool { one === other }
}

extension AppState {
  /// Closes the message view if the run has been rewound to before its marked host existed. In a
  /// diagram of gossip, that host is the subject.
  public mutating func closeMessagesOfUnknownHost(in simulation: Simulation) {
    guard let side = messageView?.side, !simulation.storageNodes.contains(side),
      !simulation.clientHosts.contains(side)
    else { return }
    messageView = nil
  }
}

extension Simulation {
  /// Whether the only requests are those that the user sends by hand.
  public var isQuiet: Bool { !settings.workload.hasTraffic }
}
