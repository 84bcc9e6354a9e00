name: belady-anomaly
figure: Belady's anomaly
about: >
  A FIFO cache with room for 3 keys misses 9 of these 12 reads. With --set cache.capacity=4, it
  misses 10. LRU never does worse with more room.
opens: {screen: cache, at: 9500ms, paused: true}
for: 15s
nodes: 1
storage: {n: 1, r: 1, w: 1}
cache: {policy: fifo, capacity: 3, ttl: 1h}
workload: {rate: 0}
actions:
  - {at: 1s, read: k1}
  - {at: 2s, read: k2}
  - {at: 3s, read: k3}
  - {at: 4s, read: k4}
  - {at: 5s, read: k1}
  - {at: 6s, read: k2}
  - {at: 7s, read: k5}
  - {at: 8s, read: k1}
  - {at: 9s, read: k2}
  - {at: 10s, read: k3}
  - {at: 11s, read: k4}
  - {at: 12s, read: k5}
story:
  lesson: a-tenth-of-the-goods
  title: More room, more misses
  settings: "{settings.cache.policy}, {settings.cache.capacity} slots"
  ask: A FIFO cache evicts the key that came first, however often it is read. Next come k3, k4 and k5. Which of them will hit?
  until: 12500ms
  expect: cache.misses = 9 and cache.hits = 3
  conclude: Only k5 hit, which makes 9 misses in 12 reads. Would the same reads miss less often with one more slot?
  variant:
    with: 4 slots
    setup: {cache: {capacity: 4}}
    until: 12500ms
    expect: cache.misses = 10 and cache.hits = 2
    conclude: "With one more slot, FIFO missed 10 times instead of 9: Belady's anomaly. LRU never does worse with more room."
