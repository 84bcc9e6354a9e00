# A retry overwrites a write whose first attempt is still on its way from a wiped coordinator, and then wins.
seed: 9960296
for: 7.76s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: west}
    - {name: n3, location: west}
membership: {suspect_after: 1.5s}
client: {retries: 1}
workload: {rate: 40.0, read_share: 0.0, keys: 5000, distribution: uniform}
actions:
  - {at: 21ms, do: "delay n1 3s"}
  - {at: 2.249s, do: "delay n1 30ms"}
  - {at: 2.811s, do: "delay n1 3s"}
  - {at: 6.76s, do: "wipe n1"}
