name: ddia-9-7
figure: DDIA, figure 9-7
about: >
  Two data centers are partitioned. With one primary, the other side can't write, and its reads are stale.
  With a primary on each side, both can write, and they diverge.
opens: {screen: messages, at: 2750ms, paused: true}
for: 10s
cluster: {nodes: {east: 1, west: 1}}
storage: {engine: primary-replica, n: 2, shards: 1}
replication: {mode: async, reads: any, failover: manual, fencing: false}
cache: {enabled: false}
workload: {rate: 0}
actions:
  - {at: 1s, partition: data-center west}
  - {at: 2s, write: x as alice via east}
  - {at: 3s, write: x as bob via west}
  - {at: 5s, read: x as bob via west}
story:
  lesson: prove-cap
  title: Consistent or available
  alias: DDIA, second edition, figure 10-7
  settings: "{settings.storage.engine}"
  ask: The link between two data centers is down. alice has written to n1, on her side. bob, on the other side, will write and read. Can he?
  until: 5500ms
  expect: succeeded = 2 and stale_reads = 1
  conclude: His write failed, because the only primary is unreachable. His read succeeded on the replica, but was stale.
  variant:
    with: two primaries
    setup: {storage: {engine: multi-primary}}
    actions: [{at: 5200ms, read: x as alice via east}]
    until: 5500ms
    expect: succeeded = 4 and stale_reads = 1 and divergent_keys = 1
    conclude: Both sides stayed available, but alice missed bob's write. When the link is back, one value must give way.
