name: pacelc
about: Nothing is broken. What does consistency cost today?
cluster:
  nodes: {east: 2, west: 1}
network: {between: 30ms}
# Concurrent writes are kept as siblings, so that stale reads are the only price on the screen.
storage: {n: 3, r: 2, w: 2, versions: vector}
cache: {enabled: false}
workload: {rate: 300, read_share: 50%, keys: 40}
lesson:
  title: "PACELC: is consistency free?"
  source: ["DDIA 9: The Cost of Linearizability"]
  topic: CAP theorem
  review: [CAP Theorem, Consistency, Latency vs Throughput]
  show: cluster
  steps:
    - say: >
        No partition today. But every quorum in the west crosses the country, so its median latency is
        {p50(west, recent)}. Switch to R=1 W=1.
      predict:
        ask: On a healthy network, how many reads are then stale?
        choices:
          none: stale_share(step) = 0%
          some: stale_share(step) > 0%
      goal:
        R=1 W=1: settings.storage.r = 1 and settings.storage.w = 1
      for: 8s
      expect: stale_share(step) > 1% and p50(west, recent) < 10ms
      hint: a switches between a quorum and one replica.
      conclude: >
        The west now answers in {p50(west, recent)}, but {stale_share(recent)} of reads are stale: they
        arrive before a write has crossed the country. This is PACELC: in a Partition, choose Availability
        or Consistency; Else, Latency or Consistency.
      act: [{set: storage.r 1}, {set: storage.w 1}]
    - say: >
        Keep the fast reads, and make them fresh: with W=3, every replica has a write before it is
        acknowledged. The regions are about 30ms apart, each way.
      control: {write quorum W: storage.w 1 3}
      predict:
        ask: What is the median write latency in the east?
        number: {metric: "writes.p50(east, step)", tolerance: 10ms, max: 200ms, start: 0ms}
      goal:
        R=1 W=3: settings.storage.r = 1 and settings.storage.w = 3
        "no stale reads, now {stale_share(recent)}": stale_share(recent) = 0%
      for: 3s
      expect: writes.p50(east, step) > 50ms and reads.p50(step) < 10ms
      hint: + raises W.
      conclude: >
        Reads take {reads.p50(step)}, and miss no acknowledged write, which is still less than
        linearizability. But every write now pays the round trip, {writes.p50(east, step)} even in the east,
        and one dead node would stop them all.
      act: [{set: storage.w 3}]
