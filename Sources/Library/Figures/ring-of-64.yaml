name: ring-of-64
figure: Virtual Labs, Chord quiz
about: >
  Four nodes divide 64 positions evenly. Key 60, like the quiz's key 63, walks clockwise past the top, so its
  replicas are A, B and C. Then E joins at 8, and becomes the owner of 1 to 8 in place of B.
opens: {screen: ring, at: 2s, paused: true}
for: 10s
nodes:
  - {name: A, tokens: [0]}
  - {name: B, tokens: [16]}
  - {name: C, tokens: [32]}
  - {name: D, tokens: [48]}
ring: {size: 64}
cache: {enabled: false}
workload: {rate: 0, keys: 200}
actions:
  - {at: 1s, write: 60}
  - {at: 3s, join: E at 8}
story:
  lesson: one-server-more
  title: A join moves one range
  settings: N={settings.storage.n}
  ask: Key 60 walks clockwise past the top, and is stored on the first nodes that it meets. E is about to join at 8. What will change?
  until: 4s
  expect: nodes.ring_share(E) = 12.5%
  conclude: E took only 1 to 8, from B. It also lies on the walk of key 60, so it replaced C as a replica.
  variant:
    with: a join at 62 too
    actions: [{at: 4s, join: F at 62}]
    until: 5s
    expect: nodes.ring_share(F) > 20%
    conclude: F took 49 to 62 from A, and became the owner of key 60. B is no longer one of its replicas.
