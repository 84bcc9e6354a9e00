name: rumours
about: A shorter timeout finds a crash sooner. What does it cost?
cluster:
  nodes: {dc1: 20}
cache: {enabled: false}
membership: {suspect_after: 1500ms}
network: {loss: 10%}
workload: {rate: 0}
lesson:
  title: Why not suspect sooner?
  source: ["DDIA 8: Detecting Faults"]
  topic: Gossip
  review: [Availability]
  show: gossip
  steps:
    - say: >
        Each of 20 nodes watches the other 19, and suspects one after 1.5s without news. Gossip takes a few
        hundred milliseconds, and 10% of it is lost. Lower the timeout to 500ms.
      control: {suspect after: membership.suspect_after 500ms 1s 1.5s}
      predict:
        ask: Nobody is dead. How many false suspicions in ten seconds?
        choices:
          none: false_suspicions(step) = 0
          a handful: false_suspicions(step) > 0 and false_suspicions(step) < 100
          hundreds: false_suspicions(step) >= 100
      goal:
        "the timeout is 500ms; false suspicions so far: {false_suspicions(step)}":
          settings.membership.suspect_after <= 500ms
      for: 10s
      expect: false_suspicions(step) >= 100
      hint: "- shortens the timeout."
      conclude: >
        There were {false_suspicions(step)} false suspicions, each dropped when a newer heartbeat arrived. Silence may
        mean a dead node or a lost message. The shorter the timeout, the more often the failure detector is wrong.
      diagram: gossip
      act: [{set: membership.suspect_after 500ms}]
