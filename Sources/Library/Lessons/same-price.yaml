name: same-price
about: Three replicas of everything, and a data center fails.
cluster:
  nodes: {lisbon: 3, oslo: 3, rome: 3}
storage: {n: 3, r: 2, w: 2}
ring: {spread: none}
network: {between: 20ms}
cache: {enabled: false}
workload: {rate: 300, read_share: 70%, keys: 400, distribution: uniform}
lesson:
  title: Are three replicas enough?
  topic: Data centers
  review: [Data Centers, Availability]
  show: ring
  steps:
    - say: >
        Nine nodes run in three data centers, with N=3 R=2 W=2. The ring puts a key's replicas on any three
        nodes. Take Rome down: n7, n8 and n9. Its clients will switch to another data center.
      predict:
        ask: Which requests succeed?
        choices:
          all of them: availability(recent) >= 99%
          most, but not all: availability(recent) >= 50% and availability(recent) < 99%
          fewer than half: availability(recent) < 50%
      offer: {take Rome down: outage rome}
      goal:
        Rome is down: nodes.up = 6 and nodes.up(n7) = 0 and faults.active = 1
      for: 8s
      expect: availability(recent) < 95%
      hint: 1 takes Rome down.
      conclude: >
        Every key had three replicas, but nothing said where. Losing one does no harm. But a key with two or
        three in Rome, such as user:1, has no quorum left, so its requests fail.
      act: [{outage: rome}]
      instead:
        Oslo fails: [{outage: oslo}]
    - say: >
        The same nodes and the same N. But now each data center has one replica of every key. Take Rome down
        again. Its clients will switch, as before.
      setup: {ring: {spread: location}}
      predict:
        ask: What share succeeds this time?
        number: {metric: availability(recent), tolerance: 5%}
      offer: {take Rome down: outage rome}
      goal:
        Rome is down: nodes.up = 6 and nodes.up(n7) = 0 and faults.active = 1
      for: 8s
      expect: availability(recent) > 99%
      hint: 1 takes Rome down.
      conclude: >
        Every key lost exactly one replica. Once Rome's clients have switched to another data center, which
        raises the p99, availability is {availability(recent)}, for the same price. Give each replica its own
        failure domain, such as an availability zone.
      act: [{outage: rome}]
