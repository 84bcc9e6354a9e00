# Every attempt of a distant client times out before its response arrives.
seed: 2500289
for: 34.45s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east, zone: east-1}
    - {name: n2, location: west, zone: west-2}
    - {name: n3, location: west, zone: west-1}
storage: {engine: raft, timeout: 1s}
raft: {snapshot_after: 10}
cache: {enabled: false}
membership: {suspect_after: 1.5s}
network: {between: 110ms}
client: {retries: 3}
workload: {rate: 180.0, keys: 10, distribution: uniform}
actions:
  - {at: 9.592s, do: "kill n2"}
  - {at: 28.45s, do: "kill n3"}
