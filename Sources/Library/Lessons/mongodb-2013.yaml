# The layout is Jepsen's: five nodes, and the primary on the side of two. The rate and the timers are ours.
name: mongodb-2013
about: The primary said "saved". Will its successor agree?
cluster:
  nodes: {west: 2, east: 3}
storage: {engine: primary-replica, n: 5, shards: 1, timeout: 2s}
replication: {decider: members, mode: async, lease: 4s, step_down: 3500ms, rewind: true, ship_delay: 20ms}
cache: {enabled: false}
client: {timeout: 2s, routing: direct}
workload: {rate: 100, read_share: 50%, keys: 100, distribution: uniform}
lesson:
  title: "MongoDB 2013: is it saved?"
  topic: Famous results
  review: [Master Slave Replication, Consistency]
  source: ["Jepsen: MongoDB (Kingsbury, 2013), aphyr.com/posts/284"]
  steps:
    - say: >
        2013: Jepsen tests MongoDB 2.4. A write waits only for the primary (w=1), which steps down seconds after
        losing its majority. Partition the regions, and heal them after the election.
      predict:
        ask: Here it steps down before another is elected. How many acknowledged writes are lost?
        choices: {none: lost_writes(step) = 0, all until it steps down: lost_writes(step) > 0}
      goal:
        the east elected a primary: promotions(step) >= 1
        then the network is healed: promotions(step) >= 1 and reachable(n1, n3)
      for: 4s
      expect: lost_writes(step) > 20
      show: gossip
      hint: P, then Enter. When the first goal is met, U.
      conclude: >
        {lost_writes(step)} acknowledged writes are rolled back: those that the primary took before it
        noticed. Its timer decides how many. In Jepsen's run it noticed later, so two primaries took writes for a
        while, and 37% were lost.
      diagram: lost-write
      published:
        by: Jepsen
        figure: "37%: 2,208 of 5,900 acknowledged writes lost"
        yours: "{lost_writes(step)} acknowledged writes lost, all before n1 stepped down"
      act: [{partition: data-center east}, {at: 10s, heal: }]
      instead:
        too short for an election: [{partition: data-center east}, {at: 1s, heal: }]
    - say: >
        Now a write waits for three of the five nodes (w=majority), the usual default since MongoDB 5.0.
        Partition the regions again.
      setup: {replication: {mode: majority}}
      predict:
        ask: How many acknowledged writes are lost now?
        choices: {none: lost_writes(step) = 0, fewer: lost_writes(step) > 0}
      goal:
        partitioned: reachable(n1, n2) and not reachable(n1, n3) and reachable(n3, n5)
        the east elected a primary: promotions(step) >= 1
      for: 5s
      expect: lost_writes(step) = 0 and availability(west, recent) < 10%
      show: gossip
      hint: P, then Enter.
      conclude: >
        The west has only two nodes, so n1 acknowledged nothing more, and has no acknowledged write to roll
        back. The west's requests get no answer instead. In Jepsen's 2013 run, a bug still lost 2 of 5,700
        majority writes.
      act: [{partition: data-center east}]
      instead:
        too short for an election: [{partition: data-center east}, {at: 1s, heal: }]
