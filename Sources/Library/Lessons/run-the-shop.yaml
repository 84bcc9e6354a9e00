name: run-the-shop
about: Browsing, a cart and the last item. Which design for each?
cluster:
  nodes: {east: 2, west: 1}
network: {between: 30ms}
storage: {n: 3, r: 1, w: 1}
cache: {enabled: false}
workload: {rate: 0}
# Each run waits until its design has noticed the partition.
actions:
  - {at: 3s, write: price via east}
  - {at: 6.5s, partition: data-center west}
  - {at: 11s, write: price via east}
  - {at: 12s, read: price via west}
lesson:
  title: Run the shop
  source: ["Brewer 2012: CAP Twelve Years Later"]
  topic: CAP theorem
  review: [CAP Theorem, Consistency, Availability]
  steps:
    - say: >
        You run a shop, and each feature gets its own cluster. First, browsing. The data centers will be partitioned,
        and the east will change a price. An old price is better than an error page.
      show: messages
      design:
        for: 15s
        parts:
          - name: browsing
            start: Raft
            setups:
              last-write-wins: {}
              Raft: {storage: {engine: raft, shards: 1}}
              read-replicas: {storage: {engine: primary-replica, shards: 1}, replication: {mode: async, reads: any}}
              merged-versions: {storage: {versions: vector}}
        passes: {any replica: last-write-wins, read replicas: read-replicas, siblings: merged-versions}
        fails: {consensus: Raft}
        misses: {the west can read the price: The west got no price.}
      goal:
        the west can read the price: reads.p50(west) > 0ms and failed(west) = 0
      hint: Which designs let the west's replica answer a read alone?
      conclude: >
        The west saw an old price, and went on browsing. Any design that lets one replica answer a read will do.
    - say: >
        Now the cart. During the partition, a customer adds an item on each side. Both adds must work, and both
        items must be there after the heal.
      show: messages
      setup: {}
      actions:
        - {at: 3s, append: cart tea via east}
        - {at: 6.5s, partition: data-center west}
        - {at: 11s, append: cart milk via east}
        - {at: 12s, append: cart eggs via west}
        - {at: 14s, heal: }
      design:
        for: 20s
        parts:
          - name: the cart
            start: last-write-wins
            setups:
              last-write-wins: {}
              Raft: {storage: {engine: raft, shards: 1}}
              read-replicas: {storage: {engine: primary-replica, shards: 1}, replication: {mode: async, reads: any}}
              merged-versions: {storage: {versions: vector}}
        passes: {siblings: merged-versions}
        fails: {any replica: last-write-wins, consensus: Raft, read replicas: read-replicas}
        misses: {both sides can add: One side couldn't add., no item is lost: An added item was lost.}
      goal:
        both sides can add: writes.p50(west) > 0ms and failed = 0 and unknown = 0
        no item is lost: lost_items = 0
      hint: Both sides must take a write alone. What becomes of the two carts then?
      conclude: >
        Both adds worked, and the replicas keep both carts until a client merges them. A cart can be merged, so
        it can stay available.
    - say: >
        Last, one ticket is left. A purchase reads its buyers, and adds a name. This time the east, where any primary
        starts, is the small side. Just after the partition, alice buys there. Seconds later, bob buys in the west.
      show: messages
      setup: {cluster: {nodes: {east: 1, west: 2}}}
      actions:
        - {at: 6.5s, partition: data-center west}
        - {at: 7s, append: buyers alice via east}
        - {at: 13s, append: buyers bob via west}
      design:
        for: 16s
        parts:
          - name: the last ticket
            start: merged-versions
            setups:
              last-write-wins: {}
              Raft: {storage: {engine: raft, shards: 1}}
              read-replicas: {storage: {engine: primary-replica, shards: 1}, replication: {mode: async, reads: any}}
              merged-versions: {storage: {versions: vector}}
        passes: {consensus: Raft}
        fails: {any replica: last-write-wins, siblings: merged-versions, a failover: read-replicas}
        misses: {a purchase is acknowledged: Nobody could buy., the other one is not: The ticket was sold twice.}
      goal:
        a purchase is acknowledged: writes.p50 > 0ms
        the other one is not: failed > 0 or unknown > 0
      hint: No merge gives two people one seat. And what does a new primary know of the old one's last writes?
      conclude: >
        Only bob's purchase was acknowledged, because only he reached a majority. An asynchronous primary sells it
        again after its failover; a synchronous one would pass too. Two buyers on one side also need a compare-and-set.
