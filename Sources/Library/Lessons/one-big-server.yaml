name: one-big-server
about: One big server, or eight small ones. One dies.
cluster:
  nodes: {dc1: 3}
observe: {verdict: false}
cache: {capacity: 5000, ttl: 3600s}
workload: {rate: 560, read_share: 100%}
path:
  web: {servers: 1, workers: 8, queue: 1000, service: exponential 10ms}
  balancer: {policy: random}
lesson:
  title: Scale up or scale out?
  topic: Vertical vs horizontal
  review: [Vertical vs Horizontal Scaling, Availability]
  ending: 1
  steps:
    - say: >
        A shop runs on one big web server, web1, whose eight workers share one queue. Note the p99, and kill
        web1.
      predict:
        ask: What share of requests succeeds then?
        number: {metric: availability(recent), tolerance: 5%}
      goal:
        the load balancer has ejected web1: web.used = 0
      for: 5s
      expect: availability(recent) < 5%
      hint: K kills web1.
      conclude: >
        Availability is {availability(recent)}. A part that everything needs, and that exists only
        once, is a single point of failure. A lone proxy or load balancer is one, too, unless a
        standby can take over its address.
      act: [{kill: web1}]
    - say: >
        Scale out: each of eight small servers has its own queue, so the p99 is higher. The load
        balancer picks one at random. Let the balancer pick the one with the fewest open requests.
      setup: {path: {web: {servers: 8, workers: 1}}}
      control: {balancing policy: path.balancer.policy random least-connections}
      predict:
        ask: What happens to the p99?
        choices:
          it rises: p99(recent) >= 400ms
          it hardly changes: p99(recent) >= 100ms and p99(recent) < 400ms
          it falls a lot: p99(recent) < 100ms
      goal:
        the policy is least connections: settings.path.balancer.policy = least-connections
      for: 8s
      expect: p99(recent) < 100ms
      hint: + changes the policy.
      conclude: >
        The p99 falls to {p99(recent)}, near the big server's. There, no request waited while a worker was idle.
        Small servers need a good load balancer to match that.
      act: [{set: path.balancer.policy least-connections}]
    - say: >
        Each server is about 70% busy, and the load balancer ejects a dead one within seconds. Kill web2.
      predict:
        ask: What share of requests succeeds ten seconds later?
        number: {metric: availability(recent), tolerance: 5%, start: 0%}
      goal:
        "seven servers are in use, now {web.used}": web.used = 7
      for: 8s
      expect: availability(recent) > 95%
      hint: K kills web2.
      conclude: >
        Availability is {availability(recent)}: the other seven take over. Scaling up is simpler,
        until the server is as big as they get, or dies.
      act: [{kill: web2}]
