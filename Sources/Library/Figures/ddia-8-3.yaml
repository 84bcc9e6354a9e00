name: ddia-8-3
figure: DDIA, figure 8-3
about: >
  Last write wins, with a slow clock. bob reads alice's write and overwrites it on n3, whose clock is
  behind. His write gets the earlier timestamp, so every node keeps hers.
opens: {screen: messages, at: 2250ms, paused: true}
for: 10s
nodes: 3
storage: {engine: multi-primary, n: 3, shards: 1}
cache: {enabled: false}
workload: {rate: 0}
actions:
  - {at: 500ms, skew: n3 -2s}
  - {at: 1s, write: x as alice via n1 holding n2}
  - {at: 2s, read: x as bob from n3}
  - {at: 2500ms, write: x as bob via n3}
  - {at: 4s, release: true}
  - {at: 5s, read: x as bob from n2}
story:
  lesson: half-a-second
  title: A clock loses a write
  alias: DDIA, second edition, figure 9-3
  settings: "versions: {settings.storage.versions}"
  ask: bob has read alice's 1 from n3, and is about to overwrite it there with 2. But n3's clock is 2s behind. Which value will remain?
  until: 5500ms
  expect: writes_lost_to_clocks = 1
  conclude: alice's 1. bob's write came later, but got the earlier timestamp. So it was acknowledged, and then lost.
  variant:
    with: version vectors
    setup: {storage: {versions: vector}}
    until: 5500ms
    expect: lost_writes = 0 and stale_reads = 0
    conclude: bob's write carries the vector of what he had read. It replaced 1 everywhere, whatever the clocks said.
