name: ddia-5-3
figure: DDIA, figure 5-3
about: >
  No read-your-writes. The primary, n1, acknowledges a comment at once. Its author then reads from
  n3, whose log is late, and finds nothing.
opens: {screen: messages, at: 1500ms, paused: true}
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
  - {at: 2s, read: comment as author via n3}
story:
  lesson: my-comment-is-gone
  title: Reading your own write
  alias: DDIA, second edition, figure 6-3
  settings: "{settings.replication.mode}, reads: {settings.replication.reads}"
  ask: The author's comment is written to the primary, n1, but the log to n3 is late. The author now reads from n3. Is the comment there?
  until: 2500ms
  expect: not read_your_writes
  conclude: No. The write was acknowledged, but n3 didn't have it yet, so its own author found nothing.
  variant:
    with: reads from the primary
    setup: {replication: {reads: primary}}
    until: 2500ms
    expect: read_your_writes
    conclude: The primary has the comment, however late the log is. So send users there for what they may have changed.
