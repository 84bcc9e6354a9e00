name: grow
about: One server, rising traffic and a budget. What do you add, and when?
cluster:
  # The west has no users until the last stage.
  locations: [{name: east}, {name: west, weight: 0}]
  nodes: {east: 1}
storage: {engine: primary-replica, shards: 1, n: 1}
host: {workers: 2, read_service: exponential 5ms, write_service: exponential 5ms}
cache: {enabled: false, capacity: 2000, ttl: 30s}
network: {between: 100ms}
observe: {verdict: false}
workload: {rate: 30, read_share: 95%, keys: 10000}
path:
  data_centers: 1
  web: {servers: 1, workers: 2, queue: 16, service: exponential 20ms}
  cdn: {static: 5%}
lesson:
  title: From one server to millions
  topic: Design framework
  review: [System Design Framework, Vertical vs Horizontal Scaling]
  explain:
    resize: >
      A bigger machine has more workers, so fewer requests wait. But it had to restart, and twice
      the size costs more than twice as much.
    web: >
      The load balancer spreads the requests over all web servers, so each has less to do. Price
      and capacity grow in proportion.
    replica: >
      Replicas take reads off the primary. They apply its writes a moment later, so a read can be
      stale.
    session-store: >
      With sessions in a shared store, the web tier is stateless: any server can serve any user, so
      new servers get their share.
    cache: >
      The cache answers {hit_ratio(recent)} of reads from memory, and the database never sees them.
      If it dies, they all come back.
    edge: >
      The CDN serves images and scripts from its own servers. Requests for those no longer
      reach yours.
    consumer: >
      A write is acknowledged once it is queued. Consumers apply the backlog at their own pace, and
      reads are stale until then.
    shard: >
      Each shard has its own primary and its own share of the keys, so the writes are divided. A
      replica has to apply them all.
    data-center: >
      Users in the west now read from servers nearby. Their writes still cross the ocean to reach
      the primary.
  steps:
    - say: >
        Your shop runs on one web server and one database. Today it opens, and traffic rises from 30
        to 100 req/s.
      stage:
        name: Launch day
        load: [{ramp: 100 3s}]
        watch: 8s
        budget: 450
      predict:
        ask: What will be the bottleneck?
        bottleneck: [balancer, web, database, none]
      goal:
        "99% available, now {availability(recent)}": availability(recent) >= 99%
        "p99 within 400ms, now {p99(recent)}": p99(recent) <= 400ms
      for: 4s
      hint: >
        Select the web servers and press > for a bigger machine, or A for a second one.
      conclude: Only a change to the bottleneck adds capacity.
      act: [{resize: web medium}]
      instead:
        a bigger database: [{resize: database medium}]
        a cache: [{add: cache}]
        the biggest web server: [{resize: web xlarge}]

    - say: >
        Customers tell their friends. Traffic triples, to 300 req/s, and the biggest web server
        costs more than you have.
      stage:
        name: Word of mouth
        load: [{ramp: 300 5s}]
        watch: 8s
        budget: 650
      predict:
        ask: What will be the bottleneck?
        bottleneck: [balancer, web, database, none]
      goal:
        "99% available, now {availability(recent)}": availability(recent) >= 99%
        "p99 within 400ms, now {p99(recent)}": p99(recent) <= 400ms
      for: 4s
      hint: >
        Select the web servers and press A until there are enough.
      conclude: Scaling up has a limit. Scaling out goes on.
      act: [{add: web x2}]
      instead:
        a replica: [{add: replica}]
        a cache: [{add: cache}]
        the biggest web server: [{resize: web xlarge}]

    - say: >
        A news site links to your shop. Traffic doubles, to 600 req/s. Of every 20 requests, 19 only
        read.
      stage:
        name: Front page
        load: [{ramp: 600 5s}]
        watch: 8s
        budget: 1250
      predict:
        ask: What will be the bottleneck?
        bottleneck: [balancer, web, database, none]
      goal:
        "99% available, now {availability(recent)}": availability(recent) >= 99%
        "p99 within 400ms, now {p99(recent)}": p99(recent) <= 400ms
      for: 4s
      hint: >
        Take the reads off the database, with replicas or a cache. Then see whether the web servers
        keep up.
      conclude: Fix one bottleneck, and the next one appears.
      act: [{add: replica x2}, {add: web x2}]
      instead:
        more web servers: [{add: web x4}]
        a session store: [{add: session-store}]
        the biggest database: [{resize: database xlarge}]

    - say: >
        Customers can now log in. A session lives on the web server that created it, so each user is
        tied to one server. Traffic rises to 850 req/s.
      stage:
        name: Logins
        load: [{set: path.web.sessions sticky}, {at: 2s, ramp: 850 4s}]
        watch: 9s
        budget: 1700
      predict:
        ask: What will be the bottleneck?
        bottleneck: [balancer, web, database, none]
      goal:
        "99% available, now {availability(recent)}": availability(recent) >= 99%
        "p99 within 400ms, now {p99(recent)}": p99(recent) <= 400ms
      for: 4s
      hint: >
        New web servers get no users who are tied to old ones. Add a session store, and then more
        web servers.
      conclude: Keep state out of the servers that you scale.
      act: [{add: session-store}, {add: web x4}]
      instead:
        more web servers: [{add: web x4}]
        a replica: [{add: replica}]
        the biggest web servers: [{resize: web xlarge}]

    - say: >
        A few products sell everywhere, and most requests ask for the same ones. Traffic rises to
        1,200 req/s.
      stage:
        name: Best sellers
        load: [{ramp: 1200 5s}]
        watch: 8s
        budget: 1800
      predict:
        ask: What will be the bottleneck?
        bottleneck: [balancer, web, database, none]
      goal:
        "99% available, now {availability(recent)}": availability(recent) >= 99%
        "p99 within 400ms, now {p99(recent)}": p99(recent) <= 400ms
      for: 4s
      hint: >
        A cache answers repeated reads, and costs less than a replica.
      conclude: The cheapest query is the one that you never send.
      act: [{add: cache}]
      instead:
        more web servers: [{add: web}]
        a queue: [{add: consumer}]
        a bigger database: [{resize: database medium}]

    - say: >
        Two million people visit every day: 2,400 req/s at the peak. Your pages now have
        photos, so half of the requests are for static files.
      stage:
        name: Two million users
        load: [{set: path.cdn.static 50%}, {ramp: 2400 5s}]
        watch: 8s
        budget: 1950
      predict:
        ask: What will be the bottleneck?
        bottleneck: [balancer, web, database, none]
      goal:
        "99% available, now {availability(recent)}": availability(recent) >= 99%
        "p99 within 400ms, now {p99(recent)}": p99(recent) <= 400ms
      for: 4s
      hint: >
        Static files need no web server. Select the CDN and press A.
      conclude: Serve what never changes from the edge.
      act: [{add: edge}]
      instead:
        another cache: [{add: cache}]
        a replica: [{add: replica}]

    - say: >
        Every 20 seconds a flash sale starts, and for 8 seconds customers write three times as much.
        Your system must get through a whole sale.
      stage:
        name: Flash sales
        load: [{set: workload.read_share 85%}, {at: 8s, set: workload.read_share 95%}]
        every: 20s
        watch: 6s
        budget: 2150
      predict:
        ask: What is the bottleneck in a sale?
        bottleneck: [balancer, web, database, none]
      goal:
        "99% available, now {availability(recent)}": availability(recent) >= 99%
        "p99 within 400ms, now {p99(recent)}": p99(recent) <= 400ms
      for: 20s
      hint: >
        The database has time between the sales. Select the queue and press A, so that writes can
        wait there.
      conclude: A queue absorbs a burst. It adds no capacity.
      act: [{add: consumer}]
      instead:
        a replica: [{add: replica}]
        more web servers: [{add: web x2}]
        a bigger database: [{resize: database medium}]

    - say: >
        Other merchants now sell in your shop, all day long. Writes stay at twice their old rate.
      stage:
        name: Marketplace
        load: [{set: workload.read_share 90%}]
        watch: 8s
        budget: 3000
      predict:
        ask: What will be the bottleneck?
        bottleneck: [balancer, web, database, none]
      goal:
        "99% available, now {availability(recent)}": availability(recent) >= 99%
        "p99 within 400ms, now {p99(recent)}": p99(recent) <= 400ms
        "replica lag under 1s, now {replica_lag}": replica_lag < 1s
        no writes pile up in a queue: queue.waiting < 200 or settings.path.queue.writes = false
      for: 4s
      hint: >
        Every write goes to one primary. Select the shard box and press A.
      conclude: Replicas scale reads. Shards scale writes.
      act: [{add: shard}]
      instead:
        a replica: [{add: replica}]
        more consumers: [{add: consumer x2}]

    - say: >
        You open the shop in the west, across an ocean. From now on, a quarter of the requests come from
        there.
      stage:
        name: Overseas
        load: [{set: workload.remote_share 25%}]
        watch: 8s
        budget: 5200
      predict:
        ask: What will be the bottleneck?
        bottleneck: [web, database, distance, none]
      goal:
        "99% available, now {availability(recent)}": availability(recent) >= 99%
        "p99 within 400ms, now {p99(recent)}": p99(recent) <= 400ms
        "west: median 60ms, now {p50(west, recent)}": p50(west, recent) <= 60ms
      for: 4s
      hint: >
        No machine is faster than light. Select the second data center and press A.
      conclude: Capacity does not shorten a round trip.
      act: [{add: data-center}]
      instead:
        more web servers: [{add: web x4}]
        a replica: [{add: replica}]
