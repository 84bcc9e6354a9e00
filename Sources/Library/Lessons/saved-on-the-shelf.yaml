name: saved-on-the-shelf
about: The cache says "saved". Then it dies.
cluster:
  nodes: {dc1: 3}
workload: {rate: 0}
# The client notices the dead cache server before the learner can press the next key.
client: {ping_interval: 50ms, down_after: 150ms}
cache: {mode: write-back, flush_interval: 600s, ttl: 24h, capacity: 1000}
actions: [{at: 1s, write: score via n1}]
lesson:
  title: "Write-back: is it saved?"
  topic: Cache
  review: [Cache, Consistency]
  show: messages
  steps:
    - say: >
        The database has score = 1. The cache acknowledges writes at once, and flushes them to the database
        every ten minutes. Write, kill the cache server, c-dc1, and then read.
      predict:
        ask: The read goes straight to the database. What does it get?
        choices:
          the value before it: stale_reads(step) > 0
          the acknowledged value: stale_reads(step) = 0
      goal:
        the cache has acknowledged a write: cache.dirty > 0 or lost_writes(step) > 0
        the cache server is dead: faults(step) >= 1 and faults.active = 1 and nodes.up = 3
        the database answers a read: nodes.reads(step) > 0
      expect: lost_writes(step) > 0 and stale_reads(step) > 0
      hint: w writes, K kills c-dc1, and r reads. If the read gets no response, read again.
      conclude: >
        Only the cache had the write, so it died with the cache, as would every write since the last flush.
        This is write-back caching. Write-through waits for the database, which is slower but durable.
      act: [{write: score}, {at: 1s, kill: c-dc1}, {at: 3s, read: score}]
