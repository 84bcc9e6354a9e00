# The incident: "A Byzantine failure in the real world",
# https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/
# Why n2 ignores n1, and why n1 deposes the leader when it returns: https://github.com/etcd-io/raft (`Step` in raft.go).
# That the link flapped is an assumption: a link that stays down costs etcd no election.
# The timers are etcd's defaults, as in products.yaml. Pre-vote became the default in version 3.5:
# https://github.com/etcd-io/etcd/pull/12770
name: cloudflare-2020
about: A switch partly fails. Can three etcd nodes keep a leader?
cluster:
  nodes: {rack: 3}
storage: {engine: raft, n: 3, shards: 1}
raft:
  {pre_vote: false, ticks: true, heartbeat: 100ms, election_min: 1s, election_max: 1900ms,
   start_with_leader: true}
client: {routing: direct}
cache: {enabled: false}
workload: {rate: 200, read_share: 50%, keys: 100}
actions: [{at: 1s, transfer: n3}]
lesson:
  title: "Cloudflare 2020: etcd's leader"
  source: ["Cloudflare: A Byzantine failure in the real world (2020)"]
  topic: Availability
  review: [Availability, Consistency]
  show: cluster
  steps:
    - say: >
        November 2, 2020. A Cloudflare switch degrades: etcd node n1 can't reach the leader, n3, but n2
        reaches both. A node that hears a leader ignores candidates. Create this partition: n2 is the bridge.
      predict:
        ask: n1 calls elections. Does n3 stay the leader?
        choices:
          it stays: elections(step) = 0
          it is deposed: elections(step) > 0
      goal:
        only n2 reaches both: not reachable(n1, n3) and reachable(n1, n2) and reachable(n2, n3)
      for: 6s
      expect: elections(step) = 0 and term(step) > 0
      hint: With n2 selected, press P, choose "bridge", Enter.
      conclude: >
        n2 still hears the leader, so it ignores n1, and n3 stays. But each attempt raises n1's term, the number
        of its election. It is now {term(step)} ahead of the others.
      diagram: election
      act: [{partition: bridge n2}]
    - say: >
        Yet Cloudflare's etcd kept holding elections. Assume that the link came and went: it flapped. n1's
        term is ahead, and a leader steps down when it sees a higher term. Heal the link.
      predict:
        ask: The network is whole again. What follows?
        choices:
          a spell without a leader: elections(step) > 0 or failed(step) > 0
          n1 quietly rejoins: elections(step) = 0 and failed(step) = 0
      goal:
        the link is back: reachable(n1, n3)
      for: 2500ms
      expect: elections(step) > 0 and failed(step) > 0
      hint: U heals everything.
      conclude: >
        n1's higher term deposes the leader, and requests fail until one is elected. Each flap can do that
        again. Cloudflare's switch recovered after six minutes. But etcd's outage triggered a database failover,
        and rebuilding replicas took six hours (not simulated).
      diagram: election
      published:
        by: Cloudflare
        figure: "a faulty switch for six minutes, and six hours to recover"
        yours: "{failed(step)} requests failed in one flap of the link, without pre-vote"
      act: [{heal: }]
    - say: >
        Now with pre-vote: before a node raises its term, it asks whether it could win. Flap the link: make
        n2 the bridge, and heal five seconds later.
      # With TCP, n1's old requests would arrive after the heal, as if it still campaigned.
      setup: {raft: {pre_vote: true}, network: {transport: udp}}
      actions: [{at: 1s, transfer: n3}]
      predict:
        ask: What does the flap cost now?
        choices:
          nothing: elections(step) = 0
          one election: elections(step) = 1
          several elections: elections(step) > 1
      goal:
        the link failed and came back: faults(step) >= 1 and reachable(n1, n3)
      for: 4s
      expect: elections(step) = 0 and availability(step) > 99%
      hint: With n2 selected, press P, choose "bridge", Enter. Five seconds later, U.
      conclude: >
        n2 says no, so n1's term doesn't rise, and after the heal it simply follows n3. Cloudflare's report
        calls the failure Byzantine, but a postscript corrects that: no node lied. Messages were only lost, an
        omission fault.
      diagram: election
      act: [{partition: bridge n2}, {at: 5s, heal: }]
