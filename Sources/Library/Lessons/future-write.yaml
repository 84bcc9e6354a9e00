# The key starts empty, so that both of the writes that compete are drawn with their timestamps.
name: future-write
about: No node fails, and no message is lost. Read a stale value.
cluster:
  nodes: {dc1: 3}
storage: {n: 3, r: 2, w: 2}
cache: {enabled: false}
workload: {rate: 0}
lesson:
  title: Stale, although R+W > N
  topic: Break it yourself
  review: [Consistency, NoSQL]
  show: messages
  steps:
    - say: >
        With N=3 R=2 W=2, read and write quorums overlap. The node that takes a write stamps it with its own
        clock, and the latest stamp wins. Get a stale read.
      goal:
        a read is stale: stale_reads > 0
      hint: What if a later write gets an earlier stamp? Press x and set a clock 5s ahead. With ← and →, write through that node, and then through another.
      conclude: >
        The later write got the earlier timestamp, so last write wins discarded it, and acknowledged it
        anyway.
      puzzle:
        allow: [read, write, freeze, slow, skew, delay, heal]
        within: 3s
        remedy: version vectors
        setup: {storage: {versions: vector}}
      act:
        - {skew: n1 5s}
        - {at: 1s, write: stock via n1}
        - {at: 2s, write: stock via n2}
        - {at: 3s, read: stock via n2}
