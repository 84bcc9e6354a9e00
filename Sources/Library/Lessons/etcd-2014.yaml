# Jepsen's report on etcd 3.4.3 (jepsen.io/analyses/etcd-3.4.3) recalls the result.
# ReadIndex came with 3.1.0, in January 2017: https://github.com/etcd-io/etcd (CHANGELOG-3.1.md)
name: etcd-2014
about: It runs Raft. Does that make it CP?
cluster:
  nodes: {west: 2, east: 3}
storage: {engine: raft, n: 5, shards: 1}
raft: {reads: local, start_with_leader: true}
cache: {enabled: false}
workload: {rate: 200, read_share: 50%, keys: 20}
lesson:
  title: "etcd 2014: is Raft CP?"
  topic: Famous results
  review: [Consistency, CAP Theorem]
  source:
    - "Jepsen: etcd and Consul (Kingsbury, 2014), aphyr.com/posts/316"
    - "DDIA 9: Implementing Linearizable Systems"
  show: cluster
  steps:
    - say: >
        2014: Jepsen tests etcd 0.4.1. Writes go through Raft. The leader, n1 in the west, answers reads
        from its own state, and leads until it hears of a successor. Partition the regions.
      predict:
        ask: What do the west's reads get?
        choices:
          errors: stale_reads(west, step) = 0
          stale values: stale_reads(west, step) > 0
      goal:
        partitioned: reachable(n1, n2) and not reachable(n1, n3) and reachable(n3, n5)
      for: 6s
      expect: stale_reads(west, step) > 20
      hint: P, then Enter.
      conclude: >
        The west got {stale_reads(west, step)} stale values like this one. The east elected a new leader, and n1
        doesn't know. Raft keeps n1 from committing writes, but these reads never ask Raft. That was etcd's
        default when Jepsen tested it.
      diagram: stale-read
      published:
        by: Jepsen
        figure: "stale reads with the default settings"
        yours: "{stale_reads(west, step)} stale reads in the west"
      act: [{partition: data-center east}]
    - say: >
        Since version 3.1 (2017), etcd's leader confirms with a majority that it still leads before it
        answers a read: ReadIndex. A leader that hears no majority also steps down. Partition the regions
        again.
      setup: {raft: {reads: index}}
      predict:
        ask: What do the west's reads get now?
        choices:
          errors: stale_reads(west, step) = 0
          stale values: stale_reads(west, step) > 0
      goal:
        partitioned: reachable(n1, n2) and not reachable(n1, n3) and reachable(n3, n5)
      for: 6s
      expect: stale_reads(west, step) = 0 and availability(west, recent) < 10%
      hint: P, then Enter.
      conclude: >
        Errors, and no stale value: today's etcd is CP. Consensus makes a system linearizable only if reads
        take part in it too: by a round trip, or by a lease, which trusts clocks.
      act: [{partition: data-center east}]
