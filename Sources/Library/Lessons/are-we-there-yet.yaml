name: are-we-there-yet
about: 100 browsers wait for updates. How often do they ask?
seed: 2
cluster:
  nodes: {shop: 1}
storage: {n: 1, r: 1, w: 1}
cache: {enabled: false}
observe: {verdict: false}
workload: {rate: 10}
path:
  realtime: {mode: polling, clients: 100, interval: 5s, rate: 0.25}
lesson:
  title: Polling or WebSocket?
  topic: "Networking, WebSockets"
  review: [Networking HTTP Web Sockets]
  steps:
    - say: >
        A hundred browsers follow a score that changes about 15 times a minute. They poll every five
        seconds, so updates arrive late. Each poll is a request and a response. Poll every second.
      control: {polling interval: path.realtime.interval 5s 1s}
      predict:
        ask: How many messages a second does that take?
        choices:
          about 40, as now: realtime.messages(step) < 1400
          about 100: realtime.messages(step) >= 1400 and realtime.messages(step) < 2800
          about 200: realtime.messages(step) >= 2800
      goal:
        browsers poll every second: settings.path.realtime.interval <= 1s
      for: 20s
      expect: realtime.messages(step) > 3000 and realtime.received(step) < 1100
      hint: + shortens the interval.
      conclude: >
        Five times the messages for the same updates, so most polls bring nothing new. In return, updates arrive
        sooner: the mean delay since the start is falling. Polling trades server load against delay.
      act: [{set: path.realtime.interval 1s}]
    - say: >
        Now each browser keeps a WebSocket open, and the server pushes updates. This game is livelier: about one
        update a second, at random. Raise that to ten.
      setup: {path: {realtime: {mode: websocket, rate: 1}}}
      control: {updates per second: path.realtime.rate 1 10}
      predict:
        ask: With 100 browsers, how many messages a second are sent then?
        choices:
          about 200, as with polling: realtime.messages(step) < 4000
          about 1,000: realtime.messages(step) >= 4000 and realtime.messages(step) < 12000
          about 2,000: realtime.messages(step) >= 12000
      goal:
        ten updates a second: settings.path.realtime.rate >= 10
      for: 8s
      expect: realtime.delay < 20ms and realtime.messages(step) >= 4000 and realtime.messages(step) < 12000
      hint: + raises the rate.
      conclude: >
        One message per update and browser: the load rises and falls with the updates, around 1,000 a second. An
        update is late only by the network's latency. The price is state: the server holds a hundred open
        connections.
      act: [{set: path.realtime.rate 10}]
