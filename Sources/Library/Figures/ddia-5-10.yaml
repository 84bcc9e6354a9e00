name: ddia-5-10
figure: DDIA, figure 5-10
about: >
  Read repair. n3 is down during the second write, and two replicas acknowledge it. A later read gets
  the old value from n3 and the new one from the others, returns the new one, and sends it to n3.
opens: {screen: messages, at: 5s, paused: true}
for: 10s
nodes: 3
storage: {n: 3, r: 2, w: 2, hints: false}
cache: {enabled: false}
workload: {rate: 0}
actions:
  - {at: 1s, write: picture as writer via n1}
  - {at: 2s, kill: n3}
  - {at: 3s, write: picture as writer via n1}
  - {at: 4s, restart: n3}
  - {at: 6s, read: picture as reader via n2}
story:
  lesson: what-nobody-reads
  title: Read repair
  alias: DDIA, second edition, figure 6-12
  settings: N={settings.storage.n} R={settings.storage.r} W={settings.storage.w}
  ask: n3 was down during the second write, and is back with the first value. A client is about to read. What will it get, and what becomes of n3?
  until: 7s
  expect: read_repairs = 1 and stale_reads = 0
  conclude: "The reader got 2. Its coordinator, n2, saw that n3 still had 1, and sent it 2: read repair."
  variant:
    with: no read repair
    setup: {storage: {read_repair: false}}
    until: 7s
    expect: read_repairs = 0 and stale_reads = 0 and divergent_keys = 1
    conclude: The reader still got 2, because its quorum overlaps the write's. But n3 stays stale until the next write.
