# The layout is Jepsen's: five nodes and quorums of two. Clients read a set, add an item and write it back. Jepsen's
# shared one key and held a lock, and ours do neither. The rate and the length of the partition are ours too.
name: riak-2013
about: Quorum reads, quorum writes, last write wins. What survives?
cluster:
  nodes: {west: 2, east: 3}
storage: {n: 3, r: 2, w: 2, quorum: sloppy}
cache: {enabled: false}
workload: {rate: 60, read_share: 50%, keys: 20, distribution: uniform, read_modify_write: true}
lesson:
  title: "Riak 2013: 91% lost"
  topic: Famous results
  review: [Consistency, CAP Theorem]
  show: cluster
  ending: 1
  source:
    - "Jepsen: Riak (Kingsbury, 2013), aphyr.com/posts/285"
    - "DDIA 5: Detecting Concurrent Writes"
  steps:
    - say: >
        2013: Jepsen tests Riak 1.2, with sloppy quorums and last write wins. Each client reads a set, adds
        an item, and writes it back. Partition the regions, and heal them ten seconds later.
      predict:
        ask: Both sides acknowledge their items. How many are lost?
        choices:
          none: lost_items(step) = 0
          a handful: lost_items(step) > 0 and lost_items(step) < 25
          one side's, on each key: lost_items(step) >= 25
      goal:
        both sides have written: stale_reads(step) >= 60
        healed: reachable(n1, n3)
      for: 8s
      expect: lost_items(step) >= 25
      diagram: lost-write
      hint: P, then Enter. When the first goal is met, U.
      conclude: >
        On each key, the last set to be written replaced the other side's, and no client was told. Those
        {lost_writes(step)} lost sets took their new items with them. Even without a partition, a few
        items are lost in races.
      published:
        by: Jepsen
        figure: "91%: 1,815 of 1,985 acknowledged items lost, all on one key"
        yours: "acknowledged items lost, on 20 keys"
        share: lost_items
      act: [{partition: data-center east}, {at: 10s, heal: }]
    - say: >
        Now Riak keeps concurrent versions as siblings, and each client merges them. Partition the regions,
        and heal them ten seconds later.
      setup: {storage: {versions: vector}}
      predict:
        ask: How many items are lost now?
        choices: {none: lost_items(step) = 0, "fewer, but some": lost_items(step) > 0}
      goal:
        both sides have written: stale_reads(step) >= 60
        healed: reachable(n1, n3)
      for: 8s
      expect: lost_items(step) = 0
      hint: P, then Enter. When the first goal is met, U.
      conclude: >
        None, and Jepsen kept all 2,000 this way. The price is a merge function for every value. Later
        versions of Riak differ: they have sets and counters that merge themselves.
      act: [{partition: data-center east}, {at: 10s, heal: }]
