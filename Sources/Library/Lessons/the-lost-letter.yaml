name: the-lost-letter
about: The network loses 2% of its packets. How much slower is it?
cluster:
  nodes: {shop: 3}
# The timeout leaves room for several retransmissions.
storage: {n: 3, r: 2, w: 2, timeout: 950ms}
cache: {enabled: false}
observe: {verdict: false}
workload: {rate: 300, read_share: 50%, distribution: uniform}
lesson:
  title: What does packet loss cost?
  topic: "Networking, WebSockets"
  review: [Networking HTTP Web Sockets, Latency vs Throughput]
  show: cluster
  steps:
    - say: >
        Each connection here carries many requests. TCP delivers them in order, and resends a lost packet
        after 200ms. Drop one packet in fifty.
      control: {packet loss: network.loss 0% 2%}
      predict:
        ask: What happens to the p99 latency?
        choices:
          it rises by about 2%: p99(recent) < 8ms
          it about doubles: p99(recent) >= 8ms and p99(recent) < 20ms
          it rises many times over: p99(recent) >= 20ms
      goal:
        2% of packets are lost: settings.network.loss >= 2%
      for: 8s
      expect: p99(recent) >= 20ms and p50(recent) > 20ms
      hint: + adds packet loss.
      conclude: >
        Even the median has risen, because everything behind a lost packet waits for it: head-of-line
        blocking. Here each loss costs the whole 200ms. Real TCP often retransmits sooner on a busy
        connection, so its delay is smaller.
      act: [{set: network.loss 2%}]
    - say: >
        Switch to UDP. A lost packet stays lost, and no other waits for it.
      control: {transport: network.transport tcp udp}
      predict:
        ask: Clients don't retry. Which requests succeed?
        choices:
          all: availability(recent) >= 100%
          all but a few percent: availability(recent) >= 80% and availability(recent) < 100%
          about half: availability(recent) < 80%
      goal:
        packets are still lost: settings.network.loss >= 2%
        the transport is UDP: settings.network.transport = udp
      for: 8s
      expect: availability(recent) > 80% and availability(recent) < 100% and p50(recent) < 10ms
      hint: + changes the transport.
      conclude: >
        Requests that succeed are fast again, and the p99 counts only those. But this one was lost, and timed
        out. A voice call wants each packet now or never. A shop wants every order, even late.
      diagram: failure
      act: [{set: network.transport udp}]
