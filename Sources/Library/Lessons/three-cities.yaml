name: three-cities
about: Three regions have a replica each, and one goes down.
cluster:
  nodes: {lisbon: 1, oslo: 1, rome: 1}
storage: {n: 3, r: 1, w: 1}
network: {between: 20ms}
cache: {enabled: false}
workload: {rate: 0}
lesson:
  title: What survives a region?
  topic: Design framework
  review: [System Design Framework, Data Centers, CAP Theorem]
  show: messages
  steps:
    - say: >
        Lisbon (n1), Oslo (n2) and Rome (n3) each have a replica. With R=1 W=1, a request waits only for the nearest.
        Order in Oslo, take Oslo down while the other two still lag, and read in Lisbon.
      predict:
        ask: What happens to the order?
        choices:
          it fails: write_availability(step) = 0%
          it is acknowledged, and Lisbon reads it: write_availability(step) > 0% and stale_reads(step) = 0
          it is acknowledged, and Lisbon finds nothing: write_availability(step) > 0% and stale_reads(step) > 0
      offer:
        order in Oslo: write order as alice via oslo holding replicas
        take Oslo down: outage oslo
        read in Lisbon: read order as bob via lisbon
      goal:
        only Oslo has it: nodes.writes(n2, step) > 0 and nodes.writes(n1, step) = 0 and nodes.writes(n3, step) = 0
        Oslo is down: nodes.up(n2) = 0
        Lisbon has read: stale_reads(lisbon, step) > 0
      expect: write_availability(step) > 0%
      hint: Press 1, 2 and 3, and leave the messages held.
      conclude: >
        alice was told "ok" while only Oslo had her order. If the dashed messages are lost with Oslo, so is the order.
        How much a disaster may lose is the recovery point objective (RPO).
      act:
        - {write: order as alice via oslo holding replicas}
        - {at: 1s, outage: oslo}
        - {at: 2s, read: order as bob via lisbon}
    - say: >
        Your actions will be replayed with R=2 W=2, so that a second region has the order before alice is told "ok".
        The regions are 20ms apart, each way.
      predict:
        ask: How long does her write take then?
        choices:
          about 20ms: writes.p50 < 30ms
          about 40ms: writes.p50 >= 30ms and writes.p50 < 65ms
          about 80ms: writes.p50 >= 65ms
      replay:
        R=2 W=2: {storage: {r: 2, w: 2}}
        R=1 W=2: {storage: {w: 2}}
      expect: stale_reads = 0 and write_availability = 100%
      hint: n2 sends to both regions at once, and waits for the first reply.
      conclude: >
        The write took {writes.p50}: one round trip is the price of surviving a region, and reads pay it too.
        With R=1 W=2 (press s) the order also survives, but a read can miss it, because R+W is not above N.
