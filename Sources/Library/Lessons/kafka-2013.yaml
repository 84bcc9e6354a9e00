# Jepsen partitioned the leader from its followers, and then from ZooKeeper. Here the learner kills them, which has
# the same effect on the in-sync replicas and takes fewer keys. The three brokers, the rate and the timers are ours.
name: kafka-2013
about: Every replica acknowledged. How many were there?
cluster:
  nodes: {dc1: 3}
storage: {engine: primary-replica, n: 3, shards: 1, timeout: 2s}
replication:
  {decider: controllers, voters: 3, fencing: false, mode: sync, lease: 2s, in_sync_timeout: 2s, min_in_sync: 1,
   unclean_election: true, rewind: true}
cache: {enabled: false}
client: {timeout: 2s, routing: direct}
workload: {rate: 100, read_share: 50%, keys: 20}
lesson:
  title: "Kafka 2013: all of one"
  topic: Famous results
  review: [Master Slave Replication, Message Queue]
  source: ["Jepsen: Kafka (Kingsbury, 2013), aphyr.com/posts/293, second-hand"]
  show: cluster
  steps:
    - say: >
        2013: Jepsen tests a beta of Kafka 0.8. The leader, n1, acknowledges a write when all in-sync
        replicas have it (acks=all). A follower that falls behind is no longer in sync. Kill n2 and n3.
      predict:
        ask: What share of requests succeeds eight seconds later?
        number: {metric: availability(recent), tolerance: 10%, start: 0%}
      goal:
        only the leader runs: nodes.up(n1) = 1 and nodes.up = 1
      for: 8s
      expect: availability(recent) > 90%
      show: gossip
      hint: The arrow keys select a node, and K kills it.
      conclude: >
        {availability(recent)} succeed. The leader has dropped both followers from the in-sync set, so acks=all
        now waits for the leader alone.
      act: [{kill: n2}, {kill: n3}]
    - say: >
        Now the leader fails, and the followers return. With no in-sync replica left, Kafka 0.8 elects any
        live one. Kill n1, then restart n2 and n3.
      predict:
        ask: Which acknowledged writes are lost?
        choices:
          none: lost_writes = 0
          the few in flight: lost_writes > 0 and lost_writes < 50
          all since the followers died: lost_writes >= 50
      goal:
        only the followers run: nodes.up(n1) = 0 and nodes.up = 2
      for: 6s
      expect: promotions(step) >= 1 and lost_writes >= 50
      show: gossip
      hint: K kills n1. Then select each follower with the arrow keys, and K restarts it.
      conclude: >
        This is an unclean election: the new leader lacks whatever only n1 had, so those writes are lost. The
        longer n1 was alone, the larger the loss. Jepsen's run lost 53% of its acknowledged writes.
      diagram: lost-write
      published:
        by: Jepsen
        figure: "53%: 520 of 987 acknowledged writes lost"
        yours: "acknowledged writes lost"
        share: lost_writes
      act: [{kill: n1}, {at: 1s, restart: n2}, {at: 1s, restart: n3}]
    - say: >
        Kafka added min.insync.replicas, and has refused unclean elections by default since 0.11. Here a
        write needs two in-sync replicas. Kill n2 and n3 again.
      setup: {replication: {min_in_sync: 2, unclean_election: false}}
      predict:
        ask: What happens to writes now?
        choices:
          they succeed: availability(recent) > 90%
          they are refused: availability(recent) <= 90%
      goal:
        only the leader runs: nodes.up(n1) = 1 and nodes.up = 1
      for: 8s
      expect: availability(recent) < 70% and lost_writes(step) = 0
      hint: The arrow keys select a node, and K kills it.
      conclude: >
        Reads succeed, but writes are refused, so no acknowledged write depends on n1 alone. In today's Kafka,
        min.insync.replicas is still 1 unless you raise it.
      act: [{kill: n2}, {kill: n3}]
