name: who-scales-when
about: A burst arrives, and new pods start. Are they in time?
cluster:
  nodes: {shop: 1}
storage: {n: 1, r: 1, w: 1}
cache: {enabled: false}
observe: {verdict: false}
workload: {rate: 100}
path:
  web: {servers: 2, workers: 200, queue: 400, service: exponential 1ms}
  services: {count: 1, pods: 3, service: exponential 10ms, timeout: 500ms, retries: 0, breaker: false}
  autoscaler: {target: 50%, start_up: 20s}
lesson:
  title: Is autoscaling in time?
  topic: Vertical vs horizontal
  review: [Application Layer, Vertical vs Horizontal Scaling]
  steps:
    - say: >
        Three instances of a service (pods) can serve 300 req/s. Further requests queue, and time out after
        500ms. An autoscaler adds pods, which take 20 seconds to start. Raise the load to 500 req/s.
      control: {req/s: workload.rate 100 500}
      predict:
        ask: Which requests succeed 15 seconds later?
        choices:
          all: availability(recent) >= 90%
          300 of 500: availability(recent) >= 40% and availability(recent) < 90%
          almost none: availability(recent) < 40%
      goal:
        the load is 500 req/s: settings.workload.rate >= 500
      for: 15s
      expect: availability(recent) < 40%
      hint: + raises the load.
      conclude: >
        Every request is admitted, so every request waits too long, and the pods work for callers that have
        left. New pods come too late: an autoscaler follows trends, not bursts.
      act: [{set: workload.rate 500}]
    - say: >
        The same burst, but now the queue is short, and the excess is rejected at once.
      setup: {path: {web: {workers: 8, queue: 8}}}
      control: {req/s: workload.rate 100 500}
      predict:
        ask: What is the availability 15 seconds later?
        number: {metric: availability(recent), tolerance: 15%, start: 0%}
      goal:
        the load is 500 req/s: settings.workload.rate >= 500
      for: 15s
      expect: availability(recent) > 45% and availability(recent) < 75%
      hint: + raises the load.
      conclude: >
        Availability is {availability(recent)}. Three pods can serve 300 of 500, and now they do.
        Rejecting some requests so that the others succeed is called load shedding.
      act: [{set: workload.rate 500}]
    - say: >
        The same burst once more, but you expected it: ten pods are ready.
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
