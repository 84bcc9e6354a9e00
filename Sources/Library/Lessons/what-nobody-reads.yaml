name: what-nobody-reads
about: A node was down for a while. How does it catch up?
cluster:
  nodes: {dc1: 3}
storage: {hints: false, read_repair: true, anti_entropy: false, anti_entropy_interval: 1s}
cache: {enabled: false}
workload: {rate: 0}
actions: [{at: 500ms, write: address via n2}, {at: 1s, kill: n1}, {at: 2s, write: address via n2}]
lesson:
  title: Is read repair enough?
  source:
    - "Dynamo: section 4.7, replica synchronization (DeCandia et al., 2007)"
    - "DDIA 5: Writing to the Database When a Node Is Down"
  topic: Replication
  review: [Replication, Consistency]
  show: messages
  ending: 2
  steps:
    - say: >
        n1 was down, and missed address = 2. Nobody kept a hint for it. A read compares the replies of all
        three replicas, and updates any that is behind. Restart n1, and then read.
      predict:
        ask: The read waits for two replies (R=2). What happens?
        choices:
          it is stale: stale_reads(step) > 0
          it is fresh, and n1 stays behind: stale_reads(step) = 0 and divergent_keys > 0
          it is fresh, and n1 catches up: stale_reads(step) = 0 and divergent_keys = 0
      goal:
        n1 runs: nodes.up = 3
        a read has reached it: nodes.reads(n1, step) > 0
      for: 1s
      expect: read_repairs(step) > 0 and stale_reads(step) = 0 and divergent_keys = 0
      hint: K restarts n1, and r reads. If the others still think that n1 is dead, read again.
      conclude: >
        Any two replies include the new value, so the read was fresh. It also sent that value to n1: read
        repair. But n1 was behind until this read. Late replies that change nothing aren't drawn.
      act: [{restart: n1}, {at: 2s, read: address}]
    - say: >
        Again n1 has missed a write and is back, but nobody reads this key. So the new value has only two
        replicas. Let the replicas compare their data in the background.
      setup: {}
      actions:
        - {at: 500ms, write: address via n2}
        - {at: 1s, kill: n1}
        - {at: 2s, write: address via n2}
        - {at: 3s, restart: n1}
      control: {anti-entropy: storage.anti_entropy false true}
      goal:
        # The two writes are those of `actions`.
        no client uses the key: nodes.reads = 0 and nodes.writes(n2) <= 2
        anti-entropy is on: settings.storage.anti_entropy = true
        the replicas agree: divergent_keys = 0
      for: 1s
      expect: anti_entropy_keys(step) > 0
      hint: + turns it on.
      conclude: >
        n1 has caught up without a read: anti-entropy. Replicas regularly compare their data, and send only
        what differs, like the repair below. To compare cheaply, they exchange hashes of key ranges (Merkle
        trees), which aren't drawn.
      act: [{set: storage.anti_entropy true}]
