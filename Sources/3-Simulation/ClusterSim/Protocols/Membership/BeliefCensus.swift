/// A change in whether one node believes that another is alive, suspect or dead.
struct BeliefChange {
  let subject: NodeID
  let from: Belief
  let to: Belief
}

/// Counts how many running members consider each host suspect or dead. The counts are updated
/// incrementally as beliefs change, because a recount would have to visit every member.
struct BeliefCensus {
  private var suspects: ContiguousArray<Int32> = []
  private var deaths: ContiguousArray<Int32> = []
  /// The number of running members that have a membership table.
  private(set) var observers = 0

  private var memberNanoseconds: Int64 = 0
  private var countedTo: Int64 = 0

  /// The total uptime of all members until `now`, in nanoseconds.
  func memberTime(now: Int64) -> Int64 {
    memberNanoseconds + Int64(observers) * (now - countedTo)
  }

  func suspecting(_ node: NodeID) -> Int {
    node.index < suspects.count ? Int(suspects[node.index]) : 0
  }

  func believingDead(_ node: NodeID) -> Int {
    node.index < deaths.count ? Int(deaths[node.index]) : 0
  }

  /// Updates the counts when a running member changes its belief about a host, such as from alive
  /// to suspect.
  mutating func note(_ change: BeliefChange) {
    count(change.subject, change.from, -1)
    count(change.subject, change.to, 1)
  }

  /// Adds a member's beliefs about other hosts to the counts. Called when that member starts or
  /// resumes.
  mutating func enter(_ table: MembershipTable, now: Int64) {
    memberNanoseconds = memberTime(now: now)
    countedTo = now
    observers += 1
    add(table, 1)
  }

  /// Subtracts a member's beliefs about other hosts from the counts. Called when the member stops.
  mutating func leave(_ table: MembershipTable, now: Int64) {
    memberNanoseconds = memberTime(now: now)
    countedTo = now
    observers -= 1
    add(table, -1)
  }

  private mutating func add(_ table: MembershipTable, _ amount: Int32) {
    for index in 0..<table.peerCount {
      let peer = table.peer(at: index)
      count(peer, table.belief(peer), amount)
    }
  }

  private mutating func count(_ node: NodeID, _ belief: Belief, _ amount: Int32) {
    switch belief {
    case .alive, .left: return
    case .suspect, .dead: break
    }
    while suspects.count <= node.index {
      suspects.append(0)
      deaths.append(0)
    }
    if belief == .suspect {
      suspects[node.index] += amount
    } else {
      deaths[node.index] += amount
    }
  }
}
