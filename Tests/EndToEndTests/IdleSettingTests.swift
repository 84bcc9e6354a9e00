import Testing

/// Tests the note that a setting has no effect, where the scenario's actions or layout decide it.
struct IdleSettingTests {
  @Test func plannedChange_thatHasNoEffect_getsTheNote() {
    let outcome = Program.run("run stampede --for 1s --set cache.mode=cache-aside")
    #expect(
      outcome.errors.contains("cache.coalesce has no effect here: not with cache.mode cache-aside"))
    #expect(!Program.run("run stampede --for 1s").errors.contains("no effect"))
  }

  @Test(arguments: [
    ("redis", "membership.suspect_after=5s"), ("etcd", "membership.detector=phi"),
    ("default", "workload.value_size=4096"), ("mysql", "replication.lease=5s"),
  ])
  func settingThatSuggestsAnEffect_getsANote(name: String, change: String) {
    #expect(Program.run("run \(name) --for 1s --set \(change)").errors.contains("note: "))
    #expect(Program.run("run \(name) --for 1s").errors == "")
  }

  /// The manual compares these times with Serf's, which gossips between its pings.
  @Test func swim_takesTheManualsTime_howeverFastTheGossip() {
    let outcome = Program.shell(
      """
      for seed in {1..9}; do
        "$CT" run '\(Program.cases)/swim-eight.yaml' --seed $seed --format json \\
          --set membership.gossip_interval=50ms | grep -o '"agreement_s": [0-9.]*' | cut -d' ' -f2
      done | sort -n | sed -n '1p;5p;9p' | xargs printf '%.1f '
      """)
    #expect(outcome.output == "5.9 8.0 10.6 ", "\(outcome)")
    #expect(outcome.errors.contains("membership.gossip_interval has no effect here"))
  }

  @Test(arguments: [
    ("membership.packet=8", "{a: 8}", true), ("membership.packet=8", "{a: 9}", false),
    ("cache.invalidate=own", "{a: 4}", true), ("cache.invalidate=own", "{a: 2, b: 2}", false),
    ("cache.invalidate=none", "{a: 4}", false), ("network.between=50ms", "{a: 4}", true),
    ("network.between=50ms", "{a: 2, b: 2}", false), ("storage.relay_writes=true", "{a: 4}", true),
    ("network.zone=5ms", "{a: 4}", true), ("workload.remote_share=50%", "{a: 2, b: 2}", true),
  ])
  func smallCluster_getsTheNote_ifItsRunIsTheSame(_ change: String, _ nodes: String, _ isIdle: Bool)
  {
    let outcome = Program.shell(
      """
      printf 'name: s\\nfor: 1s\\ncluster: {nodes: \(nodes)}\\n' > s.yaml
      { "$CT" run s.yaml --format json; "$CT" run s.yaml --format json --set \(change); } |
        grep -o '"state_hash": "[0-9a-f]*"' | uniq | wc -l
      """)
    #expect(outcome.output == (isIdle ? "1\n" : "2\n"), "\(outcome)")
    #expect(outcome.errors.contains("has no effect here") == isIdle, "\(outcome)")
  }
}
