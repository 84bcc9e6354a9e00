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
        A deploy restarts every node once, under load. N=3 R=2 W=2, and clients send their writes to each
        node in turn. Kill n1, and restart it three seconds later.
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
        Clients kept using n1 until they noticed. {unknown(step)} writes timed out, and their clients can't know
        whether they were applied. So drain a node before you stop it: send it nothing new, and let it finish.
      diagram: failure
      act: [{kill: n1}, {at: 3s, restart: n1}]
    - say: >
        A crash leaves no time to drain. So now clients retry once, on another node, if they get no response
        in 400ms. Their overall timeout is 1s. Kill n2.
      setup: {client: {retries: 1}}
      predict:
        ask: What do clients notice now?
        choices:
          writes still time out: unknown(step) >= 5
          some writes are slower: unknown(step) < 5 and p99(step) >= 100ms
          nothing at all: unknown(step) < 5 and p99(step) < 100ms
      goal:
        "a node is dead; {retries(step)} writes were retried": faults(step) >= 1 and nodes.up = 3
      # The step ends while the retried writes still count in the p99 on the screen.
      for: 2s
      expect: unknown(step) = 0 and failed(step) = 0 and p99(step) > 400ms
      hint: K kills n2.
      conclude: >
        No write failed, but the p99 is over 400ms: the writes sent to n2 waited that long, and then succeeded
        on another node. A retried write may be applied twice, unless it carries an idempotency key.
      act: [{kill: n2}]
