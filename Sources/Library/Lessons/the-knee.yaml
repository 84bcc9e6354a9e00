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
workload: {rate: 186, read_share: 100%, keys: 200}
lesson:
  title: Why not run at 90%?
  topic: "Latency, throughput"
  review: [Latency vs Throughput]
  show: cluster
  steps:
    - say: >
        A server needs 1ms per request on average, and is 19% busy. With random arrivals and service times,
        latency grows like 1/(1-utilization). Raise the load to 930 req/s: 93% busy.
      control: {req/s: workload.rate 186 930}
      predict:
        ask: It still keeps up. What is the median latency?
        number: {metric: p50(step), tolerance: 5ms, max: 60ms}
      goal:
        the load is 930 req/s: settings.workload.rate >= 930
      for: 20s
      expect: p50(step) > 4ms
      hint: + raises the load.
      conclude: >
        The median is {p50(step)}, nearly all of it queueing. The load rose fivefold, but the idle time shrank
        from 81% to 7%, so the formula expects about 12 times the earlier latency. Leave headroom.
      act: [{set: workload.rate 930}]
