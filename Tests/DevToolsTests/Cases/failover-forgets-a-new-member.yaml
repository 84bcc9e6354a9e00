# Without fencing, a server that was cut off while a member was added wins the failover.
for: 15s
nodes: 3
storage: {engine: primary-replica, n: 3, shards: 1}
replication: {fencing: false}
workload: {rate: 30, keys: 100}
actions:
  - {at: 1s, do: "partition isolate n2"}
  - {at: 2s, do: "add replica"}
  - {at: 6s, do: "freeze n2"}
