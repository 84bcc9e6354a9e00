# Each data center loses another service, and has to call it in the other one.
seed: 2400363
for: 34.332s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: west}
    - {name: n3, location: west}
    - {name: n4, location: west}
path: {web.servers: 1, services.count: 3}
membership: {suspect_after: 1.5s}
network: {between: 150ms}
workload: {rate: 10.0, read_share: 0.5, keys: 30, distribution: uniform}
actions:
  - {at: 26.415s, do: "remove service2"}
  - {at: 33.332s, do: "remove service6"}
