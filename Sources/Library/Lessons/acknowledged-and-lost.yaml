# Patroni's replication modes: https://patroni.readthedocs.io/en/latest/replication_modes.html
name: acknowledged-and-lost
about: PostgreSQL and etcd lose their leader to a partition.
# The last step's cluster.
cluster:
  nodes: {west: 1, east: 2}
network: {between: 30ms}
storage: {engine: primary-replica, n: 3, shards: 1}
replication: {mode: async, fencing: false}
cache: {enabled: false}
workload: {rate: 300, read_share: 50%, keys: 60, distribution: uniform}
lesson:
  title: Can your database lose an acknowledged write?
  source:
    - "DDIA 5: Handling Node Outages"
    - "DDIA 8: The Truth Is Defined by the Majority"
  topic: CAP theorem
  review: [CAP Theorem, Replication, Databases, Master Slave Replication, Availability]
  steps:
    - setup: postgres
      say: >
        PostgreSQL's primary, n1, acknowledges a write first, and replicates it later. In a partition, n1 stops
        after {settings.replication.step_down}, and Patroni promotes a replica after {settings.replication.lease}.
        Partition east from west.
      predict:
        ask: Which acknowledged writes does PostgreSQL lose?
        choices:
          none: lost_writes = 0
          the few in flight: lost_writes > 0 and lost_writes < 50
          all until n1 stops: lost_writes >= 50
      goal:
        east and west are partitioned: not reachable(n1, n2) and not reachable(n1, n3) and reachable(n2, n3)
        a replica is promoted: promotions > 0
      for: 2s
      expect: lost_writes >= 50
      show: gossip
      hint: P, then Enter. Watch the writes that only n1 has.
      conclude: >
        {lost_writes} writes that clients were told are saved exist only on n1. The new primary goes
        on without them. Clients find it only when their connections to n1 time out.
      act: [{partition: data-center east}]
    - say: >
        Clients in the east waited only {writes.p50(east)} for a write. With synchronous_mode, n1 acknowledges
        it once a replica has it. Both replicas are in the west. Your partition is replayed with that setting.
      predict:
        ask: What becomes of the east's writes?
        choices:
          acknowledged, and lost: lost_writes > 0
          acknowledged, and kept: lost_writes = 0 and write_availability(east) > 90%
          not acknowledged: lost_writes = 0 and write_availability(east) <= 90%
      replay:
        synchronous_mode: {replication: {mode: sync, max_in_sync: 2}}
      expect: lost_writes = 0
      hint: Which replica can n1 reach?
      conclude: >
        {lost_writes} writes are lost, because n1 acknowledged none that only it had. You pay without a partition,
        too: every write waits for the west, and takes {writes.p50(east)} in the east.
    - setup: etcd
      say: >
        Now etcd, in the same places. Its leader acknowledges a write once a majority has it, and
        only a majority can elect a new leader. Partition east from west.
      predict:
        ask: Which acknowledged writes does etcd lose?
        choices:
          none: lost_writes = 0
          the few in flight: lost_writes > 0 and lost_writes < 50
          all until n1 stops: lost_writes >= 50
      goal:
        east and west are partitioned: not reachable(n1, n2) and not reachable(n1, n3) and reachable(n2, n3)
        the west elects a leader: elections(step) > 0
      for: 4s
      expect: lost_writes = 0
      show: gossip
      hint: P, then Enter.
      conclude: >
        {lost_writes} writes are lost. Alone, n1 is no majority, so it acknowledges nothing. Any two majorities
        share a node, so the new leader has every acknowledged write. Some requests wait in the west,
        because etcd's client also uses n1.
      act: [{partition: data-center east}]
    - setup: {}
      show: gossip
      say: >
        Last, a primary that never stops by itself: n1, in the west. After three silent seconds, its replicas promote
        another, and can't tell n1. Partition the regions, and heal them after the promotion.
      predict:
        ask: How many acknowledged writes will be lost?
        choices:
          none: lost_writes(step) = 0
          the few in flight: lost_writes(step) > 0 and lost_writes(step) < 50
          all until the heal: lost_writes(step) >= 50
      goal:
        a second primary was promoted: promotions(step) >= 1
        the network is healed: reachable(n1, n3)
      for: 4s
      expect: lost_writes(step) >= 110
      hint: P, then Enter. When the first goal is met, U.
      conclude: >
        Both sides had a primary: split brain. Only one history survived, so {lost_writes(step)} acknowledged writes
        are gone. Fencing the old primary, as Patroni's lease did, limits that loss. Only waiting for a replica
        prevents it.
      diagram: lost-write
      act: [{partition: data-center east}, {at: 10s, heal: }]
      instead:
        too short for a failover: [{partition: data-center east}, {at: 1s, heal: }]
