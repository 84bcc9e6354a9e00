import Testing

@Suite struct LuckyRunTests {
  /// A synchronous standby has a commit on its disk before it has replayed it, so a read there can be stale
  /// (PostgreSQL's manual, on `synchronous_commit`). Raft's linearizable reads can't.
  @Test(arguments: [
    (
      "postgresql-plain --nodes 2 --write sync --read any",
      "yes, but the settings don't guarantee it."
    ),
    ("etcd --nodes 3", "yes."),
  ])
  func run_withoutAnAnomaly_saysWhetherThatIsGuaranteed(cluster: String, answer: String) {
    let outcome = Program.shell(
      "\"$CT\" new --kind \(cluster) | \"$CT\" run - --set workload.rate=5 --for 10s")
    #expect(outcome.output.contains("Linearizable: " + answer), "\(outcome)")
  }
}
