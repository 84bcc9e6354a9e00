name: the-old-address
about: One load balancer dies, and another is up. Who finds it?
cluster:
  nodes: {east: 2, west: 1}
storage: {n: 3, r: 1, w: 1}
cache: {enabled: false}
observe: {verdict: false}
workload: {rate: 300, read_share: 100%}
path:
  dns: {ttl: 300s}
  web: {servers: 2, workers: 16, queue: 64, service: exponential 3ms}
lesson:
  title: How fast is DNS failover?
  topic: DNS
  review: [DNS]
  steps:
    - say: >
        DNS sends the east's clients to load balancer lb1, and the west's to lb2. DNS drops a dead balancer
        within seconds. Resolvers cache answers for five minutes, the time to live (TTL). Kill lb1.
      predict:
        ask: Which requests fail ten seconds later?
        choices:
          none: availability(recent) >= 90%
          the east's half: availability(recent) >= 10% and availability(recent) < 90%
          all: availability(recent) < 10%
      goal:
        lb1 is dead: faults(step) >= 1 and faults.active = 1
      for: 12s
      expect: availability(east, recent) < 10%
      hint: K kills lb1.
      conclude: >
        Half of all requests fail, and lb2 gets only the west's. The east's clients still send to lb1, because
        its address is cached. DNS failover takes the time to detect the failure, plus up to one TTL.
      act: [{kill: lb1}]
    - say: >
        Now the TTL is two seconds. DNS checks each load balancer once a second, and drops it after three
        failed checks. Kill lb1 again.
      setup: {path: {dns: {ttl: 2s}}}
      predict:
        ask: What share of all requests succeeds ten seconds later?
        number: {metric: availability(recent), tolerance: 10%}
      goal:
        lb1 is dead: faults(step) >= 1 and faults.active = 1
      for: 12s
      expect: availability(east, recent) > 90%
      hint: K kills lb1.
      conclude: >
        Now lb2 gets every request. DNS dropped lb1 after three seconds, and within two more its cached
        address expired. A crash gives no warning, so keep the TTL short. Some clients ignore it anyway.
      act: [{kill: lb1}]
