# A write that the database loses is not lost while the queue can deliver it again.
seed: 9600360
for: 162.408s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: west}
    - {name: n4, location: west}
storage: {n: {east: 2, west: 2}, fsync: false, sync_interval: 10s, page_cache: true, read_level: each_quorum, write_level: one, timeout: 2s}
cache: {enabled: false}
path: {web.servers: 2, feed.rate: 3}
membership: {detector: phi, gossip_interval: 10s, suspect_after: 1.5s, phi_first: 200ms}
ring: {scheme: ketama}
network: {between: 7ms, between_jitter: exponential 350us, replica_delays: ymmr}
host: {coordinators: 2, queue: 256, write_service: constant 0s}
client: {idempotent: false, timeout: 2s, retries: 1, attempt_timeout: 2s}
workload: {rate: 30.0, read_share: 0.5, keys: 200, families: true, orders_share: 0.01}
actions:
  - {at: 13ms, do: "gray n4"}
  - {at: 980ms, do: "kill n4"}
  - {at: 3.566s, do: "kill web2"}
  - {at: 3.604s, do: "burst x5 3s"}
  - {at: 13.04s, do: "duplicate lb1 100%"}
  - {at: 26.007s, do: "add consumer x3 in west"}
  - {at: 55.455s, do: "kill n1"}
  - {at: 62.762s, do: "kill worker3"}
  - {at: 62.808s, do: "heal 6"}
  - {at: 62.93s, do: "ramp 5 10s"}
  - {at: 63.456s, do: "outage west"}
  - {at: 84.492s, do: "add replica"}
  - {at: 107.574s, do: "restart worker1"}
  - {at: 112.81s, do: "outage east"}
