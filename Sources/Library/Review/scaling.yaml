name: scaling
about: One big server, or many small ones.
cluster:
  nodes: {shop: 1}
storage: {n: 1, r: 1, w: 1}
cache: {enabled: false}
observe: {verdict: false}
workload: {rate: 100, read_share: 100%, keys: 100}
path:
  web: {servers: 1, workers: 1, queue: 500, service: exponential 2ms}
review:
  topic: Vertical vs horizontal
  keywords:
    [Vertical vs Horizontal Scaling, Vertical Scaling, Horizontal Scaling, DB Vertical Scaling,
     DB Horizontal Scaling, Vert vs Horz scaling, scaling]
  lessons:
    one-big-server:
      term: Single point of failure
      keywords: [SPOF, redundancy, scale up, scale out]
      takeaway: Scale up for simplicity and speed. Scale out so that one crash doesn't stop everything.
      advice: For each box in your diagram, ask what happens when it dies.
      try: K restart web2. How soon does it get its share again?
      select: killed
    who-scales-when:
      term: Autoscaling
      keywords: [auto scaling, elasticity, Kubernetes]
      takeaway: Autoscaling follows trends. A burst is faster.
      advice: Scale out before a burst that you expect, and shed load in one that you don't.
      try: B send a burst now. Are there enough pods this time?
  statements:
    - pro: At low load, one fast CPU beats eight slow ones.
      id: low-load-one
      why: >
        The total capacity is the same, but a request runs on one CPU. A big server that only has more
        cores doesn't lower the latency.
      measure: {median latency: p50}
      compare:
        one fast CPU: {path.web.service: exponential 2ms}
        eight slow CPUs: {path.web.servers: 8, path.web.service: exponential 16ms}
      larger: eight slow CPUs
      varies: [path.web.service, path.web.servers]
      assumed: The one CPU is eight times as fast.
    - con: One server is a single point of failure.
      id: one-server-single
      why: The same server dies in both runs. Requests still succeed only if there is a second one.
      measure: {availability: availability}
      compare:
        one server: {do: [{kill: web1}]}
        two servers: {path.web.servers: 2, do: [{kill: web1}]}
      larger: two servers
      try: 9 select the other one, and kill it with K.
    - con: Past some point, more CPUs can make one server slower.
      id: past-some-point
      why: >
        CPUs that share data have to coordinate. The more there are, the longer that takes, until it
        costs more than they add.
      setup:
        workload: {rate: 5}
        path:
          web: {workers: 50}
          services: {count: 1, pods: 1, service: constant 400ms, serial: 2%, coherence: 0.1%, timeout: 10s}
      measure: {median latency: p50}
      compare:
        32 CPUs: {path.services.cpus: 32}
        128 CPUs: {path.services.cpus: 128}
        400 CPUs: {path.services.cpus: 400}
      larger: 400 CPUs
      assumed: >
        2% of the work is serial, and each CPU adds 0.1% for coherence. Without that cost, more CPUs are
        always faster.
    - pro: More servers serve more requests.
      id: more-servers-serve
      why: Each server handles about 185 req/s, and 800 arrive. So five are needed.
      setup:
        workload: {rate: 800}
        path:
          web: {workers: 1, queue: 50, service: exponential 4ms}
      measure: {availability: availability}
      compare:
        2 servers: {path.web.servers: 2}
        3 servers: {path.web.servers: 3}
        5 servers: {path.web.servers: 5}
      larger: 5 servers
      try: I measure which change would add the most capacity.
    - pro: More database nodes share the reads and writes.
      id: more-database-nodes
      why: Each key still has three replicas. With more nodes, each holds fewer keys and gets fewer requests.
      setup:
        cluster: {nodes: {shop: 3}}
        storage: {n: 3, r: 1, w: 2, read_targets: quorum}
        path: {web: {servers: 0}}
        host: {workers: 1, queue: 500, read_service: exponential 4ms, write_service: exponential 4ms}
        workload: {rate: 400, read_share: 80%}
      measure: {p99 latency: p99}
      compare:
        3 nodes: {}
        6 nodes: {cluster: {nodes: {shop: 6}}}
        12 nodes: {cluster: {nodes: {shop: 12}}}
      larger: 3 nodes
    - pro: Many ordinary servers often cost less than one huge one.
      id: many-ordinary-servers
      why: >
        Compare prices for the same number of CPUs, and count the work of running them. In
        `clustertop grow` you choose between the two on a budget.
  terms:
    Vertical scaling:
      means: Moving to a bigger server, which is simple, up to a limit.
      synonyms: [scale up, vertical scalability]
      see: one-big-server
    Horizontal scaling:
      means: Adding servers, which needs a load balancer and state that they can share.
      synonyms: [scale out, horizontal scalability]
      see: one-big-server
    Single point of failure:
      means: A part that everything depends on, and that exists only once.
      synonyms: [SPOF]
      see: one-big-server
    Autoscaling:
      means: Starting and stopping servers by a rule, such as keeping them 50% busy.
      synonyms: [autoscaler]
      see: who-scales-when
    Amdahl's law:
      means: The serial share of a job limits the speedup from adding CPUs.
      see: review scaling
    Universal scalability law:
      means: >
        Amdahl's law plus a cost of coordination, which makes throughput fall again beyond some number of
        CPUs or nodes.
      synonyms: [USL]
      see: review scaling
    Tier:
      means: One stage that requests pass through, such as the web servers, the cache or the database.
      see: grow
    Database scaling:
      means: >
        Making a database carry more load: by tuning, a bigger machine, caches, replicas, federation and,
        last, shards.
      synonyms: [scaling RDBMS, techniques for scaling RDBMS]
      see: the-full-drawer
  questions:
    - ask: Your only server is at its limit. What do you do first?
      answer: >
        I find the bottleneck, because a missing index is cheaper to fix than anything else. Then I
        scale up, which needs no code changes. But one server is still a single point of failure, so
        next I make the web tier stateless and put two or more behind a load balancer.
      lesson: one-big-server
    - ask: One of your eight servers dies at peak. What do users notice?
      answer: >
        An eighth of the requests fail until the health checks eject it, unless clients retry. Then the
        other seven each get 14% more load. If they were above about 85% busy, they saturate, and one
        failure becomes an outage.
      lesson: three-knocks
