/// A dashboard panel that a lesson keeps on screen even if the terminal is small.
public enum Instrument: String, CaseIterable, Sendable {
  case ring, gossip, quorum, cache, messages
  /// The clients, the nodes and the links between them.
  case cluster
}

/// The kind of example from the learner's run that the message view shows beside a conclusion.
public enum DiagramEnding: String, CaseIterable, Sendable {
  case failure
  case staleRead = "stale-read"
  /// A stale read that returned its own session's write.
  case ownWrite = "own-write"
  /// The requests that make a key's history not linearizable.
  case violation
  case lostWrite = "lost-write"
  case gossip, election
}
