# A write goes past the queue, which then delivers an older one.
seed: 9711640
for: 30.76001s
cluster:
  locations: [{name: east, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
  shards: [[n1]]
storage: {engine: primary-replica, shards: 1}
replication: {mode: sync, lease: 18.75s, log_limit: 10}
membership: {suspect_after: 1.5s}
workload: {rate: 30.0, keys: 30, query_all_groups: true}
actions:
  - {at: 11.055s, do: "add replica in east"}
  - {at: 16.745s, do: "add web x3 in east"}
  - {at: 16.844s, do: "add consumer x3 in east"}
  - {at: 23.743s, do: "partition halves"}
  - {at: 25.76s, do: "append user:1 eggs as bob holding replicas"}
  - {at: 25.760001s, do: "set workload.rate 0"}
  - {at: 25.760009s, do: "release"}
  - {at: 25.76001s, do: "heal 1"}
