/// The heartbeats between the database's nodes and the hosts that vote on failovers.
///
/// A node and a voter are in contact while the node's heartbeats get acknowledged, so packet loss,
/// delay, pauses and partitions in either direction all break the contact. Heartbeats are datagrams,
/// because real ones have a connection of their own and never wait behind replication traffic.
struct VoterHeartbeats {
  private struct Link: Hashable {
    let node: NodeID
    let voter: NodeID
  }

  /// For each link, the voters' first poll after the latest acknowledgment arrived.
  private var acknowledged: [Link: Instant] = [:]
  private var nextPoll = Instant.zero

  /// Sends a heartbeat from each running node to each of its voters.
  mutating func send(to votersOfNode: [NodeSet], _ world: inout World) {
    nextPoll = world.now + Metrics.samplePeriod
    for (index, voters) in votersOfNode.enumerated() where world.hosts[index].state == .up {
      for voter in voters {
        world.send(
          Message(
            kind: .voterHeartbeat, from: UInt16(index), to: voter.rawValue
          ) { $0.heartbeatSentAt = world.now })
      }
    }
  }

  /// Handles a heartbeat at a voter, or an acknowledgment at a node. An acknowledgment that took a
  /// whole lease to arrive renews nothing.
  mutating func receive(_ message: Message, _ world: inout World) {
    if message.kind == .voterHeartbeat {
      world.send(
        Message(kind: .voterAck, from: message.to, to: message.from) {
          $0.heartbeatSentAt = message.heartbeatSentAt
        })
    } else if world.now - message.heartbeatSentAt < world.settings.replication.lease {
      acknowledged[Link(node: NodeID(message.to), voter: NodeID(message.from))] = nextPoll
    }
  }

  /// The latest time at which the node had been in contact with a majority of `voters`.
  func lastContact(of node: NodeID, withMajorityOf voters: [NodeID]) -> Instant {
    let times = voters.map { acknowledged[Link(node: node, voter: $0)] ?? .zero }
    return times.isEmpty ? .zero : times.sorted(by: >)[times.count / 2]
  }
}
