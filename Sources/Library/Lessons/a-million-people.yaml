# A request holds a worker for 4.7ms on average: 4ms for a read, and 6ms on each of three replicas for a write.
# So a server with two workers handles 425 req/s. The rate is 0 until the learner has estimated it.
name: a-million-people
about: A million users a day. How many servers is that?
cluster:
  nodes: {dc1: 3}
storage: {n: 3, r: 1, w: 2, read_targets: quorum}
cache: {enabled: false}
host: {workers: 2, queue: 100, read_service: exponential 4ms, write_service: exponential 6ms}
workload: {rate: 0, read_share: 95%, keys: 5000, distribution: uniform}
actions:
  - {at: 6s, kill: n1}
lesson:
  title: "Estimate: a million users"
  topic: Design framework
  review: [System Design Framework, Vertical vs Horizontal Scaling]
  show: cluster
  numbers:
    - {requests: 20, peak: 4, size: 1 kB, years: 5, enough: 4, few: 3, limit: 1200, budget: "1,200"}
    - {requests: 50, peak: 3, size: 200 B, years: 3, enough: 7, few: 5, limit: 2000, budget: "2,000"}
    - {requests: 12, peak: 10, size: 20 kB, years: 2, enough: 6, few: 4, limit: 1800, budget: "1,800"}
  steps:
    - say: >
        A million users each make $requests requests a day. The busiest hour has $peak times the average
        load.
      estimate:
        name: peak_load
        ask: How many requests per second at peak?
        unit: req/s
        is: 1M users * $requests requests a day / 86,400 seconds a day * $peak at peak
        set: workload.rate
      hint: A day has about 100,000 seconds. Find the average first.
      conclude: >
        Round boldly: a day has about 100,000 seconds. For the load and the storage, a factor of two is good
        enough.
    - say: >
        Of each user's $requests daily requests, 5% write a record of $size. Every record has three replicas, and is
        kept for $years years.
      estimate:
        name: storage
        ask: How much storage is that?
        unit: bytes
        is: >
          1M users * $requests requests a day * 5% writes * $size each * 3 replicas * 365 days * $years years
      hint: Find the bytes per day first. A million kilobytes are a gigabyte.
      conclude: >
        Storage follows the average load, not the peak. Say the replicas aloud: they are the factor that is
        most often forgotten.
    - say: >
        One database server handles about 425 req/s when it is always busy. Keep each at most 75% busy, even after one has
        died. You will run on these servers, so a factor of two won't do here.
      estimate:
        name: servers
        ask: How many servers?
        unit: servers
        is: $peak_load req/s / 425 req/s a server / 75% busy + 1 that may die
        within: 1.25
      hint: Divide the peak load by what one server should carry. Then add the spare.
      conclude: Next, the cluster runs with your estimate, at the peak load.
    - say: >
        Your database servers get $peak_load req/s. Each costs $200 a month. After six seconds, one dies.
      design:
        at_once: true
        for: 20s
        parts:
          - {name: servers, set: servers, values: 1..64}
        passes:
          the estimate: $enough
        fails:
          no spare and no headroom: $few
      goal:
        "99.9% available afterward, now {availability(recent)}": availability(recent) >= 99.9%
        "p99 within 50ms, now {p99(recent)}": p99(recent) <= 50ms
        "at most $$budget a month, now ${price}": price <= $limit
      hint: Too few servers queue up once one is dead. Too many cost too much.
      conclude: >
        With headroom and a spare (N+1 redundancy), 99% of requests finish within {p99(recent)} after the crash.
