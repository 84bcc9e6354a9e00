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
        The primary, n1, sells 270 tickets a second. It acknowledges each sale at once, and ships its log to two
        replicas 100ms later. If it dies, one is promoted. Kill the primary.
      predict:
        ask: How many acknowledged sales are lost?
        number: {metric: lost_writes.failover(step), tolerance: 20, max: 100, start: 100}
      goal:
        n1 is dead: nodes.up(n1) = 0
        a replica was promoted: promotions(step) >= 1
      for: 4s
      expect: lost_writes.failover(step) > 0
      show: gossip
      hint: K kills n1. Then wait for the failover.
      conclude: >
        The failover lost {lost_writes.failover(step)} sales from the last 100ms, which no replica had received.
        Only n1's disk has them, and n1 will discard them when it rejoins. That is the price of asynchronous
        replication.
      act: [{kill: n1}]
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
        Now a sale is acknowledged only when a replica has it, too. The replica with the longest log is
        promoted. Kill n1 again.
      setup: {replication: {mode: semi-sync}}
      predict:
        ask: How many acknowledged sales are lost this time?
        number: {metric: lost_writes.failover(step), tolerance: 2, max: 100}
      goal:
        n1 is dead: nodes.up(n1) = 0
        a replica was promoted: promotions(step) >= 1
      for: 4s
      expect: lost_writes.failover(step) = 0
      show: gossip
      hint: K kills n1. Then wait for the failover.
      conclude: >
        None is lost, because every acknowledged sale was on two nodes: semi-synchronous replication. Sales
        can still be lost if both nodes fail, or if the primary stops waiting for its replicas, as MySQL does
        after 10s.
      act: [{kill: n1}]
