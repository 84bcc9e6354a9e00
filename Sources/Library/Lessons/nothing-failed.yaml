name: nothing-failed
about: R+W > N, and nothing fails. Lose an item anyway.
cluster:
  nodes: {east: 1, north: 1, west: 1}
network: {between: 1s}
storage: {n: 3, r: 2, w: 2, timeout: 5s}
client: {timeout: 10s, down_after: 10s}
membership: {suspect_after: 10s}
cache: {enabled: false}
workload: {rate: 0}
actions: [{at: 1s, append: cart tea via east}]
lesson:
  title: Lose an item without a fault
  source: ["DDIA 7: Preventing Lost Updates"]
  topic: Break it yourself
  review: [Consistency]
  show: messages
  steps:
    - say: >
        Three replicas, a second apart, hold a cart. Every read and write waits for two of them, so
        a read and a write always share a replica. No host or link may fail.
      goal:
        an acknowledged item is lost: lost_items > 0
      hint: An append is a read, and then a write. What can happen between them?
      conclude: >
        Each append wrote a cart without the other's item: a lost update. Even linearizable reads and writes
        aren't one step. That takes compare-and-set, by a leader or consensus. Or keep both carts, as siblings,
        and merge them.
      puzzle:
        allow: [append, read, burst, join]
        within: 1s
        remedy: siblings
        setup: {storage: {versions: vector}}
      act: [{append: cart milk via east}, {at: 500ms, append: cart eggs via east}]
