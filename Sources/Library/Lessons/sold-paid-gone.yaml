# MySQL's fallback: https://github.com/mysql/mysql-server (the timeout in plugin/semisync/semisync_source_plugin.cc)
name: sold-paid-gone
about: The primary dies. Who knows what it had sold?
cluster:
  nodes: {dc1: 3}
storage: {engine: primary-replica, n: 3, shards: 1}
replication: {mode: async, ship_delay: 100ms}
cache: {enabled: false}
workload: {rate: 300, read_share: 10%, keys: 200}
lesson:
  title: What does a failover cost?
  source: ["DDIA 5: Synchronous Versus Asynchronous Replication"]
  topic: Replication
  review: [Master Slave Replication, Availability]
  show: cluster
  steps:
    - say: >
        The primary, n1, sells 270 tickets a second, and ships its log to two replicas 100ms later. If it
        dies, one is promoted. Kill it, and restart it ten seconds later.
      predict:
        ask: How many acknowledged sales are lost?
        number: {metric: lost_writes.failover(step), tolerance: 20, max: 100, start: 100}
      goal:
        a replica was promoted: promotions(step) >= 1
        all three nodes run again: nodes.up = 3
      for: 4s
      expect: lost_writes.failover(step) > 0
      hint: K kills n1. After ten seconds, K restarts it. R restarts the step.
      conclude: >
        The failover lost {lost_writes.failover(step)} sales from the last 100ms, which no replica had
        received. When n1 rejoined, it discarded them. That is the price of asynchronous replication.
        Requests also failed until the promotion.
      act: [{kill: n1}, {at: 10s, restart: n1}]
    - say: >
        Change the rule: the primary ships each write at once, and acknowledges it only when a replica has it,
        too. All three are in one data center.
      setup: {}
      control: {replication mode: replication.mode async semi-sync}
      predict:
        ask: How long does a write take then?
        choices:
          a few milliseconds: writes.p50(step) < 20ms
          about 100ms: writes.p50(step) >= 20ms and writes.p50(step) < 500ms
          about a second: writes.p50(step) >= 500ms
      goal:
        writes wait for a replica: settings.replication.mode = semi-sync
      for: 5s
      expect: writes.p50(step) < 10ms
      hint: + changes the mode.
      conclude: >
        Only {writes.p50(step)}, because the replica is in the same data center. With a replica in another
        region, every write would pay that round trip.
      act: [{set: replication.mode semi-sync}]
    - say: >
        Does the new rule help? Kill n1 again, and restart it ten seconds later.
      setup: {replication: {mode: semi-sync}}
      predict:
        ask: How many sales are lost this time?
        number: {metric: lost_writes.failover(step), tolerance: 2, max: 100}
      goal:
        a replica was promoted: promotions(step) >= 1
        all three nodes run again: nodes.up = 3
      for: 4s
      expect: lost_writes.failover(step) = 0
      hint: K kills n1. After ten seconds, K restarts it.
      conclude: >
        This failover lost {lost_writes.failover(step)}. Every acknowledged write was on two nodes:
        semi-synchronous replication. Writes are still lost if both fail, if a lagging replica is promoted,
        or if the primary turns asynchronous, as MySQL does after waiting 10s.
      act: [{kill: n1}, {at: 10s, restart: n1}]
