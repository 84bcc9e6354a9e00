# The winner of a conflict is destroyed, while a frozen node has yet to store the loser.
seed: 1500
for: 30.9s
nodes: 4
cache: {enabled: false}
storage: {engine: leaderless, n: 3, r: 2, w: 1, quorum: sloppy, anti_entropy: true}
client: {retries: 3, attempt_timeout: 200ms, timeout: 3s}
workload: {rate: 30, keys: 30, read_share: 50%, distribution: uniform}
actions:
  - {at: 1.3s, do: "decommission n2"}
  - {at: 2.3s, do: "partition peers n1"}
  - {at: 2.4s, do: "freeze n4"}
  - {at: 3.7s, do: "wipe n1"}
  - {at: 4.7s, do: "freeze n2"}
  - {at: 4.8s, do: "decommission n2"}
  - {at: 4.9s, do: "wipe n3"}
  - {at: 5.9s, do: "heal"}
  - {at: 7.9s, do: "heal"}
