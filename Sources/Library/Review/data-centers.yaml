name: data-centers
about: More than one building, so that one may fail.
cluster:
  nodes: {lisbon: 3, oslo: 3, rome: 3}
storage: {n: 3, r: 2, w: 2}
ring: {spread: location}
network: {between: 20ms}
cache: {enabled: false}
observe: {verdict: false}
workload: {rate: 300, read_share: 70%, keys: 400, distribution: uniform}
review:
  topic: Data centers
  keywords: [Data Centers, data centre]
  lessons:
    same-price:
      term: Failure domain
      keywords: [rack awareness, availability zone, replica placement]
      takeaway: Replicas protect you only from what can't take out a quorum at once.
      advice: Find out which zone each replica is in.
      try: x take another data center down. What is left?
  statements:
    - pro: With a replica in each of three data centers, one may fail.
      id: replica-data-center
      why: A quorum of two survives only if no outage can reach two of the three replicas.
      measure: {availability: availability}
      compare:
        placed anywhere: {ring.spread: none, do: [{outage: rome}]}
        one per data center: {do: [{outage: rome}]}
      larger: one per data center
    - pro: Users are served by the nearest data center.
      id: users-served-nearest
      why: "DNS answers with the address nearest to the client: GeoDNS."
      setup:
        storage: {r: 1, w: 1}
        workload: {read_share: 100%}
        path: {dns: {ttl: 60s, policy: weighted}, web: {servers: 3}}
      measure: {median latency: p50}
      compare:
        any data center: {}
        the nearest: {path.dns.policy: geo}
      larger: any data center
    - pro: When one is down, DNS sends its users to another.
      id: one-down-dns
      why: >
        Rome's load balancer is dead. If DNS checks its health, clients find another as soon as their
        cached address expires.
      setup:
        storage: {r: 1, w: 1}
        workload: {rate: 150, read_share: 100%}
        path: {dns: {ttl: 2s, policy: geo}, web: {servers: 3}}
      for: 15s
      measure: {availability in Rome: "availability(rome)"}
      compare:
        TTL 5min: {path.dns.ttl: 300s, do: [{kill: lb3}]}
        TTL 2s: {do: [{kill: lb3}]}
      larger: TTL 2s
    - con: Replicating between data centers takes time.
      id: replicating-between-data
      why: >
        A write waits until another data center has it. If it doesn't wait, an outage loses the last
        writes.
      measure: {median write: writes.p50}
      compare:
        one data center: {cluster: {nodes: {rome: 3}}}
        three data centers: {cluster: {nodes: {lisbon: 1, oslo: 1, rome: 1}}}
      larger: three data centers
    - note: Deploy everywhere alike, and test from every region.
      id: deploy-everywhere-alike
      why: Automate it. By hand, you will miss one.
  terms:
    Failure domain:
      means: A set of machines that can fail together, such as a rack, a zone or a region.
      related: [blast radius, rack]
      see: same-price
    Data center:
      means: A site with its own power, cooling and network.
      related: [region, location, availability zone, zone]
      see: same-price
    Disaster recovery:
      means: >
        Restoring service after losing a site, measured by the data you may lose (RPO) and the time you
        may take (RTO).
      related: [RPO, RTO]
      see: three-cities
    Rack:
      means: A cabinet of servers that share a switch and power, and so can fail together.
      see: same-price
    Availability zone:
      means: >
        One or more data centers of a cloud region, with power and network that are independent of its
        other zones.
      synonyms: [zone, AZ]
      see: same-price
    Region:
      means: >
        A geographic area with one or more data centers, far enough from other regions not to share their
        disasters.
      see: three-cities
    Blast radius:
      means: How much of a system one failure can affect.
      see: same-price
    RPO:
      means: "Recovery point objective: how much recent data, measured in time, a disaster may lose."
      synonyms: [recovery point objective]
      see: risks
    RTO:
      means: "Recovery time objective: how long a service may be down after a disaster."
      synonyms: [recovery time objective]
      see: risks
    Location:
      means: Here, a data center or a place where clients are.
      see: same-price
    Rack awareness:
      means: Placing a key's replicas in different racks or zones, so that they don't fail together.
      see: same-price
    Geo-replication:
      means: Keeping replicas in several regions.
      see: three-cities
  questions:
    - ask: A data center fails. What is lost, and who notices?
      answer: >
        If each of three data centers has one replica and writes wait for two, no acknowledged write is
        lost. Its clients see errors until DNS or the load balancer moves them, and the other two need
        the spare capacity. With asynchronous replication, the last seconds of writes are lost. I would
        rehearse it regularly.
      lesson: same-price
