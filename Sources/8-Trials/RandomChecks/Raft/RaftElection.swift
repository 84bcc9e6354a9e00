@testable import ClusterSim

/// Measures the duration of one Raft election (Ongaro's dissertation, chapter 9). It uses the real
/// state machines, the configured latencies and exact timers. Servers that are down take no part.
struct RaftElection {
  struct Conditions: Sendable {
    var servers = 5
    /// The number of servers that are up. They are the first servers of the group.
    var alive = 4
    var shortest = SimDuration.milliseconds(150)
    var longest = SimDuration.milliseconds(300)
    /// The distribution from which each message's one-way latency is sampled.
    var latency = Distribution.constant(.milliseconds(5))
    /// The time to write the term and vote to disk. A candidate does this before requesting votes,
    /// and a voter does it before replying.
    var disk = Distribution.constant(.zero)
    /// Whether the election follows a leader's crash. If true, the leader sends one last round of
    /// heartbeats and dies at a random moment before the next round. Those heartbeats arrive after
    /// the usual latency. If false, there has never been a leader, and all election timers start at
    /// once.
    var afterCrash = false
    /// Whether the servers start with logs of different lengths, each longer than the one before.
    /// If so, the servers with the shortest logs can't win the election.
    var logsDiffer = false
  }
  struct Outcome: Sendable {
    /// The time until a candidate won a majority of the votes, measured from the leader's crash or
    /// from startup. Nil if the election exceeded the time limit.
    var milliseconds: Double?
    /// The number of Raft terms that began during the election.
    var terms = 0
  }

  private var nodes: ContiguousArray<RaftNode> = []
  private let conditions: Conditions
  private var stream: RandomStream
  private var now: Int64 = 0
  /// Messages in flight, by arrival time. There are never many.
  private var inFlight: [(at: Int64, message: RaftMessage)] = []
  private var effects: [RaftEffect] = []
  private var electedAt: Int64?

  /// Runs one election. Gives up if no leader is elected within `limit`, measured in simulated
  /// time.
  static func run(
    _ conditions: Conditions, seed: UInt64, limit: SimDuration = .seconds(10)
  ) -> Outcome {
    var election = RaftElection(conditions, seed)
    let crash = election.crash()
    return election.run(from: crash, limit: limit.nanoseconds)
  }

  private init(_ conditions: Conditions, _ seed: UInt64) {
    self.conditions = conditions
    stream = RandomStream(seed: seed, purpose: StreamPurpose.raftElection.rawValue)
    var options = RaftOptions()
    options.electionMin = conditions.shortest.nanoseconds
    options.electionMax = conditions.longest.nanoseconds
    options.heartbeat = conditions.shortest.nanoseconds / 2
    let all = SlotSet(below: conditions.servers)
    for server in 0..<conditions.alive {
      var disk = RaftDisk(baseVoters: all)
      if conditions.afterCrash { disk.term = 1 }
      if conditions.logsDiffer {
        for _ in 0...server { disk.log.append(RaftEntry(term: 1, kind: .noop)) }
      }
      nodes.append(
        RaftNode(me: UInt8(server), disk: disk, options: options, now: 0, stream: &stream))
    }
  }

  /// Returns the random time at which the old leader dies, in nanoseconds. The leader sent its last
  /// heartbeats at time 0.
  private mutating func crash() -> Int64 {
    guard conditions.afterCrash else { return 0 }
    for server in nodes.indices {
      nodes[server].resetElectionTimer(conditions.latency.sample(&stream), &stream)
    }
    return Int64(stream.unit() * Double(conditions.shortest.nanoseconds / 2))
  }

  private mutating func run(from crash: Int64, limit: Int64) -> Outcome {
    while electedAt == nil, step(until: crash + limit) {}
    return Outcome(
      milliseconds: electedAt.map { Double($0 - crash) / 1e6 },
      terms: Int(nodes.map(\.term).max()!) - (conditions.afterCrash ? 1 : 0))
  }

  /// Handles the next message or timer. Returns false if none is due by the time `end`.
  private mutating func step(until end: Int64) -> Bool {
    let timer = nodes.indices.min { nodes[$0].due < nodes[$1].due }!
    if let first = inFlight.first, first.at <= nodes[timer].due {
      guard first.at <= end else { return false }
      now = first.at
      inFlight.removeFirst()
      act(Int(first.message.to)) { $0.receive(first.message, now: $1, &$2, &$3) }
      return true
    }
    guard nodes[timer].due <= end else { return false }
    now = nodes[timer].due
    act(timer) { $0.fire(now: $1, &$2, &$3) }
    return true
  }

  private mutating func act(
    _ server: Int,
    _ body: (inout RaftNode, Int64, inout RandomStream, inout [RaftEffect]) -> Void
  ) {
    body(&nodes[server], now, &stream, &effects)
    for effect in effects {
      switch effect {
      case .send(let message):
        guard Int(message.to) < conditions.alive else { continue }
        var at = now + conditions.latency.sample(&stream)
        switch message.kind {
        case .vote, .voteReply: at += conditions.disk.sample(&stream)
        case .preVote, .preVoteReply, .append, .appendReply, .snapshot, .timeoutNow: break
        }
        let slot = inFlight.firstIndex { $0.at > at } ?? inFlight.count
        inFlight.insert((at, message), at: slot)
      case .elected: if electedAt == nil { electedAt = now }
      case .apply, .restore, .readReady, .readRefused, .steppedDown, .diverged: break
      }
    }
    effects.removeAll(keepingCapacity: true)
  }
}
