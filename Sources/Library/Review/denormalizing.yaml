name: denormalizing
about: Duplicates data to speed up reads.
cluster:
  nodes: {here: 1}
storage: {n: 1, r: 1, w: 1}
cache: {enabled: false}
observe: {verdict: false}
workload: {rate: 10}
path:
  feed: {rate: 90}
review:
  topic: Denormalizing
  keywords: [Denormalizing, denormalization]
  lessons:
    the-finished-page:
      term: Fan-out on write
      keywords: [denormalization, materialized view, news feed]
      takeaway: Reads get cheap because each write does more work, now or later.
      advice: Precompute what is read far more often than it changes.
      try: ": type queries, and see what a feed reads, joined and precomputed."
  statements:
    - pro: Denormalizing makes reads faster.
      id: denormalizing-reads
      why: The feed is precomputed, so nothing has to be joined.
      measure: {feed latency: feed.page_time}
      compare:
        joined on read: {path.feed.denormalize: none}
        precomputed: {path.feed.denormalize: with_post}
      larger: joined on read
      tradeoff: {post latency: feed.post_time}
    - con: Denormalizing makes writes slower.
      id: denormalizing-writes
      why: Each post is written to the feed of every follower.
      measure: {post latency: feed.post_time}
      compare:
        written once: {path.feed.denormalize: none}
        fan-out on write: {path.feed.denormalize: with_post}
      larger: fan-out on write
    - con: Denormalized data may be stale.
      id: denormalized-data-stale
      why: If a write doesn't wait for the fan-out, some readers get stale data.
      measure: {stale feeds: feed.stale_pages}
      compare:
        updated at once: {path.feed.denormalize: with_post}
        updated later: {path.feed.denormalize: later}
      larger: updated later
    - con: With many writes, it costs more than it saves.
      id: many-writes-costs
      why: Each write becomes several. Duplicate only what is read far more often than it changes.
    - pro: It avoids joins across shards.
      id: avoids-joins-across
      why: >
        A join across servers is slow, if the database supports it at all. So store together what is
        read together.
    - note: A materialized view stores the result of a query.
      id: materialized-view-stores
      why: >
        Some databases keep it fresh for you. In PostgreSQL you refresh it yourself, with REFRESH
        MATERIALIZED VIEW.
  terms:
    Denormalization:
      means: Storing data more than once, so that reading it needs no join.
      synonyms: [denormalizing]
      related: [normalization]
      see: the-finished-page
    Materialized view:
      means: The stored result of a query, which must be refreshed when its tables change.
      see: the-finished-page
    Join:
      means: Combining rows of several tables by a common value.
      see: the-finished-page
    Fan-out on write:
      means: >
        Writing each post into every follower's feed, instead of collecting the posts when a feed is
        read.
      related: [fan-out on read]
      see: the-finished-page
    Change data capture:
      means: Streaming a database's log of changes to other systems, such as caches and search indexes.
      synonyms: [CDC]
      related: [outbox]
      simulated: false
      see: the-finished-page
    CQRS:
      means: >
        Keeping separate models for writes and reads, with the read model often derived from a log of
        events.
      related: [event sourcing]
      simulated: false
      see: the-finished-page
    Normalization:
      means: Storing each fact once, so that a write changes one place and a read joins tables.
      see: the-finished-page
    Fan-out on read:
      means: Collecting the posts of everybody you follow at the moment when your feed is read.
      see: the-finished-page
    Outbox:
      means: >
        A table to which a transaction adds the messages that it wants sent, so that they are sent only if
        it commits.
      synonyms: [transactional outbox]
      simulated: false
      see: paid-twice
    Event sourcing:
      means: Storing every change as an event in a log, and deriving the current state from that log.
      simulated: false
  questions:
    - ask: How do you show a feed from a hundred friends in 50ms?
      answer: >
        I precompute each user's feed, so that a read is one lookup. Each post is fanned out to its
        followers in the background, which makes feeds briefly stale. Celebrities would cause millions
        of writes, so their posts are merged in at read time.
      lesson: the-finished-page
