# A write loses a conflict, and its second delivery then overwrites the winner.
seed: 5281
for: 29.8s
nodes: 5
cache: {enabled: false}
storage: {engine: leaderless, n: 3, r: 2, w: 1, quorum: sloppy, anti_entropy: true}
client: {retries: 3, attempt_timeout: 200ms, timeout: 3s}
path: {web.servers: 1, queue.consumers: 2, queue.writes: true, queue.rate: 0, queue.visibility: 200ms}
workload: {rate: 30, keys: 10, read_share: 50%, distribution: uniform}
actions:
  - {at: 1.3s, do: "partition peers n1"}
  - {at: 1.4s, do: "delay n2 300ms"}
  - {at: 1.7s, do: "set storage.n 2"}
  - {at: 4.8s, do: "partition peers n4"}
  - {at: 6.8s, do: "heal"}
