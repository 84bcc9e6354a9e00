import Testing

/// Clusters with very few requests, keys or positions.
struct SmallClusterTests {
  @Test func releasedRequest_waitsFromItsRelease() {
    let file = "'\(Program.cases)/released-never-waits.yaml'"
    #expect(Program.run("run \(file)").output.contains("still waiting"))
    #expect(!Program.run("run \(file) --for 3900ms").output.contains("still waiting"))
  }

  @Test func ring_withFewerPositionsThanNodes_warns_andSharesCountPositions() {
    let outcome = Program.run("run '\(Program.cases)/ring-too-small.yaml' --for 3s --format json")
    #expect(outcome.errors.contains("ring.size is 4, but there are 8 nodes"), "\(outcome.errors)")
    let positions = outcome.output.matches(of: /"ring_share": ([0-9.]+)/).map { Double($0.1)! * 4 }
    #expect(positions.count == 8 && positions.reduce(0, +) == 4, "\(positions)")
    #expect(positions.allSatisfy { $0 == $0.rounded() }, "\(positions)")
  }

  @Test func improve_withOneKeyAndATruncatedVector_findsTheSaving() {
    let outcome = Program.run("improve '\(Program.cases)/slow-improve.yaml' --at 2s")
    #expect(outcome.code == 0 && outcome.output.contains("resize database small"), "\(outcome)")
  }
}
