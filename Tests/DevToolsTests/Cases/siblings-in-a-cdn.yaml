seed: 25918
for: 134.959s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: west}
    - {name: n4, location: west}
storage: {write_targets: quorum, read_write_back: true, blocking_read_repair: true, partial_quorum: true, versions: vector, read_repair: false, hint_rate: 3, anti_entropy: true, shards: 3, shard_copy_rate: 20, clone_rate: 20}
cache: {enabled: false}
path: {web.servers: 1, data_centers: 3, web.queue: 2, health.checks: false, health.probe: worker, health.healthy: 4, cdn.edges: 1, cdn.ttl: 5s, realtime.mode: polling, bank.rate: 1, bank.reorders: true, tickets.rate: 3}
membership: {suspect_after: 1.5s}
ring: {move_rate: 20, ranges: one}
workload: {rate: 30.0, read_share: 0.5, keys: 4, fan_out: 2}
observe: {verdict: false}
actions:
  - {at: 165ms, do: "add web in west"}
  - {at: 1.34s, do: "set storage.write_targets quorum"}
  - {at: 8.371s, do: "remove n3"}
  - {at: 23.357s, do: "read user:2 via n4"}
  - {at: 27.85s, do: "cold-cache east"}
  - {at: 53.438s, do: "kill n2"}
  - {at: 54.668s, do: "remove n2"}
  - {at: 54.806s, do: "add edge x2 in west"}
  - {at: 83.993s, do: "read user:2 via n4"}
  - {at: 107.184s, do: "read user:2 via n4"}
