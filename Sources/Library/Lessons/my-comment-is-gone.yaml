# The lag of the first step is long enough for a person to reload in time.
name: my-comment-is-gone
about: You post a comment and reload. Is it there?
cluster:
  nodes: [{name: replica, location: west}, {name: primary, location: east}]
  shards: [[primary, replica]]
storage: {engine: primary-replica, n: 2}
replication: {mode: async, reads: any, ship_delay: 60s}
network: {between: 30ms}
cache: {enabled: false}
workload: {rate: 0}
lesson:
  title: "Replication lag: who notices?"
  source: ["DDIA 5: Reading Your Own Writes"]
  topic: Replication
  review: [Master Slave Replication, Consistency]
  show: messages
  ending: 1
  steps:
    - say: >
        Writes go to the primary, and reads to the nearest node. The replica in the west lags a minute behind.
        From the west, write a comment, and then read it.
      goal:
        the comment is acknowledged: writes.p50(west, step) > 0ms
        its author can't find it: not read_your_writes
      hint: w writes, and r reads. ← and → choose the side.
      conclude: >
        The author was told "ok", and found nothing. In the replay below, the read takes a round trip to the
        primary. That guarantees read your writes, however long the lag.
      replay:
        reads from the primary: {replication: {reads: primary}}
      act: [{write: comment via west}, {at: 1s, read: comment via west}]
      instead:
        a read at the primary: [{write: comment via west}, {at: 1s, read: comment via east}]
    - say: >
        Now under load: two replicas lag by 200ms, and each key changes about every 2s. The primary serves
        every read. Spread the reads over all three nodes.
      setup:
        cluster: {nodes: 3, shards: [[n1, n2, n3]]}
        storage: {n: 3}
        replication: {reads: primary, ship_delay: 200ms}
        workload: {rate: 250, read_share: 80%, keys: 100, distribution: uniform}
      show: cluster
      control: {reads go to: replication.reads primary any}
      predict:
        ask: How many reads are stale?
        choices:
          under 1 in 100: stale_share(step) < 1%
          about 1 in 15: stale_share(step) >= 1% and stale_share(step) < 25%
          about half: stale_share(step) >= 25%
      goal:
        any node serves reads: settings.replication.reads = any
      for: 8s
      expect: stale_share(step) > 3% and stale_share(step) < 12%
      hint: + allows reads from replicas.
      conclude: >
        Now {stale_share(step)} of reads are stale, like this one. The replicas catch up: eventual consistency.
        That suits other people's comments, if each reader stays on one replica. An author's own reads need the
        primary.
      diagram: stale-read
      act: [{set: replication.reads any}]
