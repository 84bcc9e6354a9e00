import Testing

/// Questions that people ask, with answers that a paper, a product's source or arithmetic gives.
struct DefaultAnswerTests {
  private static func output(_ scenario: String, _ commands: String) -> String {
    let outcome = Program.shell("cat > s.yaml <<END\n\(scenario)\nEND\n\(commands)")
    return outcome.output + outcome.errors
  }

  private static func numbers(_ key: String, in json: String) -> [Double] {
    json.split(separator: "\"\(key)\": ").dropFirst().compactMap {
      Double($0.prefix { $0.isNumber || $0 == "." })
    }
  }

  /// Section 6 of the Raft paper, and section 9.6 of Ongaro's dissertation.
  @Test(arguments: [("9s", false, false), ("14s", false, true), ("14s", true, false)])
  func deafNode_deposesTheLeader_onlyAtTheHeal_andWithoutPreVote(
    length: String, hasPreVote: Bool, isDeposed: Bool
  ) {
    let output = Self.output(
      """
      cluster: {nodes: {east: 3, west: 2}}
      storage: {engine: raft, n: 5, shards: 1}
      raft: {pre_vote: \(hasPreVote), start_with_leader: true}
      workload: {rate: 50}
      actions: [{at: 5s, partition: one-way, for: 5s}]
      """, "\"$CT\" run s.yaml --for \(length) --format json")
    #expect(Self.numbers("elections", in: output).first.map { $0 > 1 } == isDeposed, "\(output)")
  }

  /// Six workers of 10ms serve 600 replica reads a second, and each read asks three replicas.
  @Test func coldCache_addsNoCapacity_thatTheSystemCannotReach() throws {
    let output = Self.output(
      """
      cluster: {nodes: {dc: 3}}
      host: {read_service: constant 10ms, workers: 2}
      workload: {rate: 300, read_share: 100%, keys: 20000, distribution: uniform}
      cache: {capacity: 20000, ttl: 1h}
      """, "\"$CT\" improve s.yaml --format json")
    #expect((150..<300).contains(try #require(Self.numbers("capacity", in: output).first)))
  }

  @Test func staleReads_untilTheHintsArrive_areInTheVerdict() {
    let output = Self.output(
      "",
      """
      "$CT" new --kind cassandra --nodes 5 --replicas 3 --read one --write two > c.yaml
      "$CT" risks c.yaml --fail 'kill n2, wait 30s, restart n2' | head -1
      """)
    #expect(output.contains("of reads are stale from 3"), "\(output)")
  }

  @Test func shareOfOneNode_namesTheInventedTokens() {
    let output = Self.output(
      "",
      """
      "$CT" new --kind cassandra --nodes 3 --replicas 1 > c.yaml
      "$CT" risks c.yaml --fail 'kill n1' --set workload.rate=100 | head -1
      """)
    #expect(output.contains("with invented tokens"), "\(output)")
  }

  @Test func waitForAFixedStandby_getsNoFix_underQuorumCommit() {
    let output = Self.output(
      """
      + Cluster: demo (7000000000000000001) --+-----------+----+
      | Member | Host      | Role           | State     | TL |
      +--------+-----------+----------------+-----------+----+
      | pg1    | 192.0.2.6 | Leader         | running   | 11 |
      | pg2    | 192.0.2.7 | Quorum Standby | streaming | 11 |
      | pg3    | 192.0.2.8 | Quorum Standby | streaming | 11 |
      +--------+-----------+----------------+-----------+----+
      """, "\"$CT\" new < s.yaml > c.yaml; \"$CT\" risks c.yaml --fail 'kill pg2'")
    #expect(output.contains("No fix is tried") && !output.contains("Fix:"), "\(output)")
  }

  @Test func tableOfDesigns_namesEachHarm_andTheHealthyStaleness() {
    let output = Self.output(
      "",
      """
      for level in local_quorum each_quorum; do
        "$CT" new --kind cassandra --nodes a=3,b=3 --replicas a=3,b=3 --between 150ms \\
          --read local_quorum --write $level > $level.yaml
      done
      "$CT" risks local_quorum.yaml each_quorum.yaml --fail 'partition data-center b' --format md
      """)
    for row in [
      /Healthy cluster \| stale [\d.]+% *\| ok/, /stale [\d.]+% → \d+%.*\| 100% of writes/,
    ] {
      #expect(output.contains(row), "\(output)")
    }
    #expect(output.contains("workload.home_share"))
  }

