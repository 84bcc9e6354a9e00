name: ddia-5-4
figure: DDIA, figure 5-4
about: >
  No monotonic reads. A reader sees a comment on n2, which has caught up with the primary. The same
  reader then asks n3, whose log is late, and the comment is gone.
opens: {screen: messages, at: 2500ms, paused: true}
for: 10s
cluster:
  nodes: 3
  shards: [[n1, n2, n3]]
storage: {engine: primary-replica, n: 3}
replication: {mode: async, reads: any}
cache: {enabled: false}
workload: {rate: 0}
actions:
  - {at: 1s, write: comment as author via n1 holding n3}
  - {at: 2s, read: comment as reader from n2}
  - {at: 3s, read: comment as reader from n3}
story:
  lesson: neither-cp-nor-ap
  title: Monotonic reads
  alias: DDIA, second edition, figure 6-4
  settings: "{settings.replication.mode} replication"
  ask: The reader has seen the new comment on n2. The log to n3 is late, and the reader's next request goes there. What will it return?
  until: 3500ms
  expect: not monotonic_reads
  conclude: "Nothing: the reader went back in time. The cure is to keep each reader on one replica."
  variant:
    with: sync replication
    setup: {replication: {mode: sync}}
    until: 3500ms
    expect: not monotonic_reads
    conclude: No cure. The author now waits for n3, but n2 showed the comment early, and the reader still went back.
