# Ketama: https://github.com/RJ/ketama (README)
# Hash slots and tags: https://github.com/redis/redis-doc (docs/reference/cluster-spec.md)
# Kafka's hash: https://github.com/apache/kafka (`partitionForKey` in BuiltInPartitioner.java)
name: consistent-hashing
about: Finds each key's node, and moves few keys when nodes change.
cluster:
  nodes: {dc1: 8}
storage: {n: 1, r: 1, w: 1}
ring: {vnodes: 64, move_rate: 10000}
cache: {enabled: false}
observe: {verdict: false}
workload: {rate: 100, keys: 1000}
review:
  topic: Consistent hashing
  keywords: [Consistent Hashing, Patterns]
  lessons:
    who-has-the-key:
      term: Preference list
      zoom: ring
      keywords: [successor, clockwise, key placement]
      takeaway: A key lives on the next N nodes clockwise, so a new token changes the owner of one range.
      advice: Put neighbors on the ring into different racks, because they share their keys.
      try: K kill a node. Which positions lose a replica?
    one-server-more:
      term: Consistent hashing
      zoom: ring
      keywords: [hash ring, rehashing, modulo]
      takeaway: A new node takes over its arcs, and every other key stays.
      advice: Don't place data by hash modulo the number of nodes.
      try: D remove a node. How many keys move now?
    the-wrong-neighbour:
      term: Virtual nodes
      zoom: ring
      keywords: [vnodes, token, uneven ring]
      takeaway: Many small arcs spread more evenly than a few large ones.
      advice: Give larger nodes more tokens.
      try: K restart n7. How soon are its keys served again?
      select: killed
  statements:
    - pro: When a node joins, few keys move.
      id: node-joins-few
      why: >
        On the ring, the new node takes over only its own arcs. With hash mod N, nearly every remainder
        changes.
      measure: {"keys moved of 1,000": keys_moved}
      compare:
        hash mod N: {ring.scheme: modulo, do: [{join: n9 in dc1}]}
        hash ring: {do: [{join: n9 in dc1}]}
      larger: hash mod N
    - note: With k keys and n nodes, about k / n keys move.
      id: k-keys-n
      why: >
        The new node takes its fair share, and all other keys stay. 1,000 / 4 is 250, and 1,000 / 20 is
        50.
      measure: {"keys moved of 1,000": keys_moved}
      compare:
        the 4th node joins: {cluster: {nodes: {dc1: 3}}, do: [{join: n4 in dc1}]}
        the 20th joins: {cluster: {nodes: {dc1: 19}}, do: [{join: n20 in dc1}]}
      larger: the 4th node joins
      varies: [cluster, do]
    - pro: Virtual nodes spread the keys more evenly.
      id: virtual-nodes-spread
      why: Tokens are random, so some arcs are long. With many tokens per node, long and short arcs even out.
      measure: {largest node's share: ring.largest}
      compare:
        1 token each: {ring.vnodes: 1}
        8 each: {ring.vnodes: 8}
        256 each: {ring.vnodes: 256}
      larger: 1 token each
    - pro: A larger node can get more keys.
      id: larger-node-get
      why: It gets three times as many tokens.
      measure: {keys on n1: nodes.keys(n1)}
      compare:
        weight 1: {cluster: {nodes: [{name: n1, location: dc1}, {name: n2, location: dc1}]}}
        weight 3: {cluster: {nodes: [{name: n1, location: dc1, weight: 3}, {name: n2, location: dc1}]}}
      larger: weight 3
    - pro: Nodes can join under load.
      id: nodes-join-under
      why: Keys are streamed one by one. Until a key has moved, its previous owner serves it.
      measure: {availability: availability}
      compare:
        no change: {}
        a node joins: {do: [{join: n9 in dc1}]}
      larger: neither
    - note: Any hash that spreads keys evenly will do.
      id: any-hash-spreads
      why: It doesn't have to be cryptographic. Cassandra uses Murmur3, which is faster.
  terms:
    Consistent hashing:
      means: >
        Nodes and keys are hashed onto a ring, and each key belongs to the next node clockwise, so a
        change of nodes moves few keys.
      related: [hash ring, ring]
      see: one-server-more
    Virtual node:
      means: One of a node's many positions (tokens) on the hash ring, which even out the share that it owns.
      synonyms: [vnode]
      related: [token, ownership]
      see: the-wrong-neighbour
    Rendezvous hashing:
      means: >
        An alternative to the ring, in which a key belongs to the node with the highest hash of node and
        key.
      synonyms: [rendezvous, highest random weight]
      see: ring --help
    Hash ring:
      means: The range of a hash function, seen as a circle on which both nodes and keys have positions.
      synonyms: [ring]
      see: who-has-the-key
    Token:
      means: In consistent hashing, a position on the ring at which a node's arc ends.
      see: the-wrong-neighbour
    Ketama:
      means: A widely copied hash ring for memcached clients, which gives each server many points by MD5.
      synonyms: [libketama]
      see: ring --help
    Jump hash:
      means: >
        A consistent hash that computes a key's bucket number without a table, but can add or remove only
        the last bucket.
      synonyms: [jump consistent hash]
      see: ring --help
    Maglev:
      means: >
        Google's load balancer, and its consistent hash, in which servers take turns to fill a lookup
        table almost evenly.
      synonyms: [Maglev hashing]
      see: ring --help
    Modulo hashing:
      means: Placing a key on node number hash mod N, which moves nearly all keys when N changes.
      synonyms: [modulo, hash mod N]
      see: one-server-more
    Hash slot:
      means: One of Redis Cluster's 16,384 fixed divisions of the keys, each assigned to a primary.
      synonyms: [slot]
      see: redis-cluster
    Hash tag:
      means: >
        The part of a Redis Cluster key in braces. Only that part is hashed, so keys with the same tag
        share a slot.
      see: ring --help
    Murmur3:
      means: A fast hash function that is not cryptographic, with which Cassandra places keys on its ring.
      see: review consistent hashing
    MurmurHash:
      means: A family of fast hash functions that are not cryptographic, such as Murmur2 and Murmur3.
      see: ring --help
    Murmur2:
      means: The hash function with which Kafka's Java producer chooses a key's partition.
      see: ring --help
    Hash function:
      means: A function that turns any key into a number, and spreads different keys evenly over its range.
      synonyms: [hash]
      see: one-server-more
    Bounded loads:
      means: >
        Consistent hashing in which a key skips to the next node if its own already has too much more than
        the average.
      synonyms: [consistent hashing with bounded loads]
      see: ring --help
    Weight:
      means: A node's share of the keys or requests, relative to the other nodes.
      see: review consistent hashing
    Partitioner:
      means: The function that chooses a key's partition, or its position on the ring.
      see: ring --help
    twemproxy:
      means: A proxy that spreads keys over memcached or Redis servers.
      synonyms: [nutcracker]
      see: ring --help
  questions:
    - ask: You add a tenth cache server. How many keys move?
      answer: >
        With hash modulo N, about nine in ten, so the cache is effectively flushed. With consistent
        hashing, about one in ten: only those that the new server takes over. Virtual nodes make it take
        them evenly from all the others.
      lesson: one-server-more
