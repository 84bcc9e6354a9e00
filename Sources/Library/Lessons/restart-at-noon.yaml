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
        "a node was killed, {unknown(step)} timeouts": faults(step) >= 1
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
        You can't drain these nodes. Let clients retry on another node after 400ms, within their timeout of
        1s. Then kill n2, and restart it.
      control: {retries: client.retries 0 1}
      predict:
        ask: What do clients notice now?
        choices:
          writes still time out: unknown(step) >= 5
          a delay at most: unknown(step) < 5
      goal:
        clients retry once: settings.client.retries >= 1
        a node was killed: faults(step) >= 1
        all four run again: nodes.up = 4 and faults.active = 0
        "under 5 writes time out, now {unknown(step)}": unknown(step) < 5
      for: 4s
      expect: unknown(step) = 0 and failed(step) = 0
      hint: "+ allows a retry. Then select n2: K, wait, K. R restarts the step."
      conclude: >
        No write failed: {retries(step)} were retried on another node. But a retried write may be applied
        twice, unless it carries an idempotency key.
      act: [{set: client.retries 1}, {at: 1s, kill: n2}, {at: 4s, restart: n2}]
      instead:
        too late: [{kill: n2}, {at: 3s, restart: n2}, {at: 5s, set: client.retries 1}]
