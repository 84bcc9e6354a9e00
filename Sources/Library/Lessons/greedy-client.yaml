name: greedy-client
about: One client floods your API. Who pays for it?
cluster:
  nodes: {api: 3}
cache: {enabled: false}
observe: {verdict: false}
workload: {rate: 100, read_share: 100%}
path:
  proxy: {servers: 1}
  web: {servers: 2, workers: 2, queue: 400, service: exponential 15ms}
lesson:
  title: Who needs a rate limit?
  topic: Reverse proxy
  review: [Reverse Proxy, Availability]
  ending: 1
  steps:
    - say: >
        Your API serves about 230 req/s, and can queue 800 requests. Its clients send 100 req/s, and wait
        one second at most. Then one client's script starts looping. Add its 500 req/s.
      control: {greedy client's req/s: workload.greedy_rate 0 500}
      predict:
        ask: What share of all requests succeeds?
        number: {metric: availability(recent), tolerance: 10%}
      goal:
        the greedy client is on: settings.workload.greedy_rate >= 500
      for: 8s
      expect: availability(recent) < 20%
      hint: + starts the greedy client.
      conclude: >
        Not 230 of 600, but {availability(recent)}. The queues are so long that a request is rejected, or
        times out before its turn, and the servers work for clients that have left. One client took
        everybody down.
      act: [{set: workload.greedy_rate 500}]
    - say: >
        Start over with a rate limit: the proxy gives each client a token bucket of 30 req/s, and rejects the
        excess at once. The other clients each send less. Start the script again.
      setup: {path: {proxy: {limit: 30}}}
      control: {greedy client's req/s: workload.greedy_rate 0 500}
      predict:
        ask: What share of the other clients' requests succeeds?
        number: {metric: availability.others(step), tolerance: 10%}
      goal:
        the greedy client is on: settings.workload.greedy_rate >= 500
      for: 8s
      expect: availability.others(step) > 90% and availability.greedy(step) < 20%
      hint: + starts the greedy client.
      conclude: >
        The others get {availability.others(step)}, and the greedy client {availability.greedy(step)}: the
        failures are its own. Rejecting a request is far cheaper than serving it. A rate limit makes overload
        the problem of whoever causes it.
      act: [{set: workload.greedy_rate 500}]
    - say: >
        A flash crowd: 600 req/s, from clients that are nearly all within their limit. Serve as many as you
        can, without adding servers.
      setup: {workload: {rate: 600}, path: {proxy: {limit: 30}}}
      control: {queue per web server: path.web.queue 10 400}
      goal:
        the load stays at 600 req/s: settings.workload.rate >= 600
        "over a third succeed, now {availability(recent)}": availability(recent) > 33%
      for: 5s
      hint: A request that waits longer than its timeout is wasted work. How long can the queue be?
      conclude: >
        With a short queue, the servers work only for clients that are still waiting, and the rest fail
        fast. That is load shedding. A rate limit protects clients from each other; load shedding protects
        the server from all of them.
      act: [{set: path.web.queue 10}]
