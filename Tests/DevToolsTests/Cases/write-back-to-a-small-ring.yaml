seed: 30989
for: 202.188s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: west}
storage: {w: 3, write_targets: quorum, read_level: quorum, write_level: two, shards: 1}
cache: {workers: 768}
membership: {fanout: 6, suspect_after: 1.5s}
client: {remote_failover: false}
workload: {rate: 3.0, keys: 10, distribution: uniform, fan_out: 5}
actions:
  - {at: 13.343s, do: "set cache.mode write-back"}
  - {at: 54.015s, do: "decommission n1"}
  - {at: 106.914s, do: "outage east"}
  - {at: 116.444s, do: "remove n2"}
  - {at: 130.718s, do: "heal"}
