name: raft-one-way
about: >
  Two nodes get no messages from their leader, and depose it when they return. From 10s to 20s
  nothing that the east sends reaches the west. The west calls one election after another, which
  the east ignores while it hears its leader. At the heal, the west's higher terms depose the
  leaders. With raft.pre_vote=true nodes first ask whether they would win, and the leaders stay.
for: 30s
cluster:
  nodes: {east: 3, west: 2}
storage: {engine: raft, n: 5, shards: 4}
raft: {pre_vote: false}
cache: {enabled: false}
workload: {rate: 200}
actions:
  - {at: 10s, partition: one-way}
  - {at: 20s, heal: }
objectives:
  - elections >= 8
  - lost_writes = 0
  - stale_reads = 0
