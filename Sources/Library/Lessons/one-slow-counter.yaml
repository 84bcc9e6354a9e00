# least_conn: https://github.com/nginx/nginx (src/http/modules/ngx_http_upstream_least_conn_module.c)
name: one-slow-counter
about: One of four web servers is slow. Who has to wait?
cluster:
  nodes: {dc1: 3}
observe: {verdict: false}
workload: {rate: 240}
path:
  web: {servers: 4, workers: 2, queue: 64, service: exponential 3ms}
  balancer: {policy: round-robin}
lesson:
  title: "Round robin: who has to wait?"
  topic: Load balancer
  review: [Load Balancer, Latency vs Throughput]
  steps:
    - say: >
        A load balancer sends requests to four web servers in turn: round robin. Make web2 ten times
        slower.
      predict:
        ask: What happens to the p99 latency?
        choices:
          it hardly moves: p99(step) < 30ms
          it about doubles: p99(step) >= 30ms and p99(step) < 60ms
          it rises many times over: p99(step) >= 60ms
      goal:
        one server is slow: faults(step) >= 1 and faults.active = 1
        all four are in use: web.used = 4
      for: 10s
      expect: p99(step) > 120ms and p50(step) < 50ms
      hint: S makes web2 slower.
      conclude: >
        The p99 is {p99(recent)}. web2 is slow but not dead, so it still gets a quarter of the requests. They
        nearly saturate it, while the others are mostly idle. Round robin evens out requests, not utilization.
      act: [{slow: web2 x10}]
    - say: >
        web2 stays slow, and so busy that requests have to wait for it. Let the load balancer pick the
        server with the fewest open requests.
      control: {balancing policy: path.balancer.policy round-robin least-connections}
      predict:
        ask: What happens to the p99 now?
        choices:
          it falls a lot: p99(recent) < 150ms
          it hardly changes: p99(recent) >= 150ms and p99(recent) < 2s
          it rises further: p99(recent) >= 2s
      goal:
        four servers, one still slow: web.used = 4 and faults.active = 1
        the policy is least connections: settings.path.balancer.policy = least-connections
      for: 10s
      expect: p99(recent) < 150ms
      hint: + changes the policy.
      conclude: >
        The p99 falls to {p99(recent)}. web2 gets a request only when no server has fewer open, so it is far
        less busy. Those that it gets are still slow. nginx calls this least_conn, and HAProxy leastconn.
      act: [{set: path.balancer.policy least-connections}]
      instead:
        at random: [{set: path.balancer.policy random}]
