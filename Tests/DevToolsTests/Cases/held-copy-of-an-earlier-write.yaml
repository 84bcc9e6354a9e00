# Two disks are wiped. Of a key's two writes, only the first has another copy, in a held message.
for: 10s
nodes: 3
storage: {n: 3, r: 1, w: 2, read_repair: false}
cache: {enabled: false}
network: {transport: udp}
workload: {rate: 0}
actions:
  - {at: 1s, write: x as alice via n1 holding n3}
  - {at: 2s, partition: isolate n3}
  - {at: 2.1s, write: x as bob via n1}
  - {at: 2.2s, wipe: n1}
  - {at: 2.2s, wipe: n2}
  - {at: 2.3s, heal: 1}
