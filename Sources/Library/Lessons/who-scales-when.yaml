name: who-scales-when
about: A burst arrives, and new pods start. Are they in time?
cluster:
  nodes: {shop: 1}
storage: {n: 1, r: 1, w: 1}
cache: {enabled: false}
observe: {verdict: false}
workload: {rate: 100}
path:
  web: {servers: 2, workers: 8, queue: 400, service: exponential 1ms}
  services: {count: 1, pods: 3, service: constant 10ms, timeout: 500ms, retries: 0, breaker: false}
  autoscaler: {target: 35%, start_up: 10s}
lesson:
  title: Is autoscaling in time?
  topic: Vertical vs horizontal
  review: [Application Layer, Vertical vs Horizontal Scaling]
  ending: 1
  steps:
    - say: >
        Three pods (the workers of service1) can serve 300 req/s. Up to 800 requests queue, and clients wait one
        second. An autoscaler needs about 20 seconds to add pods. Raise the load to 500 req/s.
      control: {req/s: workload.rate 100 500}
      predict:
        ask: Just before those run, which requests succeed?
        choices:
          all: availability(recent) >= 90%
          300 of 500: availability(recent) >= 30% and availability(recent) < 90%
          almost none: availability(recent) < 30%
      goal:
        the load is 500 req/s: settings.workload.rate >= 500
        # Only new pods raise the price. A `services` metric would replace the clients' panel.
        new pods are running: price(step) > 0
      expect: availability(recent) < 30%
      hint: + raises the load. Then wait for the autoscaler, which checks every 15 seconds.
      conclude: >
        The new pods have only just started, and availability is {availability(recent)}. Three pods need over
        two seconds for 800 queued requests, so they worked for clients that had left. An autoscaler follows
        trends, not bursts.
      act: [{set: workload.rate 500}]
    - say: >
        Again three pods can serve 300 req/s. But now only 16 requests may queue, and the excess is rejected at
        once. Raise the load to 500 req/s.
      setup: {path: {web: {queue: 8}}}
      control: {req/s: workload.rate 100 500}
      predict:
        ask: What is the availability until new pods run?
        number: {metric: availability(recent), tolerance: 15%, start: 0%}
      goal:
        the load is 500 req/s: settings.workload.rate >= 500
      for: 8s
      expect: availability(recent) > 45% and availability(recent) < 75%
      hint: + raises the load.
      conclude: >
        The pods serve their 300 req/s in time, and the web servers reject the rest: {availability(recent)}
        succeed. Rejecting some requests so that the others succeed is called load shedding.
      act: [{set: workload.rate 500}]
    - say: >
        This time you expected the burst: ten pods are ready, and each can serve 100 req/s. Raise the load to
        500 req/s.
      setup: {path: {services: {pods: 10}}}
      control: {req/s: workload.rate 100 500}
      predict:
        ask: What is the availability now?
        number: {metric: availability(recent), tolerance: 5%, start: 0%}
      goal:
        the load is 500 req/s: settings.workload.rate >= 500
      for: 8s
      expect: availability(recent) > 99%
      hint: + raises the load.
      conclude: >
        Availability is {availability(recent)}. An autoscaler saves money on quiet days. For a burst
        that you can predict, scale out before it.
      act: [{set: workload.rate 500}]
