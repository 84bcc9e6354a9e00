name: the-letter-can-wait
about: Messages arrive faster than they are processed. Who waits?
cluster:
  nodes: {shop: 1}
storage: {n: 1, r: 1, w: 1}
cache: {enabled: false}
observe: {verdict: false}
workload: {rate: 50}
path:
  queue: {consumers: 4, rate: 100, service: exponential 20ms, visibility: 5s, limit: 1000000}
lesson:
  title: How much can a queue absorb?
  topic: Message queue
  review: [Message Queue, Latency vs Throughput]
  steps:
    - say: >
        A queue holds order emails. Four consumers can send 200 a second, and 100 arrive. Raise
        that to 300.
      control: {messages per second: path.queue.rate 100 300}
      predict:
        ask: Nothing is rejected. How old is the oldest message after 20 seconds?
        choices:
          under a second: queue.age < 1s
          about 7 seconds: queue.age >= 1s and queue.age < 13s
          about 20 seconds: queue.age >= 13s
      goal:
        300 messages arrive each second: settings.path.queue.rate >= 300
      for: 20s
      expect: queue.age > 3000ms and queue.refused = 0
      hint: + raises the rate.
      conclude: >
        The backlog grows by 100 a second, and is now {queue.waiting}: as many as arrived in the last {queue.age}.
        Producers see no errors, because this queue accepts everything. It stores work, but does none.
      act: [{set: path.queue.rate 300}]
    - say: >
        The burst is over. Go back to 100 messages a second.
      control: {messages per second: path.queue.rate 100 300}
      predict:
        ask: Are emails on time again ten seconds later?
        choices:
          they are on time: queue.age <= 1000ms
          they are still late: queue.age > 1000ms
      goal:
        100 messages arrive each second: settings.path.queue.rate <= 100
      for: 10s
      expect: queue.age > 1000ms
      hint: "- lowers the rate."
      conclude: >
        The backlog shrinks only by the spare 100 a second, and its oldest emails have waited even longer. A
        queue absorbs a short burst. A long one needs more consumers, or backpressure: a limit that slows the
        producers down.
      act: [{set: path.queue.rate 100}]
