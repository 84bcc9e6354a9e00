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
  realtime: {mode: polling, people: 100, interval: 5s, rate: 0.25}
lesson:
  title: Polling or WebSocket?
  topic: "Networking, WebSockets"
  review: [Networking HTTP Web Sockets]
  steps:
    - say: >
        A hundred browsers follow a score that changes about 15 times a minute. They poll every five
        seconds, so updates arrive late. Poll every second.
      control: {polling interval: path.realtime.interval 5s 1s}
      predict:
        ask: What share of polls will bring an update?
        choices:
          nearly all: realtime.received(step) >= 1700
          most: realtime.received(step) >= 1100 and realtime.received(step) < 1700
          a minority: realtime.received(step) < 1100
      goal:
        browsers poll every second: settings.path.realtime.interval <= 1s
      for: 20s
      expect: realtime.messages(step) > 3000 and realtime.received(step) < 1100
      hint: + shortens the interval.
      conclude: >
        The others come back empty: a request and a response for nothing. Updates arrive sooner, but for
        five times the messages. Polling trades server load against delay.
      act: [{set: path.realtime.interval 1s}]
    - say: >
        Now each browser keeps a WebSocket open, and the server pushes updates. Raise the rate to
        ten updates a second.
      setup: {path: {realtime: {mode: websocket, rate: 2}}}
      control: {updates per second: path.realtime.rate 2 10}
      predict:
        ask: How many messages a second do the 100 browsers cause then?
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
        One message per update and browser, and none is empty. Nobody has to ask, so an update is late only
        by the network's latency. The price is state: the server holds a hundred open connections.
      act: [{set: path.realtime.rate 10}]
