name: where-is-my-milk
about: Two clients add to one shopping cart, on both sides of a partition.
cluster:
  nodes: {east: 2, west: 1}
storage: {n: 3, r: 1, w: 1}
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
        The cart with the later timestamp replaced the other. A stale read is soon over, but this loss stays:
        choosing AP means planning the merge. Even with a quorum, two adds that overlap can lose one.
      replay:
        last write wins (your run): {}
        siblings, merged: {storage: {versions: vector}}
        a quorum, R=2 W=2: {storage: {r: 2, w: 2}}
      act: [{heal: }]
