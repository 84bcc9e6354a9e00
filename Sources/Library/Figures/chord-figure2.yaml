name: chord-figure2
figure: Chord, figure 2
about: >
  A ring of 8 positions has nodes at 0, 1 and 3. Key 6 has no node after it, so it wraps around to
  n0. When the run continues, a node joins at 7, and takes only the keys 4 to 7 from n0.
opens: {screen: ring, at: 2s, paused: true}
for: 10s
nodes:
  - {name: n0, tokens: [0]}
  - {name: n1, tokens: [1]}
  - {name: n3, tokens: [3]}
ring: {size: 8}
storage: {n: 1, r: 1, w: 1}
cache: {enabled: false}
workload: {rate: 0, keys: 40}
actions:
  - {at: 1s, write: 6}
  - {at: 3s, join: n7 at 7}
story:
  lesson: who-has-the-key
  title: A key and its successor
  settings: N={settings.storage.n}
  ask: Key 6 belongs to the first node at or after position 6, clockwise. A node is about to join at 7. Which keys will move?
  until: 4s
  expect: nodes.ring_share(n7) = 50%
  conclude: n7 took the positions 4 to 7 from n0, and key 6 with them. The keys of n1 and n3 stayed where they were.
  variant:
    with: two replicas
    setup: {storage: {n: 2}}
    until: 4s
    expect: nodes.ring_share(n7) = 50%
    conclude: The second replica is on the next node clockwise. So n0 kept key 6 when n7 became its owner.
