import Testing

@testable import ClusterSim
@testable import Studies

/// Which what-if runs stand beside the real one, on tables that are written by hand.
@Suite struct QuotedRunTests {
  /// Returns the quoted runs as the names of their omitted kills, or `all` for the run without any fault.
  ///
  /// - Parameter failed: How many of the requests fail in the real run, and in the others.
  private func quoted(
    real: Int, _ failed: KeyValuePairs<String, Int>, of total: Int = 1000, active: [String] = []
  ) -> [String] {
    func run(_ variant: WhatIfs.Variant, _ failed: Int) -> WhatIfs.Run {
      var outcomes = Outcomes()
      (outcomes.failed, outcomes.fresh) = (failed, total - failed)
      return WhatIfs.Run(variant: variant, outcomes: outcomes)
    }
    let others = failed.map { name, count in
      let subject = WhatIfs.Subject(
        actions: [.kill(host: name)], at: .zero, isActiveFault: active.contains(name))
      return run(name == "all" ? .noFault : .without(subject), count)
    }
    let runs = [run(.real, real)] + others
    return WhatIfs.quoted(runs, for: [Harm(.failed, of: nil, in: runs[0].outcomes)]).map {
      if case .without(let subject) = $0.variant { subject.actions[0].host! } else { "all" }
    }
  }

  @Test func jointFaults_areBothQuoted_theBetterFirst() {
    #expect(quoted(real: 1000, ["n1": 200, "n2": 990, "n3": 0, "all": 0]) == ["n3", "n1"])
  }

  @Test func faultsThatEachSuffice_giveTheBestRun_andTheOneWithoutAny() {
    #expect(quoted(real: 1000, ["n1": 1000, "n2": 900, "all": 0]) == ["n2", "all"])
  }

  @Test func harmWithoutAnyFault_isQuoted_evenBesideARunThatHelps() {
    #expect(quoted(real: 500, ["n1": 495, "n2": 510, "all": 490]) == ["all"])
    #expect(quoted(real: 500, ["n1": 100, "n2": 510, "all": 490]) == ["n1", "all"])
  }

  @Test func endedFault_isNotQuoted_whileAnotherIsActive() {
    #expect(quoted(real: 1000, ["n1": 0, "n2": 100, "all": 0], active: ["n2"]) == ["n2"])
    #expect(quoted(real: 1000, ["n1": 0, "n2": 990, "all": 0], active: ["n2"]) == ["n2", "all"])
  }

  @Test func half_helps_andALittleMoreDoesNot() {
    #expect(quoted(real: 500, ["n1": 250, "n2": 251, "all": 0]) == ["n1"])
  }

  @Test func tooFewRequests_showNoRunThatHelps() {
    #expect(quoted(real: 3, ["n1": 0, "n2": 1, "all": 0], of: 10) == ["all"])
  }

  /// The stale reads are the larger harm, but the run without n1 spares more requests in all.
  @Test func twoHarms_areRankedTogether_andARunThatDoesNotHelpIsLeftOut() {
    func run(_ variant: WhatIfs.Variant, failed: Int, stale: Int) -> WhatIfs.Run {
      var outcomes = Outcomes()
      (outcomes.failed, outcomes.stale, outcomes.fresh) = (failed, stale, 1000 - failed - stale)
      return WhatIfs.Run(variant: variant, outcomes: outcomes)
    }
    let without = ["n1", "n2", "n3"].map {
      WhatIfs.Variant.without(.init(actions: [.kill(host: $0)], at: .zero, isActiveFault: true))
    }
    let runs = [
      run(.real, failed: 300, stale: 400), run(without[2], failed: 300, stale: 400),
      run(without[1], failed: 300, stale: 150), run(without[0], failed: 0, stale: 350),
    ]
    let harms = [Harm.Kind.failed, .stale].map { Harm($0, of: nil, in: runs[0].outcomes) }
    #expect(WhatIfs.quoted(runs, for: harms).map(\.variant) == [without[0], without[1]])
  }
}
