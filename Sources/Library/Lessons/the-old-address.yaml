# The health checks at 2s, 3s and 4s fail, so DNS drops lb1 after bob's write and before the learner's.
name: the-old-address
about: One load balancer dies, and another is up. Who finds it?
cluster:
  nodes: {east: 0, west: 1}
storage: {n: 1, r: 1, w: 1}
cache: {enabled: false}
workload: {rate: 0}
path:
  dns: {ttl: 300s}
  web: {servers: 1}
actions:
  - {at: 100ms, write: x as bob via east}
  - {at: 300ms, read: x as alice via east}
  - {at: 1.5s, kill: lb1}
  - {at: 2.5s, write: x as bob via east}
lesson:
  title: How fast is DNS failover?
  topic: DNS
  review: [DNS]
  show: messages
  steps:
    - say: >
        The clients' resolver asked DNS, got load balancer lb1, and caches that for 5 minutes (the TTL). Then lb1 died,
        and bob's write got no response. Since 00:04, after three failed checks, DNS answers lb2. Read as alice.
      predict:
        ask: Where does her read go?
        choices:
          to lb2: failed(step) = 0 and retries(step) = 0
          to lb1, and then to lb2: failed(step) = 0 and retries(step) > 0
          only to lb1: failed(step) > 0
      offer: {read as alice: read x as alice via east}
      goal:
        a request has been sent: dns.stale_answers(step) > 0
      expect: failed(step) > 0 and dns.lookups(step) = 0
      hint: Press 1.
      conclude: >
        DNS has the right address, but nobody asks it. The resolver gives alice lb1 from its cache, and will until
        the TTL ends.
      act: [{read: x as alice via east}]
    - say: >
        The run will be replayed with a TTL of 2s. bob wrote at 00:02.5, and alice read after 00:05.
        DNS still answers lb1 until 00:04.
      predict:
        ask: Whose request still goes to lb1?
        choices:
          nobody's: failed = 0 and unknown = 0
          only bob's: failed = 0 and unknown > 0
          bob's and alice's: failed > 0
      replay:
        a TTL of 2s: {path: {dns: {ttl: 2s}}}
      expect: failed = 0 and unknown > 0
      hint: What does DNS answer at 00:02.5, and how long is that cached?
      conclude: >
        For bob, the resolver asked again, but DNS hadn't noticed the crash yet. alice got lb2. Failover takes the
        time to detect the failure, plus up to one TTL. So keep the TTL short before you need it.
