# Calls to a service in another data center time out without any fault.
for: 60s
cluster:
  nodes: {east: 3, west: 3}
network: {between: 110ms}
workload: {rate: 20, keys: 30}
actions:
  - {at: 1s, do: "add web"}
  - {at: 8s, do: "add service in east"}
