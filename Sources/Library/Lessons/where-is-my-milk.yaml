name: where-is-my-milk
about: Two clients add to one shopping cart, on both sides of a partition.
cluster:
  nodes: {east: 2, west: 1}
storage: {n: 3, r: 1, w: 1}
network: {between: 30ms}
cache: {enabled: false}
workload: {rate: 0}
actions: [{at: 1s, append: cart tea via east}]
lesson:
  title: Where is my milk?
  source:
    - "Dynamo: section 4.4, data versioning (DeCandia et al., 2007)"
    - "DDIA 5: Detecting Concurrent Writes"
  topic: CAP theorem
  review: [CAP Theorem, Consistency, Availability]
  show: messages
  table:
    title: One partition, four designs
    # The requests wait until every design has noticed the partition.
    actions:
      - {at: 4s, append: cart tea via east}
      - {at: 5s, read: cart via west}
      - {at: 6s, partition: data-center west}
      - {at: 11s, append: cart milk via east}
      - {at: 12s, read: cart via west}
      - {at: 15s, append: cart eggs via west}
      - {at: 20s, heal: }
      - {at: 30s, read: cart via west}
    for: 40s
    columns:
      west reads: {outcome: 12s}
      west adds: {outcome: 15s}
      after the heal: {items: true}
      read, no fault: {latency: 5s}
  steps:
    - say: >
        The cart holds tea. To add an item, a client reads the cart and writes it back. Partition east from
        west, and add an item on each side.
      goal:
        partitioned: reachable(n1, n2) and not reachable(n1, n3) and not reachable(n2, n3)
        one in the east: writes.p50(east, step) > 0ms
        one in the west: writes.p50(west, step) > 0ms
        the carts differ: stale_reads(step) > 0
      for: 2s
      hint: P, then Enter. w adds an item in the east. ← goes to the west, and w adds one there.
      conclude: Both clients were told "ok", and each side has a cart of its own.
      act:
        - {partition: data-center west}
        - {at: 1s, append: cart milk via east}
        - {at: 2s, append: cart eggs via west}
      instead:
        no partition: [{at: 1s, append: cart milk via east}, {at: 2s, append: cart eggs via west}]
    - say: Once they can, the replicas will agree on one cart, by last-write-wins. Heal the network.
      predict:
        ask: What will be in it?
        choices:
          the items of only one side: lost_items > 0
          every item: lost_items = 0
      goal:
        healed: reachable(n1, n3)
        the replicas agree: divergent_keys = 0
      expect: lost_items > 0
      hint: U heals everything.
      conclude: >
        The cart with the later timestamp replaced the other. Everybody was served, but the sides drifted apart:
        that is AP. The table has the same requests, in a prepared run.
      row:
        name: last write wins
        is: AP
        expect: failed = 0 and unknown = 0 and stale_reads > 0
      act: [{heal: }]
    - say: >
        The same requests on Raft, as in etcd: a leader has a majority agree on each read and each write. The
        west has one node of three.
      predict:
        ask: On Raft, what works in the west?
        choices:
          reading and adding: failed(west) = 0 and unknown(west) = 0
          only reading: stale_reads > 0 and failed(west) > 0 or stale_reads > 0 and unknown(west) > 0
          nothing: stale_reads = 0 and failed(west) > 1
      row:
        name: Raft
        setup: {storage: {engine: raft, shards: 1}}
        is: CP
        expect: linearizable and failed(west) > 0
      expect: linearizable and failed(west) > 1
      hint: Can the west's node reach a majority?
      conclude: >
        The west served nobody, so every answer was that of a single copy. That is CP. It costs on a normal day,
        too: the west's read crosses the country.
    - say: >
        The same requests on a common setup: a primary in the east takes all writes, and any replica serves
        reads.
      predict:
        ask: With read replicas, what works in the west?
        choices:
          reading and adding: failed(west) = 0 and unknown(west) = 0
          only reading: stale_reads > 0 and failed(west) > 0 or stale_reads > 0 and unknown(west) > 0
          nothing: stale_reads = 0 and failed(west) > 1
      row:
        name: read replicas
        setup: {storage: {engine: primary-replica, shards: 1}, replication: {mode: async, reads: any}}
        is: neither
        expect: stale_reads > 0 and failed(west) > 0 or stale_reads > 0 and unknown(west) > 0
      expect: stale_reads > 0 and failed(west) > 0
      hint: Which node can the west reach, and what may that node do?
      conclude: >
        The west reads an old cart, so this isn't C. It can't write, so it isn't A. CAP says that you can't have
        both, not that you get one.
    - say: >
        Once more, any replica answers. But now replicas keep concurrent carts side by side, as siblings, for
        the next client to merge.
      predict:
        ask: What is in the cart after the heal?
        choices:
          every item: lost_items = 0 and failed = 0 and unknown = 0
          the items of only one side: lost_items > 0
      row:
        name: merged versions
        setup: {storage: {versions: vector}}
        is: AP
        expect: failed = 0 and unknown = 0 and stale_reads > 0
      expect: lost_items = 0
      hint: Does either cart replace the other?
      conclude: >
        AP again, and nothing is lost: each replica keeps both carts, and the last read merges them. So
        last-write-wins lost the milk, and AP didn't. If you answer anyway, plan the merge.
