name: all-lights-green
about: Every node looks healthy, and requests fail. Why?
cluster:
  nodes: {shop: 8}
cache: {enabled: false}
client: {retries: 0}
workload: {rate: 400, read_share: 70%}
actions: [{at: 2s, gray: n6}]
lesson:
  title: "Incident: all checks are green"
  topic: "Logging, metrics"
  review: [Logging Metrics and Automation, Availability]
  show: gossip
  steps:
    - say: >
        You are paged: requests are failing, but all eight nodes report healthy. Find the cause, and
        restore availability.
      unguided: true
      goal:
        "requests succeed, now {availability(recent)}": availability(recent) > 99.5%
      for: 6s
      hint: One node sends heartbeats but does no work. What if it were really dead?
      conclude: >
        Availability is back at {availability(recent)}. n6 sent heartbeats but served nothing: a gray
        failure. As long as it looked alive, it kept getting requests. A dead node is detected and avoided.
        A good health check does real work.
      act: [{kill: n6}]
      instead:
        the wrong node: [{kill: n5}]
        one more node: [{join: n9 in shop}]
