# The winner of a conflict is destroyed before the loser is counted.
seed: 5243
for: 28.6s
nodes: 4
cache: {enabled: false}
storage: {engine: leaderless, n: 3, r: 3, w: 1, quorum: sloppy, anti_entropy: true, fsync: false}
client: {retries: 3, attempt_timeout: 200ms, timeout: 3s}
workload: {rate: 30, keys: 30, read_share: 50%, distribution: uniform}
actions:
  - {at: 1.1s, do: "write user:1 holding n3"}
  - {at: 1.2s, do: "kill n3"}
  - {at: 1.3s, do: "freeze n1"}
  - {at: 2.3s, do: "wipe n4"}
  - {at: 3.3s, do: "kill n2"}
  - {at: 3.6s, do: "heal"}
  - {at: 5.6s, do: "heal"}
