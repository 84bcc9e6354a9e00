name: one-ring
about: >
  Eight nodes on one ring that ignores data centers. A key's three replicas may all lie in the east,
  or two of them in the west, so a partition leaves each side with a quorum for only some keys.
cluster:
  nodes: {east: 5, west: 3}
# Hinted handoff is slow, so that you can watch the replicas catch up.
storage: {n: 3, r: 2, w: 2, hint_rate: 20}
# With few tokens, every arc of the ring is long enough to carry its name.
ring: {vnodes: 3}
workload: {read_share: 95%, zipf_theta: 1.2}
cache: {capacity: 1000}
# Each node has one slow disk, so a burst, a hot key or an empty cache overloads it.
host: {workers: 1, queue: 24, read_service: constant 6ms, write_service: constant 6ms}
