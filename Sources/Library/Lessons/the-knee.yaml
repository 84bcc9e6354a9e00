name: the-knee
about: Five times the load. How much higher is the latency?
cluster:
  nodes: {dc1: 1}
storage: {n: 1, r: 1, w: 1, timeout: 10s}
cache: {enabled: false}
observe: {verdict: false}
network: {local: 0ms, local_jitter: constant 0ms}
host: {workers: 1, queue: 20000, coordinators: 20000, read_service: exponential 1ms}
client: {timeout: 10s}
workload: {rate: 196, read_share: 100%, keys: 200}
lesson:
  title: Why not run at 90%?
  topic: "Latency, throughput"
  review: [Latency vs Throughput]
  show: cluster
  steps:
    - say: >
        A server with one worker needs 1ms per request on average, so it can serve 1,000 req/s. Requests arrive at
        random. Raise the load steadily, from 196 to 980 req/s: from 20% to 98% utilization.
      offer: {raise the load: ramp 980 20s}
      predict:
        ask: Five times the load. And the median latency?
        choices:
          the same, as it keeps up: p50(recent) < 2ms
          about five times: p50(recent) >= 2ms and p50(recent) < 8ms
          ten times or more: p50(recent) >= 8ms
      goal:
        "the load is 980 req/s; {nodes.queue} queued": settings.workload.rate >= 980
      for: 4s
      expect: p50(recent) >= 10ms
      hint: 1 raises the load.
      conclude: >
        The curve is flat, and then bends upward: the knee. The median is {p50(recent)}, nearly all of it queueing.
        It swings widely now, but in the long run it grows like 1/(1-utilization).
      act: [{ramp: 980 20s}]
    - say: >
        Keep the load, and give the server a second worker, which halves its utilization.
      control: {workers: host.workers 1 2}
      predict:
        ask: What happens to the median latency?
        choices:
          it halves: p50(recent) >= 3ms
          it falls to a tenth or less: p50(recent) < 3ms
      goal:
        two workers: settings.host.workers = 2
        "the load is still 980 req/s; {nodes.queue} queued": settings.workload.rate >= 980
      for: 6s
      expect: p50(recent) < 1500us
      hint: + adds the worker.
      conclude: >
        The median is {p50(recent)}. No request is served any faster, but hardly any has to queue.
        That is what headroom buys.
      act: [{set: host.workers 2}]
