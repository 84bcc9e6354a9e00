# A new primary replays a lost write's late attempt, and the one that overwrites it again.
seed: 1228
for: 30.0s
nodes: 3
cache: {enabled: false}
storage: {engine: primary-replica, n: 3, shards: 2}
replication: {mode: async, fencing: false, ship_delay: 300ms}
client: {retries: 3, attempt_timeout: 200ms, timeout: 3s}
workload: {rate: 30, keys: 10, read_share: 50%, distribution: uniform}
actions:
  - {at: 1.1s, do: "freeze n2"}
  - {at: 1.2s, do: "heal"}
  - {at: 1.3s, do: "delay n3 300ms"}
  - {at: 1.4s, do: "move-shard"}
  - {at: 1.7s, do: "write user:1 holding n1"}
  - {at: 1.8s, do: "add replica"}
  - {at: 4.8s, do: "partition peers n1"}
  - {at: 4.9s, do: "freeze n3"}
  - {at: 5.0s, do: "move-shard"}
  - {at: 7.0s, do: "heal"}
