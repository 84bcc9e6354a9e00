name: yesterdays-price
about: A price has changed, and a client still sees the old one.
nodes: 1
storage: {n: 1, r: 1, w: 1}
cache: {enabled: false}
workload: {rate: 0}
path:
  cdn: {edges: 1, ttl: 3600s}
  web: {servers: 1}
actions:
  - {at: 1s, write: price as shop}
  - {at: 2s, read: price as alice}
lesson:
  title: "Incident: a stale price"
  topic: CDN
  review: [CDN, Cache]
  show: messages
  steps:
    - say: >
        alice has read a price through a CDN. Its edge server forwards writes, and caches what it reads for an
        hour (the TTL). Change the price, and then read it as alice.
      predict:
        ask: What does she get?
        choices:
          the new price, from the database: stale_reads(step) = 0 and cdn.fetches(step) > 0
          the new price, from edge1, which saw the write: stale_reads(step) = 0 and cdn.fetches(step) = 0
          the old price, from edge1: stale_reads(step) > 0
      offer:
        change the price: write price as shop
        read as alice: read price as alice
      goal:
        the price has changed: writes.p50(step) > 0ms
        alice has read it since: stale_reads(step) > 0
      expect: cdn.fetches(step) = 0
      hint: Press 1, and then 2.
      conclude: >
        edge1 doesn't know which of its pages a write changes. The read was a hit, and never reached the
        database. Every reader of this edge gets the old price until the TTL ends.
      act: [{write: price as shop}, {at: 1s, read: price as alice}]
    - say: The shop can't wait an hour. Get the new price to alice.
      offer:
        read as alice: read price as alice
        write it again: write price as shop
        lower the TTL to 1s: set path.cdn.ttl 1s
        purge the CDN: purge-cdn
      goal:
        alice's read reaches the database: cdn.fetches(step) > 0
      for: 1s
      hint: An entry keeps the TTL with which it was cached. Remove the entry, and then read.
      conclude: >
        Once its entry was gone, edge1 missed, and fetched the new price. A shorter TTL applies only to later
        entries. Purge with every change, or let a push CDN send each write to the edges (press s).
      replay:
        a pull CDN: {}
        a push CDN: {path: {cdn: {mode: push}}}
      act: [{do: purge-cdn}, {at: 1s, read: price as alice}]
      instead:
        another write: [{write: price as shop}, {at: 1s, read: price as alice}]
        a shorter TTL: [{set: path.cdn.ttl 1s}, {at: 3s, read: price as alice}]
