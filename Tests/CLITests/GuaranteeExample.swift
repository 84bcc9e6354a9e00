@testable import ClusterSim

/// A cluster of the manual's tables of guarantees. What it keeps and loses comes from `Promises`.
struct GuaranteeExample {
  private let engine: Settings.Engine?
  private let assignments: [String]
  /// What happens besides, in the manual's words.
  private let event: String?
  private var record = PromiseRecord()

  /// - Parameter engine: Nil if the engine makes no difference.
  private init(
    _ engine: Settings.Engine?, _ assignments: String..., event: String? = nil,
    incident: PromiseRecord.Incident? = nil, change: (inout ClusterConfiguration) -> Void = { _ in }
  ) {
    (self.engine, self.assignments, self.event) = (engine, assignments, event)
    var settings = Settings()
    settings.storage.engine = engine ?? .raft
    for pair in assignments.map({ $0.split(separator: "=").map(String.init) }) {
      try! settings.set(pair[0], to: pair[1])
    }
    let nodes = (1...5).map { ClusterConfiguration.Node(name: "n\($0)", location: "here") }
    var configuration = ClusterConfiguration(
      name: "example", locations: [.init(name: "here")], nodes: nodes, settings: settings)
    record.note(ReplicationTerms(configuration))
    change(&configuration)
    record.note(ReplicationTerms(configuration))
    if let incident { record.incidents = [incident] }
  }

  private var text: String {
    let settings = (engine.map { [$0.rawValue] } ?? []) + assignments.map { "`\($0)`" }
    return [settings.joined(separator: " "), event ?? ""].filter { !$0.isEmpty }
      .joined(separator: ", and ")
  }

  /// For each engine and its main settings: what is guaranteed, and the first reason that no earlier
  /// row has given for what isn't.
  static let engineRows: [[String]] = {
    let examples = [
      Self(.leaderless, "storage.read_write_back=true"), Self(.leaderless),
      Self(.leaderless, "storage.r=1"), Self(.leaderless, "storage.r=3", "storage.w=1"),
      Self(.leaderless, "storage.quorum=sloppy"), Self(.primaryReplica),
      Self(.primaryReplica, "replication.mode=majority"),
      Self(.primaryReplica, "replication.mode=sync", "replication.reads=any"),
      Self(.primaryReplica, "replication.mode=sync", "replication.fencing=false"),
      Self(.multiPrimary), Self(.multiPrimary, "storage.versions=vector"), Self(.raft),
    ]
    var named: Set<Hazard> = []
    return examples.map { example in
      let promises = example.record.promises.database
      let hazard = Guarantee.allCases.compactMap { promises[$0].hazards.first }.first {
        named.insert($0).inserted
      }
      let kept = promises.kept.map(\.rawValue).joined(separator: ", ")
      return [example.text, kept.isEmpty ? "none" : kept, hazard?.reason ?? ""]
    }
  }()

  /// For each other hazard: a cluster that has it, and the guarantees that it costs.
  static let hazardRows: [[String]] = hazards.map { hazard, example in
    let promises = example.record.promises.clients
    let lost = Guarantee.allCases.filter { promises[$0].hazards.contains(hazard) }
    let words = lost == Guarantee.allCases ? ["all three"] : lost.map(\.rawValue)
    return [example.text, words.joined(separator: ", "), hazard.reason]
  }

  private static let hazards: [(Hazard, Self)] = [
    (.cache, Self(nil, "cache.enabled=true")),
    (.writeBackCache, Self(nil, "cache.mode=write-back")),
    (.writeQueue, Self(nil, "path.queue.writes=true")),
    (.crash, Self(nil, "storage.fsync=false", event: "`kill`", incident: .unsyncedCrash)),
    (
      .powerFailure,
      Self(
        nil, "storage.fsync=false", "storage.page_cache=true", event: "`outage`",
        incident: .powerFailure)
    ),
    (.wipedDisk, Self(nil, event: "`wipe`", incident: .wipe)),
    (
      .retriedWrite,
      Self(.leaderless, "client.retries=1", event: "a retried write", incident: .repeatedWrite)
    ),
    (.partialQuorum, Self(.leaderless, "storage.partial_quorum=true")),
    (.skewedClock, Self(.leaderless, event: "`skew`", incident: .nodeSkew)),
    (
      .droppedHints,
      Self(
        .leaderless, "storage.quorum=sloppy", event: "an outage beyond `storage.hint_window`",
        incident: .droppedHint)
    ),
    (.siblings, Self(.leaderless, "storage.versions=vector")),
    (
      .truncatedVector,
      Self(
        .leaderless, "storage.versions=vector", event: "more entries than `storage.vector_limit`",
        incident: .truncatedVector)
    ),
    (
      .changedSetting,
      Self(.primaryReplica, event: "a change of `replication.mode`") {
        $0.settings.replication.mode = .majority
      }
    ),
    (.forcedPromotion, Self(.primaryReplica, event: "`promote`", incident: .forcedPromotion)),
    (
      .unacknowledgedVoter,
      Self(.primaryReplica, "replication.mode=sync", event: "a member with `acknowledges: false`") {
        for index in $0.nodes.indices.dropFirst() {
          $0.nodes[index].properties.acknowledges = false
        }
      }
    ),
    (
      .highWatermark,
      Self(.primaryReplica, "replication.decider=controllers", "replication.high_watermark=true")
    ),
    (
      .uncleanElection,
      Self(.primaryReplica, "replication.decider=controllers", "replication.unclean_election=true")
    ),
    (
      .lateFencing,
      Self(
        .primaryReplica, "replication.decider=lease-store", "replication.lease=1s",
        "replication.step_down=30s")
    ),
    (.localReads, Self(.raft, "raft.reads=local")), (.replicaReads, Self(.raft, "raft.reads=any")),
    (
      .driftingClock,
      Self(.raft, "raft.reads=lease", event: "`skew` with a drift", incident: .clockDrift)
    ),
  ]
}
