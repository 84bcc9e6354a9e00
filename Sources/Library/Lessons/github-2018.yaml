# Source: "October 21 post-incident analysis", https://github.blog/2018-10-30-oct21-post-incident-analysis/
# The figure of 954 writes is from quotations of that report.
# GitHub's majority was the West Coast and a cloud site. Here the west stands for both.
name: github-2018
about: A 43-second partition. Why did recovery take a day?
cluster:
  nodes: {east: 2, west: 3}
network: {between: 30ms}
storage: {engine: primary-replica, n: 5, shards: 1}
replication: {mode: async, fencing: true}
cache: {enabled: false}
workload: {rate: 300, read_share: 50%, keys: 60, distribution: uniform}
lesson:
  title: "GitHub 2018: 43s, then 24h"
  source: ["GitHub: October 21 post-incident analysis (github.blog, 2018)"]
  topic: Replication
  review: [Master Slave Replication, Data Centers, Availability]
  show: cluster
  steps:
    - say: >
        October 21, 2018. Maintenance disconnects GitHub's East Coast data center, home of its MySQL
        primaries, for 43 seconds. Replication is asynchronous, and a majority promotes automatically.
        Partition the regions.
      predict:
        ask: What does the failover do?
        choices:
          waits for the east: promotions(step) = 0
          promotes, loses nothing: promotions(step) >= 1 and lost_writes(step) = 0
          promotes, strands writes: promotions(step) >= 1 and lost_writes(step) > 0
      goal:
        east and west are partitioned: reachable(n1, n2) and not reachable(n1, n3) and reachable(n3, n5)
      for: 6s
      expect: promotions(step) >= 1 and lost_writes(step) > 0
      show: gossip
      hint: P, then Enter.
      conclude: >
        A western replica is promoted, as at GitHub. The old primary accepted writes until it noticed, so
        {lost_writes(step)} exist only in the east, and the west's reads miss them. Here they are discarded.
        GitHub kept them for reconciliation.
      published:
        by: GitHub
        figure: "954 writes in one busy cluster existed only in the east"
        yours: "{lost_writes(step)} acknowledged writes existed only in the east"
      act: [{partition: data-center east}]
    - say: >
        The new primary stays in the west, about 30ms away each way. Before all this, a write in the east took 2ms.
        Heal the network.
      predict:
        ask: What is the east's median write latency afterward?
        number: {metric: "writes.p50(east, step)", tolerance: 10ms, max: 200ms, start: 0ms}
      goal:
        the network is healed: reachable(n1, n4)
      for: 8s
      expect: writes.p50(east, step) > 50ms
      hint: U heals everything.
      conclude: >
        The east's writes now cross the country: {writes.p50(east, step)}. GitHub couldn't fail back:
        each coast had writes that the other lacked. It restored terabytes from backups (not simulated),
        and was degraded for 24 hours and 11 minutes.
      act: [{heal: }]
    - say: >
        GitHub's first fix was to forbid promotions across regions. Here, nobody is promoted while the east
        is away. Partition the regions again, and heal them five seconds later.
      setup: {replication: {failover: manual, fencing: false}}
      predict:
        ask: What does the partition cost now?
        choices:
          errors while it lasts: lost_writes(step) = 0
          lost writes: lost_writes(step) > 0
      goal:
        the west had errors: failed(step) > 100
        then the network is healed: failed(step) > 100 and reachable(n1, n4)
      for: 4s
      expect: lost_writes(step) = 0 and availability(recent) > 99%
      hint: P, then Enter. When the first goal is met, U.
      conclude: >
        The west's requests failed, but the outage ended with the partition, and the east's writes are still
        fast. Nothing is left to reconcile. If the east is ever lost for good, a person has to decide.
      act: [{partition: data-center east}, {at: 5s, heal: }]
