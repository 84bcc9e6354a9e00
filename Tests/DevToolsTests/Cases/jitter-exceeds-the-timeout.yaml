# The timeout is above two round trips, but not above their jitter.
seed: 2200104
for: 179.291s
cluster:
  locations: [{name: east, weight: 1.0}, {name: west, weight: 1.0}, {name: north, weight: 1.0}]
  nodes:
    - {name: n1, location: east, zone: east-1}
    - {name: n2, location: east, zone: east-2}
    - {name: n3, location: east, zone: east-1}
    - {name: n4, location: west, zone: west-2}
    - {name: n5, location: west, zone: west-1}
    - {name: n6, location: north, zone: north-2}
    - {name: n7, location: north, zone: north-1}
storage: {engine: raft, r: 1, w: 3, fsync: false, shards: 1}
raft: {start_with_leader: true, reads: lease, snapshot_after: 10}
replication: {mode: majority}
cache: {enabled: false}
membership: {suspect_after: 1.5s}
workload: {rate: 60.0, read_share: 0.5, read_modify_write: true, keys: 10, distribution: uniform}
actions:
  - {at: 77ms, do: "partition peers n7"}
  - {at: 11.453s, do: "partition isolate n7"}
  - {at: 16.955s, do: "remove n5"}
  - {at: 34.699s, do: "freeze n3"}
  - {at: 35.447s, do: "decommission n7"}
  - {at: 36.83s, do: "decommission n1"}
  - {at: 48.077s, do: "kill n4"}
  - {at: 54.433s, do: "gray n6"}
  - {at: 69.097s, do: "set membership.dead_after 4.5s"}
  - {at: 69.107s, do: "set raft.reads log"}
  - {at: 69.129s, do: "remove n6"}
  - {at: 86.959s, do: "partition one-way"}
  - {at: 89.1s, do: "wipe n4"}
  - {at: 109.271s, do: "wipe n2"}
  - {at: 127.959s, do: "freeze c-north"}
  - {at: 127.977s, do: "set client.routing round-robin"}
  - {at: 127.992s, do: "restart n4"}
  - {at: 128.187s, do: "add cache x3 in north"}
  - {at: 128.503s, do: "set storage.timeout 40ms"}
  - {at: 128.844s, do: "set workload.remote_share 0.1"}
  - {at: 130.074s, do: "burst x5 10s"}
  - {at: 146.509s, do: "set cache.coalesce true"}
  - {at: 149.291s, do: "set membership.gossip_interval 75ms"}
