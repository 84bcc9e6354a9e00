name: ddia-9-6
figure: DDIA, figure 9-6
about: >
  Quorums that overlap are not linearizable. A write has reached only n1. alice's quorum includes n1,
  and she gets the new value. bob reads after her from the other two, and gets the old one. With
  --set storage.blocking_read_repair=true, he gets the new one.
opens: {screen: messages, at: 2500ms, paused: true}
for: 25s
nodes: 3
storage: {n: 3, r: 2, w: 3, read_repair: false}
cache: {enabled: false}
workload: {rate: 0}
actions:
  - {at: 1s, write: x as writer holding n2 n3}
  - {at: 2s, read: x as alice from n1 n2}
  - {at: 3s, read: x as bob from n2 n3}
story:
  lesson: quorum-is-not-enough
  title: Non-linearizable quorums
  alias: DDIA, second edition, figure 10-6
  settings: N={settings.storage.n} R={settings.storage.r} W={settings.storage.w}
  ask: The write of x = 1 has reached only n1, and alice has read through n1 and n2. bob is about to read from n2 and n3. What will he get?
  until: 3500ms
  # The checker gives its verdict only once the held write has ended.
  expect: not linearizable or succeeded = 2 and divergent_keys = 1 and reads_written_back = 0
  conclude: bob got the old value after alice had got the new one. That is not linearizable, although R+W > N.
  variant:
    with: blocking read repair
    setup: {storage: {blocking_read_repair: true}}
    until: 3500ms
    expect: linearizable and reads_written_back > 0
    conclude: alice's read wrote 1 back to its quorum before it returned. bob's quorum overlaps that one, so he got 1 too.
