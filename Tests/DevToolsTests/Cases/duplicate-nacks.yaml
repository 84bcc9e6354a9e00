seed: 20134
for: 30s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: west}
    - {name: n4, location: west}
    - {name: n5, location: west}
storage: {engine: raft, r: 1, w: 3, read_write_back: true, shards: 1, shard_move_timeout: 10s}
raft: {reads: log}
replication: {mode: majority}
cache: {enabled: false}
path: {web.servers: 2, web.workers: 96, web.timeout: 2.4s, balancer.policy: hash, web.sessions: sticky, posts.rate: 1}
membership: {detector: swim, gossip_interval: 750ms, suspect_after: 1.5s, packet: 512, lifeguard: true}
host: {read_service: exponential 800us}
workload: {rate: 120.0, read_share: 0.5, keys: 100, distribution: uniform, query_all_groups: true}
observe: {verdict: false}
actions:
  - {at: 1.188s, do: "set client.ping_interval 50ms"}
  - {at: 1.223s, do: "duplicate c-east 30%"}
  - {at: 2.517s, do: "duplicate n2 5%"}
  - {at: 2.554s, do: "set membership.rumor_mult 1"}
  - {at: 2.916s, do: "set raft.snapshot_after 100"}
  - {at: 3.701s, do: "partition one-way"}
  - {at: 5.17s, do: "duplicate n2 100%"}
  - {at: 5.186s, do: "slow c-east x2"}
