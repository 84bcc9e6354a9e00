# A Raft group continues without a write, whose first attempt then arrives.
seed: 647
for: 29.2s
nodes: 4
cache: {enabled: false}
storage: {engine: raft, n: 3, shards: 2}
client: {retries: 3, attempt_timeout: 200ms, timeout: 3s}
workload: {rate: 30, keys: 10, read_share: 50%, distribution: uniform}
actions:
  - {at: 2.0s, do: "partition isolate n2"}
  - {at: 3.0s, do: "wipe n1"}
  - {at: 3.1s, do: "restart n1"}
  - {at: 3.2s, do: "partition peers n4"}
  - {at: 4.2s, do: "wipe n4"}
  - {at: 6.2s, do: "heal"}
