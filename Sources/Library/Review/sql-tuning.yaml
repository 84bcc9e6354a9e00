name: sql-tuning
about: Makes the database do less for the same result.
cluster:
  nodes: {here: 1}
storage: {n: 1, r: 1, w: 1}
cache: {enabled: false}
observe: {verdict: false}
workload: {rate: 10}
path:
  feed: {rate: 60, index: true}
review:
  topic: SQL tuning
  keywords: [SQL Tuning, slow query]
  lessons:
    by-author:
      term: Index
      keywords: [B-tree, full table scan, EXPLAIN, query plan]
      takeaway: Without an index, the database scans thousands of rows to return twenty.
      advice: Before you buy a faster server, read the query plan.
      try: ": type queries, and see what each query reads, with the index and without."
  statements:
    - pro: An index finds rows without reading the whole table.
      id: index-finds-rows
      why: Without one, the database reads every post to return twenty.
      measure: {page latency: feed.page_time}
      compare:
        no index: {path.feed.index: false}
        an index: {}
      larger: no index
      try: ": type queries, and compare the plans of both queries."
    - con: Each index makes writes slower.
      id: index-makes-writes
      why: Each new row goes into the table and into every index.
    - note: First find the slow query, and look at what it reads.
      id: first-find-slow
      why: A query that reads thousands of rows to return twenty is the one to fix. Its plan shows that.
      measure: {rows scanned per query: feed.rows_scanned}
      compare:
        no index: {path.feed.index: false}
        an index: {}
      larger: no index
      try: ": type queries, and see the plan, and what it reads."
    - pro: The fastest query is the one you don't send.
      id: fastest-query-one
      why: Programs often ask for the same thing again and again. Fix that first, or cache the result.
      setup:
        path: {feed: {rate: 0}}
        workload: {rate: 300, read_share: 95%}
      measure: {database reads: nodes.reads}
      compare:
        no cache: {}
        a cache: {cache.enabled: true}
      larger: no cache
    - note: Ask only for the rows and columns that you need.
      id: ask-only-rows
      why: Join fewer tables, don't sort what nobody sees, and write conditions that an index can serve.
    - note: Keep the database's statistics up to date.
      id: keep-databases
      why: >
        It uses them to choose a plan. With stale ones it expects ten rows, finds a million, and has
        chosen the wrong plan.
    - note: A B-tree index finds ranges. A hash index finds only equal values.
      id: b-tree-index
      why: That is why most indexes are B-trees.
  terms:
    Index:
      means: An extra structure that finds rows by a column's value, at the price of slower writes.
      synonyms: [indices]
      related: [secondary index]
      see: by-author
    B-tree:
      means: A balanced tree of disk pages that keeps keys sorted, and finds one in a few page reads.
      synonyms: [B-tree index]
      see: by-author
    Query plan:
      means: The steps by which a database runs a query, which EXPLAIN prints.
      related: [EXPLAIN]
      see: by-author
    Full table scan:
      means: Reading every row of a table, because no index fits the query.
      see: by-author
    Secondary index:
      means: An index on columns other than the primary key.
      see: by-author
    Covering index:
      means: An index that contains every column that a query needs, so that the table isn't read.
      see: by-author
    EXPLAIN:
      means: The SQL command that prints a query's plan.
      see: by-author
    Hash index:
      means: An index that finds rows by the hash of a value, and so serves only tests for equality.
      simulated: false
      see: by-author
    SQL tuning:
      means: >
        Finding the slow queries by measuring, and making them fast with indexes, a better schema or a
        rewritten query.
      synonyms: [query tuning, query optimization]
      see: by-author
  questions:
    - ask: A page gets slower every day. What do you look at first?
      answer: >
        The slow query log, and then that query's plan. Latency that grows with the table usually means
        a full table scan. I compare the rows read with the rows returned, and add an index on the
        columns that it filters and sorts by.
      lesson: by-author
