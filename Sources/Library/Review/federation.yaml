name: federation
about: One database for each part of the business.
cluster:
  nodes: {dc1: 9}
storage: {engine: raft, n: 3, shards: 3, sharding: function}
cache: {enabled: false}
observe: {verdict: false}
host: {workers: 1, queue: 100, read_service: exponential 2ms, write_service: exponential 2ms}
workload: {rate: 450, read_share: 50%, families: true}
review:
  topic: Federation
  keywords: [Federation, functional partitioning]
  lessons:
    one-department:
      term: Graceful degradation
      keywords: [functional partitioning, database per service]
      takeaway: A page that needs three databases fails when any of them does.
      advice: If one part is missing, still show the rest of the page.
      try: K restart one of the two. How soon are products served again?
      select: killed
  statements:
    - pro: Each database gets only its own part of the traffic.
      id: database-gets-only
      why: Requests for users, orders and products go to three different databases.
      measure: {busiest database's share: shards.hottest}
      compare:
        one database: {storage.shards: 1, storage.sharding: hash}
        three, by function: {}
      larger: one database
      varies: [storage.shards, storage.sharding]
    - pro: Several databases write in parallel.
      id: several-databases-write
      why: One leader handles all writes in turn. Three leaders share them.
      measure: {median write: writes.p50}
      compare:
        one database: {storage.shards: 1, storage.sharding: hash}
        three, by function: {}
      larger: one database
      varies: [storage.shards, storage.sharding]
    - pro: More of a smaller database fits in memory.
      id: more-smaller-database
      why: The same memory holds a larger part of a smaller database.
      setup:
        cluster: {nodes: {dc1: 3}}
        storage: {engine: leaderless, sharding: hash}
        cache: {enabled: true, capacity: 300, ttl: 60s}
        workload: {families: false, distribution: uniform, read_share: 100%}
      warm_up: 10s
      measure: {hit ratio: hit_ratio}
      compare:
        3,000 rows: {workload.keys: 3000}
        1,000 rows: {workload.keys: 1000}
      larger: 1,000 rows
      assumed: Memory holds 300 rows, and all rows are equally popular.
    - con: It doesn't help if one function gets nearly all the traffic.
      id: doesnt-help-one
      why: Two databases are idle, and the third is overloaded.
      setup: {workload: {rate: 600}}
      measure: {p99 latency: p99}
      compare:
        even load: {}
        90% for users: {workload.users_share: 90%, workload.orders_share: 5%}
      larger: 90% for users
      varies: [workload.users_share, workload.orders_share]
    - con: "Joins are harder: a page has to query several databases."
      id: joins-harder-page
      why: >
        A join across servers is slow, if the database supports it at all. Usually your code queries
        each one and combines the results.
      setup:
        workload: {rate: 100, query_share: 10%, fan_out: 6}
        host: {workers: 8}
      measure: {databases per page: queries.groups}
      compare:
        one database: {storage.shards: 1, storage.sharding: hash}
        three, by function: {}
      larger: three, by function
      varies: [storage.shards, storage.sharding]
    - con: Your code has to know which database has what.
      id: code-know-which
      why: There are also more servers to run, to monitor and to pay for.
  terms:
    Federation:
      means: Splitting data into one database per function, such as users, orders and products.
      synonyms: [functional partitioning]
      see: one-department
    Graceful degradation:
      means: Serving a reduced result when a dependency fails, instead of an error.
      see: one-department
  questions:
    - ask: Orders are slow, and everything else is fast. What do you split?
      answer: >
        After checking the queries and indexes, I move orders to their own database, so that they scale
        and fail separately. The price is that joins and transactions across databases become my code's
        job. A page that needs several of them fails more often, unless it can degrade.
      lesson: one-department
