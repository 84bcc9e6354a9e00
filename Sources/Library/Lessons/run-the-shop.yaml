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
      goal:
        both sides can add: writes.p50(west) > 0ms and failed = 0 and unknown = 0
        no item is lost: lost_items = 0
      hint: Both sides must take a write alone. What becomes of the two carts then?
      conclude: >
        Both adds worked, and the replicas keep both carts until a client merges them. A cart can be merged, so
        it can stay available.
    - say: >
        Last, one ticket is left. A purchase reads its buyers, and adds a name. During the partition, alice buys in
        the east, and bob in the west.
      show: messages
      setup: {}
      actions:
        - {at: 6.5s, partition: data-center west}
        - {at: 12s, append: buyers alice via east}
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
        passes: {consensus: Raft, one primary: read-replicas}
        fails: {any replica: last-write-wins, siblings: merged-versions}
      # A stale read in the west found no buyer, although alice's purchase had been acknowledged.
      goal:
        somebody can buy the ticket: writes.p50 > 0ms
        it is sold only once: stale_reads = 0 or failed(west) > 0 or unknown(west) > 0
      hint: No merge gives two people one seat. Which design lets only one side go ahead?
      conclude: >
        bob got an error, and the ticket was sold once. No merge can undo a sale, so only one side may write: that
        of the majority, or of a single primary. Two buyers on that side also need a compare-and-set.
