name: ddia-9-1
figure: DDIA, figure 9-1
about: >
  Not linearizable. The referee writes the final score, and alice reads it from n2. bob reads after her
  from n3, whose log is late, and finds no score.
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
  - {at: 1s, write: score as referee via n1 holding n3}
  - {at: 2s, read: score as alice via n2}
  - {at: 3s, read: score as bob via n3}
story:
  lesson: neither-cp-nor-ap
  title: The final score
  alias: DDIA, second edition, figure 10-1
  settings: "{settings.replication.mode}, reads: {settings.replication.reads}"
  ask: alice has read the final score from n2, and tells bob. He reloads, and his request goes to n3, whose log is late. What will he see?
  until: 3500ms
  expect: not linearizable
  conclude: No score, although he asked after alice had seen it. That is not linearizable.
  variant:
    with: reads from the primary
    setup: {replication: {reads: primary}}
    until: 3500ms
    expect: linearizable
    conclude: One replica answered both, so the late log didn't matter. That is linearizable for as long as n1 is the only primary.
