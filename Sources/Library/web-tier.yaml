name: web-tier
about: >
  A web server dies, and the load balancer keeps sending it requests. web2 dies at 15s. The load
  balancer detects this after three failed health checks. Until then a quarter of the requests
  fail. At 35s web2 returns.
for: 50s
cluster:
  nodes: {here: 5}
workload: {rate: 800}
path:
  web: {servers: 4, workers: 16, queue: 64, service: exponential 3ms}
  balancer: {policy: round-robin}
  health: {interval: 2s, timeout: 1s, unhealthy: 3, healthy: 2}
actions:
  - {at: 15s, kill: web2}
  - {at: 35s, restart: web2}
objectives:
  - web.no_response > 800
  - web.used = 4
  - availability(recent) > 99.9%
