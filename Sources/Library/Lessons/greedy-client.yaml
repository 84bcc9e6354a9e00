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
        Your API can serve about 230 req/s, and can queue 800 requests. Its clients send 100 req/s, and wait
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
        Now the proxy limits each client to 30 req/s with a token bucket, and rejects the excess. The
        regular clients stay below that, and together send 100 req/s. Add the script's 500 req/s again.
      setup: {path: {proxy: {limit: 30}}}
      control: {greedy client's req/s: workload.greedy_rate 0 500}
      predict:
        ask: How many req/s reach the web servers?
        choices:
          about 30: web.requests(step) < 500
          about 130: web.requests(step) >= 500 and web.requests(step) < 2500
          all 600: web.requests(step) >= 2500
      goal:
        the greedy client is on: settings.workload.greedy_rate >= 500
        "regular clients succeed, now {availability.others(step)}": availability.others(step) > 90%
      for: 8s
      expect: availability.others(step) > 90% and availability.greedy(step) < 20%
      hint: + starts the greedy client.
      conclude: >
        The regular 100 get through, plus the script's 30. The failures are the rest of the script's
        requests, which the proxy rejects cheaply. The web servers have room again. A rate limit makes
        overload the problem of whoever causes it.
      act: [{set: workload.greedy_rate 500}]
    - say: >
        A flash crowd sends 600 req/s, nearly all within their rate limits. The servers manage about 230,
        and clients wait one second. Serve as many as you can. A full queue takes a few seconds to drain.
      setup: {workload: {rate: 600}, path: {proxy: {limit: 30}}}
      control: {queue per web server: path.web.queue 10 400}
      goal:
        the load stays at 600 req/s: settings.workload.rate >= 600
        "over a third succeed, now {availability(recent)}": availability(recent) > 33%
      for: 5s
      hint: A request that waits longer than its timeout is wasted work. How long can the queue be?
      conclude: >
        With a short queue, the servers work only for clients that are still waiting: {availability(recent)}
        succeed, and the rest fail fast. That is load shedding. A rate limit protects clients from each
        other; load shedding protects the server.
      act: [{set: path.web.queue 10}]
