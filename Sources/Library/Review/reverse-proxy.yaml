name: reverse-proxy
about: A single entry point for all requests.
cluster:
  nodes: {shop: 3}
storage: {n: 3, r: 1, w: 1}
cache: {enabled: false}
observe: {verdict: false}
workload: {rate: 200, read_share: 100%, keys: 100}
path:
  proxy: {servers: 1}
  web: {servers: 1, workers: 16, queue: 64, service: exponential 3ms}
review:
  topic: Reverse proxy
  keywords: [Reverse Proxy, proxy, SSL termination]
  lessons:
    greedy-client:
      term: Rate limiting
      keywords: [load shedding, token bucket, throttling, noisy neighbor, "429"]
      takeaway: Limit each client, and shed what you still can't serve.
      advice: Reject early and cheaply, with a 429 or 503, and keep queues short.
      try: B send a burst on top. How many requests still succeed?
  statements:
    - pro: It caches responses, which helps even a single web server.
      id: caches-responses-which
      why: It can also serve images, styles and scripts itself.
      measure: {requests at the web server: web.requests}
      compare:
        no cache: {}
        cached for 5s: {path.proxy.cache: 5s}
      larger: no cache
      tradeoff: {median latency: p50}
    - pro: It compresses responses.
      id: compresses-responses
      why: Text often shrinks to a fraction of its size, and the web servers are spared that CPU work.
    - pro: It keeps connections open for the next request.
      id: keeps-connections-open
      why: Each new connection starts with handshakes, which are round trips before the first request.
      measure: {connections opened: proxy.connections}
      compare:
        no keep-alive: {path.proxy.keep_alive: 0s}
        keep-alive: {path.proxy.keep_alive: 60s}
      larger: no keep-alive
      tradeoff: {median latency: p50}
    - pro: TLS 1.3 saves a round trip on every full handshake.
      id: tls-1-3
      why: >
        TLS terminates at the proxy, so one upgrade there helps every client, and the web servers need
        no certificates.
      setup: {cluster: {nodes: {shop: 3}}, network: {local: 10ms}}
      measure: {median latency: p50}
      compare:
        TLS 1.2: {path.proxy.tls: "1.2", path.proxy.keep_alive: 0s}
        TLS 1.3: {path.proxy.tls: "1.3", path.proxy.keep_alive: 0s}
      larger: TLS 1.2
    - pro: Rate limiting protects other clients from a greedy one.
      id: rate-limiting-protects
      why: >
        One client sends 500 req/s, twice the capacity. The proxy rejects its excess before it can fill
        the queues.
      setup:
        workload: {rate: 100, greedy_rate: 500}
        path: {web: {workers: 4, queue: 100, service: exponential 15ms}}
      measure: {availability for the others: availability.others}
      compare:
        no limit: {}
        30 req/s per client: {path.proxy.limit: 30}
      larger: 30 req/s per client
      tradeoff: {for the greedy client: availability.greedy}
    - con: A single proxy is a single point of failure.
      id: single-proxy-single
      why: The web server is healthy, but nobody can reach it.
      measure: {availability: availability}
      compare:
        one proxy: {do: [{kill: proxy1}]}
        with a standby: {path.proxy.servers: 2, do: [{kill: proxy1}]}
      larger: with a standby
    - con: It is one more hop, and one more part to run.
      id: one-more-hop
      why: Each request visits one more server, which you have to configure and monitor.
      measure: {median latency: p50}
      compare:
        no proxy: {path.proxy.servers: 0}
        a proxy: {}
      larger: a proxy
    - pro: It hides your servers, and can block addresses.
      id: hides-servers-block
      why: Clients see only the proxy's address, so you can change what is behind it.
    - note: A load balancer needs several servers. A proxy helps even one.
      id: load-balancer-needs
      why: A load balancer spreads requests over equivalent servers. nginx and HAProxy do both.
  terms:
    Reverse proxy:
      means: A server that receives all requests on behalf of your servers, and forwards them.
      related: [proxy]
      see: greedy-client
    API gateway:
      means: >
        A reverse proxy in front of many services that also handles routing, authentication and rate
        limits.
      simulated: false
      see: greedy-client
    Rate limiting:
      means: >
        Rejecting a client's requests beyond an allowed rate, so that it can't take the capacity of the
        others.
      synonyms: [rate limit, rate limiter, throttling]
      see: greedy-client
    Token bucket:
      means: >
        A rate limiter in which each request takes a token from a bucket that refills steadily, which
        allows short bursts.
      related: [leaky bucket, GCRA]
      see: greedy-client
    Load shedding:
      means: Rejecting some requests at once during overload, so that the rest succeed in time.
      related: [admission control]
      see: greedy-client
    TLS termination:
      means: The proxy decrypts client connections, so the servers behind it don't have to.
      related: [TLS]
      see: review proxy
    Virtual IP:
      means: An address that moves to a standby when its server dies.
      synonyms: [floating IP]
      related: [VRRP, keepalived]
      see: review proxy
    Leaky bucket:
      means: >
        A rate limiter that pictures requests as filling a bucket that drains steadily, and rejects those
        that would overflow it.
      simulated: false
      see: greedy-client
    Admission control:
      means: Deciding on arrival whether to accept a request, so that those accepted can be served in time.
      see: greedy-client
    TLS:
      means: >
        The protocol that encrypts a connection and authenticates the server, after a handshake of one or
        two round trips. SSL is its predecessor, and a common name for it.
      synonyms: [SSL]
      see: review proxy
    VRRP:
      means: >
        The protocol by which a standby takes over a virtual IP when its owner falls silent; keepalived
        implements it.
      see: review proxy
    GCRA:
      means: >
        The generic cell rate algorithm: a rate limiter that behaves like a token bucket, but stores only
        one timestamp per client.
      see: greedy-client
    Proxy:
      means: >
        A server that forwards requests on behalf of clients (a forward proxy) or of servers (a reverse
        proxy).
      see: greedy-client
    Noisy neighbor:
      means: A client that uses so much of a shared system that the others suffer.
      see: greedy-client
  questions:
    - ask: Design a rate limiter.
      answer: >
        I keep a token bucket per API key at the gateway: it refills at the allowed rate, and its size
        is the allowed burst. An empty bucket means a 429 with Retry-After. With several gateways, the
        buckets live in a shared store such as Redis, or each gateway enforces its share. A limit
        doesn't stop many polite clients at once, so the servers also shed load.
      lesson: greedy-client
    - ask: Is a reverse proxy the same as a load balancer?
      answer: >
        They overlap, and nginx and HAProxy are both. A load balancer's job is to spread requests over
        several servers. A reverse proxy terminates TLS, caches, compresses and limits rates, which
        helps even with one server.
      lesson: greedy-client
