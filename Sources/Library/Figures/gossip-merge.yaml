name: gossip-merge
figure: van Renesse's gossip detector
about: >
  Every round, each node raises its own heartbeat counter, and sends its table to one other node. The
  receiver keeps the larger counter of each entry.
opens: {screen: gossip, at: 500ms, paused: true}
for: 20s
nodes: 4
membership: {detector: heartbeat, gossip_interval: 1s, fanout: 1, suspect_after: 15s}
cache: {enabled: false}
workload: {rate: 0}
story:
  lesson: pass-it-on
  title: Merging heartbeats
  settings: fanout {settings.membership.fanout}
  ask: Each node keeps a heartbeat counter for every node, and sends that table to a random one. What does the receiver keep?
  until: 5s
  expect: false_suspicions = 0
  conclude: It keeps the larger of each pair, which is the sender's where ↑ marks it. So heartbeats also spread second-hand.
  variant:
    with: n1 dead
    actions: [{at: 5s, kill: n1}]
    until: 24s
    expect: nodes.up = 3 and false_suspicions = 0
    conclude: Only n1 can raise its own counter. It stopped rising, so after {settings.membership.suspect_after} the others suspected n1.
