# A wiped Raft server takes no log entries before its snapshot, so it can't lead without keys.
seed: 1800969
for: 30s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: east}
    - {name: n4, location: west}
    - {name: n5, location: west}
storage: {engine: raft, timeout: 15s, shards: 5}
raft: {election_min: 4s, election_max: 6s, heartbeat: 1s, start_with_leader: true}
cache: {enabled: false}
membership: {suspect_after: 1.5s}
ring: {spread: location}
network: {between: 110ms, between_jitter: exponential 350us}
workload: {rate: 30.0, keys: 2000, distribution: uniform}
actions:
  - {at: 975ms, do: "wipe n5"}
  - {at: 2.006s, do: "ramp 0 10s"}
  - {at: 2.055s, do: "duplicate n5 100%"}
  - {at: 2.667s, do: "outage west"}
