name: cache
about: Keeps results ready, so that nobody has to compute them again.
cluster:
  nodes: {shop: 3}
cache: {enabled: true, capacity: 400, ttl: 30s}
observe: {verdict: false}
host: {workers: 1, read_service: exponential 2ms, write_service: exponential 1ms}
workload: {rate: 300, read_share: 95%, keys: 400}
review:
  topic: Cache
  keywords: [Cache, caching, memcached, Redis, expiration]
  lessons:
    three-slots:
      term: Stale set
      zoom: cache
      keywords: [eviction order, late fill, cache race]
      takeaway: A fill that arrives after the invalidation caches a stale value.
      advice: Keep a TTL even if every write invalidates.
      try: w write the price again. Does the stale value go?
    a-tenth-of-the-goods:
      term: Hit ratio, LRU
      zoom: cache
      keywords: [hit rate, eviction policy, LFU, FIFO, working set]
      takeaway: A small cache serves most reads, if most clients want the same keys.
      advice: Measure the hit ratio before you buy more memory.
      try: C flush the cache. How soon is it useful again?
    old-prices:
      term: Invalidation
      zoom: cache
      keywords: [expiry, TTL, stale cache, cache consistency]
      takeaway: A hit means that a value was there, not that it was fresh.
      advice: Invalidate on write, and keep a TTL as a backstop.
      try: C flush the cache. How many reads are stale afterward?
    empty-shelf:
      term: Cold cache
      zoom: cache
      keywords: [cache warming, cold start, metastable failure]
      takeaway: The database was large enough only because the cache was warm.
      advice: Warm a new cache before it gets traffic, and alert on a falling hit ratio.
      try: C flush it again. Can the database take it?
    one-page-expires:
      term: Cache stampede
      keywords: [thundering herd, dog-pile, request coalescing, single flight]
      takeaway: When a hot key expires, everybody fetches it at once.
      advice: Let one request fetch the key, and let the others wait for it.
      try: C flush the cache. Who fetches the key now?
    saved-on-the-shelf:
      term: Write-back
      keywords: [write-through, write-behind, write policy]
      takeaway: What only the cache has dies with the cache.
      advice: Write to the database first, unless you can afford to lose the data.
      try: K restart the cache. Does the lost write come back?
      select: killed
  statements:
    - pro: A cache lowers latency.
      id: cache-lowers-latency
      why: A hit is served from memory, without the database.
      measure: {median latency: p50}
      compare:
        no cache: {cache.enabled: false}
        a cache: {}
      larger: no cache
      tradeoff: {stale reads: stale_share}
      try: C flush the cache. How long is it slow?
    - pro: A cache takes load off the database.
      id: cache-takes-load
      why: Most clients want the same keys, so most reads never reach the database.
      measure: {database reads: nodes.reads}
      compare:
        no cache: {cache.enabled: false}
        a cache: {}
      larger: no cache
    - pro: A cache scales without the database.
      id: cache-scales-without
      why: Each server adds memory. The database stays as it is.
      setup: {cache: {capacity: 40}, workload: {distribution: uniform, read_share: 100%}}
      warm_up: 5s
      measure: {hit ratio: hit_ratio}
      compare:
        1 server: {}
        2 servers: {cache.servers: 2}
        4 servers: {cache.servers: 4}
      larger: 4 servers
    - note: It pays off if data is read often and rarely written.
      id: pays-off-data
      why: Each write invalidates a key, and the next read has to fetch it again.
      measure: {hit ratio: hit_ratio}
      compare:
        1% writes: {workload.read_share: 99%}
        50% writes: {workload.read_share: 50%}
      larger: 1% writes
    - con: A short TTL sends the load back to the database.
      id: short-ttl-sends
      why: Keys expire although nobody has changed them.
      measure: {database reads: nodes.reads}
      compare:
        TTL 200ms: {cache.ttl: 200ms}
        TTL 2s: {cache.ttl: 2s}
        TTL 30s: {}
      larger: TTL 200ms
    - con: A long TTL serves stale data.
      id: long-ttl-serves
      why: Without invalidation, the cache doesn't know that the data has changed.
      setup: {cache: {invalidate: none}}
      measure: {stale reads: stale_share}
      compare:
        TTL 200ms: {cache.ttl: 200ms}
        TTL 2s: {cache.ttl: 2s}
        TTL 30s: {}
      larger: TTL 30s
      tradeoff: {hit ratio: hit_ratio}
    - con: Every write has to invalidate the cache.
      id: every-write-invalidate
      why: If your code forgets that in one place, clients read stale data.
      measure: {stale reads: stale_share}
      compare:
        no invalidation: {cache.invalidate: none}
        invalidation: {cache.invalidate: all}
      larger: no invalidation
    - con: A single cache server can be a single point of failure.
      id: single-cache-server
      why: >
        One cache server dies in each run. The database was large enough only because the cache served
        most reads.
      setup: {host: {queue: 40}, workload: {rate: 700, read_share: 99%}}
      warm_up: 6s
      measure: {availability: availability}
      compare:
        1 cache server: {do: [{kill: c-shop}]}
        4 cache servers: {cache.servers: 4, do: [{kill: c-shop-1}]}
      larger: 4 cache servers
      varies: [cache.servers, do]
    - note: A full cache must evict something. LRU usually beats FIFO.
      id: full-cache-must
      why: >
        What was read recently will probably be read again, so LRU keeps it. FIFO evicts the oldest key,
        even if everybody wants it.
      setup: {cache: {capacity: 40, ttl: 60s}, workload: {read_share: 100%}}
      warm_up: 6s
      measure: {hit ratio: hit_ratio}
      compare:
        FIFO: {cache.policy: fifo}
        LRU: {cache.policy: lru}
      larger: LRU
    - con: After a flush, the misses go to the database.
      id: after-flush-misses
      why: The first read of each key misses, until the cache is warm again.
      measure: {database reads: nodes.reads}
      compare:
        cold cache: {do: [{cold-cache: }]}
        warm cache: {}
      larger: cold cache
      warm_up: 10s
      for: 2s
    - con: A write-back cache loses its latest writes when it dies.
      id: write-back-loses
      why: Write-through acknowledges only what the database has. Write-back acknowledges first.
      setup: {cache: {flush_interval: 5s}, workload: {rate: 100, read_share: 50%}}
      do: [{kill: c-shop}]
      for: 2s
      measure: {acknowledged writes lost: lost_writes}
      compare:
        write-back: {cache.mode: write-back}
        write-through: {cache.mode: write-through}
      larger: write-back
  terms:
    Cache:
      means: A fast store that keeps recent or popular results, so that most reads skip the database.
      synonyms: [caching]
      see: a-tenth-of-the-goods
    Hit ratio:
      means: The share of lookups that find their key in the cache.
      synonyms: [hit rate]
      related: [hit, miss, cache miss]
      see: a-tenth-of-the-goods
    TTL:
      means: >
        Time to live: how long a cached value, such as a page or a DNS record, may be used before it
        expires.
      synonyms: [time to live]
      related: [expired]
      see: old-prices
    Invalidation:
      means: Removing a key from the cache because its value has changed.
      synonyms: [cache invalidation]
      see: old-prices
    Eviction:
      means: Removing a key because the cache is full.
      synonyms: [evicted]
      related: [eviction policy]
      see: a-tenth-of-the-goods
    LRU:
      means: The eviction policy that drops the least recently used key.
      synonyms: [least recently used]
      related: [LFU, FIFO]
      see: a-tenth-of-the-goods
    Cache-aside:
      means: The application checks the cache, and on a miss reads the database and fills the cache itself.
      synonyms: [look-aside]
      related: [lazy loading]
      see: old-prices
    Read-through:
      means: On a miss, the cache itself fetches the value from the database.
      see: empty-shelf
    Write-through:
      means: A write goes through the cache to the database before it is acknowledged.
      see: saved-on-the-shelf
    Write-back:
      means: The cache acknowledges a write at once, and flushes it to the database later.
      synonyms: [write-behind]
      see: saved-on-the-shelf
    Cache stampede:
      means: Many requests miss on the same key at once, and all of them hit the database.
      synonyms: [stampede, dog-pile]
      see: one-page-expires
    Request coalescing:
      means: Letting one request fetch a missing key, while the others wait for its result.
      synonyms: [single flight]
      see: one-page-expires
    Cold cache:
      means: An empty cache, whose misses send the full load to the database.
      related: [cache warming]
      see: empty-shelf
    Bloom filter:
      means: >
        A compact set that answers "definitely not present" or "probably present", used to skip needless
        lookups.
      simulated: false
    Cache hit:
      means: A lookup that finds its key in the cache.
      synonyms: [hit]
      see: a-tenth-of-the-goods
    Cache miss:
      means: A lookup that doesn't find its key in the cache, and so goes to the database.
      synonyms: [miss]
      see: a-tenth-of-the-goods
    Working set:
      means: The keys that are in active use, and that a cache should be able to hold.
      see: a-tenth-of-the-goods
    Eviction policy:
      means: The rule by which a full cache chooses the key to drop, such as LRU.
      see: a-tenth-of-the-goods
    LFU:
      means: The eviction policy that drops the least frequently used key. Its counts don't decay here, unlike Redis's.
      synonyms: [least frequently used]
      see: cache --help
    FIFO:
      means: >
        First in, first out: a queue's order, and the eviction policy that drops the key that was added
        first.
      synonyms: [first in first out]
      see: cache --help
    SIEVE:
      means: >
        An eviction policy in which a hand moves through a FIFO queue, and drops the first key that wasn't
        read since it last passed.
      see: cache --help
    Cache warming:
      means: Filling a cache before it gets the full traffic.
      see: empty-shelf
    Zipf:
      means: >
        A distribution in which the k-th most popular key is requested in proportion to 1 / k^theta, so
        that a few keys get most requests.
      synonyms: [Zipf distribution, Zipfian]
      see: a-tenth-of-the-goods
    Memcached:
      means: An in-memory cache server without replication, whose clients spread the keys over the servers.
      simulated: false
      see: a-tenth-of-the-goods
    CLOCK eviction:
      means: >
        An eviction policy that approximates LRU: a hand passes over the keys, and spares once each that
        was read since.
      synonyms: [second chance]
      see: cache --help
    OPT:
      means: >
        The eviction policy that drops the key whose next use is furthest away. It needs the future, so it
        only serves as a bound.
      synonyms: [Belady's algorithm]
      see: cache --help
    S3-FIFO:
      means: >
        An eviction policy with a small queue that quickly drops keys read only once, a main queue, and a
        list of recently dropped keys.
      see: cache --help
    Adaptive replacement cache:
      means: >
        ARC, an eviction policy that keeps keys read once apart from keys read again, and adapts the room
        that each kind gets.
      see: cache --help
    ARC:
      means: >
        The adaptive replacement cache, an eviction policy. On a hash ring, an arc is something else: the
        keys between two tokens, which belong to the node whose token ends it.
      see: cache --help
    Thundering herd:
      means: >
        Many clients or processes wake up or retry at the same moment, and overload what they share. A
        cache stampede is one case.
      see: one-page-expires
    Flush:
      means: To empty a cache, or to write buffered data on to the disk or the database.
      see: empty-shelf
    Che's approximation:
      means: A formula for an LRU cache's hit ratio, from its capacity and the popularity of the keys.
      see: a-tenth-of-the-goods
    Refresh-ahead:
      means: >
        Reloading a recently used entry shortly before it expires, so that its readers never wait for a
        miss.
      simulated: false
    Write-around:
      means: Writing only to the database, so that a value enters the cache when it is next read.
      see: old-prices
  questions:
    - ask: "TTL or invalidation: which keeps prices fresh?"
      answer: >
        A TTL only bounds the staleness, and a short one sends the load back to the database.
        Invalidating on write keeps a high hit ratio with few stale reads. It still races: a slow read
        can refill the old value just after the invalidation. So I use both, and read from the database
        at checkout.
      lesson: old-prices
    - ask: A hot key expires. How do you protect the database?
      answer: >
        I coalesce the misses, so that one request fetches the key and the others wait for it. If
        slightly stale data is acceptable, I serve the old value while refreshing in the background.
        Jitter on the TTLs keeps many keys from expiring together.
      lesson: one-page-expires
