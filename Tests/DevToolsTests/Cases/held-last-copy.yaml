# The only copy of an acknowledged write is a held message.
for: 20s
nodes: 3
storage: {n: 3, r: 1, w: 2, read_repair: false}
cache: {enabled: false}
workload: {rate: 0}
actions:
  - {at: 1s, write: x as w via n1 holding n3}
  - {at: 2s, wipe: n1}
  - {at: 2s, wipe: n2}
  - {at: 3s, restart: n1}
  - {at: 3s, restart: n2}
  - {at: 5s, read: x as r from n1}
objectives:
  - lost_writes = 0
