name: dynamo-figure3
figure: Dynamo, figure 3
about: >
  Sx coordinates D1 and D2. Then Sy and Sz each extend D2 without hearing of the other, so neither
  version vector covers the other, and D3 and D4 are siblings. Then a client
  reads both, and writes D5, which replaces them.
opens: {screen: messages, at: 4500ms, paused: true}
for: 10s
nodes: [{name: Sx}, {name: Sy}, {name: Sz}]
storage: {n: 3, r: 1, w: 1, versions: vector, merge: union, read_repair: false}
cache: {enabled: false}
workload: {rate: 0}
actions:
  - {at: 1s, append: D D1 as alice via Sx}
  - {at: 2s, append: D D2 as alice via Sx}
  - {at: 3s, append: D D3 as alice via Sy holding Sx Sz}
  - {at: 4s, append: D D4 as bob via Sz holding Sx Sy}
  - {at: 5s, release: true}
  - {at: 7s, append: D D5 as alice via Sx}
story:
  lesson: where-is-my-milk
  title: Siblings and their merge
  settings: "versions: {settings.storage.versions}"
  ask: alice added D3 through Sy, and bob added D4 through Sz. Neither node has heard of the other's write. Which one will survive?
  until: 8s
  expect: lost_items = 0
  conclude: Both. Neither version vector includes the other, so D3 and D4 became siblings, which the next write, D5, merges.
  variant:
    with: last write wins
    setup: {storage: {versions: last-write-wins}}
    until: 8s
    expect: lost_items = 1
    conclude: Timestamps can't show that two writes were concurrent. D4 was later, so the acknowledged D3 was lost.
