# A member without a vote hasn't heard of the timelines that failed elections have used.
seed: 9712368
for: 42s
cluster:
  locations: [{name: east, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: east}
    - {name: n4, location: east}
  members: {n2: {promotable: false, acknowledges: false, lag: 20s}, n3: {votes: false, acknowledges: false, lag: 20s}}
storage: {engine: primary-replica}
membership: {suspect_after: 1.5s}
workload: {rate: 120.0, read_share: 0.5, keys: 2000, distribution: latest, query_share: 0.1}
actions:
  - {at: 37.345s, do: "kill n2"}
  - {at: 40.552s, do: "wipe n1"}
  - {at: 41.552002s, do: "heal 1"}
  - {at: 41.552003s, do: "heal 2"}
