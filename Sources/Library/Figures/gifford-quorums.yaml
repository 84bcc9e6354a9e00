name: gifford-quorums
figure: Gifford's quorums, an exercise
about: >
  X, Y and Z have one vote each, and R=W=2. While Z is partitioned, X and Y take a write, and Z alone
  can't serve a read. Then Y is partitioned instead. Z is still behind, but its quorum includes X,
  so the read is fresh.
opens: {screen: messages, at: 5s, paused: true}
for: 10s
nodes: [{name: X}, {name: Y}, {name: Z}]
storage: {n: 3, r: 2, w: 2, hints: false}
cache: {enabled: false}
workload: {rate: 0}
actions:
  - {at: 1s, partition: peers Z}
  # Without the holds, TCP would deliver the write and the read when the partition heals.
  - {at: 2s, write: B via X holding Z}
  - {at: 3s, read: B via Z holding X Y}
  - {at: 3010ms, drop: 2}
  - {at: 3010ms, drop: 3}
  - {at: 4s, heal: true}
  - {at: 4s, partition: peers Y}
  - {at: 6s, read: B via Z}
story:
  lesson: why-quorums-overlap
  title: Majorities overlap
  settings: N={settings.storage.n} R={settings.storage.r} W={settings.storage.w}
  ask: X and Y took a write that Z never got. Now Y is partitioned instead of Z, and a client is about to read through Z. Will it see the write?
  until: 7s
  expect: stale_reads = 0 and failed = 1 and succeeded = 2
  conclude: Yes. Z alone could not answer at all. Z and X together could, and any two nodes include one of X and Y.
  variant:
    with: R=1
    setup: {storage: {r: 1}}
    until: 7s
    expect: stale_reads > 0 and failed = 0
    conclude: No read failed, but Z answered alone while it was partitioned, and was stale. With R+W = N, a read can miss the write.
