name: federation
about: >
  Users, orders and products have three nodes each, and the orders fail. From 15s to 30s two
  of the orders' nodes are dead. Users and products are served as before. But an order page
  needs all three, so it fails. The command :shards shows the groups.
for: 45s
cluster:
  nodes: {east: 9}
storage: {engine: raft, n: 3, shards: 3, sharding: function}
cache: {enabled: false}
workload: {rate: 300, families: true, query_share: 10%, fan_out: 6}
actions:
  - {at: 15s, kill: n4}
  - {at: 15s, kill: n5}
  - {at: 30s, restart: n4}
  - {at: 30s, restart: n5}
objectives:
  - availability.users >= 98%
  - availability.products >= 98%
  - availability.orders <= 80%
  - queries.availability <= 80%
  - lost_writes = 0