  @Test func lateSet_replacesANewerValue_underCacheAside() {
    let output = Self.output(
      """
      nodes: 1
      storage: {n: 1, r: 1, w: 1}
      cache: {mode: cache-aside, ttl: 1h}
      workload: {rate: 0}
      actions:
        - {at: 1s, write: k as writer}
        - {at: 2s, read: k as alice holding c-here}
        - {at: 3s, write: k as writer}
        - {at: 4s, read: k as bob}
        - {at: 5s, release: true}
        - {at: 6s, read: k as carol}
      """, "\"$CT\" run s.yaml --for 8s")
    #expect(output.contains("1 of 3 reads"), "\(output)")
  }

  /// At 500 reads a second, about 400 arrive during a refill of 800ms.
  @Test func stampede_namesTheWorkers_andCompareCountsTheDatabasesReads() {
    let output = Self.output(
      """
      for: 5s
      cluster: {nodes: {dc: 3}}
      host: {read_service: constant 800ms, workers: 2000, coordinators: 5000}
      storage: {timeout: 5s}
      client: {timeout: 5s}
      workload: {rate: 500, read_share: 100%, keys: 1}
      cache: {ttl: 10s}
      """, "\"$CT\" compare s.yaml --vary cache.coalesce=false,true")
    #expect(
      output.contains(/database reads +256 +1\n/) && output.contains("(cache.workers)"), "\(output)"
    )
  }

  @Test func modulo_isNotOfferedForCacheServers() {
    let output = Self.output(
      "cache: {servers: 4}", "\"$CT\" run s.yaml --for 1s --set ring.scheme=modulo")
    #expect(output.contains("ring.scheme doesn't place keys on cache servers"), "\(output)")
  }

  /// Phi 8 is reached after 8 × ln 10 mean gaps, which is 55s.
  @Test func phi_adaptsToASlowGossip() throws {
    let output = Self.output(
      """
      nodes: 5
      workload: {rate: 0}
      membership: {detector: phi, gossip_interval: 3s}
      actions: [{at: 600s, kill: n2}]
      """, "\"$CT\" run s.yaml --for 800s --format json")
    #expect((48...68).contains(try #require(Self.numbers("agreement_s", in: output).first)))
  }

  @Test(arguments: [
    ("riak", "freeze n3", "from then on"), ("riak", "outage west", "for 6"),
    ("couchdb", "freeze n3", "no connection limit"), ("couchdb", "outage west", "take over"),
  ])
  func silentNode_isLeftAsTheRealClientDoes(name: String, failure: String, words: String) {
    let outcome = Program.run("risks \(name) --fail '\(failure)' --set workload.rate=100")
    #expect(outcome.output.prefix { $0 != "\n" }.contains(words), "\(outcome)")
    #expect(outcome.errors == "")
  }

  @Test func suspicion_afterTheThaw_countsAgainstItsFreeze() {
    let output = Self.output(
      """
      cluster: {nodes: {dc: 100}}
      cache: {enabled: false}
      workload: {rate: 0}
      membership: {gossip_interval: 1s, suspect_after: 5s}
      actions: [{at: 15s, freeze: n10, for: 3s}]
      """,
      """
      "$CT" run s.yaml --for 30s --events e.jsonl | grep 'freeze n10'
      grep -q 'suspects n10' e.jsonl && echo logged
      """)
    #expect(output.contains(/freeze n10 +15\S* +[\d.]+s .* [1-9]\d*\nlogged/), "\(output)")
  }

  @Test func ring_sumsUpTheReplicasAfterAJoin() {
    let output = Program.run("ring --nodes 6 --join 3 --vnodes 16").output
    #expect(output == Program.run("ring --nodes 6 --join 3 --vnodes 16 --replicas 3").output)
    let grown = Program.run("ring --nodes 9 --vnodes 16").output.split(separator: "\n")
    #expect(grown.contains { $0.hasPrefix("ratio") && output.contains($0) }, "\(output)")
  }
}
