name: break-it
about: Six puzzles, from easy to hard, each with a goal and no instructions.
review:
  topic: Break it yourself
  keywords: [puzzle, puzzles, by hand]
  path: break-it
  summary:
    - >
      Every guarantee rests on assumptions: that messages arrive, that clocks agree, that disks remember.
      To test a design, name each one, and ask what a client sees when it fails.
  lessons:
    broken-promise:
      term: Manual promotion
      takeaway: Asynchronous replication acknowledges writes that a failover can lose.
      advice: Wait for a replica, fence the old primary, and promote the most advanced replica.
      try: r read the balance. Which value is left?
      next: That was the database. Can a cache go wrong, too?
    lying-cache:
      term: Lost invalidation
      takeaway: A cache is only as fresh as the last invalidation that reached it.
      advice: Give every entry a TTL, no longer than the staleness that you can accept.
      try: U heal the network. Does the invalidation still arrive?
      next: That was the cache. Can a quorum be stale, too?
    future-write:
      term: Future timestamp
      takeaway: With last write wins, a wrong clock silently discards acknowledged writes.
      advice: Alert on clock offsets, and keep siblings where a lost update matters.
      try: r read again. Does any replica have your write?
      next: With correct clocks, no read is stale. Can a value still go back?
    vanishing-value:
      term: Partial write
      takeaway: A failed write may still take effect, for some readers and not for others.
      advice: Treat a timeout as unknown. Blocking read repair keeps reads from going back.
      try: r read on both sides again. Do they ever agree?
      next: So far, every replica remembered. What if one forgets?
    forgetful-quorum:
      term: Lost disks
      takeaway: An empty replica's "not found" counts toward a quorum like any other response.
      advice: Repair a replaced node before it counts toward read quorums.
      try: r read again. What has read repair done?
      next: Every puzzle so far needed a fault. Does it take one?
    nothing-failed:
      term: Overlapping appends
      takeaway: Quorums overlap, but don't make a read and a write one step.
      advice: Use compare-and-set, a transaction, or values that can be merged.
      try: r read the cart. Was any write lost?
