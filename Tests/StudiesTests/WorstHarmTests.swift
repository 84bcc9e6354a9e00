import Testing

@testable import ClusterSim
@testable import Studies

@Suite struct WorstHarmTests {
  /// Describes a run in which all requests fail during the seconds that are marked `x`, and 30% during `3`.
  /// Those of a second marked `w` are still waiting.
  private static func text(_ seconds: String, isRising: Bool = false) -> String? {
    let slices = seconds.flatMap { mark in
      var outcomes = Outcomes()
      outcomes.reads = 100
      outcomes.failed = mark == "x" ? 100 : 10 * (mark.wholeNumberValue ?? 0)
      outcomes.stalled = mark == "w" ? 100 : 0
      outcomes.fresh = 100 - outcomes.unserved
      return repeatElement(outcomes, count: Diagnosis.slice(at: .second(1)))
    }
    return WorstHarm(
      slices, span: .seconds(20), usual: Outcomes(), recoveryTime: .seconds(1),
      among: [.failedOrWaited],
      isRising: isRising
    )?.text(isBrief: true)
  }

  @Test func harmThatEndsJustBeforeTheObservation_hasAnEnd() {
    #expect(Self.text("xxxxxxxxxxxxxxxxxx..") == "100% fail for 18s")
  }

  @Test func latePeak_isNotTheWholeHarm() {
    #expect(Self.text("3333333333333xxx3333") == "41% fail from then on")
  }

  @Test func briefPeakAtTheStart_isTheWorst() {
    #expect(
      Self.text("5" + String(repeating: "2", count: 39))
        == "50% fail for 1.0s, and 20% still fail at the end")
  }

  @Test func requestsThatWaitBeforeTheyFail_saySo() {
    #expect(Self.text("xxxxxxxxxxxxxxxwwwww") == "100% fail from then on, after a wait")
    #expect(Self.text("xxxxxxxxxxxxxxxxxxxx") == "100% fail from then on")
  }

  @Test func pauseLikeAnEarlierOne_isNoEnd() {
    #expect(Self.text("xxxxxxxx..xxxxxxxx..") == "80% fail from then on")
  }

  @Test func verdict_hasOnlyTheWorstAndTheEnd() {
    #expect(Self.text("xxxxx33333..........") == "100% fail for 5.0s (fewer at other times)")
    #expect(Self.text("66666666xxxxxxxxxxxx") == "100% fail from 8.0s on (fewer at other times)")
    #expect(Self.text("xx..........xxxxxxxx") == "100% fail from 12s on")
    #expect(Self.text("xxxxx666333333333333") == "85% fail for 8.0s, and 30% still fail at the end")
    #expect(
      Self.text("xxxxx.........111111") == "100% fail for 5.0s, and 10% still fail at the end")
  }

  /// The share of all requests only falls from 100% to 90%.
  @Test func fewReadsThatRecover_areNotSaidToStayDown() {
    let slices = (0..<160).map { slice in
      var outcomes = Outcomes()
      outcomes.failedWrites = 90
      outcomes.reads = slice < 80 ? 0 : 10
      outcomes.fresh = outcomes.reads
      outcomes.failed = 100 - outcomes.reads
      return outcomes
    }
    let harm = WorstHarm(
      slices, span: .seconds(20), usual: Outcomes(), recoveryTime: nil, among: [.failedOrWaited])
    #expect(
      harm?.text(isBrief: true) == "100% fail for 10s, and 100% of writes still fail at the end")
  }

  /// All writes fail for 12s, and half of the reads for the first 6s of those.
  @Test func period_isThatOfTheShareWhichIsNamedFirst() throws {
    let second = Diagnosis.slice(at: .second(1))
    let slices = (0..<20 * second).map { slice in
      var outcomes = Outcomes()
      outcomes.failedWrites = slice < 12 * second ? 20 : 0
      outcomes.reads = slice < 6 * second ? 40 : 80
      outcomes.failed = outcomes.failedWrites + 80 - outcomes.reads
      outcomes.fresh = 100 - outcomes.failed
      return outcomes
    }
    let harm = try #require(
      WorstHarm(
        slices, span: .seconds(20), usual: Outcomes(), recoveryTime: .seconds(12),
        among: [.failedOrWaited]))
    #expect(harm.text(isBrief: true).hasPrefix("100% of writes") && harm.until == .seconds(12))
  }

  @Test func shareThatWillRise_isOnlyOfTheObservedTime() {
    #expect(Self.text("33333333333333333333", isRising: true) == "30% fail for at least 20s")
    #expect(Self.text("xxxxxxxxxxxxxxxxxxxx", isRising: true) == "100% fail from then on")
  }

  /// The failure takes 5 failures a slice from the 950 reads, and gives them to the 50 writes.
  @Test func writesThatFail_showAlthoughTheShareOfAllRequestsStays() {
    func outcomes(failedReads: Int, failedWrites: Int) -> Outcomes {
      var outcomes = Outcomes()
      outcomes.reads = 950 - failedReads
      outcomes.failed = failedReads + failedWrites
      outcomes.failedWrites = failedWrites
      outcomes.fresh = 1000 - outcomes.failed
      return outcomes
    }
    let count = Diagnosis.slice(at: .second(20))
    let usual = repeatElement(outcomes(failedReads: 95, failedWrites: 0), count: count)
    let harm = WorstHarm(
      Array(repeating: outcomes(failedReads: 90, failedWrites: 5), count: count),
      span: .seconds(20),
      usual: usual.reduce(Outcomes(), +), recoveryTime: .seconds(1), among: [.failedOrWaited])
    #expect(harm?.text(isBrief: true) == "10% of writes fail from then on")
  }
}
