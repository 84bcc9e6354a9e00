seed: 31367
for: 235.118s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: east}
    - {name: n4, location: west}
    - {name: n5, location: west}
storage: {quorum: sloppy, fsync: false, sync_interval: 30s, page_cache: true, read_level: quorum, write_level: one, timeout: 60s}
cache: {enabled: false}
membership: {suspect_after: 1.5s}
network: {between: 7ms, between_jitter: exponential 350us}
host: {coordinators: 50000}
client: {routing: direct, timeout: 60s}
workload: {rate: 30.0, read_share: 0.5, keys: 10}
actions:
  - {at: 30.103s, do: "set network.transport udp"}
  - {at: 30.116s, do: "lossy n1 30%"}
  - {at: 71.011s, do: "lossy c-east 100%"}
  - {at: 113.199s, do: "remove n1"}
  - {at: 164.412s, do: "kill n2"}
