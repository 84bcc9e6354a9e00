# CockroachDB's ranges: https://github.com/cockroachdb/cockroach (pkg/kv/kvserver/doc.go)
name: sharding
about: One big table, split over several nodes.
cluster:
  nodes: {dc1: 6}
storage: {engine: raft, n: 3, shards: 6, shard_copy_rate: 2000}
cache: {enabled: false}
observe: {verdict: false}
host: {workers: 1, queue: 50, read_service: exponential 3ms, write_service: exponential 1ms}
workload: {rate: 400, read_share: 95%, keys: 400, distribution: uniform}
review:
  topic: Sharding
  keywords:
    [Sharding, Partitioning, DB Partitioning Replication Consistency Availability,
     Techniques for scaling RDBMS]
  lessons:
    range-or-hash:
      term: Shard key
      keywords: [range sharding, hash sharding, partition key, range query]
      takeaway: Ranges keep neighbors together, for queries and hot spots alike. A hash scatters them.
      advice: Choose the shard key by your most frequent query. Hash a key that rises with time.
      try: K kill a node. How many queries fail?
    the-star:
      term: Hot key
      keywords: [hotspot, celebrity problem, hot partition]
      takeaway: A thousand nodes don't help if everybody wants the same key.
      advice: Find the hottest key before you add nodes. Cache it, or copy it to several keys.
      try: K kill a node. Who serves her key now?
    the-full-drawer:
      term: Rebalancing
      keywords: [hot shard, shard placement]
      takeaway: Shards help only if they are spread over the nodes.
      advice: Watch the load of each node, not only the total.
      try: E move another shard. Does it help?
  statements:
    - pro: Shards let several nodes share one large table.
      id: shards-let-several
      why: Each shard has one leader. Six shards can have their leaders on six nodes.
      measure: {availability: availability}
      compare:
        1 shard: {storage.shards: 1}
        6 shards: {}
      larger: 6 shards
    - note: The shard key decides how evenly the load spreads.
      id: shard-key-decides
      why: Neighboring keys are often popular together. A hash spreads them out.
      setup: {workload: {distribution: zipf, zipf_theta: 0.7}}
      measure: {busiest shard's share: shards.hottest}
      compare:
        by range: {storage.sharding: range}
        by hash: {storage.sharding: hash}
      larger: by range
      assumed: The most popular keys are next to each other.
    - con: One hot key can overload a shard.
      id: one-hot-key
      why: All requests for one key go to one shard. More shards don't help.
      setup: {workload: {distribution: hot, hot_share: 5%}}
      measure: {p99 latency: p99}
      compare:
        5% want one key: {}
        90% want it: {workload.hot_share: 90%}
      larger: 90% want it
    - note: A hot key can be split over more nodes.
      id: hot-key-split
      why: Only one key is too popular, so only that key is spread out. The others stay where they are.
      setup:
        cluster: {nodes: {dc1: 8}}
        storage: {engine: leaderless, n: 3, r: 1, w: 1, read_targets: quorum}
        workload: {rate: 1500, read_share: 100%, distribution: hot, hot_share: 90%}
      measure: {availability: availability}
      compare:
        one key: {}
        split in eight: {do: [{split: "user:1 8"}]}
      larger: split in eight
    - con: "Resharding: busy shards have to be moved or split."
      id: resharding-busy-shards
      why: Here, four shards end up with the same leader. Somebody has to keep them spread over the nodes.
      measure: {p99 latency: p99}
      compare:
        all on one group: {storage.shards: 4, do: [{move-shard: 2 group 1}, {at: 1s, move-shard: 3 group 1}, {at: 2s, move-shard: 4 group 1}]}
        spread evenly: {storage.shards: 4}
      larger: all on one group
      for: 12s
    - con: A query over all data has to ask every shard.
      id: query-over-all
      why: It finishes when the slowest shard has responded. Denormalizing can avoid such queries.
      setup:
        host: {workers: 8}
        workload: {rate: 100, query_share: 10%, query_all_groups: true}
      measure: {median query: queries.p50}
      compare:
        1 shard: {storage.shards: 1}
        6 shards: {}
      larger: 6 shards
    - note: All shards have the same columns, and different rows.
      id: all-shards-same
      why: If whole tables live on different servers, it is federation.
  terms:
    Shard:
      means: >
        A subset of a table's rows, stored on its own group of nodes; many databases call it a
        partition.
      related: [sharding, partitioning, replica group]
      see: the-full-drawer
    Shard key:
      means: The column whose hash or range decides which shard holds a row.
      synonyms: [sharding key, partition key]
      see: range-or-hash
    Hot key:
      means: A key so popular that its replicas can't keep up.
      synonyms: [celebrity problem]
      related: [hotspot]
      see: the-star
    Rebalancing:
      means: Moving or splitting shards to even out the data or the load.
      related: [resharding, streaming]
      see: the-full-drawer
    Sharding:
      means: >
        Dividing a table's rows among several groups of nodes, so that each stores and serves only a part.
      synonyms: [partitioning, horizontal partitioning, database partitioning, data partitioning]
      see: range-or-hash
    Range sharding:
      means: Giving each shard a contiguous range of keys, which keeps neighbors together.
      synonyms: [range partitioning]
      see: range-or-hash
    Hash sharding:
      means: Choosing a key's shard by its hash, which spreads neighboring keys over all shards.
      synonyms: [hash partitioning]
      see: range-or-hash
    Range query:
      means: A query for all keys between two values.
      synonyms: [range scan]
      see: range-or-hash
    Hot spot:
      means: A shard or a node that gets far more than its share of the load.
      synonyms: [hot shard, hot partition]
      see: range-or-hash
    Replica group:
      means: The nodes that hold the same shards, and share one log and one leader.
      see: the-full-drawer
    Resharding:
      means: Changing how the keys are divided into shards, for example by splitting one.
      see: shard-split
    CockroachDB:
      means: A distributed SQL database that divides its keys into ranges, and replicates each with Raft.
      synonyms: [Cockroach, CRDB]
      see: cockroachdb
    Leaseholder:
      means: The replica of a CockroachDB range that serves its reads and coordinates its writes.
      see: cockroachdb
    Shard split:
      means: Dividing one shard's keys into two shards, so that they can be served by different nodes.
      see: shard-split
  questions:
    - ask: "How do you shard a chat's users: by name, country or user ID?"
      answer: >
        By a hash of the user ID, because it spreads evenly and never changes. Names and countries are
        skewed, so some shards would run hot. I make many more shards than nodes and keep a directory of
        where each one is, so that rebalancing moves whole shards. Messages go by conversation ID, so
        that reading one touches one shard.
      lesson: range-or-hash
    - ask: One user has ten million followers. What happens to their shard?
      answer: >
        It becomes a hot spot, and more nodes don't help, because one key lives on one shard. For reads,
        I cache the key or give it more replicas. For writes, such as a like counter, I split it into
        subkeys and add them up on read.
      lesson: the-star
