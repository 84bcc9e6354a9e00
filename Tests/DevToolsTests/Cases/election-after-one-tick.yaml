# The shortest election timeout is a single tick.
seed: 1601189
for: 12.734s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: west}
    - {name: n3, location: west}
    - {name: n4, location: west}
storage: {engine: raft}
raft: {heartbeat: 100ms, ticks: true}
cache: {enabled: false}
path: {web.servers: 2, web.service: constant 0s, health.checks: false, posts.rate: 3}
membership: {detector: swim, suspect_after: 1.5s}
ring: {move_rate: 20}
network: {transport: udp}
workload: {rate: 240.0, read_share: 0.5, keys: 30, distribution: uniform, fan_out: 30}
actions:
  - {at: 11.382s, do: "kill web2"}
  - {at: 11.734s, do: "join n5 in west weight 2"}
