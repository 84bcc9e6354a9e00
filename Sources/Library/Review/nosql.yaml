# DynamoDB: https://github.com/awsdocs/amazon-dynamodb-developer-guide (doc_source/SecondaryIndexes.md)
# HBase: https://github.com/apache/hbase (src/main/asciidoc/_chapters/datamodel.adoc)
# MongoDB: https://github.com/mongodb/docs (source/replication.txt)
# Redis: https://github.com/redis/redis-doc (docs/management/sentinel.md and docs/reference/cluster-spec.md)
# CouchDB: https://github.com/apache/couchdb (src/docs/src/cluster/theory.rst)
name: nosql
about: Databases that are shaped for one kind of query.
cluster:
  nodes: {here: 1}
storage: {n: 1, r: 1, w: 1}
cache: {enabled: false}
observe: {verdict: false}
workload: {rate: 10}
path:
  posts: {rate: 20, data_model: documents}
review:
  topic: NoSQL
  keywords:
    [NoSQL, Key Value Stores, Graph Stores, Document Stores, Column Stores, MongoDB, DynamoDB, Neo4j]
  lessons:
    the-right-shape:
      term: Data model
      keywords: [key-value, document store, column store, graph database]
      takeaway: No data model wins every query.
      advice: Write down the queries first, then choose the database.
  statements:
    - pro: "Key-value store: one lookup finds a value by its key."
      id: key-value-store
      why: >
        The key alone says where the value is. That suits sessions, carts and counters. Redis and
        DynamoDB are examples.
    - con: A pure key-value store can't search inside values.
      id: key-value-store-cant
      why: >
        It doesn't know what is in a value, so it has to read them all. Some, such as DynamoDB, add
        secondary indexes for this.
      measure: {query by tag: posts.query_time}
      compare:
        key-value: {path.posts.data_model: key_value, path.posts.query: tag}
        tables: {path.posts.data_model: tables, path.posts.query: tag}
      larger: key-value
    - pro: "Document store: one read returns a whole page."
      id: document-store-one
      why: >
        A document holds an object with all its parts. That suits profiles and products. MongoDB is an
        example.
      measure: {profile page: posts.query_time}
      compare:
        columns: {path.posts.data_model: columns}
        documents: {path.posts.data_model: documents}
      larger: columns
    - con: "Document store: a report has to read whole documents."
      id: document-store-report
      why: >
        The report needs one number from each post. Unless an index covers it, the store reads the whole
        post to get it.
      measure: {kB read for an average: posts.kilobytes}
      compare:
        documents: {path.posts.data_model: documents, path.posts.query: average}
        columns: {path.posts.data_model: columns, path.posts.query: average}
      larger: documents
    - pro: "Column store: reports over everything are fast."
      id: column-store-reports
      why: All likes are stored side by side, and nothing else is read. That suits analytics.
      measure: {average of all likes: posts.query_time}
      compare:
        tables: {path.posts.data_model: tables, path.posts.query: average}
        columns: {path.posts.data_model: columns, path.posts.query: average}
      larger: tables
    - note: Wide-column stores, such as Cassandra, are something else.
      id: wide-column-stores
      why: >
        They keep everything under one key together, and handle many writes. HBase is one, too. True
        column stores are ClickHouse and Amazon Redshift.
    - note: "Graph store: for two hops, indexed tables can be just as fast."
      id: graph-store-two
      why: >
        Both look up each person's friends. A graph store such as Neo4j is built for deep traversals of
        unknown length.
      setup: {path: {posts: {query: friends}}}
      measure: {friends of friends: posts.query_time}
      compare:
        tables: {path.posts.data_model: tables}
        graph: {path.posts.data_model: graph}
      larger: neither
  terms:
    Key-value store:
      means: A database that finds a value by its key. A pure one knows nothing about what is inside.
      synonyms: [KV store, key-value database]
      see: the-right-shape
    Document store:
      means: A database that keeps an object together with all its nested parts.
      synonyms: [document database]
      see: the-right-shape
    Column store:
      means: A database that keeps each column of all rows together, which makes analytics fast.
      synonyms: [columnar]
      related: [OLAP]
      see: the-right-shape
    Graph store:
      means: A database of nodes and edges, built for following connections.
      synonyms: [graph database]
      see: the-right-shape
    LSM tree:
      means: >
        A storage engine that buffers writes in memory, flushes them as sorted files, and merges those
        in the background.
      synonyms: [log-structured merge tree, LSM]
      related: [SSTable, compaction]
      simulated: false
      see: by-author
    Wide-column store:
      means: >
        A database that keeps a sorted and possibly very large set of cells under each key, as Cassandra
        and HBase do. It is not a column store.
      simulated: false
      see: the-right-shape
    OLAP:
      means: "Online analytical processing: queries that aggregate many rows, for reports."
      see: the-right-shape
    OLTP:
      means: "Online transaction processing: many short reads and writes of a few rows each."
      see: last-ticket
    SSTable:
      means: An immutable file of keys in sorted order, of which an LSM tree consists.
      simulated: false
    Compaction:
      means: Merging an LSM tree's files in the background, which drops overwritten and deleted values.
      simulated: false
    MongoDB:
      means: A document database whose replica sets elect a primary by majority.
      synonyms: [Mongo]
      see: mongodb
    Redis:
      means: An in-memory key-value store with data structures, whose primary replicates asynchronously.
      synonyms: [Redis cache]
      see: redis
    Valkey:
      means: An open-source fork of Redis.
      see: valkey
    Redis Cluster:
      means: Redis sharded by hash slots, in which a majority of the primaries approves each failover.
      see: redis-cluster
    CouchDB:
      means: A document database in which every replica accepts writes, and conflicting revisions are kept.
      see: couchdb
    NoSQL:
      means: >
        A loose name for databases that aren't relational, such as key-value, document, wide-column and
        graph stores.
      see: the-right-shape
    Data model:
      means: The shape in which a database keeps data, such as tables, documents or a graph.
      see: the-right-shape
    DynamoDB:
      means: >
        Amazon's hosted database, which finds items by primary key or by a secondary index. It is not the
        system of the Dynamo paper.
      simulated: false
      see: the-right-shape
    HBase:
      means: An open-source wide-column store, which keeps its rows sorted by key.
      simulated: false
      see: the-right-shape
    Memtable:
      means: >
        An LSM tree's sorted buffer of recent writes in memory, which is written out as an SSTable when it
        is full.
      simulated: false
  questions:
    - ask: Which database for shopping carts, and which for sales reports?
      answer: >
        A cart is always read whole by its key, so a key-value or document store fits. A report reads a
        few columns of all rows, so a column store is far faster. I would copy the orders into it
        asynchronously, so that reports don't slow down checkout.
      lesson: the-right-shape
    - ask: When would you rather use a relational database?
      answer: >
        By default, and especially when I need transactions across rows, constraints, or queries that I
        can't predict. One well-indexed server with replicas goes a long way. I switch when a known
        access pattern outgrows it.
      lesson: last-ticket
