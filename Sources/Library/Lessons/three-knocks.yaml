name: three-knocks
about: A web server dies. How many requests does that cost?
cluster:
  nodes: {dc1: 3}
observe: {verdict: false}
workload: {rate: 400}
path:
  web: {servers: 4, workers: 16, queue: 64, service: exponential 3ms}
  balancer: {policy: round-robin}
  health: {interval: 2s, timeout: 500ms, unhealthy: 3, healthy: 2}
lesson:
  title: How fast are health checks?
  topic: Load balancer
  review: [Load Balancer, Web Tier]
  steps:
    - say: >
        A load balancer spreads 400 req/s over four servers, round robin. It checks each server every two
        seconds, and ejects one that fails three checks in a row. Kill web2.
      predict:
        ask: How many requests go to the dead server?
        number: {metric: web.no_response(step), tolerance: 200, max: 2000}
      goal:
        "the server is ejected; unanswered so far: {web.no_response(step)}": web.used = 3
      for: 1s
      expect: web.no_response(step) > 300
      hint: K kills web2.
      conclude: >
        Three checks, two seconds apart, take four to six seconds to fail. Until then, the dead server got its
        quarter of the requests, {web.no_response(step)} in all. It has only just been ejected, so the last
        seconds still show those failures.
      act: [{kill: web2}]
      instead:
        dead for a second: [{kill: web2}, {at: 1s, restart: web2}]
    - say: >
        The same health checks, but the load balancer now picks the server with the fewest open requests. A
        request to a dead machine stays open until it times out. Kill web2.
      setup: {path: {balancer: {policy: least-connections}}}
      predict:
        ask: How many requests go to it, compared with round robin?
        choices:
          far fewer: web.no_response(step) < 200
          about as many: web.no_response(step) >= 200 and web.no_response(step) < 800
          far more: web.no_response(step) >= 800
      goal:
        "the server is ejected; unanswered so far: {web.no_response(step)}": web.used = 3
      for: 1s
      expect: web.no_response(step) < 200
      hint: K kills web2.
      conclude: >
        Only {web.no_response(step)}, so hardly any requests failed: a few open requests made the dead server
        look busiest. But a server that returns errors instantly looks idle, and attracts most requests. You
        still need health checks.
      act: [{kill: web2}]
