# Two wiped servers use a term again, and their log stays shorter than what the third has applied.
seed: 400516
for: 30s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: west}
storage: {engine: raft}
raft: {election_min: 4s, election_max: 6s, start_with_leader: true}
membership: {suspect_after: 1.5s}
ring: {spread: location}
network: {between: 7ms, between_jitter: exponential 350us, transport: udp}
client: {idempotent: false, retries: 10}
workload: {rate: 60.0, read_share: 0.5, keys: 10, families: true}
actions:
  - {at: 510ms, do: "wipe n1"}
  - {at: 6.922s, do: "read orders:1 via n3"}
  - {at: 13.131s, do: "set raft.pre_vote true"}
  - {at: 13.664s, do: "wipe n2"}
