name: rumours
about: A shorter timeout finds a crash sooner. What does it cost?
nodes: 2
storage: {n: 2, r: 1, w: 1}
membership: {detector: heartbeat, gossip_interval: 1s, suspect_after: 5s, dead_after: 10s, confirmers: 0}
cache: {enabled: false}
workload: {rate: 0}
lesson:
  title: Why not suspect sooner?
  source: ["DDIA 8: Detecting Faults"]
  topic: Gossip
  review: [Availability]
  show: gossip
  steps:
    - say: >
        Each node sends a heartbeat every second, and suspects the other after 5s without a new one. Now congestion
        delays every message between them by 6s. None is lost, and both stay healthy.
      predict:
        ask: Does n1 suspect n2?
        choices:
          never, as every heartbeat arrives: false_suspicions(step) = 0
          once, briefly: false_suspicions(step) > 0 and false_suspicions(step) <= 2
          after every heartbeat: false_suspicions(step) > 2
      offer: {delay the messages: delay n2 6s}
      goal:
        messages are 6s late: faults.active = 1 and nodes.up = 2
      for: 9s
      expect: false_suspicions(step) > 0 and false_suspicions(step) <= 2
      hint: 1 delays them.
      conclude: >
        The delay opened one gap of 7s, and then heartbeats came every second again. Such a gap, or a GC pause, looks
        like a crash. A timeout of 10s outlasts it (press s), but finds every real crash 5s later.
      diagram: gossip
      replay:
        a timeout of 5s: {}
        a timeout of 10s: {membership: {suspect_after: 10s}}
      act: [{delay: n2 6s}]
