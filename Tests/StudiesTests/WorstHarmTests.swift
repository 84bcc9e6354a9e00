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
      slices, span: .seconds(20), usual: Outcomes(), isDisrupted: true, among: [.failedOrWaited],
      isRising: isRising
    )?.text
  }

  @Test func harmThatEndsJustBeforeTheObservation_hasAnEnd() {
    #expect(Self.text("xxxxxxxxxxxxxxxxxx..") == "100% fail for 18s")
  }

  @Test func latePeak_isNotTheWholeHarm() {
    #expect(Self.text("3333333333333xxx3333") == "41% fail from then on")
  }

  @Test func requestsThatWaitBeforeTheyFail_saySo() {
    #expect(Self.text("xxxxxxxxxxxxxxxwwwww") == "100% fail from then on, after a wait")
    #expect(Self.text("xxxxxxxxxxxxxxxxxxxx") == "100% fail from then on")
  }

  @Test func pauseLikeAnEarlierOne_isNoEnd() {
    #expect(Self.text("xxxxxxxx..xxxxxxxx..") == "80% fail from then on")
  }

  @Test func shareThatWillRise_isOnlyOfTheObservedTime() {
    #expect(Self.text("33333333333333333333", isRising: true) == "30% fail for at least 20s")
    #expect(Self.text("xxxxxxxxxxxxxxxxxxxx", isRising: true) == "100% fail from then on")
  }
}
