import ClusterSim
import Formatting

extension LostWrite.Cause {
  /// What happened to the writes with this cause. It holds on every cluster.
  public var summary: String {
    switch self {
    case .clocks: "Earlier writes with later timestamps replaced acknowledged ones."
    case .wiped: "A wiped disk held writes that no replica in use has."
    case .unsynced: "The lost writes were acknowledged before they were synced to disk."
    case .hints: "The lost writes existed only as hints, which were dropped."
    case .message: "No disk kept the lost writes, and their messages never arrived."
    case .cache: "The write-back cache died before it had flushed the lost writes."
    case .failover: "The old primary acknowledged writes that never reached the new one."
    case .splitBrain: "Split brain: a deposed primary went on acknowledging writes."
    case .conflict: "Conflicts: of two writes unaware of each other, last-write-wins kept one."
    case .queue: "The message queue dropped writes after acknowledging them."
    case .repeated: "A late attempt of an older write replaced a newer one."
    }
  }

  /// Like `summary`, with this database's word for a primary.
  public func summary(_ settings: Settings) -> String {
    summary.replacing("primary", with: settings.leaderWord)
  }

  /// Says whom a conflict harms.
  public static let conflictCaveat = "That harms only a client that builds on what it read."
}

extension LostWrites {
  /// The counts with panel 1's words, as in `3 acknowledged writes lost, 12 overwritten`.
  public var text: String {
    let noun = "acknowledged write"
    guard concurrent > 0 else { return counted(count, noun) + " lost" }
    return harmful == 0
      ? counted(count, noun) + " overwritten"
      : "\(counted(harmful, noun)) lost, \(NumberFormat.count(concurrent)) overwritten"
  }
}

extension Simulation {
  /// Says why a count of losses may still rise.
  public var unsettledLossText: String {
    guard !hasWritesInDoubt else {
      return "The count hasn't settled: some writes are on no disk, only in messages."
    }
    return
      "The count hasn't settled: \(lostWrites.count > 0 ? "more" : "some") will lose a conflict when "
      + (hintsWaiting > 0
        ? "\(counted(hintsWaiting, "hint has", "hints have")) been delivered."
        : "the replicas converge.")
  }

  /// What tiers such as the bank have lost. The database's own total comes first in `lostWork`.
  public var workLostInTiers: ArraySlice<LostWork> {
    lostWork.dropFirst(lostWrites.count > 0 ? 1 : 0)
  }

  /// Says where the stranded writes are. Nil if there are none.
  public var strandedWritesText: String? {
    let stranded = lostWrites.stranded
    guard !stranded.isEmpty else { return nil }
    let holders = storageNodes.filter { node in stranded.contains { $0.strandedOn == node } }
    let place =
      holders.count > 2
      ? "\(holders.count) nodes" : holders.map { host($0).name }.joined(separator: " and ")
    let lost = counted(lostWrites.count, "lost write")
    let subject =
      stranded.count < lostWrites.count ? "\(NumberFormat.count(stranded.count)) of \(lost)" : lost
    let clause = "\(subject) \(plural(stranded.count, "is", "are")) stranded on \(place)"
    let replication = settings.replication
    guard replication.rejoinsDiverged || replication.decider != .leaseStore else {
      return "\(clause), which must be wiped to rejoin."
    }
    // A holder can still become the primary again, and its writes then no longer count as lost.
    let resync = "if " + plural(holders.count, "it resyncs", "they resync")
    return "\(clause), to be discarded \(resync)."
  }
}

extension Simulation {
  /// Explains the latest loss of an item, in a long and a short wording. Empty if there was none.
  public var lostItemText: [String] {
    guard items.lost > 0, let item = items.latest.last else { return [] }
    let summary =
      switch item.cause {
      case .overlap: "Two appends overlapped, and the second write replaced the first."
      case .staleRead: "An append built on a read that lacked an acknowledged item."
      case .plainWrite: "A plain write replaced the items."
      case .destroyed: "The writes that held those items were lost."
      }
    return [item.explanation, summary]
  }
}
