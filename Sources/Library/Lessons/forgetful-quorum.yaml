name: forgetful-quorum
about: The write is safe on a disk. Make a quorum miss it.
cluster:
  nodes: {east: 2, west: 1}
# With TCP, a write that was sent before the wipe would still be retransmitted after it.
network: {between: 30ms, transport: udp}
storage: {n: 3, r: 2, w: 2}
cache: {enabled: false}
workload: {rate: 0}
actions: [{at: 1s, write: order via east}]
lesson:
  title: Make a quorum forget
  topic: Break it yourself
  review: [Consistency, Replication]
  show: messages
  steps:
    - say: >
        All three replicas have order = 1, and R=2 W=2. n3 is in the west, 30ms from the others. A wiped node
        stays down until you restart it.
      goal:
        a read is stale: stale_reads > 0
        no write is lost: lost_writes = 0
      hint: A read takes the first two replies. Which two are those, and what if both know nothing?
      conclude: >
        R+W > N assumes that replicas remember. So rebuild a wiped node before it serves reads. R=3 works
        too, but then one dead node fails every read.
      puzzle:
        allow: [read, write, kill, restart, slow, wipe, partition, heal]
        remedy: R=3
        setup: {storage: {r: 3}}
      act:
        - {wipe: n1}
        - {at: 1s, wipe: n2}
        - {at: 2s, restart: n1}
        - {at: 3s, restart: n2}
        - {at: 4s, read: order via east}
