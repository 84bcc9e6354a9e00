name: answer-anyway
about: Serve both sides of a partition. What do its clients read?
cluster:
  nodes: {east: 2, west: 1}
network: {between: 30ms}
storage: {n: 3, r: 2, w: 2}
cache: {enabled: false}
# Writes to one key rarely overlap, so that hardly any is lost before the partition heals.
workload: {rate: 300, read_share: 70%, keys: 100, distribution: uniform}
actions: [{at: 1s, partition: halves}]
lesson:
  title: "AP: what does it cost?"
  source: ["DDIA 9: The Cost of Linearizability"]
  topic: CAP theorem
  review: [CAP Theorem, Consistency, Availability]
  show: cluster
  steps:
    - say: >
        Both regions write the same keys equally often. They are partitioned, and every request in the west
        fails. Let a read (R) and a write (W) wait for only one replica: R=1 W=1.
      predict:
        ask: What share of all reads will be stale?
        number: {metric: stale_share(recent), tolerance: 15%, start: 0%}
      goal:
        the partition lasts: not reachable(n1, n3)
        R=1 W=1: settings.storage.r = 1 and settings.storage.w = 1
        the west is served: availability(west, recent) > 99%
      for: 5s
      expect: stale_share(west, recent) > 10%
      hint: a switches between a quorum and one replica.
      conclude: >
        Everybody is served: AP. But a key is fresh only where it was last written: {stale_share(recent)} of
        reads are stale. During a partition, no system is both linearizable (C) and available (A: every live
        node answers without an error).
      act: [{set: storage.r 1}, {set: storage.w 1}]
