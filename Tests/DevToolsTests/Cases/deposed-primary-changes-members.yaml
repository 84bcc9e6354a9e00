# A deposed primary without fencing must not remove the voters' primary while that is down.
seed: 9609072
for: 48.284s
cluster:
  locations: [{name: east, weight: 1.0}]
  nodes:
    - {name: n1, location: east}
    - {name: n2, location: east}
    - {name: n3, location: east}
    - {name: n4, location: east}
storage: {engine: primary-replica, r: 1, w: 3, fsync: false, sync_interval: 30s, page_cache: true, timeout: 30s, shards: 4}
replication: {mode: sync, high_watermark: true, decider: controllers, voters: {east: 3}, in_sync_timeout: 37.5s, fencing: false, lease: 8s, rewind: true}
cache: {enabled: false}
membership: {suspect_after: 1.5s}
client: {routing: direct, timeout: 30s, retries: 10, attempt_timeout: 30s}
workload: {rate: 120.0, keys: 4000}
actions:
  - {at: 7.368s, do: "partition one-way"}
  - {at: 20.34s, do: "kill n1"}
  - {at: 34.753s, do: "heal"}
  - {at: 39.927s, do: "remove n1"}
