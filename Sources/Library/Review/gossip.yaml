# SWIM: https://github.com/hashicorp/memberlist (README.md)
name: gossip
about: How nodes find out which of them are alive.
cluster:
  nodes: {shop: 6}
storage: {n: 3, r: 2, w: 2, quorum: strict}
cache: {enabled: false}
observe: {verdict: false}
workload: {rate: 300, read_share: 50%, keys: 200}
review:
  topic: Gossip
  keywords: [Failure detection]
  lessons:
    pass-it-on:
      term: Indirect probe
      zoom: gossip
      keywords: [heartbeat counter, SWIM, ping-req]
      takeaway: Each node times the silence itself, and a second path keeps one bad link from causing a suspicion.
      advice: Ask another node before you act on a missed heartbeat.
      try: K kill n2. Who is suspected now?
      select: n2
    rumours:
      term: Failure detection
      zoom: gossip
      keywords: [heartbeat, gossip, phi accrual]
      takeaway: Nobody can tell a dead node from a slow network.
      advice: "Choose the timeout by what costs more: a late alarm or a false one."
      try: K kill n2. Can n1 tell this silence from the last one?
      select: n2
  statements:
    - note: The sooner clients detect a dead node, the fewer requests fail.
      id: availability/sooner-clients-detect
      why: Clients ping the nodes, and keep sending requests to a silent one until their timeout expires.
      do: [{kill: n2}]
      measure: {failed requests: failed}
      compare:
        after 600ms: {client.down_after: 600ms}
        after 5s: {client.down_after: 5s}
      larger: after 5s
    - con: A short timeout suspects healthy nodes.
      id: availability/short-timeout-suspects
      why: One message in five is lost, and a lost heartbeat looks just like a dead node.
      setup: {cluster: {nodes: {shop: 12}}, network: {loss: 20%}, workload: {rate: 20}}
      measure: {false suspicions: false_suspicions}
      compare:
        after 500ms: {membership.suspect_after: 500ms}
        after 3s: {membership.suspect_after: 3s}
      larger: after 500ms
  terms:
    Heartbeat:
      means: A message that a node sends regularly to show that it is alive.
      see: pass-it-on
    Gossip:
      means: Spreading information by having each node regularly tell a few random peers what it knows.
      synonyms: [gossip protocol, epidemic protocol]
      see: pass-it-on
    Failure detector:
      means: >
        The rule by which nodes suspect a silent peer and then mark it down, trading speed against false
        alarms.
      synonyms: [failure detection]
      related: [suspected, false suspicion, detected, membership]
      see: rumours
    Phi accrual:
      means: >
        A failure detector that reports a level of suspicion, based on how unusual the current silence
        is.
      synonyms: [phi]
      see: rumours
    SWIM:
      means: >
        A membership protocol in which each node pings one peer per period, and asks others to try
        before suspecting it.
      related: [Lifeguard]
      see: pass-it-on
    Suspicion:
      means: The state of a node that has been silent for too long, but hasn't been declared dead yet.
      synonyms: [suspected]
      see: rumours
    Membership:
      means: Each node's list of which nodes belong to the cluster, and which of them are alive.
      see: rumours
    Lifeguard:
      means: Extensions to SWIM that make a node slower to accuse others when it may itself be the slow one.
      see: compare --help
    Incarnation:
      means: In SWIM, a counter that a node raises to refute the rumor that it is suspected.
      synonyms: [incarnation number]
      see: compare --help
    Ping:
      means: A message that only asks for a response, to check that a node is reachable.
      see: pass-it-on
    Indirect ping:
      means: In SWIM, asking other nodes to ping a silent one, in case only the direct link is at fault.
      see: pass-it-on
    Piggybacking:
      means: Adding information, such as membership updates, to messages that are sent anyway.
      synonyms: [piggyback]
      see: pass-it-on
    Rumor:
      means: In gossip, a piece of news that each node passes on for a limited time.
      see: pass-it-on
  questions:
    - ask: How soon do you detect a dead node? Why not sooner?
      answer: >
        After a few missed heartbeats, typically some seconds. Silence can also mean a lost packet or a
        GC pause, and no detector can tell the difference. A shorter timeout brings false suspicions,
        each of which may trigger a needless failover. So I choose it by which mistake costs more, and
        ask other nodes to confirm.
      lesson: rumours
