import ClusterSim
import Formatting

/// What `MessageRecorder` needs to know about one kind of subject.
///
/// The recorder calls a topic for every event, so `concerns` and `fingerprint` must be cheap.
protocol MessageTopic: AnyObject {
  /// The hosts that have a state from the start, such as a key's replicas.
  func hosts(in simulation: Simulation) -> [NodeID]

  /// A value that changes whenever the host's label may have changed.
  func fingerprint(of host: NodeID, in simulation: Simulation) -> SIMD2<UInt64>

  /// The host's state, or nil if the host has nothing to do with the subject.
  func label(of host: NodeID, in simulation: Simulation) -> HostLabel?

  /// Whether the message can be about the subject, judging by its header alone.
  func concerns(_ message: Message) -> Bool

  /// The thread of a message that was just sent: a number that ties it to the operation or campaign
  /// that it serves. `cause` is the thread of the message that its sender was handling.
  func thread(of message: Message, cause: UInt64?, in simulation: Simulation) -> UInt64?

  /// Describes a message before its receiver handles it. Nil if it is not about the subject.
  func describe(_ message: Message, thread: UInt64?, in simulation: Simulation) -> MessageDraft?

  /// The rows for what hosts did by themselves in the event that just ran. `changes` has the states
  /// that no message accounts for.
  func rows(after event: TopicEvent, changes: [HostLabel], in simulation: Simulation)
    -> [MessageRow]

  /// Adds to a row whatever can be said only once its event has run.
  func amend(_ row: inout MessageRow, in simulation: Simulation)

  /// The rows for what has not happened yet, such as a response that a client is waiting for.
  func ongoingRows(in simulation: Simulation) -> [MessageRow]

  /// How each of the recorded rows appears in the diagram. Rows that the diagram has settled are not
  /// passed again.
  func prominences(of rows: [MessageRow]) -> [Prominence]

  /// One row that stands for several folded ones.
  func summary(of rows: [MessageRow], in simulation: Simulation) -> MessageRow

  /// The row on which the diagram opens, or nil for its last row.
  func landmark(in rows: [MessageRow]) -> Int?
}

extension MessageTopic {
  func amend(_ row: inout MessageRow, in simulation: Simulation) {}
  func ongoingRows(in simulation: Simulation) -> [MessageRow] { [] }
}

/// An event of the run, as a topic sees it after it has run.
struct TopicEvent {
  /// Nil for an action that the user took.
  let kind: EventKind?
  /// The host on which the event ran, if any.
  let host: NodeID?
  /// The action that the event applied, if any.
  var action: Action?
}

/// A row that was begun before its message was handled.
struct MessageDraft {
  var row: MessageRow
  /// Completes the row once the message has been handled and `row.states` is known. It is not
  /// called for a message that was lost.
  var complete: ((inout MessageRow, Simulation) -> Void)?

  init(_ row: MessageRow, complete: ((inout MessageRow, Simulation) -> Void)? = nil) {
    self.row = row
    self.complete = complete
  }
}

enum Prominence: Equatable {
  case shown
  /// The row's states appear in one summary, together with the other rows of the same number.
  case folded(Int)
  /// The row only adds to the number of hidden messages.
  case counted
}

extension Simulation {
  /// A host's name in a sentence. All clients of a location share one host.
  func speaker(_ host: NodeID) -> String {
    role(of: host).map { "the " + $0 } ?? world.name(host)
  }

  /// What a data center's clients or its only cache are called, such as `west cache`. Nil for a host that
  /// goes by its name.
  public func role(of id: NodeID) -> String? {
    let (kind, location) = (world.hosts[id.index].kind, world.hosts[id.index].location)
    let isOnlyCache =
      kind == .cache && world.hosts.count { $0.kind == .cache && $0.location == location } == 1
    guard kind == .clients || isOnlyCache else { return nil }
    let place = world.clients.count == 1 ? "" : world.locations[Int(location)].name + " "
    return place + (isOnlyCache ? "cache" : "client")
  }

  var leaderWord: String {
    settings.storage.engine == .raft ? "leader" : settings.replication.decider.leaderWord
  }

  /// The names of a message's two ends in a sentence.
  func speakers(of message: Message) -> (sender: String, receiver: String) {
    (speaker(NodeID(message.from)), speaker(NodeID(message.to)))
  }

  /// Up to four hosts by name, as in `n1, n2 and n3`, or else their number.
  func speakers(_ hosts: [NodeID]) -> String {
    hosts.count > 4 ? counted(hosts.count, "node") : hosts.map(speaker).listed
  }
}

extension SimDuration {
  /// The duration as people read it, such as `1.4ms` or `3.6s`.
  var rounded: String { NumberFormat.duration(nanoseconds: nanoseconds) }
}
