# Whose clock Cassandra uses: https://github.com/apache/cassandra-java-driver (manual/core/query_timestamps)
name: half-a-second
about: One node's clock is fast. Which write wins?
nodes: 3
storage: {n: 3, r: 2, w: 2}
cache: {enabled: false}
workload: {rate: 0}
actions: [{at: 1s, skew: n1 1h}]
lesson:
  title: What does clock skew cost?
  source: ["DDIA 8: Relying on Synchronized Clocks"]
  topic: Consistency
  review: [Consistency, NoSQL]
  show: messages
  ending: 1
  steps:
    - say: >
        A node stamps a write with its own clock, and the latest stamp wins. n1's clock is an hour fast. Move
        ▸ to n1 with → and write, then write through n2, and then read.
      predict:
        ask: What does the read return?
        choices:
          the first write: stale_reads(step) > 0
          the second write: stale_reads(step) = 0
      goal:
        a first write: writes.p50(step) > 0ms
        n2 writes after n1: writes_lost_to_clocks(step) > 0
        then a read: stale_reads(step) > 0
      expect: stale_reads(step) > 0
      hint: → chooses n1, and w writes. Then → and w again, and r reads.
      conclude: >
        The second write got the earlier stamp, so it was acknowledged and discarded: last write wins (LWW). s
        replays this with version vectors, which keep it: they record what a write has seen, not when.
      replay:
        last write wins (your run): {}
        version vectors: {storage: {versions: vector}}
      act: [{write: x via n1}, {at: 1s, write: x via n2}, {at: 2s, read: x via n2}]
      instead:
        the fast clock last: [{write: x via n2}, {at: 1s, write: x via n1}, {at: 2s, read: x via n2}]
    - say: >
        Now the clocks agree, and each key is written about once a second, through any of the three nodes. Make
        n1's clock just half a second fast.
      setup: {workload: {rate: 200, read_share: 50%, keys: 100, distribution: uniform}}
      actions: []
      show: cluster
      predict:
        ask: How many acknowledged writes are lost?
        choices:
          none: lost_writes(step) = 0
          about 1 in 10: lost_writes(step) > 0 and lost_writes(step) < 300
          about half: lost_writes(step) >= 300
      offer: {skew n1 by 500ms: skew n1 500ms}
      goal:
        n1's clock is fast: nodes.up = 3 and faults.active >= 1
      for: 10s
      expect: lost_writes(step) > 40 and lost_writes(step) < 200
      hint: 1 skews the clock.
      conclude: >
        Of about 1,000 writes, {lost_writes(step)} are gone for good: each followed one through n1 by less than
        500ms. Cassandra uses LWW with each client's clock. NTP narrows this window, but can't close it.
      diagram: lost-write
      act: [{skew: n1 500ms}]
