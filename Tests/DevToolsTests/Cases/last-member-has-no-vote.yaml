# The last voter is removed, and the member that remains must serve.
seed: 9403125
for: 20.033s
cluster:
  locations: [{name: east, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
  members: {n2: {votes: false, promotable: false, acknowledges: false, lag: 2s}}
storage: {engine: primary-replica}
replication: {decider: members}
path: {web.servers: 1}
membership: {suspect_after: 1.5s}
workload: {rate: 10.0, keys: 10, families: true}
actions:
  - {at: 14.203s, do: "promote n2"}
  - {at: 19.033s, do: "remove n1"}
