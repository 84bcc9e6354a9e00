# A follower applies writes and the new leader's rebase after them in one step.
seed: 601179
for: 19.736s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: west}
    - {name: n4, location: west}
    - {name: n5, location: west}
storage: {engine: raft, fsync: false, shards: 5}
raft: {election_min: 4s, election_max: 6s, reads: lease}
cache: {enabled: false}
path: {web.servers: 1}
membership: {suspect_after: 1.5s}
network: {between: 7ms, local_jitter: exponential 1.499ms, between_jitter: exponential 350us}
client: {timeout: 15s}
workload: {rate: 60.0, read_share: 0.01, keys: 4000}
actions:
  - {at: 7.725s, do: "join n8 in east weight 2"}
  - {at: 10.076s, do: "join n9 in west weight 2"}
  - {at: 11.504s, do: "freeze n3"}
  - {at: 18.736s, do: "kill n8"}
