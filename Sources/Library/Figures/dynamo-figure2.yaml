name: dynamo-figure2
figure: Dynamo, figure 2
about: >
  Seven nodes, A to G, with three replicas per key. K hashes to a position between A and B, so its
  preference list is B, C and D. Kill C, and E stands in for it: a sloppy quorum.
opens: {screen: ring, at: 500ms, paused: true}
for: 10s
nodes:
  - {name: A, tokens: [40]}
  - {name: B, tokens: [50]}
  - {name: C, tokens: [60]}
  - {name: D, tokens: [0]}
  - {name: E, tokens: [10]}
  - {name: F, tokens: [20]}
  - {name: G, tokens: [30]}
ring: {size: 70}
storage: {n: 3, r: 2, w: 2, quorum: sloppy}
cache: {enabled: false}
workload: {rate: 0, keys: 200}
actions:
  - {at: 1s, write: K}
story:
  lesson: any-three
  title: The preference list
  settings: N={settings.storage.n} R={settings.storage.r} W={settings.storage.w} {settings.storage.quorum}
  ask: A client is about to write the key K, which hashes to position 45, between A and B. Which nodes will store it?
  until: 1500ms
  expect: nodes.writes(B) > 0 and nodes.writes(C) > 0 and nodes.writes(D) > 0 and nodes.up = 7
  conclude: K went to the first three nodes clockwise from 45. B, C and D are its preference list.
  variant:
    with: C dead
    setup: {membership: {gossip_interval: 50ms, suspect_after: 500ms}}
    actions: [{at: 0s, kill: C}]
    until: 1500ms
    expect: nodes.hints(E) > 0
    conclude: "C was dead, so E stands in for it, and keeps the write as a hint for C: a sloppy quorum."
