# An attempt that timed out has reached a replica, so the purge of the queue doesn't lose it.
seed: 9502315
for: 38.16s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: west}
    - {name: n3, location: west}
    - {name: n4, location: west}
path: {web.servers: 1, queue.consumers: 1, queue.writes: true}
membership: {suspect_after: 1.5s}
workload: {rate: 10.0, read_share: 0.5, keys: 4000, distribution: uniform}
actions:
  - {at: 18.652s, do: "partition halves"}
  - {at: 37.16s, do: "purge-queue"}
