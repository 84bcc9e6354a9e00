import Testing

@testable import ClusterSim
@testable import DevTools
@testable import RandomChecks

/// No invariant is violated under random faults, and each of five planted bugs is caught. The long
/// run: `Trials raft-steps` (10^7 steps).
struct RaftTrialTests {
  @Test func trial_randomFaults_keepEveryProperty() {
    let outcome = RaftTrial.run(steps: 60_000, seed: 1)
    #expect(outcome.violation == nil)
    // The trial is not vacuous: there were leaders, entries and reads.
    #expect(outcome.elections > 300)
    #expect(outcome.committed > 1_500)
    #expect(outcome.reads > 500)
    #expect(outcome.changes > 10)
  }

  @Test func trial_sameSeed_sameHash() {
    let first = RaftTrial.run(steps: 4_000, seed: 7)
    let second = RaftTrial.run(steps: 4_000, seed: 7)
    #expect(first.stateHash == second.stateHash)
  }

  /// A snapshot that covers only part of the log must not drop the entries after it, because they
  /// may have been acknowledged. These seeds exercise that case.
  @Test func trial_snapshotWithinTheLog_keepsWhatFollows() {
    #expect(RaftTrial.run(steps: 4_000, seed: 2, bug: nil, from: 112).violation == nil)
  }

  /// Seeds and first trials that find each bug quickly; rare ones take 200 000 steps from trial
  /// 0.
  @Test func trial_plantedBug_isCaught() {
    let found: [(RaftBug, seed: UInt64, from: UInt64)] = [
      (.twoVotesATerm, 1, 80), (.commitsOldTermByCount, 3, 21), (.voteNotPersisted, 4, 10),
      (.logNotTruncated, 2, 0), (.staleLogLeads, 2, 0),
    ]
    #expect(found.map(\.0) == RaftBug.allCases)
    for (bug, seed, from) in found {
      let outcome = RaftTrial.run(steps: 40_000, seed: seed, bug: bug, from: from)
      #expect(outcome.violation != nil, "\(bug) went unseen in \(outcome.steps) steps")
      // The same trials without the bug violate nothing.
      let sound = RaftTrial.run(steps: 10_000, seed: seed, bug: nil, from: from)
      #expect(sound.violation == nil)
    }
  }
}
