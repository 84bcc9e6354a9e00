name: restart-at-noon
about: You deploy at noon. How many clients notice?
cluster:
  nodes: {shop: 4}
cache: {enabled: false}
client: {retries: 0}
workload: {rate: 400, read_share: 0%}
lesson:
  title: "Rolling restart: who notices?"
  topic: Web tier
  review: [Availability, Logging Metrics and Automation]
  show: cluster
  steps:
    - say: >
        A deploy restarts every node, under load. Clients send their writes to each node in turn, which passes
        them to the replicas (N=3 W=2). Nobody retries. Kill n1, and restart it three seconds later.
      predict:
        ask: What do clients notice?
        choices:
          nothing, thanks to the quorum: unknown(step) = 0
          writes sent to n1 time out: unknown(step) > 0 and availability(step) > 70%
          everything fails for three seconds: unknown(step) > 0 and availability(step) <= 70%
      goal:
        "a node was killed; {unknown(step)} writes timed out": faults(step) >= 1
        all four run again: nodes.up = 4 and faults.active = 0
      for: 4s
      expect: unknown(step) >= 5
      hint: K kills n1. Wait three seconds, and K restarts it.
      conclude: >
        Clients kept using n1 until they noticed. Writes like this one timed out, and their clients can't know
        whether they were applied.
      diagram: failure
      act: [{kill: n1}, {at: 3s, restart: n1}]
    - say: >
        The same cluster again. This time, drain n1 before it stops: it gets nothing new, and finishes what it has.
      setup: {}
      offer: {drain n1: remove n1}
      predict:
        ask: How many writes time out now?
        choices:
          none: unknown(step) = 0
          fewer, but some: unknown(step) > 0
      goal:
        "n1 has stopped; {unknown(step)} writes timed out": nodes.up = 3 and faults.active = 0
      for: 3s
      expect: unknown(step) = 0 and failed(step) = 0
      hint: 1 drains n1.
      conclude: >
        Clients stopped using n1 before it stopped, so none had to find out by a timeout. Here, n1 has left for
        good. A deploy restarts it, waits until it serves, and only then drains the next node.
      act: [{remove: n1}]
