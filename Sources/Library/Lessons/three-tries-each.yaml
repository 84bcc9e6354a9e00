name: three-tries-each
about: One service fails, and every caller tries three times.
cluster:
  nodes: {shop: 1}
storage: {n: 1, r: 1, w: 1}
cache: {enabled: false}
observe: {verdict: false}
workload: {rate: 10}
path:
  web: {servers: 2, workers: 8, queue: 400, service: exponential 1ms}
  services:
    {count: 3, calls: chain, pods: 4, service: exponential 5ms, timeout: 1s, retries: 2, retry_budget: 2, breaker: false}
lesson:
  title: Why a circuit breaker?
  topic: Application layer
  review: [Application Layer, Availability]
  ending: 2
  steps:
    - say: >
        The web tier calls service1, which calls service2, which calls service3. Each caller makes up to
        three attempts. Let service3 stay up, but answer every call with an error.
      control: {errors of service3: path.services.errors 0% 100%}
      predict:
        ask: 10 req/s now cause 30 calls a second. How many will they cause?
        choices:
          about 50: services.calls(step) < 700
          about 90: services.calls(step) >= 700 and services.calls(step) < 2000
          about 400: services.calls(step) >= 2000
      goal:
        service3 fails: settings.path.services.errors = 100%
      for: 10s
      expect: services.calls(step) > 2000
      hint: + makes it fail.
      conclude: >
        Each request causes 3 + 9 + 27 = 39 calls. So each service is about three times as busy as the one
        before, and service3 is the busiest. Retries multiply along a chain: retry in one layer only.
      act: [{set: path.services.errors 100%}]
    - say: >
        service3 still fails. Let callers stop calling a service that keeps failing.
      control: {circuit breaker: path.services.breaker false true}
      goal:
        service3 still fails: settings.path.services.errors = 100%
        "calls are skipped, {services.short_circuited(step)} so far": services.short_circuited(step) > 50
      for: 3s
      hint: + turns the breaker on.
      conclude: >
        The circuit breakers have opened: callers skip nearly every call, so requests are rejected before they
        reach a service. Clients still get errors, but service3 has room to recover. Now and then, one call
        probes it.
      act: [{set: path.services.breaker true}]
