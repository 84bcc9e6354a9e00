name: latency
about: How long one request takes, and how many complete.
cluster:
  nodes: {dc1: 1}
storage: {n: 1, r: 1, w: 1, timeout: 10s}
cache: {enabled: false}
observe: {verdict: false}
network: {local: 0ms, local_jitter: constant 0ms}
host: {workers: 1, queue: 20000, coordinators: 20000, read_service: exponential 2ms}
client: {timeout: 10s}
workload: {rate: 100, read_share: 100%, keys: 200}
review:
  topic: Latency, throughput
  keywords: [Latency vs Throughput, response time, queueing]
  lessons:
    the-knee:
      term: Utilization
      keywords: [queueing, load, saturation]
      takeaway: Near full utilization, latency is nearly all queueing.
      advice: "Leave headroom: plan for 60 to 70% utilization at peak."
      try: B send a burst. How many get no answer within 1s?
    one-in-a-hundred:
      term: Tail latency, p99
      keywords: [percentile, fan-out, hedged request]
      takeaway: A page waits for its slowest part.
      advice: At a fan-out of 100, a page's p90 is each read's p99.9. Watch that tail.
      try: S slow down one node. How many pages feel it?
  statements:
    - note: Latency is the time per request; throughput is requests per second.
      id: latency-time-per
      why: Below saturation, throughput equals the offered load. Latency rises with it.
      measure: {requests served in 10s: succeeded}
      compare:
        100 req/s: {}
        300 req/s: {workload.rate: 300}
      larger: 300 req/s
      tradeoff: {median latency: p50}
      assumed: The offered load is a setting, so only the latency is a result.
    - con: The higher the utilization, the higher the latency.
      id: higher-utilization
      why: Requests don't arrive evenly. A server with headroom catches up, and a busy one hardly ever does.
      measure: {median latency: p50}
      compare:
        50% busy: {workload.rate: 250}
        70%: {workload.rate: 350}
        90% busy: {workload.rate: 450}
      larger: 90% busy
      try: B send a burst for ten seconds.
    - note: More workers add capacity, but don't speed up one request.
      id: more-workers-add
      why: Nothing queues here, so more workers have nothing to do. Only faster work lowers the latency.
      setup: {workload: {rate: 40}}
      measure: {median latency: p50}
      compare:
        2 workers: {host.workers: 2}
        16 workers: {host.workers: 16}
      larger: neither
    - con: A page waits for its slowest part.
      id: page-waits-slowest
      why: The more parts, the likelier one is slow. With 100 parts, 63% of pages include one beyond the p99.
      setup:
        cluster: {nodes: {dc1: 4}}
        host: {workers: 8}
        workload: {rate: 100, query_share: 10%}
      measure: {median page latency: queries.p50}
      compare:
        2 parts: {workload.fan_out: 2}
        20 parts: {workload.fan_out: 20}
        100 parts: {workload.fan_out: 100}
      larger: 100 parts
    - note: Aim for the most throughput at a latency that you can accept.
      id: aim-most-throughput
      why: About 60% more load on the same server multiplies the p99. You decide where to stop.
      measure: {p99 latency: p99}
      compare:
        60% busy: {workload.rate: 300}
        95% busy: {workload.rate: 475}
      larger: 95% busy
  terms:
    Latency:
      means: The time from sending a request to receiving its response.
      synonyms: [response time, network latency]
      related: [round trip]
      see: the-knee
    Throughput:
      means: The number of requests completed per second, whose upper limit is the capacity.
      related: [req/s, ops/s, QPS, capacity]
      see: the-knee
    Utilization:
      means: >
        The share of time that a server is busy; at 100% it is saturated, and its queue grows without
        bound.
      synonyms: [utilisation]
      related: [saturation, saturated, overloaded]
      see: the-knee
    Bottleneck:
      means: The part that saturates first, and so limits the throughput of the whole system.
      see: the-knee
    Burst:
      means: A short period of much higher load.
      synonyms: [traffic spike]
      see: reload
    Percentile:
      means: >
        The value that a given share of measurements stays within: half for the median (p50), and 99%
        for p99.
      synonyms: [latency percentile]
      related: [p99, p50, p999, median]
      see: one-in-a-hundred
    Tail latency:
      means: The latency of the slowest requests, such as the p99.
      see: one-in-a-hundred
    Fan-out:
      means: Turning one request into many parallel ones, so that it waits for the slowest.
      related: [scatter-gather]
      see: one-in-a-hundred
    Hedged request:
      means: Sending a second copy of a slow request to another replica, and taking the first response.
      see: one-in-a-hundred
    Little's law:
      means: >
        The average number of requests in a stable system equals their arrival rate times their average
        latency.
      see: the-knee
    Round trip:
      means: The time for a message to reach another machine, and for its response to return.
      synonyms: [RTT, round-trip time]
      see: pacelc
    Requests per second:
      means: The unit of load and of throughput.
      synonyms: [req/s, ops/s, QPS, RPS]
      see: the-knee
    Capacity:
      means: The highest load that a system can serve within its goals for availability and latency.
      see: the-knee
    Saturation:
      means: >
        The state of a server that is busy all the time, so that any more load only lengthens its queue.
      synonyms: [saturated]
      see: the-knee
    Overload:
      means: >
        More requests arrive than a server can process, so its queue fills and requests are rejected or
        time out.
      synonyms: [overloaded]
      see: greedy-client
    Service time:
      means: How long a server works on a request, without the wait in its queue.
      see: the-knee
    Median:
      means: The value that half of all measurements stay within.
      synonyms: [p50]
      see: one-in-a-hundred
    p99:
      means: The value that 99% of all measurements stay within.
      synonyms: [99th percentile]
      see: one-in-a-hundred
    p999:
      means: The value that 99.9% of all measurements stay within.
      synonyms: [99.9th percentile]
      see: one-in-a-hundred
    Scatter-gather:
      means: Sending a query to every shard, and combining their results.
      see: range-or-hash
    Worker:
      means: >
        A thread or process that serves one request at a time. A server's workers limit how many it serves
        at once.
      see: the-knee
    Queue:
      means: >
        A line of work that waits its turn, such as requests at a busy server or messages in a message
        queue.
      synonyms: [queueing]
      see: the-knee
    Headroom:
      means: The capacity that is left unused, for bursts and failures.
      see: the-knee
    Offered load:
      means: The rate at which clients send requests, whether or not they are served.
      synonyms: [demand]
      see: the-knee
    Stalled request:
      means: Here, a request that has had no response for a second or more.
      synonyms: [stalled]
      see: only-a-timeout
    Poisson arrivals:
      means: >
        Requests that arrive independently of each other at a steady average rate, and so sometimes in
        bunches.
      synonyms: [Poisson process]
      see: the-knee
    M/M/c:
      means: The model of a queue with Poisson arrivals, exponential service times and c workers.
      see: the-knee
    Erlang C:
      means: The formula for the chance that a request has to wait in an M/M/c queue.
      see: the-knee
  questions:
    - ask: The median read takes 5ms, and pages take 2s. How can that be?
      answer: >
        A page makes many reads, and waits for the slowest. With 100 reads, 63% of pages hit at least
        one beyond the p99, so the tail becomes the median. I would reduce the fan-out, hedge slow
        reads, and track the p99 of each dependency.
      lesson: one-in-a-hundred
    - ask: How busy should your servers be?
      answer: >
        About 60 to 70% at peak, for interactive traffic. For one worker with random arrivals, latency
        grows like 1 / (1 - utilization), so it is four times as high at 90% as at 60%. The headroom
        also absorbs the load of a server that dies. Batch work can run near 100%.
      lesson: the-knee
