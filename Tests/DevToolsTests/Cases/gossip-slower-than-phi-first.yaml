# The phi detector ignores every gap between heartbeats after gossip has slowed down.
seed: 1000169
for: 195.838s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: east}
    - {name: n4, location: west}
    - {name: n5, location: west}
storage: {engine: raft, shards: 3}
cache: {enabled: false}
membership: {suspect_after: 1.5s}
network: {between_jitter: constant 0s}
workload: {rate: 10.0, read_share: 0.5, keys: 100, query_all_groups: true}
actions:
  - {at: 14.279s, do: "freeze n1"}
  - {at: 14.553s, do: "set membership.gossip_interval 2.5s"}
  - {at: 62.943s, do: "decommission n5"}
  - {at: 96.351s, do: "set membership.detector phi"}
