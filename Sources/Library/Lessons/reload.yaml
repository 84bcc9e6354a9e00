name: reload
about: A burst lasts ten seconds. Does the outage end with it?
cluster:
  nodes: {dc1: 3}
cache: {enabled: false}
observe: {verdict: false}
host: {workers: 1, queue: 300, coordinators: 2000, read_service: exponential 3ms}
client: {timeout: 3s, attempt_timeout: 300ms, retries: 5, retry_budget: 5, retry_backoff: 20ms}
workload: {rate: 200, read_share: 100%, keys: 200}
lesson:
  title: Do retries help in a burst?
  source: ["Metastable Failures: request retries (Bronson et al., 2021), second-hand"]
  topic: Application layer
  review: [Availability, Latency vs Throughput]
  show: cluster
  steps:
    - say: >
        A cluster can serve 330 req/s, and gets 200. Nodes queue the excess, and serve it even after it has
        timed out. Clients retry up to five times. Send five times the load, for ten seconds.
      predict:
        ask: What do clients see ten seconds after this burst?
        choices:
          all is well again: availability(recent) >= 99%
          most requests succeed: availability(recent) >= 50% and availability(recent) < 99%
          most fail or get no answer: availability(recent) < 50%
      goal:
        "the burst is over; {availability(recent)} succeed": faults(step) >= 1 and faults.active = 0
      for: 10s
      expect: availability(recent) < 50%
      hint: B sends the burst. Then watch.
      conclude: >
        Availability is {availability(recent)}. Clients need only 200 req/s again, yet every node is
        saturated. The extra work is retries: timeouts cause retries, which cause more timeouts. This retry
        storm is a metastable failure: it outlives its trigger.
      act: [{burst: x5 10s}]
      instead:
        twice the load: [{burst: x2 10s}]
    - say: >
        Maybe the load is still too high. Shed half of it, which leaves 100 req/s. Clients still retry up to
        five times.
      control: {req/s: workload.rate 100 200}
      predict:
        ask: What happens to the cluster, which can serve 330 req/s?
        choices:
          it stays down: availability(recent) < 50%
          it recovers: availability(recent) >= 50%
      goal:
        "the load is halved; {availability(recent)} succeed": settings.workload.rate <= 100
        all three nodes run: nodes.up = 3
      for: 8s
      expect: availability(recent) < 50% and load_factor(step) >= 2
      hint: "- lowers the load."
      conclude: >
        Still {availability(recent)}, and every node is as saturated as before: with five retries each, 100
        req/s become up to 600. The storm ends only when the load, with all its retries, falls below 330
        req/s.
      published:
        by: The paper
        figure: "a database for 300 req/s stays down at 280, and recovers below 150"
        yours: "{availability(recent)} succeed, with up to five retries per request"
      act: [{set: workload.rate 100}]
    - say: >
        Restore availability, with the same three nodes. Clients already wait before they retry (backoff, with
        jitter). A retry budget limits how many retries they send per request, on average.
      control: {retry budget per request: client.retry_budget 0.1 5}
      goal:
        "requests succeed, now {availability(recent)}": availability(recent) > 99%
        the same three nodes: nodes.up = 3 and settings.host.workers = 1
        retries are limited: settings.client.retry_budget <= 1 or settings.client.retries <= 2
      for: 5s
      hint: On average, how many retries per request can the cluster afford?
      conclude: >
        Availability is back at {availability(recent)}. With one retry per ten requests, the load fit again,
        and the queues drained. Now the nodes get only what clients need. Nothing was broken but the retry
        policy.
      act: [{set: client.retry_budget 0.1}]
      instead:
        twice the nodes: [{join: n4 in dc1}, {join: n5 in dc1}, {join: n6 in dc1}]
        every node restarts:
          - {kill: n1}
          - {kill: n2}
          - {kill: n3}
          - {at: 1s, restart: n1}
          - {at: 1s, restart: n2}
          - {at: 1s, restart: n3}
