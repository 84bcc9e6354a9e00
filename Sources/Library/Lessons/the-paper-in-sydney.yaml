name: the-paper-in-sydney
about: The origin in Oslo goes down. What can Sydney read?
cluster:
  nodes: {oslo: 1, sydney: 0}
storage: {n: 1, r: 1, w: 1}
network: {between: 150ms}
cache: {enabled: false}
observe: {verdict: false}
workload: {rate: 400, read_share: 100%, keys: 100, distribution: uniform}
path:
  data_centers: 1
  cdn: {edges: 1, ttl: 1ms}
  web: {servers: 1, workers: 200, queue: 64, service: exponential 3ms}
lesson:
  title: What does a CDN buy you?
  topic: CDN
  review: [CDN, Data Centers]
  show: cluster
  steps:
    - say: >
        A newspaper's origin (lb1, web1, n1) is in Oslo, 150ms from Sydney each way. Everybody reads the same
        hundred pages, through their city's edge server. Let the edges cache pages for ten minutes (the TTL).
      control: {CDN TTL: path.cdn.ttl 1ms 600s}
      predict:
        ask: How long does a read take in Sydney then?
        choices:
          still about 300ms: p50(sydney, recent) >= 225ms
          about 150ms: p50(sydney, recent) >= 30ms and p50(sydney, recent) < 225ms
          a few ms at most: p50(sydney, recent) < 30ms
      goal:
        the edge caches for ten minutes: settings.path.cdn.ttl >= 600s
      for: 8s
      expect: p50(sydney, recent) < 30ms
      hint: + raises the TTL.
      conclude: >
        Sydney now reads as fast as Oslo, and the origin's database is idle. No server got faster; the pages
        are just closer. Edge servers that cache near the readers form a content delivery network (CDN).
      act: [{set: path.cdn.ttl 600s}]
    - say: >
        The edge servers keep each page for ten minutes. Take Oslo down, with the whole origin and Oslo's
        own edge server.
      predict:
        ask: What share of Sydney's requests succeeds a few seconds later?
        number: {metric: "availability(sydney, recent)", tolerance: 10%}
      offer: {take Oslo down: outage oslo}
      goal:
        Oslo is down: nodes.up = 0
      for: 8s
      expect: availability(sydney, recent) > 80%
      hint: 1 takes Oslo down.
      conclude: >
        In Sydney, {availability(sydney, recent)} succeed: its edge serves what it has cached, until the TTL
        expires. A CDN hides a short outage, but only for pages that somebody nearby has already read.
      act: [{outage: oslo}]
