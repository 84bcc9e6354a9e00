name: application-layer
about: Many small services behind the web servers.
cluster:
  nodes: {shop: 1}
storage: {n: 1, r: 1, w: 1}
cache: {enabled: false}
observe: {verdict: false}
workload: {rate: 100, read_share: 100%}
path:
  web: {servers: 2, workers: 200, queue: 400, service: exponential 1ms}
  services: {count: 1, pods: 2, service: exponential 10ms, timeout: 1s}
review:
  topic: Application layer
  keywords: [Application Layer, microservices, services, platform layer]
  lessons:
    reload:
      term: Retry storm
      keywords: [metastable failure, backoff, jitter, overload, retry budget, retry]
      takeaway: Retries can keep a healthy cluster down, unless they have a budget.
      advice: Cap retries with a budget. Backoff and jitter alone don't end a storm.
      try: B send the burst again. How soon does it recover now?
    three-tries-each:
      term: Circuit breaker
      keywords: [microservices, cascading failure, bulkhead, fail fast]
      takeaway: Three attempts in each of three layers make 27 calls to the last one.
      advice: Retry in one layer only, and stop calling what keeps failing.
      try: B send a burst. How many calls does the breaker stop?
  statements:
    - pro: A service scales without the web servers.
      id: service-scales-without
      why: Only the bottleneck gets more pods.
      setup: {workload: {rate: 300}}
      measure: {availability: availability}
      compare:
        2 pods: {}
        3 pods: {path.services.pods: 3}
        6 pods: {path.services.pods: 6}
      larger: 6 pods
    - con: Each service in a chain adds a round trip.
      id: service-chain-adds
      why: >
        The total work is the same 8ms in both runs. A function call is free, but a call to another
        service crosses the network.
      setup: {path: {services: {calls: chain, pods: 20}}}
      measure: {median latency: p50}
      compare:
        1 service: {path.services.service: constant 8ms}
        8 in a chain: {path.services.count: 8, path.services.service: constant 1ms}
      varies: [path.services.count, path.services.service]
      larger: 8 in a chain
    - con: Retries multiply from service to service.
      id: retries-multiply-service
      why: With three attempts in each of three layers, one request becomes 27 calls to the last service.
      setup:
        workload: {rate: 10}
        path: {services: {count: 3, calls: chain, pods: 50, service: exponential 1ms, errors: 100%, retry_budget: 10, breaker: false}}
      measure: {calls between services: services.calls}
      compare:
        no retries: {path.services.retries: 0}
        three attempts each: {path.services.retries: 2}
      larger: three attempts each
    - pro: A circuit breaker stops calls to a failing service.
      id: circuit-breaker-stops
      why: When most calls fail, callers stop for a few seconds. Then one call probes the service.
      setup:
        workload: {rate: 10}
        path: {services: {count: 3, calls: chain, pods: 50, service: exponential 1ms, errors: 100%, retries: 2, retry_budget: 10}}
      warm_up: 10s
      measure: {calls between services: services.calls}
      compare:
        no breaker: {path.services.breaker: false}
        circuit breaker: {path.services.breaker: true}
      larger: no breaker
    - con: Retries can keep an overloaded service down.
      id: retries-keep-overloaded
      why: The burst ends after five seconds. With retries, the queues stay full.
      setup:
        cluster: {nodes: {shop: 3}}
        host: {workers: 1, queue: 300, coordinators: 2000, read_service: exponential 3ms}
        client: {timeout: 3s, attempt_timeout: 300ms, retries: 0, retry_backoff: 20ms}
        storage: {n: 3, r: 2, w: 2}
        path: {web: {servers: 0}, services: {count: 0}}
        workload: {rate: 200}
      measure: {availability: availability}
      compare:
        no retries: {do: [{burst: x5 5s}]}
        up to five retries: {client.retries: 5, do: [{burst: x5 5s}]}
      larger: no retries
      for: 20s
    - pro: A retry budget lets an overloaded service recover.
      id: retry-budget-recovers
      why: >
        Both runs have exponential backoff and jitter, which only delay retries. A budget limits their
        number, so the queues drain after the burst.
      setup:
        cluster: {nodes: {shop: 3}}
        host: {workers: 1, queue: 300, coordinators: 2000, read_service: exponential 3ms}
        client: {timeout: 3s, attempt_timeout: 300ms, retries: 5, retry_backoff: 20ms}
        storage: {n: 3, r: 2, w: 2}
        path: {web: {servers: 0}, services: {count: 0}}
        workload: {rate: 200}
      do: [{burst: x5 2s}]
      for: 12s
      measure: {availability 10s after the burst: availability(recent)}
      compare:
        no budget: {}
        a budget of 10%: {client.retry_budget: 0.1}
      larger: a budget of 10%
    - pro: A small team can own a small service.
      id: small-team-own
      why: It does one thing, and can be deployed without the others.
    - con: There is more to deploy, to monitor and to understand.
      id: more-deploy-monitor
      why: Start with a monolith, and split it when it hurts.
  terms:
    Microservice:
      means: >
        A small service with one job that others call over the network, and that is deployed independently
        of them.
      related: [service, pod, monolith]
      see: three-tries-each
    Circuit breaker:
      means: A caller's switch that stops calls to a service that mostly fails, and probes it again later.
      see: three-tries-each
    Retry storm:
      means: Overload that persists because clients keep retrying their failed requests.
      see: reload
    Metastable failure:
      means: >
        An outage that a feedback loop, such as retries or cache misses, keeps going after its trigger
        is gone.
      see: reload
    Exponential backoff:
      means: Multiplying the wait before each further retry, usually by two.
      see: reload
    Jitter:
      means: Random variation in a delay. Clients add it on purpose, so that they don't all retry at once.
      see: reload
    Retry budget:
      means: A cap on retries as a share of first attempts, so that they can't multiply the load.
      related: [retry]
      see: reload
    Cascading failure:
      means: A failure that spreads, because each failing part overloads the next.
      see: three-tries-each
    Bulkhead:
      means: >
        Separate pools of threads or connections per dependency, so that one slow dependency can't take
        them all.
      simulated: false
      see: three-tries-each
    Saga:
      means: >
        A long operation run as a series of local transactions, each with a compensating one that undoes
        it if a later step fails.
      related: [compensating transaction]
      simulated: false
    Service discovery:
      means: Looking up the current addresses of a service's healthy instances in a registry.
      related: [service mesh]
      simulated: false
      see: three-knocks
    Monolith:
      means: An application that is built and deployed as one program.
      see: three-tries-each
    Pod:
      means: >
        Kubernetes' unit of deployment: one or more containers that run together. Here, one instance of a
        service.
      see: who-scales-when
    Kubernetes:
      means: A system that places containers on a cluster's machines, restarts them and scales them.
      synonyms: [k8s]
      simulated: false
      see: who-scales-when
    Retry:
      means: Sending a request again after it failed or timed out, which is safe only if it is idempotent.
      synonyms: [retries]
      see: reload
    Service mesh:
      means: "A proxy beside each service that handles its calls: discovery, encryption, retries and metrics."
      simulated: false
      see: three-tries-each
    Compensating transaction:
      means: A transaction that undoes the business effect of an earlier one, such as a refund.
      simulated: false
    Backoff:
      means: Waiting before a retry, usually longer each time.
      see: reload
    Service:
      means: A program that others call over the network.
      see: three-tries-each
    Application layer:
      means: >
        The servers that run the business logic, apart from the web servers, so that each tier can scale by
        itself.
      synonyms: [platform layer, application tier]
      see: three-tries-each
  questions:
    - ask: All servers are healthy, and nothing succeeds. Where do you look?
      answer: >
        I compare the requests that arrive with those that users make; if there are many more, it is a
        retry storm. Then the queues are full of requests whose clients have already timed out, and the
        outage outlives its trigger. I shed load or turn retries off until the queues drain. Afterward I
        add a retry budget, backoff with jitter, and shorter queues.
      lesson: reload
    - ask: Three layers each try three times. How often is the last one called?
      answer: >
        Up to 27 times per request, exactly when it is least able to cope. Retries multiply along the
        chain, so only one layer should retry. A retry budget caps the amplification, and a circuit
        breaker fails fast while the dependency is down.
      lesson: three-tries-each
