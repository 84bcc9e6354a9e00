# Cassandra's levels: https://github.com/apache/cassandra (doc/modules/cassandra/pages/architecture/dynamo.adoc)
name: cap
about: One partition, four designs, and a shop.
cluster:
  nodes: {east: 2, west: 1}
network: {between: 30ms}
storage: {n: 3, r: 2, w: 2}
cache: {enabled: false}
observe: {verdict: false}
workload: {rate: 300, read_share: 50%, keys: 40}
review:
  topic: CAP theorem
  keywords: [CAP Theorem, CAP, Brewer's theorem]
  path: cap
  summary:
    - >
      The theorem (Gilbert and Lynch, 2002): if the network may lose messages, no read/write store is
      both consistent and available.
    - >
      C is linearizability: the system acts like a single copy. A means that every request to a live node
      gets a response that is not an error. It is not uptime, and it sets no time limit.
    - >
      P is not a choice, so "CA" is not one. In practice a partition is a timeout, and when it expires,
      each operation either fails or goes ahead alone. If it goes ahead, plan how to merge (Brewer, 2012).
    - >
      Without a partition, consistency still costs a round trip: PACELC (Abadi, 2012).
    - >
      Many real systems are neither CP nor AP, and their settings decide. Name the guarantee instead:
      linearizable, read your writes, or eventual (Kleppmann, 2015).
  lessons:
    prove-cap:
      term: The theorem
      keywords: [CAP, proof, Gilbert and Lynch, stale read]
      takeaway: A node that can't hear the others either answers alone, or doesn't answer.
      advice: "Decide for each request which is worse in a partition: a stale read or an error."
      try: U heal the network, and watch the missed write arrive.
      next: That was one read. What becomes of writes on both sides?
    where-is-my-milk:
      term: Shopping cart
      keywords: [CAP, shopping cart, last-write-wins, siblings, overwritten writes]
      takeaway: Last-write-wins settles a conflict by discarding an acknowledged write.
      advice: If you choose AP, decide beforehand how conflicting writes are merged.
      try: r read the cart of your own run, on both sides.
      next: Raft was CP. Would a quorum of reads and writes do as well?
    quorum-is-not-enough:
      term: Linearizability
      keywords: [strong consistency, read write-back, R + W > N]
      takeaway: R+W > N makes reads overlap acknowledged writes. Linearizability takes more.
      advice: For locks, leaders and uniqueness, use consensus, not quorum reads and writes.
      try: r read through each node. Can the value still go back?
      next: Those were single requests. What does the choice cost under real traffic?
    two-coasts:
      term: CP and AP
      keywords: [CP, AP, CAP, network partition, minority, availability]
      takeaway: "During a partition: linearizable, or available at every node. Never both."
      advice: Know which region has the majority, and what the other one shows its users.
      try: U heal the network. How many writes are lost?
      next: That link was cut. What if it is only slow?
    only-a-timeout:
      term: Timeout
      keywords: [network partition, slow network, CA, partition tolerance]
      takeaway: A node can't tell slow from partitioned, so you can't opt out of P.
      advice: "For every timeout, decide what happens next: fail, or go ahead alone."
      try: a switch to R=1 W=1. What does the west get now?
      next: Partitions are rare. What does consistency cost on a normal day?
    pacelc:
      term: PACELC
      keywords: [latency, quorum cost, tunable consistency]
      takeaway: "Partitioned: availability or consistency. Else: latency or consistency."
      advice: Choose the consistency level per request, by what a stale read would cost.
      try: a switch back to a quorum. What does the west wait for now?
      next: Those were designs. What do real databases do in a partition?
    acknowledged-and-lost:
      term: Writes at risk
      keywords: [PostgreSQL, Patroni, synchronous_mode, etcd, acknowledged write, split brain, fencing, lease, two primaries]
      takeaway: A write that only the leader has doesn't survive a failover.
      advice: Find out whom your database waits for before it acknowledges a write.
      try: O all databases, each with its other setting.
      database: postgres
      next: You have seen what each design costs. Now choose.
    run-the-shop:
      term: Choosing per feature
      keywords: [CAP, shop, oversell, double booking]
      takeaway: Answer where old data is harmless, merge where you can, and refuse where you can't.
      advice: Write down what each of your reads and writes does during a partition.
      try: U heal the network. Does alice's purchase arrive?
  statements:
    - con: "CP: during a partition, some requests fail."
      id: cp-during-partition
      why: >
        The west has one of three replicas, and Raft needs two. It refuses, because it can't know what
        the east has written.
      setup: {storage: {engine: raft, shards: 1}, raft: {start_with_leader: true}}
      measure: {availability: availability}
      compare:
        healthy: {}
        partitioned: {do: [{partition: data-center west}]}
      larger: healthy
    - con: "AP: during a partition, requests succeed, but reads may be stale."
      id: ap-during-partition
      why: Each side knows only its own writes.
      measure: {stale reads: stale_share}
      compare:
        R=2 W=2: {do: [{partition: data-center west}]}
        R=1 W=1: {storage.r: 1, storage.w: 1, do: [{partition: data-center west}]}
      larger: R=1 W=1
      tradeoff: {availability: availability}
      varies: [storage.r, storage.w]
    - note: While nothing fails, a quorum is both fresh and available.
      id: without-partition-quorum
      why: >
        It refuses only when too few replicas respond, and is fresh while clocks agree. So it isn't "pick
        two of three", but "which do you give up during a partition?"
      measure: {availability: availability}
      compare:
        R=1 W=1: {storage.r: 1, storage.w: 1}
        R=2 W=2: {}
      varies: [storage.r, storage.w]
      larger: neither
      tradeoff: {stale reads: stale_share}
    - con: "PACELC: consistency costs latency on all other days."
      id: pacelc-consistency-costs
      why: >
        The regions are 30ms apart. CAP says nothing about latency, but your users feel it on every
        request.
      measure: {median latency in the west: "p50(west)"}
      compare:
        R=1 W=1: {storage.r: 1, storage.w: 1}
        R=2 W=2: {}
      varies: [storage.r, storage.w]
      larger: R=2 W=2
      tradeoff: {stale reads: stale_share}
    - note: "\"CA\" is not a choice: a slow network acts like a partition."
      id: ca-not-choice
      why: >
        No message is lost here, but the round trip exceeds the 400ms timeout. That can happen inside
        one data center, too. Only a single server avoids it.
      measure: {availability: availability}
      compare:
        30ms link: {}
        250ms link: {network.between: 250ms}
      larger: 30ms link
  terms:
    CAP theorem:
      means: >
        During a network partition, a system can't both be linearizable (C) and answer every request at
        every live node (A).
      synonyms: [CAP, Brewer's theorem]
      see: two-coasts
    Network partition:
      means: >
        A fault in which nodes keep running, but messages between some of them are lost or arrive too
        late. In Kafka and many databases, a partition is something else: a shard.
      synonyms: [partition, partitioned, netsplit]
      related: [unreachable]
      see: two-coasts
    Partition tolerance:
      means: >
        The assumption that the network may lose or delay any message, which you can't opt out of once
        you have two nodes.
      related: [CA]
      see: only-a-timeout
    CP:
      means: >
        During a partition, staying linearizable by refusing the requests that can't reach enough
        replicas.
      see: two-coasts
    AP:
      means: >
        During a partition, answering at every live node, at the price of stale reads and conflicting
        writes.
      see: two-coasts
    PACELC:
      means: >
        If there is a Partition, choose Availability or Consistency; Else, choose Latency or
        Consistency.
      related: [quorum cost]
      see: pacelc
    Linearizability:
      means: >
        Every operation appears to take effect at one instant between its start and its end, as if there
        were a single copy.
      synonyms: [linearizable, atomic consistency, linearizable read]
      see: quorum-is-not-enough
    Timeout:
      means: How long a caller waits before it gives up, without knowing whether the request took effect.
      synonyms: [timed out]
      related: [deadline]
      see: only-a-timeout
    Split brain:
      means: Two nodes both act as the primary, so their histories diverge.
      see: acknowledged-and-lost
    Fencing:
      means: >
        Making sure that a replaced primary can no longer write: by a token that storage checks, by
        cutting its power, or by a lease, which relies on its clock.
      related: [STONITH]
      see: acknowledged-and-lost
    Fencing token:
      means: >
        A number that grows with each grant of a lock or lease, so that storage can reject writes from
        an earlier holder.
      related: [epoch]
      simulated: false
      see: acknowledged-and-lost
    Lease:
      means: A right, such as being the primary, that expires unless it is renewed.
      see: acknowledged-and-lost
    Sloppy quorum:
      means: >
        A quorum in which any healthy node may stand in for an unreachable replica, so reads and writes
        need not overlap.
      see: any-three
    Session guarantees:
      means: >
        Promises to one client about its own view: read your writes, monotonic reads, monotonic writes,
        and writes follow reads.
      synonyms: [session consistency]
      related: [monotonic writes, writes follow reads]
      see: neither-cp-nor-ap
    Read your writes:
      means: A client's reads always reflect its own earlier writes.
      synonyms: [read your own writes, read-after-write]
      see: neither-cp-nor-ap
    Monotonic reads:
      means: Once a client has read a value, it never reads an older one.
      see: neither-cp-nor-ap
    CA:
      means: Consistent and available, which a system can be only for as long as there is no partition.
      see: only-a-timeout
    STONITH:
      means: "Fencing a node by cutting its power or resetting it: \"shoot the other node in the head\"."
      simulated: false
      see: acknowledged-and-lost
    Epoch:
      means: >
        A number that grows with each change of leader or configuration, so that messages from an earlier
        one can be rejected.
      see: acknowledged-and-lost
    Monotonic writes:
      means: A client's writes take effect everywhere in the order in which it made them.
      see: neither-cp-nor-ap
    Writes follow reads:
      means: A client's write takes effect everywhere after the writes that the client had read.
      see: neither-cp-nor-ap
    Deadline:
      means: The time by which a request must be done, passed along to everything that it calls.
      simulated: false
      see: only-a-timeout
    Strong consistency:
      means: A loose term that usually means linearizability, but for some products only that reads are fresh.
      see: quorum-is-not-enough
    Unreachable:
      means: A node that may well be running, but to which no message gets through.
      see: two-coasts
    Unknown outcome:
      means: "The result of a write that timed out: it may or may not have been applied."
      see: restart-at-noon
    Two generals problem:
      means: >
        The proof that two parties whose messages can be lost never both know that they agree, because the
        last acknowledgment may always be the one that was lost.
      synonyms: [two generals]
      see: only-a-timeout
    FLP impossibility:
      means: >
        The proof that no deterministic algorithm always reaches consensus if message delays have no bound
        and even one node may crash.
      synonyms: [FLP, FLP result, FLP impossibility result]
      see: only-a-timeout
    Partial synchrony:
      means: >
        The assumption that message delays stay within a bound most of the time, but not always, so that
        timeouts can ensure progress but never safety.
      synonyms: [partially synchronous]
      see: only-a-timeout
    System model:
      means: >
        The assumptions that an algorithm makes about timing, about the network, and about how nodes fail.
      see: only-a-timeout
  questions:
    - ask: State the CAP theorem precisely.
      answer: >
        During a network partition, a replicated store can't be both linearizable and available.
        Linearizable means that it behaves like a single copy, and available means that every live node
        answers every request without an error. A partitioned node can't know the latest write, so
        it must either refuse or risk a stale answer. The theorem says nothing about latency.
      lesson: two-coasts
    - ask: The link between your two data centers fails. Who can still order?
      answer: >
        With majority quorums, only the side that holds the majority of replicas; with an even split,
        neither. If both sides accept writes, everybody can order, but they may sell the same item
        twice, and I need a way to merge or compensate. I would keep the cart available and make
        checkout consistent. A third site as a tiebreaker lets the system lose either data center.
      lesson: two-coasts
    - ask: Why can't you build a CA system?
      answer: >
        Partitions are something the network does to you, not a feature you can leave out. A node can't
        tell a lost message from a late one, so congestion or a long GC pause looks the same. When its
        timeout expires, it must either fail the request or go ahead alone. So the only choice is what
        to give up at that moment.
      lesson: only-a-timeout
    - ask: Does R+W > N give you strong consistency?
      answer: >
        It guarantees that a read overlaps every completed write, provided that the quorum is strict.
        But while a write is in flight, one read can return the new value and a later read the old one,
        which is not linearizable. Reads must write their result back to a quorum to fix that, and clock
        skew can still break last write wins. Compare-and-set needs consensus.
      lesson: quorum-is-not-enough
    - ask: Is Cassandra CP or AP?
      answer: >
        It depends on the consistency level of each request. At ONE, any replica answers alone, and reads
        go stale. At LOCAL_QUORUM, both sides of a partition between data centers answer, but an isolated
        node refuses, so strictly it is neither. At QUORUM, a side without a majority refuses, and
        timestamps still keep it from being linearizable. So I would name the level and its guarantee, not
        a label.
      lesson: which-is-it
