for: 10s
cluster:
  nodes: 4
  members: {n4: {acknowledges: false}}
  shards: [[n1], [n2], [n3], [n4]]
storage: {engine: primary-replica, shards: 4}
replication: {mode: majority, decider: masters}
cache: {enabled: false}
workload: {rate: 10, read_share: 50%}
actions:
  - {at: 5s, remove: n3}
