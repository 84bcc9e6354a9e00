name: load-balancer
about: Spreads requests over several servers.
cluster:
  nodes: {dc1: 3}
cache: {enabled: false}
observe: {verdict: false}
workload: {rate: 300, read_share: 100%}
path:
  web: {servers: 3, workers: 4, queue: 64, service: exponential 4ms}
  balancer: {policy: round-robin}
  health: {interval: 500ms, timeout: 200ms, unhealthy: 2, healthy: 2}
review:
  topic: Load balancer
  keywords: [Load Balancer, load balancing, balancer, HAProxy, nginx]
  lessons:
    three-knocks:
      term: Health check
      keywords: [probe, ejection]
      takeaway: With round robin, a dead server gets its share until its health checks fail.
      advice: Detection takes up to the interval times the threshold. Know both.
      try: K restart the server. How soon does it get requests again?
      select: killed
    one-slow-counter:
      term: Least connections
      keywords: [round robin, shortest queue, balancing policy]
      takeaway: Send requests to the shortest queue, not to the next server in turn.
      advice: Balance by open requests, and eject a server that stays slow.
      try: K kill the slow server. What happens to the p99?
      select: slow
  statements:
    - pro: Round robin spreads requests evenly.
      id: round-robin-spreads
      why: Each request goes to the next server, so each of the three gets a third.
      measure: {requests at web1: web.requests(web1)}
      compare:
        one server: {path.web.servers: 1}
        three servers: {}
      larger: one server
      tradeoff: {requests at all servers: web.requests}
    - pro: It stops sending requests to a dead server.
      id: stops-sending-requests
      why: It probes each server twice a second, and ejects it after two failures.
      measure: {failed requests: failed}
      compare:
        no health checks: {path.health.checks: false, do: [{kill: web2}]}
        health checks: {do: [{kill: web2}]}
      larger: no health checks
      try: 9 select the dead server, and restart it with K.
    - pro: The site stays up when a web server dies.
      id: site-stays-up
      why: One of three dies, and the others take over as soon as the load balancer knows.
      measure: {availability: availability}
      compare:
        one server: {path.web.servers: 1, do: [{kill: web1}]}
        three servers: {do: [{kill: web1}]}
      larger: three servers
    - pro: When the load grows, add servers behind it.
      id: load-grows-add
      why: Clients know only the load balancer's address, so you can add servers at any time.
      setup:
        workload: {rate: 900}
        path: {web: {workers: 1, queue: 30}}
      measure: {availability: availability}
      compare:
        2 servers: {path.web.servers: 2}
        4 servers: {path.web.servers: 4}
        6 servers: {path.web.servers: 6}
      larger: 6 servers
      try: 9 open the diagram. There A adds a web server, and ) raises the load.
    - note: Least connections routes around a slow server.
      id: least-connections-routes
      why: One of three servers is ten times slower. Round robin still gives it a third of the requests.
      measure: {p99 latency: p99}
      compare:
        round robin: {do: [{slow: web2 x10}]}
        least connections: {path.balancer.policy: least-connections, do: [{slow: web2 x10}]}
      larger: round robin
    - note: It has the public address. The servers have only private ones.
      id: public-address-servers
      why: So nobody outside can reach a web server directly.
  terms:
    Load balancer:
      means: A server that forwards each request to one of several equivalent servers.
      synonyms: [load balancing]
      see: three-knocks
    Health check:
      means: A regular probe whose failure takes a server out of rotation.
      see: three-knocks
    Round robin:
      means: Sending requests to each server in turn.
      see: one-slow-counter
    Least connections:
      means: Sending each request to the server with the fewest open requests.
      see: one-slow-counter
    Layer 4:
      means: >
        Load balancing by address and port: it forwards whole TCP or UDP connections without reading them.
      synonyms: [L4, layer 4 load balancer]
      simulated: false
      see: three-knocks
    Layer 7:
      means: Load balancing that reads each HTTP request, and so can route it by path, header or cookie.
      synonyms: [L7, layer 7 load balancer]
      see: one-slow-counter
    nginx:
      means: A web server that is also used as a reverse proxy, cache and load balancer.
      see: one-slow-counter
    HAProxy:
      means: A load balancer and reverse proxy for TCP and HTTP.
      see: one-slow-counter
    Power of two choices:
      means: Picking two servers at random, and sending the request to the less busy one.
      synonyms: [two choices]
      see: one-slow-counter
    Weighted round robin:
      means: Round robin in which a server with a larger weight gets more turns.
      see: review dns
  questions:
    - ask: How does the load balancer know that a server is dead?
      answer: >
        It probes each server at an interval, and ejects it after several failures in a row. Until then
        the server gets its share of the traffic, so clients should retry elsewhere. The probe should do
        real work, or a server that is up but useless stays in rotation.
      lesson: three-knocks
    - ask: And what if the load balancer dies?
      answer: >
        Alone, it is a single point of failure. I run a pair that shares a virtual IP, so that the
        standby takes over within seconds. Across regions, DNS or anycast spreads clients over several
        such pairs.
      lesson: one-big-server
