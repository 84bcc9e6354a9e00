name: swim-probe
figure: SWIM, the failure detector
about: >
  The link between n1 and n3 is down. When n3's ping gets no ack, n3 asks n2 to ping n1, and n2 relays the
  ack. Without that indirect probe, n3 suspects a healthy node again and again.
opens: {screen: gossip, at: 3s, paused: true}
for: 30s
nodes: 3
membership: {detector: swim, indirect: 1}
cache: {enabled: false}
workload: {rate: 0}
actions:
  - {at: 1s, partition: bridge n2}
story:
  lesson: pass-it-on
  title: The indirect probe
  settings: "helpers: {settings.membership.indirect}"
  ask: n1 and n3 can't reach each other, but n2 reaches both. n3's ping to n1 has just been lost. Will n3 suspect n1?
  until: 4s
  expect: false_suspicions = 0
  conclude: No. n3 first asked n2 to ping n1, and n2 relayed the ack. One broken link doesn't make a node look dead.
  variant:
    with: no helper
    setup: {membership: {indirect: 0}}
    until: 5500ms
    expect: false_suspicions > 0
    conclude: With nobody to ask, n3 suspected the healthy n1. n2 believed the rumor until n1 refuted it.
