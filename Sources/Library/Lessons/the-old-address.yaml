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
        DNS sends clients to the nearest live load balancer: lb1 in the east, or lb2 in the west. Resolvers
        may cache its answer for five minutes, the time to live (TTL). Kill lb1.
      predict:
        ask: What share of the east's requests succeeds ten seconds later?
        number: {metric: "availability(east, recent)", tolerance: 10%}
      goal:
        lb1 is dead: faults(step) >= 1 and faults.active = 1
      for: 12s
      expect: availability(east, recent) < 10%
      hint: K kills lb1.
      conclude: >
        The east gets {availability(east, recent)}, so half of all requests fail. The west is up, but the
        east's resolvers keep the dead address. DNS failover takes the time to detect the failure, plus up to
        one TTL.
      act: [{kill: lb1}]
    - say: >
        Now the TTL is two seconds. DNS checks each load balancer once a second, and drops it after three
        failed checks. Kill lb1 again.
      setup: {path: {dns: {ttl: 2s}}}
      predict:
        ask: Ten seconds later, what share succeeds in the east now?
        number: {metric: "availability(east, recent)", tolerance: 10%}
      goal:
        lb1 is dead: faults(step) >= 1 and faults.active = 1
      for: 12s
      expect: availability(east, recent) > 90%
      hint: K kills lb1.
      conclude: >
        The east gets {availability(east, recent)}: DNS dropped lb1, and within two more seconds the
        resolvers asked again and found the west. Lower the TTL before you move a service. Some clients ignore it anyway.
      act: [{kill: lb1}]
