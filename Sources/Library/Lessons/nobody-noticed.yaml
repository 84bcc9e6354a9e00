name: nobody-noticed
about: One of five nodes dies. How many clients notice?
cluster:
  nodes: {shop: 5}
storage: {n: 3, r: 2, w: 2}
cache: {enabled: false}
workload: {rate: 400, read_share: 70%, keys: 400, distribution: uniform}
lesson:
  title: "Quorums: how many may die?"
  source:
    - "Dynamo: section 4.5, reads and writes (DeCandia et al., 2007)"
    - "DDIA 5: Leaderless Replication"
  topic: Quorums
  review: [Availability, Consistency]
  show: quorum
  steps:
    - say: >
        Five nodes, three replicas per key (N=3). Reads and writes wait for two (R=2 W=2). Kill one
        node.
      predict:
        ask: Once it is detected, what share succeeds?
        number: {metric: availability(recent), tolerance: 5%}
      goal:
        one node is dead: nodes.up = 4
      for: 8s
      expect: availability(recent) > 99%
      hint: K kills the selected node.
      conclude: >
        {availability(recent)}. Only requests sent to the dead node failed, until it was detected. Every key
        still has two replicas: a quorum. With W=3, this crash would block writes to about three keys in five.
      act: [{kill: n1}]
    - say: >
        Each key lives on three of the five nodes, and needs two of them. Kill a second node.
      show: ring
      predict:
        ask: What share of requests succeeds now?
        number: {metric: availability(recent), tolerance: 10%}
      goal:
        two nodes are dead: nodes.up = 3
      for: 10s
      expect: availability(recent) < 95% and lost_writes = 0
      hint: n2 is selected. K kills it.
      conclude: >
        Availability drops to {availability(recent)}. Roughly three keys in ten were on both dead nodes, and one
        live replica is not a quorum. Nothing is lost, because the dead nodes keep their disks.
      diagram: failure
      act: [{kill: n2}]
    - say: >
        Leave both dead. A write is always sent to all of its replicas. Wait for only one (R=1 W=1), so that
        every request succeeds.
      predict:
        ask: How many reads will be stale?
        choices:
          almost none: stale_share(recent) < 1%
          many: stale_share(recent) >= 1%
      goal:
        both nodes are still dead: nodes.up = 3
        R=1 W=1: settings.storage.r = 1 and settings.storage.w = 1
      for: 5s
      expect: availability(recent) > 99% and stale_share(recent) < 1%
      hint: a switches between a quorum and one replica.
      conclude: >
        Stale reads are at {stale_share(recent)}, and every request succeeds. It looks like a free
        lunch, but it works only because the live replicas have missed nothing yet.
      act: [{set: storage.r 1}, {set: storage.w 1}]
    - say: >
        The dead nodes have missed every write since they died. Clients now only read. Keep R=1, and restart
        both nodes, which ↑ and ↓ select.
      # Otherwise the restarted nodes would also overwrite writes, which is another lesson.
      setup: {storage: {r: 1, w: 1}}
      actions: [{at: 1s, kill: n1}, {at: 1s, kill: n2}, {at: 5s, set: workload.read_share 100%}]
      show: cluster
      predict:
        ask: Five healthy nodes. Is any read stale?
        choices:
          "no": stale_reads(step) = 0
          yes, for a while: stale_reads(step) > 0
      goal:
        all five nodes run: nodes.up = 5
        R=1: settings.storage.r = 1
      for: 3s
      expect: stale_reads(step) > 0
      hint: Select a dead node, and K restarts it. Then the other one.
      conclude: >
        Before they had caught up on their missed writes, the restarted nodes answered alone:
        {stale_reads(step)} reads were stale. R=2 W=2 prevents that, but rejects the writes that only one
        replica can take.
      diagram: stale-read
      act: [{restart: n1}, {restart: n2}]
