name: any-three
about: Any node may stand in for a replica. Does R+W > N hold?
cluster:
  nodes: {east: 3, west: 3}
# Half the quorums cross the link, so over a long one the median latency would jump between two values.
network: {between: 1ms}
storage: {n: 3, r: 2, w: 2, quorum: strict}
cache: {enabled: false}
workload: {rate: 300, read_share: 50%, keys: 100, distribution: uniform}
lesson:
  title: Do sloppy quorums overlap?
  source:
    - "Dynamo: section 4.6, hinted handoff (DeCandia et al., 2007)"
    - "DDIA 5: Sloppy Quorums and Hinted Handoff"
  topic: Quorums
  review: [CAP Theorem, Availability, Consistency, Replication]
  show: quorum
  steps:
    - say: >
        Two data centers have three nodes each, and equally many clients. Each key has its three replicas on any
        of the six, and R=2 W=2. Partition east from west.
      predict:
        ask: What share of all requests succeeds?
        number: {metric: availability(recent), tolerance: 10%, start: 0%}
      goal:
        east and west are partitioned: reachable(n1, n3) and reachable(n4, n6) and not reachable(n1, n4)
      for: 8s
      expect: availability(recent) > 35% and availability(recent) < 65% and stale_reads(step) = 0
      show: ring
      hint: P, then Enter.
      conclude: >
        About half: {availability(recent)}, with {stale_reads(step)} stale reads. Neither side is "the
        minority". Each key has its quorum on exactly one side, so CAP applies key by key.
      act: [{partition: halves}]
    - say: >
        Both sides read and write the same keys, and each has three healthy nodes. Let them stand in for
        unreachable replicas, as in Amazon's Dynamo: a sloppy quorum. R=2 W=2 stays.
      control: {quorum: storage.quorum strict sloppy}
      predict:
        ask: R+W > N still. What happens?
        choices:
          all succeed, none stale: availability(recent) > 95% and stale_share(recent) < 1%
          all succeed, many stale: availability(recent) > 95% and stale_share(recent) >= 1%
          half still fail: availability(recent) <= 95%
      goal:
        the partition lasts: not reachable(n1, n4)
        the quorum is sloppy: settings.storage.quorum = sloppy
      for: 8s
      expect: availability(recent) > 95% and stale_share(recent) >= 1%
      hint: + makes the quorum sloppy.
      conclude: >
        Now {availability(recent)} succeed, but {stale_share(recent)} of reads are stale, like this one. Each
        side finds two nodes, but not the same two. The stand-ins deliver their writes only after the partition
        heals: hinted handoff.
      diagram: stale-read
      act: [{set: storage.quorum sloppy}]
