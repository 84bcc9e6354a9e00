# A late attempt overwrites a write whose replicas hold an attempt that missed its quorum.
for: 20s
nodes: 5
storage: {n: 3, r: 2, w: 2}
client: {retries: 3, attempt_timeout: 200ms, timeout: 3s, down_after: 60s}
cache: {enabled: false}
workload: {rate: 0}
actions:
  - {at: 1s, freeze: n2}
  - {at: 1.1s, write: x as alice}
  - {at: 2s, delay: n4 300ms}
  - {at: 2.1s, write: x as bob}
  - {at: 5s, thaw: n2}
  - {at: 8s, read: x as carol}
objectives:
  - lost_writes = 0
