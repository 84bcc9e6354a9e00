name: yesterdays-price
about: Prices have changed, and clients see the old ones.
cluster:
  nodes: {shop: 3}
storage: {n: 3, r: 2, w: 2}
cache: {enabled: false}
observe: {verdict: false}
workload: {rate: 400, read_share: 50%, keys: 200, distribution: uniform}
path:
  cdn: {edges: 2, ttl: 3600s}
  web: {servers: 2, workers: 16, queue: 64, service: exponential 3ms}
actions: [{at: 5s, set: workload.read_share 100%}]
lesson:
  title: "Incident: stale prices"
  topic: CDN
  review: [CDN, Cache]
  steps:
    - say: >
        You are paged: prices have just changed, and every database node has the new ones. But most reads are
        stale. Find the cause, and fix it.
      unguided: true
      goal:
        "under 1% stale, now {stale_share(recent)}": stale_share(recent) < 1%
        "requests succeed, now {availability(recent)}": availability(recent) > 99%
      for: 5s
      hint: The database is fresh. Who answers before a request reaches it? Press x, and type its name.
      conclude: >
        Stale reads are at {stale_share(recent)}. The CDN still had the previous prices, and its time to
        live (TTL) is an hour. When you change something that is cached, purge it, or publish it under a new
        URL.
      act: [{do: purge-cdn}]
      instead:
        a web server restarts: [{kill: web1}, {at: 2s, restart: web1}]
        one more node: [{join: n4 in shop}]
