# A multi-primary group has no replica left in one data center, and the other is too far.
seed: 920539
for: 11.392s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east, zone: east-1}
    - {name: n2, location: east, zone: east-2}
    - {name: n3, location: east, zone: east-1}
    - {name: n4, location: west, zone: west-2}
    - {name: n5, location: west, zone: west-1}
    - {name: n6, location: west, zone: west-2}
storage: {engine: multi-primary, shards: 2}
membership: {suspect_after: 1.5s}
client: {timeout: 2s}
workload: {rate: 30.0, read_share: 0.5, read_modify_write: true, keys: 100, distribution: latest}
actions:
  - {at: 7.522s, do: "set network.between 449.999ms"}
  - {at: 7.608s, do: "remove n4"}
