# Query strings: https://github.com/awsdocs/amazon-cloudfront-developer-guide (doc_source/QueryStringParameters.md)
name: cdn
about: Caches your files near the people who read them.
cluster:
  nodes: {sydney: 0, oslo: 3}
storage: {n: 3, r: 1, w: 1}
network: {between: 150ms}
cache: {enabled: false}
observe: {verdict: false}
workload: {rate: 200, read_share: 95%, keys: 100}
path:
  cdn: {edges: 1, ttl: 60s}
  web: {servers: 2, workers: 200, queue: 64, service: exponential 3ms}
review:
  topic: CDN
  keywords: [CDN, Content Delivery Network, CloudFront, Akamai]
  lessons:
    the-paper-in-sydney:
      term: CDN, edge server
      keywords: [content delivery network, origin]
      takeaway: The nearest cache is fast, and hides a dead origin until its TTL ends.
      advice: Put images, styles and scripts on a CDN. Keep carts at the origin.
      try: U heal everything. Who notices that the origin is back?
    yesterdays-price:
      term: Purge
      keywords: [stale pages, cache busting]
      takeaway: Changing a page doesn't change its cached versions.
      advice: Give a changed file a new URL, or purge the CDN.
      try: K kill edge1. Who serves the next read?
      select: edge1
  statements:
    - pro: A CDN serves distant users from nearby.
      id: cdn-serves-distant
      why: The origin is in Oslo, 150ms away. The CDN caches in Sydney.
      measure: {median read in Sydney: "reads.p50(sydney)"}
      compare:
        no CDN: {path.cdn.edges: 0}
        a CDN: {}
      larger: no CDN
      warm_up: 10s
      tradeoff: {stale reads: stale_share}
      try: x take Oslo down. Who notices?
    - pro: A CDN takes load off your servers.
      id: cdn-takes-load
      why: Most reads are served by the edge.
      warm_up: 10s
      measure: {requests at the origin: web.requests}
      compare:
        no CDN: {path.cdn.edges: 0}
        a CDN: {}
      larger: no CDN
    - note: "Pull CDN: the first reader waits, and the others don't."
      id: pull-cdn-first
      why: The edge fetches a file when somebody first asks for it.
      setup: {workload: {read_share: 100%, keys: 20}}
      measure: {p99 read in Sydney: "reads.p99(sydney)"}
      compare:
        after a purge: {do: [{do: purge-cdn}]}
        warm: {}
      larger: after a purge
      warm_up: 15s
      for: 3s
    - con: A short TTL refetches files that haven't changed.
      id: short-ttl-refetches
      why: After a second the file expires, whether it has changed or not.
      warm_up: 5s
      measure: {origin fetches: cdn.fetches}
      compare:
        TTL 60s: {}
        TTL 1s: {path.cdn.ttl: 1s}
      larger: TTL 1s
    - con: A long TTL serves stale files.
      id: long-ttl-serves
      why: The edge sees a change only when it fetches the file again.
      warm_up: 5s
      measure: {stale reads: stale_share}
      compare:
        TTL 1s: {path.cdn.ttl: 1s}
        TTL 60s: {}
      larger: TTL 60s
    - pro: "Push CDN: a new file reaches the edges without a request."
      id: push-cdn-new
      why: >
        You upload each change, instead of waiting for the TTL. The price is uploading files that nobody
        there may read.
      warm_up: 5s
      measure: {stale reads: stale_share}
      compare:
        pull: {}
        push: {path.cdn.mode: push}
      larger: pull
      tradeoff: {uploads: cdn.pushes}
    - con: If the edge dies, its whole load hits the origin.
      id: edge-dies-whole
      why: Clients fall back to the origin here. That is slower, and the origin must be large enough.
      measure: {requests at the origin: web.requests}
      compare:
        edges up: {}
        both edges die: {do: [{kill: edge1}, {kill: edge2}]}
      larger: both edges die
      tradeoff: {availability: availability}
      warm_up: 10s
    - note: Give a changed file a new URL, and no cache has its old version.
      id: give-changed-file
      why: >
        Put a version into the name, such as style.7.css; a CDN may ignore a query string like ?v=7. The
        page that links to the file can still be stale.
    - con: You pay for the traffic, and rarely read files gain nothing.
      id: pay-traffic-rarely
      why: A file that is read once a month is fetched from the origin each time anyway.
  terms:
    CDN:
      means: >
        A content delivery network: servers near your users that cache your files, fetched on demand
        (pull) or uploaded (push).
      synonyms: [content delivery network]
      related: [pull CDN, push CDN]
      see: the-paper-in-sydney
    Edge server:
      means: One of a CDN's servers, which serves a city or region.
      synonyms: [edge]
      related: [point of presence]
      see: the-paper-in-sydney
    Origin:
      means: Your own server, from which a CDN fetches what it lacks.
      see: the-paper-in-sydney
    Purge:
      means: Telling all edge servers to drop a cached file now.
      see: yesterdays-price
    Pull CDN:
      means: A CDN whose edge servers fetch a file from the origin when it is first requested.
      see: review cdn
    Push CDN:
      means: A CDN to which you upload each file before anybody requests it.
      see: review cdn
    Point of presence:
      means: A site at which a CDN has edge servers.
      synonyms: [PoP]
      see: the-paper-in-sydney
    Cache busting:
      means: Giving a changed file a new URL, so that caches fetch it again.
      see: yesterdays-price
    Offload:
      means: The share of requests that a CDN serves without asking the origin.
      see: review cdn
    Static file:
      means: A file that is the same for every user, such as an image or a script.
      see: the-paper-in-sydney
  questions:
    - ask: A price changes at noon. When do users behind the CDN see it?
      answer: >
        When the edge's TTL expires, which may be hours later. To be faster, I purge the URL as part of
        the change, or give such pages a short TTL. Static files get a version in their URL, so they can
        be cached forever.
      lesson: yesterdays-price
    - ask: Your CDN is down. What happens to the origin?
      answer: >
        It gets all the traffic that the CDN absorbed: at a 95% hit ratio, twenty times its usual load.
        Distant users also pay the full round trip. So I either size the origin for that, shed load
        there, or keep a second CDN.
      lesson: the-paper-in-sydney
