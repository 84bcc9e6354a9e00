# Clients that DNS sends to another data center give up before the response.
seed: 2700342
for: 20.478s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}]
  nodes:
    - {name: n1, location: east, zone: east-1}
    - {name: n2, location: west, zone: west-2}
    - {name: n3, location: west, zone: west-1}
storage: {n: 1, r: 1, w: 1}
path: {web.servers: 1, dns.ttl: 30ms}
membership: {suspect_after: 1.5s}
network: {between: 110ms}
client: {retries: 1}
workload: {rate: 10.0, read_share: 0.5, keys: 10, distribution: uniform, families: true}
actions:
  - {at: 19.478s, do: "move-name"}
