import Testing

@testable import ClusterSim
@testable import Studies

@Suite struct WorstHarmTests {
  /// Describes a run in which all requests fail during the seconds that are marked `x`.
  private static func text(_ seconds: String) -> String? {
    let slices = seconds.flatMap { mark in
      var outcomes = Outcomes()
      outcomes.reads = 100
      if mark == "x" { outcomes.failed = 100 } else { outcomes.fresh = 100 }
      return repeatElement(outcomes, count: Diagnosis.slice(at: .second(1)))
    }
    return WorstHarm(
      slices, span: .seconds(20), usual: Outcomes(), isDisrupted: true, among: [.failedOrWaited]
    )?.text
  }

  @Test func harmThatEndsJustBeforeTheObservation_hasAnEnd() {
    #expect(Self.text("xxxxxxxxxxxxxxxxxx..") == "100% fail for 18s")
  }

  @Test func pauseLikeAnEarlierOne_isNoEnd() {
    #expect(Self.text("xxxxxxxx..xxxxxxxx..") == "80% fail from then on")
  }
}
