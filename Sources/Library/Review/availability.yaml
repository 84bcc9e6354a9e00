# When a Raft entry commits, and pre-vote: https://github.com/etcd-io/raft (`maybeCommit` and `Step` in raft.go)
# etcd: https://github.com/etcd-io/website (content/en/docs/v3.5/learning/api_guarantees.md)
# PostgreSQL's hot standby: https://github.com/postgres/postgres (doc/src/sgml/high-availability.sgml)
name: availability
about: Staying up while some nodes are down.
cluster:
  nodes: {shop: 6}
storage: {n: 3, r: 2, w: 2, quorum: strict}
cache: {enabled: false}
observe: {verdict: false}
workload: {rate: 300, read_share: 50%, keys: 200}
review:
  topic: Availability
  keywords: [Availability, Fail-over, Handling failures, high availability]
  lessons:
    three-of-five:
      term: Raft, majority
      keywords: [consensus, leader election, Paxos, etcd, ZooKeeper, Consul]
      takeaway: Three of five can decide. Two can't, however healthy they are.
      advice: Run an odd number of nodes. Six survive no more faults than five.
      try: K restart one of them. Who leads now?
      select: killed
    one-way:
      term: Asymmetric partition
      keywords: [one-way partition, pre-vote]
      takeaway: Without pre-vote, a node that couldn't hear deposes the leader when it returns.
      advice: Turn pre-vote on, and test links in both directions.
      try: P try a clean partition, and U heal it.
    cloudflare-2020:
      term: Partial partition
      keywords: [Cloudflare, etcd, pre-vote, postmortem, flapping]
      takeaway: The switch failed for six minutes. The failover it set off cost six hours.
      advice: Turn pre-vote on, and don't let a short blip trigger a costly failover.
      try: K kill n2. Can the other two still commit?
      select: n2
    the-slow-captain:
      term: Fail-slow
      keywords: [slow leader, limplock]
      takeaway: Consensus protects you from a dead leader, not from a slow one.
      advice: Monitor the leader's latency, not only whether there is one.
      try: K restart the slow node. Does it lead again?
      select: killed
  statements:
    - pro: With three replicas, a dead node costs almost nothing.
      id: three-replicas-dead
      why: >
        Two of three replicas are left, and two are a quorum. Only requests sent to the dead node fail,
        until it is detected.
      measure: {availability: availability}
      compare:
        N=1: {storage.n: 1, storage.r: 1, storage.w: 1, do: [{kill: n2}]}
        N=3: {do: [{kill: n2}]}
      larger: N=3
      varies: [storage.n, storage.r, storage.w]
    - con: A strict quorum refuses requests that healthy nodes could take.
      id: strict-quorum-refuses
      why: >
        Three of six nodes are dead. A strict quorum insists on each key's own replicas, and a sloppy
        one uses the next healthy nodes.
      measure: {availability: availability}
      compare:
        strict: {do: [{kill: n1}, {kill: n2}, {kill: n3}]}
        sloppy: {storage.quorum: sloppy, do: [{kill: n1}, {kill: n2}, {kill: n3}]}
      larger: sloppy
      tradeoff: {stale reads: stale_share}
    - pro: Hinted handoff delivers the writes that a dead node missed.
      id: hinted-handoff-delivers
      why: >
        The node was down for five seconds. When it returns, the others replay their hints. Hints expire,
        so a long outage needs a repair.
      setup: {storage: {read_repair: false}}
      measure: {divergent keys: divergent_keys}
      compare:
        no hints: {storage.hints: false, do: [{kill: n2}, {at: 5s, restart: n2}]}
        hinted handoff: {do: [{kill: n2}, {at: 5s, restart: n2}]}
      larger: no hints
    - pro: With pre-vote, a returning node doesn't depose the leader.
      id: pre-vote-keeps-leader
      why: The west hears nothing, so it never learns that it could win, and never raises its term.
      setup:
        cluster: {nodes: {east: 3, west: 2}}
        storage: {engine: raft, n: 5, shards: 1}
        raft: {start_with_leader: true}
        workload: {rate: 100}
      do: [{partition: one-way}, {at: 3s, heal: }]
      for: 6s
      measure: {elections: elections}
      compare:
        basic Raft: {raft.pre_vote: false}
        pre-vote: {raft.pre_vote: true}
      larger: basic Raft
      tradeoff: {availability in the east: "availability(east)"}
    - note: A hot standby takes over sooner than a cold one.
      id: hot-standby-takes
      why: Both must detect that the primary is dead. The cold one then has to start.
      setup: {cluster: {nodes: {shop: 3}}, storage: {engine: primary-replica, shards: 1}}
      for: 20s
      measure: {availability: availability}
      compare:
        cold standby: {replication.failover: cold, do: [{kill: n1}]}
        hot standby: {replication.failover: hot, do: [{kill: n1}]}
      larger: hot standby
      assumed: A cold standby takes 5s to start.
    - pro: "Active-passive: the standby takes over the address."
      id: active-passive-standby
      why: Clients keep using the same virtual IP, and don't have to know.
      setup:
        cluster: {nodes: {shop: 3}}
        path: {proxy: {servers: 1}, web: {servers: 2}}
      measure: {availability: availability}
      compare:
        no standby: {do: [{kill: proxy1}]}
        a standby: {path.proxy.servers: 2, do: [{kill: proxy1}]}
      larger: a standby
    - note: "Active-active: both servers share the load."
      id: active-active-both
      why: If one dies, the other must be able to take everything.
      setup:
        cluster: {nodes: {shop: 3}}
        workload: {rate: 450, read_share: 100%}
        path: {web: {servers: 1, workers: 8, queue: 500, service: exponential 14ms}}
      measure: {p99 latency: p99}
      compare:
        one active: {}
        both active: {path.web.servers: 2}
      larger: one active
    - note: A chain of parts is less available than each part.
      id: chain-parts-less
      why: >
        Ten independent parts in series with 99.9% each give 99%. Two in parallel, of which one is
        enough, give 99.9999%.
  terms:
    Availability:
      means: >
        The share of requests, or of time, that a service serves successfully; CAP's A is stricter:
        every request at every live node.
      related: [nines, uptime]
      see: three-of-five
    Consensus:
      means: >
        Getting nodes to agree on one value or one order of writes, which works while a majority can
        communicate.
      related: [majority]
      see: three-of-five
    Raft:
      means: >
        A consensus algorithm in which one leader per term replicates a log. An entry of the leader's own
        term commits, with all before it, once a majority has it.
      related: [etcd, Consul, term, commit]
      see: three-of-five
    Paxos:
      means: The classic majority-based consensus algorithm; Raft and ZooKeeper's Zab solve the same problem.
      related: [Multi-Paxos, ZooKeeper, Zab]
      simulated: false
      see: three-of-five
    Leader election:
      means: >
        Choosing one node to order all writes, usually by a majority's vote after the previous leader
        falls silent.
      synonyms: [election]
      see: three-of-five
    Pre-vote:
      means: >
        A Raft extension in which a node checks that it could win before it starts an election that
        would depose the leader.
      see: cloudflare-2020
    Asymmetric partition:
      means: A partition in which messages pass in one direction only.
      synonyms: [one-way partition]
      see: one-way
    Partial partition:
      means: A partition in which two nodes can't reach each other, although a third reaches both.
      related: [bridge]
      see: cloudflare-2020
    Fail-slow:
      means: A fault in which a component still works, but far too slowly.
      related: [slow node]
      see: the-slow-captain
    GC pause:
      means: >
        A stop of a whole process, often for garbage collection, which its peers can't tell from a
        crash; the freeze action imitates one.
      synonyms: [process pause]
      related: [freeze]
      see: rumours
    Hot standby:
      means: >
        A spare that already runs, and can take over at once. In PostgreSQL, a standby that also serves
        reads.
      related: [cold standby, standby, active-passive, active-active]
      see: sold-paid-gone
    Distributed lock:
      means: >
        A lease that gives one client at a time the right to act, and that is safe only together with a
        fencing token.
      related: [Redlock]
      simulated: false
      see: acknowledged-and-lost
    Byzantine fault:
      means: >
        A fault in which a node doesn't just stop or lose messages, but sends wrong or contradictory
        ones.
      synonyms: [Byzantine failure]
      related: [BFT]
      simulated: false
    Nines:
      means: >
        Availability as a count of nines: three nines (99.9%) allow almost 9 hours of downtime a year, and
        four allow 53 minutes.
      see: review availability
    Uptime:
      means: The share of time in which a service works.
      see: review availability
    High availability:
      means: >
        Designing a service with redundancy and automatic failover, so that a failure interrupts it only
        briefly.
      synonyms: [HA]
      see: nobody-noticed
    Fault tolerance:
      means: The ability to keep working while some parts have failed.
      see: village-bank
    Redundancy:
      means: Having more of a part than the load needs, so that one can fail.
      see: one-big-server
    Majority:
      means: More than half of the nodes, so that any two majorities share at least one.
      see: three-of-five
    Term:
      means: In Raft, a numbered period that begins with an election and has at most one leader.
      synonyms: [Raft term]
      see: three-of-five
    Vote:
      means: A node's support for one candidate in an election; in Raft, it gives at most one per term.
      see: three-of-five
    Candidate:
      means: A Raft node that has started an election and is asking for votes.
      see: three-of-five
    Commit:
      means: The point from which a transaction or a log entry is final, and can be acknowledged.
      synonyms: [committed]
      see: three-of-five
    ReadIndex:
      means: >
        Raft's way to serve a linearizable read without logging it: the leader first confirms with a
        majority that it still leads.
      see: raft-dc-outage
    Snapshot:
      means: >
        A copy of the data as of one moment, which replaces the log up to there, or starts a new replica.
      see: add-replica
    etcd:
      means: A key-value store for configuration and coordination, replicated with Raft.
      see: etcd
    Consul:
      means: HashiCorp's service registry and key-value store, whose servers replicate with Raft.
      see: consul
    ZooKeeper:
      means: >
        A coordination service for locks, configuration and leader election, replicated with the consensus
        protocol Zab.
      simulated: false
      see: three-of-five
    Zab:
      means: ZooKeeper's protocol, in which an elected leader broadcasts ordered updates to a majority.
      simulated: false
      see: three-of-five
    Flapping:
      means: A link or a node that keeps failing and recovering.
      synonyms: [flapping link]
      see: cloudflare-2020
    Omission fault:
      means: A fault in which some messages are lost, while those that arrive are correct.
      see: cloudflare-2020
    Standby:
      means: A spare server that is kept ready to take over.
      see: sold-paid-gone
    Cold standby:
      means: A spare that has to start before it can take over.
      see: review availability
    Active-passive:
      means: One server does the work, and a standby takes over when it fails.
      synonyms: [active-passive failover]
      see: review availability
    Active-active:
      means: Several servers or sites serve requests at once; for a database, each of them accepts writes.
      synonyms: [active-active failover]
      see: two-tills
    Redlock:
      means: >
        A lock that a client holds once a majority of independent Redis servers has granted it, which
        relies on bounded pauses and clock drift.
      simulated: false
      see: acknowledged-and-lost
    Node:
      means: One machine, or one process, of a cluster. Here, a server of the database.
      see: nobody-noticed
    Cluster:
      means: Machines that work together as one system.
      see: nobody-noticed
    Split vote:
      means: An election in which no candidate gets a majority, so that another one is needed.
      see: three-of-five
    Leader lease:
      means: >
        A period in which the other nodes won't elect another leader, so the leader can serve reads
        without asking them. It relies on bounded clock drift.
      see: raft-dc-outage
    Replicated log:
      means: >
        The ordered list of operations that a leader copies to its followers, and that each applies in
        turn.
      synonyms: [Raft log]
      see: three-of-five
    Multi-Paxos:
      means: Paxos for a whole log, in which a stable leader skips the first phase for each further entry.
      simulated: false
      see: three-of-five
    Byzantine fault tolerance:
      means: Reaching consensus although some nodes lie, which takes 3f + 1 nodes to survive f of them.
      synonyms: [BFT]
      simulated: false
    Fault:
      means: >
        Something wrong with one part of a system, such as a crash or a lost link. It becomes a failure
        when clients notice.
      see: risks
    Crash:
      means: A fault in which a process stops and loses its memory, while its disk stays.
      see: nobody-noticed
    Outage:
      means: A period in which a service, or a whole data center, doesn't work.
      see: same-price
    Downtime:
      means: The time in which a service doesn't work.
      see: review availability
    Minority:
      means: Fewer than half of the nodes, which can't form a majority by themselves.
      see: two-coasts
    Election timeout:
      means: How long a follower waits without hearing from a leader before it starts an election.
      see: three-of-five
    Learner:
      means: A Raft node that receives the log but doesn't vote, for example while it catches up.
      see: three-of-five
    Replicated state machine:
      means: Replicas that apply the same operations in the same order, and so reach the same state.
      synonyms: [state machine replication]
      see: three-of-five
    Total order broadcast:
      means: >
        Delivering the same messages to every node in the same order, which is as hard as consensus and is
        what a replicated log does.
      synonyms: [atomic broadcast]
      see: three-of-five
  questions:
    - ask: Why do consensus clusters have 3 or 5 nodes, not 4?
      answer: >
        A write needs a majority, and any two majorities overlap. Three nodes need two and
        survive one failure; four need three and also survive only one. The fourth adds cost and no
        tolerance. To survive f failures, run 2f + 1.
      lesson: three-of-five
