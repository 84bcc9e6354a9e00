# An outage destroys ten unsynced writes while a lossy primary is shipping them. There is no failover.
name: my-cluster
about: MySQL, 3 in a.
product: mysql
cluster:
  nodes: {a: 3}
storage: {n: 3, shards: 1, engine: primary-replica, timeout: 15s, clone_rate: 3}
replication: {decider: nobody, failover: manual, fencing: false, reads: primary, mode: async, ship_delay: 20ms, replica_validity: 10s}
cache: {enabled: false}
host: {coordinators: 50000}
client: {timeout: 15s, routing: direct, discovery: fixed}
workload: {rate: 20, read_share: 50%, keys: 20, read_modify_write: true}
ring: {move_rate: 1}
seed: 97192
for: 72s
actions:
- {at: 520ms, do: kill n3}
- {at: 520ms, do: add replica}
- {at: 6540ms, do: lossy n3 40%}
- {at: 7540ms, do: lossy n1 20%}
- {at: 9540ms, do: set storage.fsync false}
- {at: 11541ms, do: outage a}
