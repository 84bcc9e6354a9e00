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
        whether they were applied. So drain a node before you stop it: send it nothing new, and let it finish.
      diagram: failure
      act: [{kill: n1}, {at: 3s, restart: n1}]
    - say: >
        A crash leaves no time to drain. n2 has crashed, unnoticed. The client now retries on another node
        after 400ms, and gives up after 1s. It tries n2 first. Leave ▸ on the client, and write.
      # The client doesn't notice the crash, however long the learner takes.
      setup:
        cluster: {nodes: {shop: 3}}
        storage: {hints: false}
        client: {retries: 1, down_after: 600s}
        workload: {rate: 0}
      actions: [{at: 1s, kill: n2}]
      show: messages
      predict:
        ask: What happens to this write?
        choices:
          it times out: unknown(step) > 0
          it succeeds, but slowly: unknown(step) = 0 and writes.p99(step) >= 100ms
          it succeeds as fast as ever: unknown(step) = 0 and writes.p99(step) < 100ms
      goal:
        a write that went to n2 has finished: retries(step) > 0 and writes.p99(step) >= 400ms
      expect: unknown(step) = 0 and failed(step) = 0
      hint: w writes. If the write went to a live node, write again.
      conclude: >
        The client waited 400ms for n2, and its retry succeeded on another node. But it can't know whether n2
        applied the write. So a retried write may be applied twice, unless it carries an idempotency key.
      act: [{write: x}]
