# SQS: https://github.com/awsdocs/amazon-sqs-developer-guide (doc_source/sqs-visibility-timeout.md)
name: paid-twice
about: A consumer charges a card, then acknowledges too late.
cluster:
  nodes: {shop: 1}
storage: {n: 1, r: 1, w: 1}
cache: {enabled: false}
observe: {verdict: false}
workload: {rate: 40}
path:
  queue: {consumers: 4, rate: 40, service: constant 60ms, visibility: 500ms}
lesson:
  title: Is each card charged once?
  topic: Message queue
  review: [Message Queue]
  ending: 1
  steps:
    - say: >
        Each of four consumers takes a payment from a queue whenever it is free, and needs 60ms for it. A
        payment that isn't acknowledged within 500ms is delivered again. Make worker1 ten times slower.
      predict:
        ask: Which payments are charged twice?
        choices:
          none: queue.done_twice(step) < 1
          the few that worker1 takes: queue.done_twice(step) >= 1 and queue.done_twice(step) < 100
          a quarter of all: queue.done_twice(step) >= 100
      goal:
        one consumer is slow: faults(step) >= 1 and faults.active = 1
      for: 20s
      expect: queue.done_twice(step) > 2 and queue.done_twice(step) < 100
      hint: S makes worker1 slower.
      conclude: >
        worker1 needs 600ms, so the queue redelivers {queue.redelivered(step)} payments. But worker1 finishes them, too:
        {queue.done_twice(step)} cards were charged twice. A queue can't tell late from lost, so it delivers at
        least once. SQS calls the 500ms a visibility timeout.
      act: [{slow: worker1 x10}]
    - say: >
        Now each payment has an ID. In one atomic step, a consumer marks it as done and charges the card, unless
        it is already marked. Make worker1 ten times slower again.
      setup: {path: {queue: {idempotent: true}}}
      predict:
        ask: What happens to worker1's payments?
        choices:
          delivered once, charged once: queue.redelivered(step) = 0 and queue.done_twice(step) = 0
          delivered twice, charged once: queue.redelivered(step) > 0 and queue.done_twice(step) = 0
          delivered twice, charged twice: queue.done_twice(step) > 0
      goal:
        one consumer is slow: faults(step) >= 1 and faults.active = 1
      for: 20s
      expect: queue.redelivered(step) > 5 and queue.done_twice(step) = 0
      hint: S makes worker1 slower.
      conclude: >
        The queue still redelivered {queue.redelivered(step)} payments, but no card was charged twice: the
        consumer is idempotent. A real charge can't be part of your transaction, so send the ID to the payment
        provider as an idempotency key.
      act: [{slow: worker1 x10}]
