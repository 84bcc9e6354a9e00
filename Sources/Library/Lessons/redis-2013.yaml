# The layout is Jepsen's: five nodes, each with a Sentinel, and the master on the side of two. The rate, the
# timers and the length of the partition are ours, so the share that is lost is no prediction of Jepsen's.
name: redis-2013
about: Nearly every write was acknowledged. How many are left?
cluster:
  nodes: {west: 2, east: 3}
storage: {engine: primary-replica, n: 5, shards: 1, timeout: 2s}
replication: {decider: sentinels, fencing: false, mode: async, lease: 3s, redirect: 1s}
cache: {enabled: false}
client: {timeout: 2s, routing: direct}
workload: {rate: 100, read_share: 50%, keys: 100, distribution: uniform}
lesson:
  title: "Redis 2013: 56% lost"
  topic: Famous results
  review: [Master Slave Replication, CAP Theorem]
  source: ["Jepsen: Redis (Kingsbury, 2013), aphyr.com/posts/283"]
  show: cluster
  steps:
    - say: >
        2013: Jepsen tests Redis 2.6. Every node has a Sentinel. If most Sentinels can't reach the master
        (the primary), they promote a replica. A master serves until it is told otherwise. Partition the
        regions.
      predict:
        ask: How many masters accept writes ten seconds later?
        choices: {one: split_groups = 0, two: split_groups > 0}
      goal:
        partitioned: reachable(n1, n2) and not reachable(n1, n3) and reachable(n3, n5)
      for: 10s
      expect: split_groups > 0
      show: gossip
      hint: P, then Enter.
      conclude: >
        The east's Sentinels are a majority, and promoted a replica. Nothing tells the old master to stop,
        so it keeps acknowledging the west's writes. Writes that can't survive a heal already count as lost.
      act: [{partition: data-center east}]
    - say: >
        Both masters have acknowledged writes that the other never saw. Once they can, the Sentinels will make
        the master with the lower term a replica of the other. Heal the network.
      predict:
        ask: Whose writes are discarded?
        choices:
          the older one on each key: lost_writes.conflict > 0
          the new master's: lost_writes.conflict = 0 and lost_writes.split_brain = 0
          the old master's: lost_writes.conflict = 0 and lost_writes.split_brain > 0
      goal:
        healed: reachable(n1, n3)
        one master is left: split_groups = 0
      for: 2s
      expect: lost_writes > 0
      hint: U heals everything.
      conclude: >
        Nothing is merged: the old master discards every write that it acknowledged during the partition.
        The longer the partition, the larger the loss. Jepsen lost 1,126 of 1,998 acknowledged writes (56%).
      diagram: lost-write
      published:
        by: Jepsen
        figure: "56%: 1,126 of 1,998 acknowledged writes lost"
        yours: "acknowledged writes lost"
        share: lost_writes
      act: [{heal: }]
    - say: >
        Redis 2.8 added what is now min-replicas-to-write. Here a master refuses writes unless two replicas have
        answered in the last 3s. Partition the regions again.
      setup: {replication: {min_replicas: 2, in_sync_timeout: 3s}}
      predict:
        ask: Which acknowledged writes are lost now?
        choices: {none: lost_writes(step) = 0, the first seconds' worth: lost_writes(step) > 0}
      goal:
        partitioned: reachable(n1, n2) and not reachable(n1, n3) and reachable(n3, n5)
        a second master was promoted: promotions(step) >= 1
      for: 6s
      expect: lost_writes(step) > 0 and write_availability(west, recent) < 10%
      show: gossip
      hint: P, then Enter.
      conclude: >
        The old master took {lost_writes(step)} writes in its first 3s, and those are lost. Since then, it
        refuses the west's writes. Today's Redis can limit the loss like this, but it still replicates
        asynchronously.
      act: [{partition: data-center east}]
