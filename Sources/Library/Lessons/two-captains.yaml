# Fencing tokens: Kleppmann, "How to do distributed locking" (2016), "Making the lock safe with fencing".
name: two-captains
about: The network splits in two. Who is the primary now?
cluster:
  nodes: {west: 1, east: 2}
network: {between: 30ms}
storage: {engine: primary-replica, n: 3, shards: 1}
replication: {mode: async, fencing: false}
cache: {enabled: false}
workload: {rate: 300, read_share: 50%, keys: 60, distribution: uniform}
lesson:
  title: Can there be two primaries?
  source:
    - "DDIA 5: Handling Node Outages"
    - "DDIA 8: The Truth Is Defined by the Majority"
  topic: CAP theorem
  review: [Master Slave Replication, Availability, CAP Theorem]
  show: cluster
  steps:
    - say: >
        The primary, n1 in the west, acknowledges writes without waiting for its replicas. After three seconds
        without contact, they promote a new one, and can't tell n1. Partition the regions, and heal them after
        the promotion.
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
        Both sides had a primary: split brain. Only one history could survive, so {lost_writes(step)}
        acknowledged writes are gone, like the one below. The replicas couldn't tell an unreachable primary
        from a dead one, and failing over gave up consistency.
      diagram: lost-write
      act: [{partition: data-center east}, {at: 10s, heal: }]
      instead:
        too short for a failover: [{partition: data-center east}, {at: 1s, heal: }]
    - say: >
        Now the primary needs a lease: a permit that lasts one second, and that only a majority can renew.
        Partition the regions again.
      setup: {replication: {fencing: true}}
      predict:
        ask: What happens to the west's writes?
        choices:
          all are lost again: lost_writes(step) >= 150
          few lost, none refused: lost_writes(step) < 150 and availability(west, step) > 90%
          few lost, many refused: lost_writes(step) < 150 and availability(west, step) <= 90%
      goal:
        partitioned: not reachable(n1, n3)
        a new primary was promoted: promotions(step) >= 1
      for: 5s
      expect: lost_writes(step) > 0 and lost_writes(step) < 110 and availability(west, step) <= 90%
      hint: P, then Enter.
      conclude: >
        n1 stopped when its lease expired: it is fenced. The {lost_writes(step)} writes that it acknowledged
        until then are lost, and later ones fail. A paused n1 can outlive its lease, so also reject
        old lease numbers: fencing tokens.
      act: [{partition: data-center east}]
      instead:
        too short for a failover: [{partition: data-center east}, {at: 1s, heal: }]
