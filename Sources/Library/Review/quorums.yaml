# Cassandra's levels: https://github.com/apache/cassandra (doc/modules/cassandra/pages/architecture/dynamo.adoc)
# Dynamo: "Dynamo: Amazon's Highly Available Key-value Store" (SOSP 2007), sections 4.5 and 4.6
name: quorums
about: How many of its N replicas a read (R) or a write (W) waits for.
cluster:
  nodes: {shop: 5}
storage: {n: 3, r: 2, w: 2}
cache: {enabled: false}
observe: {verdict: false}
workload: {rate: 400, read_share: 50%, keys: 40}
review:
  topic: Quorums
  keywords: [quorum consistency]
  lessons:
    why-quorums-overlap:
      term: Quorum overlap
      zoom: quorum
      keywords: [R + W > N, stale read]
      takeaway: With R+W > N, a read asks at least one replica that acknowledged the write.
      advice: Where a read must not miss an acknowledged write, use strict majorities and fsync.
      try: r read again. Which replica is in both quorums?
    nobody-noticed:
      term: Quorum
      zoom: quorum
      keywords: [replica, redundancy, write quorum, Cassandra]
      takeaway: Of three replicas, R=W=2 lets one die. R=W=1 lets two, but can be stale.
      advice: Keep three replicas, and wait for two.
      try: K kill one again. With R=1 W=1, does any request fail?
    any-three:
      term: Sloppy quorum
      keywords: [hinted handoff, hint, Dynamo]
      takeaway: R+W > N means nothing if the R and the W are different nodes.
      advice: Find out whether your database counts stand-ins toward its quorum.
      try: U heal the network. How many writes are lost?
  statements:
    - note: R=1 W=N makes reads fast and writes slow.
      id: consistency/r-1-w
      why: A read takes the first response. A write waits for all three replicas.
      setup: {cluster: {nodes: {here: 1, there: 1, far: 1}}, network: {between: 20ms}}
      measure: {median read: reads.p50}
      compare:
        R=3 W=1: {storage.r: 3, storage.w: 1}
        R=1 W=3: {storage.r: 1, storage.w: 3}
      larger: R=3 W=1
      tradeoff: {median write: writes.p50}
      varies: [storage.r, storage.w]
    - note: "R+W > N: a read sees the last acknowledged write."
      id: consistency/r-w-n
      why: >
        Two of three replicas have the write, and two are asked, so one of them has it. That needs a
        strict quorum and clocks that agree. And it is not yet linearizable: during a write, reads may
        disagree.
      setup: {cluster: {nodes: {here: 2, there: 1}}, network: {between: 20ms}}
      measure: {stale reads: stale_reads}
      compare:
        R=1 W=1: {storage.r: 1, storage.w: 1}
        R=2 W=2: {storage.r: 2, storage.w: 2}
      larger: R=1 W=1
      varies: [storage.r, storage.w]
      tradeoff: {p99 latency: p99}
    - con: The larger the quorum, the fewer failures you survive.
      id: consistency/larger-quorum-fewer
      why: One node is dead. With W=3, keys that have a replica there can't be written.
      measure: {availability: availability}
      compare:
        W=2: {do: [{kill: n2}]}
        W=3: {storage.w: 3, do: [{kill: n2}]}
      larger: W=2
    - note: The coordinator asks the replicas and counts their responses.
      id: consistency/coordinator-asks
      why: >
        In a leaderless database, any node can coordinate any request, so none is a single point of
        failure.
  terms:
    Quorum:
      means: >
        How many of a key's N replicas a read (R) or a write (W) waits for; if R+W > N and no other node
        stands in, every read overlaps every acknowledged write.
      synonyms: [read quorum, write quorum, quorum read, quorum write]
      related: ["N, R, W", strict quorum]
      see: nobody-noticed
    Quorum overlap:
      means: >
        If R+W > N, any R of a key's N replicas include one of the W that acknowledged a write.
      synonyms: [R + W > N]
      see: why-quorums-overlap
    Consistency level:
      means: A request's choice of how many replicas must respond, such as ONE, QUORUM or LOCAL_QUORUM.
      related: [LOCAL_QUORUM, EACH_QUORUM, tunable consistency]
      see: which-is-it
    Coordinator:
      means: >
        In a leaderless database, the node that takes a client's request, forwards it to the key's
        replicas and counts their responses.
      see: nobody-noticed
    Leaderless replication:
      means: >
        Any replica accepts writes, and each request chooses how many replicas must respond, as in Dynamo,
        Cassandra and Riak.
      synonyms: [leaderless]
      related: [Dynamo, Cassandra, Riak]
      see: nobody-noticed
    Strict quorum:
      means: A quorum in which only a key's own replicas count, unlike in a sloppy one.
      see: any-three
    LOCAL_QUORUM:
      means: >
        Cassandra's consistency level that waits for a majority of the replicas in the coordinator's data
        center.
      see: which-is-it
    EACH_QUORUM:
      means: Cassandra's consistency level that waits for a majority of the replicas in every data center.
      see: cassandra
    LOCAL_ONE:
      means: >
        Cassandra's consistency level that waits for one replica in the coordinator's data center; the
        Java driver's default.
      see: cassandra
    Tunable consistency:
      means: Letting each request choose how many replicas must respond.
      see: pacelc
    Hinted handoff:
      means: >
        Another node stores the writes that an unreachable replica misses, and delivers them when it
        returns.
      related: [hint]
      see: any-three
    Hint:
      means: A write that a node stores for an unreachable replica, to deliver it later (hinted handoff).
      see: any-three
  questions:
    - ask: N=3 R=2 W=2. Which failures do you survive?
      answer: >
        One replica of each key may be down, and reads and writes both continue, fresh while clocks agree.
        With two down, that key is unavailable, although its data is still on the third. In a larger
        cluster, any two dead nodes take out only the keys that they share. The replicas should be in
        different failure domains.
      lesson: nobody-noticed
