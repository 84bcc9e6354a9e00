name: only-a-timeout
about: The link is slow, but loses nothing. Is that a partition?
cluster:
  nodes: {east: 2, west: 1}
network: {between: 30ms}
storage: {n: 3, r: 2, w: 2, timeout: 400ms}
client: {timeout: 2s}
cache: {enabled: false}
workload: {rate: 200, read_share: 50%, keys: 40}
lesson:
  title: Is a slow link a partition?
  source: ["DDIA 8: Timeouts and Unbounded Delays"]
  topic: CAP theorem
  review: [CAP Theorem, Latency vs Throughput]
  show: cluster
  steps:
    - say: >
        Every request needs two of the three replicas, and a node waits 400ms for its peers. Congest the link
        between the regions: it loses nothing, but takes 250ms each way.
      control: {one-way delay: network.between 30ms 250ms}
      predict:
        ask: What share of the west's requests succeeds?
        number: {metric: "availability(west, recent)", tolerance: 10%, start: 100%}
      goal:
        the link takes 250ms: settings.network.between >= 250ms
      for: 6s
      expect: availability(west, recent) < 10%
      hint: + slows the link down.
      conclude: >
        In the west, {availability(west, recent)} succeed, as if the cable were cut. A node can't tell late from
        lost: it only sees its timeout expire. So you can't rule out partitions and choose "CA": any network can
        be too slow.
      diagram: failure
      act: [{set: network.between 250ms}]
    - say: >
        The link stays slow. Be more patient: let a node wait a whole second for its peers.
      control: {timeout: storage.timeout 400ms 1s}
      predict:
        ask: What happens in the west?
        choices:
          fresh but slow: availability(west, recent) >= 90% and stale_reads(step) = 0 and p50(west, recent) > 300ms
          it still fails: availability(west, recent) < 90%
          fast but stale: availability(west, recent) >= 90% and stale_reads(step) > 0
      goal:
        the link is still slow: settings.network.between >= 250ms
        nodes wait a second: settings.storage.timeout >= 1s
      for: 6s
      expect: availability(west, recent) > 90% and stale_reads(step) = 0
      hint: + raises the timeout.
      conclude: >
        Now {availability(west, recent)} succeed, in {p50(west, recent)} each. The theorem's A has no time limit,
        but users do. So in practice, your timeout defines a partition. When it expires, you choose: fail (C)
        or go ahead alone (A).
      act: [{set: storage.timeout 1s}]
