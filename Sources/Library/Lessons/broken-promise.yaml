name: broken-promise
about: Every disk survives. Lose a write that was acknowledged.
cluster:
  nodes: {west: 1, east: 2}
storage: {engine: primary-replica, n: 3, shards: 1}
replication: {mode: async, failover: manual, fencing: false}
cache: {enabled: false}
workload: {rate: 0}
actions: [{at: 1s, write: balance via west}]
lesson:
  title: Lose an acknowledged write
  topic: Break it yourself
  review: [Master Slave Replication, Availability]
  show: messages
  steps:
    - say: >
        The primary, n1 in the west, acknowledges a write first, and then ships its log to n2 and n3 in the
        east. Only you can promote a replica.
      goal:
        an acknowledged write is gone for good: lost_writes > 0 and split_groups = 0 and reachable(n1, n2)
      # The old primary needs a moment to discard the write.
      for: 3s
      hint: When two primaries meet, the older one discards whatever the newer one never saw.
      conclude: >
        Only the promoted replica's history survives a failover. A write that waits for a majority isn't
        acknowledged while only the primary has it.
      puzzle:
        allow: [read, write, kill, slow, skew, partition, promote, heal]
        remedy: writes that wait for a majority
        setup: {replication: {mode: majority}}
      act:
        - {partition: data-center east}
        - {at: 1s, write: balance via west}
        - {at: 2s, promote: n2}
        - {at: 3s, heal: }
