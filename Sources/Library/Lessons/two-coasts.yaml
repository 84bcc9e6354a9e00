name: two-coasts
about: The link between two regions fails. Who is still served?
cluster:
  nodes: {east: 2, west: 1}
network: {between: 30ms}
storage: {n: 3, r: 2, w: 2}
cache: {enabled: false}
workload: {rate: 300, read_share: 50%, keys: 40}
lesson:
  title: "CP: who is still served?"
  source: ["DDIA 9: The Cost of Linearizability"]
  topic: CAP theorem
  review: [CAP Theorem, Consistency, Availability]
  show: cluster
  steps:
    - say: >
        Every key has three replicas: two east, one west. Reads and writes wait for two, a quorum.
        Partition the regions.
      predict:
        ask: All three nodes stay up. Who is served?
        choices:
          everybody: availability(east, recent) > 90% and availability(west, recent) > 90%
          only the east: availability(east, recent) > 90% and availability(west, recent) < 10%
          only the west: availability(east, recent) < 10% and availability(west, recent) > 90%
          nobody: availability(east, recent) < 10% and availability(west, recent) < 10%
      goal:
        east and west are partitioned: reachable(n1, n2) and not reachable(n1, n3) and not reachable(n2, n3)
      for: 8s
      expect:
        availability(east, recent) > 90% and availability(west, recent) < 10% and stale_reads(step) = 0
      hint: P, then Enter.
      conclude: >
        East {availability(east, recent)}, west {availability(west, recent)}. The west can't know what it has
        missed, so it refuses. That is the CP choice: Consistency during a Partition. But a quorum alone isn't
        fully C: reads that overlap a write can still disagree.
      act: [{partition: halves}]
      instead:
        an eastern node is isolated: [{partition: isolate n1}]
    - say: >
        Maybe a smarter protocol helps. The same three nodes now run Raft, as etcd does: an elected leader
        gets a majority to agree on each operation. Partition the regions again.
      setup: {storage: {engine: raft, shards: 1}}
      predict:
        ask: What share of the west's requests succeeds?
        number: {metric: "availability(west, recent)", tolerance: 10%}
      goal:
        east and west are partitioned: reachable(n1, n2) and not reachable(n1, n3) and not reachable(n2, n3)
        the history is linearizable: linearizable
      for: 8s
      expect: availability(west, recent) < 10%
      hint: P, then Enter.
      conclude: >
        Still {availability(west, recent)}. No protocol can read a write that never arrived. In return, the
        cluster acts like a single copy: once any client has seen a value, nobody sees an older one. That is
        linearizability, the C in CAP.
      act: [{partition: halves}]
