name: dns
about: Turns a name into the address of a server.
cluster:
  nodes: {east: 2, west: 1}
storage: {n: 3, r: 1, w: 1}
cache: {enabled: false}
observe: {verdict: false}
network: {between: 40ms}
workload: {rate: 200, read_share: 100%}
path:
  dns: {ttl: 60s, policy: geo}
  web: {servers: 4, workers: 16, queue: 64, service: exponential 3ms}
review:
  topic: DNS
  keywords: [DNS, Domain Name System, Route 53, name server]
  lessons:
    the-old-address:
      term: DNS failover
      keywords: [DNS caching, TTL]
      takeaway: An address that is cached everywhere can't be changed at once.
      advice: For failover, keep the TTL short, or move the address itself.
      try: K restart lb1. Where does the next read go?
      select: killed
  statements:
    - pro: Caching avoids most DNS lookups.
      id: caching-avoids-most
      why: A resolver asks once, and keeps the answer for its time to live (TTL).
      measure: {lookups at the name server: dns.lookups}
      compare:
        TTL 1s: {path.dns.ttl: 1s}
        TTL 60s: {}
      larger: TTL 1s
    - con: A long TTL keeps a dead address alive.
      id: long-ttl-keeps
      why: One of two load balancers dies. Everybody who has cached its address still goes there.
      setup: {workload: {rate: 100}}
      for: 20s
      measure: {availability: availability}
      compare:
        TTL 2s: {path.dns.ttl: 2s, do: [{kill: lb1}]}
        TTL 5min: {path.dns.ttl: 300s, do: [{kill: lb1}]}
      larger: TTL 2s
      try: 9 select the other load balancer, and kill it with K.
    - pro: "Geolocation: clients get the nearest address."
      id: geolocation-clients-get
      why: The other region is 40ms away, each way.
      measure: {median latency: p50}
      compare:
        round robin: {path.dns.policy: weighted}
        the nearest: {}
      larger: round robin
    - note: "Latency-based: clients get the address that responds fastest."
      id: latency-based-clients
      why: Usually that is the nearest one, but it is measured, not looked up on a map.
    - note: "Weighted: you choose each server's share of the clients."
      id: weighted-choose-servers
      why: Use 0 during maintenance, more for the larger cluster, or 5% to try a new version.
  terms:
    DNS:
      means: The domain name system, which turns names into IP addresses.
      synonyms: [domain name system]
      see: the-old-address
    Resolver:
      means: A server that looks up names for clients, and caches the answers for their TTL.
      see: the-old-address
    GeoDNS:
      means: DNS that answers with the address nearest to the client.
      see: review dns
    Anycast:
      means: >
        Announcing one IP address from several sites, so that the network routes each client to a nearby
        one.
      simulated: false
      see: the-old-address
    DNS failover:
      means: Answering with another address once the usual one fails its health checks.
      see: the-old-address
    Name server:
      means: A server that answers DNS queries; an authoritative one holds a domain's records.
      see: the-old-address
  questions:
    - ask: You move your site to a new address. What do you do the day before?
      answer: >
        I lower the record's TTL to a minute or so, at least one old TTL ahead of the move. Then the
        switch reaches most clients quickly, and so does a rollback. I keep the old address working for
        a while, because some clients ignore TTLs.
      lesson: the-old-address
