import CellUI
import ClusterSim
import Formatting

/// Puts a cluster's `Promises` into words. It decides nothing by itself.
enum PromiseText {
  /// The effective sizes, such as `N=3 R=2 W=2`. A level that has no one size is given by its name.
  static func sizes(_ promises: Promises, _ settings: Settings) -> String {
    let storage = settings.storage
    guard storage.engine == .leaderless else { return "N=\(promises.n) \(storage.engine.rawValue)" }
    func size(_ size: Int?, _ level: Settings.Level) -> String {
      size.map(String.init) ?? level.rawValue.uppercased()
    }
    return "N=\(promises.n) R=\(size(promises.r, storage.readLevel)) "
      + "W=\(size(promises.w, storage.writeLevel))"
  }

  /// One line on whether reads see the latest write, in the longest wording that fits.
  ///
  /// - Parameter unnamed: The hazards that the line must not name.
  static func reads(_ promises: Promises, _ settings: Settings, width: Int, unnamed: [Hazard])
    -> Phrase
  {
    let (role, texts) =
      settings.storage.engine == .leaderless
      ? quorums(promises, settings, unnamed) : groups(promises, unnamed)
    return .longest(texts.map { Phrase($0, Style(role)) }, within: width)
  }

  private static func quorums(_ promises: Promises, _ settings: Settings, _ unnamed: [Hazard]) -> (
    Role, [String]
  ) {
    let hazards = promises.database.freshReads.hazards.filter { !unnamed.contains($0) }
    if hazards.contains(.skewedClock) { return (.stale, labels(.skewedClock)) }
    let replicas = replicas(promises, settings)
    guard promises.isQuorumPossible else {
      let excess = "\(promises.r ?? 0 > promises.n ? "R" : "W") > \(replicas)"
      return (.failed, ["\(excess): no quorum is possible", "\(excess): impossible"])
    }
    let sum = promises.r.flatMap { r in promises.w.map { r + $0 } }
    guard promises.quorumsOverlap else {
      guard let sum else { return (.stale, labels(.disjointQuorums)) }
      let rule = "R+W \(sum == promises.n ? "=" : "<") \(replicas)"
      return (.stale, ["\(rule): reads can miss the latest write", "\(rule): may be stale"])
    }
    if let hazard = [Hazard.sloppyQuorum, .partialQuorum].first(where: hazards.contains) {
      return (.stale, labels(hazard))
    }
    guard sum ?? 0 > promises.n else {
      return (.soft, ["read and write quorums overlap", "quorums overlap"])
    }
    let rule = "R+W > \(replicas)"
    return (.soft, ["\(rule): read and write quorums overlap", "\(rule): they overlap"])
  }

  /// What R+W is compared with. A cluster with fewer than N nodes has fewer than N replicas of each key.
  static func replicas(_ promises: Promises, _ settings: Settings) -> String {
    promises.n == settings.storage.n ? "N" : counted(promises.n, "replica")
  }

  private static func groups(_ promises: Promises, _ unnamed: [Hazard]) -> (Role, [String]) {
    let (reads, writes) = (promises.database.freshReads, promises.database.durability)
    // Where the product's reads are not modeled, only what its writes risk can be said.
    let hazards = (reads.unmodeled == nil ? reads : writes).hazards.filter { !unnamed.contains($0) }
    if hazards.first == .failover, hazards.contains(.powerFailure) {
      return (.stale, ["failover or power loss can lose writes", "may lose writes"])
    }
    if let hazard = hazards.first { return (.stale, labels(hazard)) }
    guard reads.unmodeled == nil else {
      return (.soft, ["a failover keeps acknowledged writes", "failover loses nothing"])
    }
    guard let front = promises.clients.freshReads.hazards.first(where: \.isInFrontOfDatabase) else {
      return (.soft, ["reads see the latest write", "no stale reads"])
    }
    let tier = front == .writeQueue ? "queue" : "cache"
    return (.soft, ["the database is fresh; a \(tier) may lag", "\(tier): may be stale"])
  }

  /// What a hazard can do, in at most 40 and at most 22 columns.
  static func labels(_ hazard: Hazard) -> [String] {
    switch hazard {
    case .writeQueue: ["the queue can lose acknowledged writes", "queue may lose writes"]
    case .writeBackCache: ["a cache crash loses unflushed writes", "cache may lose writes"]
    case .cache: ["a cache can return a stale value", "cache may be stale"]
    case .disjointQuorums, .multiPrimary, .replicaReads, .highWatermark, .changedSetting:
      ["reads can miss the latest write", "reads can be stale"]
    case .partialQuorum: ["without a quorum, reads can be stale", "reads can be stale"]
    case .sloppyQuorum: ["sloppy quorum: reads can still be stale", "sloppy: may be stale"]
    case .conflicts: ["concurrent writes overwrite each other", "conflicts lose writes"]
    case .skewedClock: ["clock skew can cause lost writes", "clock skew: data loss"]
    case .wipedDisk: ["a wiped disk can lose writes", "a wipe may lose data"]
    case .failover: ["a failover can lose acknowledged writes", "failover may lose data"]
    case .unacknowledgedVoter: ["writes don't wait for every voter", "failover may lose data"]
    case .uncleanElection: ["an unclean election can lose writes", "failover may lose data"]
    case .forcedPromotion: ["a forced promotion can lose writes", "failover may lose data"]
    case .splitBrain: ["no fencing: a deposed primary serves on", "risk of split brain"]
    case .lateFencing: ["a deposed primary steps down too late", "risk of split brain"]
    case .localReads: ["a deposed leader can serve stale reads", "reads can be stale"]
    case .driftingClock: ["clock drift can make reads stale", "drift: may be stale"]
    case .crash: ["a crash can lose unsynced writes", "a crash may lose data"]
    case .powerFailure: ["a power failure can lose unsynced writes", "can lose unsynced data"]
    case .droppedHints: ["writes can expire with their hints", "hints may expire"]
    case .retriedWrite: ["a retry can overwrite a later write", "retries may overwrite"]
    case .truncatedVector: ["replaced values can return as siblings", "old values may return"]
    case .siblings: ["reads can return siblings", "reads return siblings"]
    case .noWriteBack: ["a later read can return an older value", "not linearizable"]
    }
  }
}
