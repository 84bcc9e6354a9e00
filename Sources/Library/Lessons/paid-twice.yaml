# SQS: https://github.com/awsdocs/amazon-sqs-developer-guide (doc_source/sqs-visibility-timeout.md)
name: paid-twice
about: A consumer charges a card, then acknowledges too late.
cluster:
  nodes: {shop: 1}
storage: {n: 1, r: 1, w: 1}
cache: {enabled: false}
observe: {verdict: false}
workload: {rate: 50}
path:
  queue: {consumers: 4, rate: 40, service: constant 60ms, visibility: 500ms}
lesson:
  title: Is each card charged once?
  topic: Message queue
  review: [Message Queue]
  steps:
    - say: >
        Four consumers take payments from a queue, 60ms each. A message that isn't acknowledged within 500ms
        is delivered again. Make worker1 ten times slower.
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
        It charged {queue.done_twice(step)} cards twice, because the slow consumer finished, too. A
        queue can't tell late from lost, so it delivers at least once. SQS redelivers after a
        visibility timeout, RabbitMQ when a connection breaks.
      act: [{slow: worker1 x10}]
    - say: >
        It stays slow. Give each payment an ID, and let consumers skip IDs that are already done.
      control: {deduplicate by ID: path.queue.idempotent false true}
      predict:
        ask: From then on, how many are charged twice in 20 seconds?
        number: {metric: queue.done_twice(step), tolerance: 5, max: 200}
      goal:
        consumers deduplicate: settings.path.queue.idempotent = true
        one is still slow: faults.active = 1
      for: 20s
      expect: queue.redelivered(step) > 5 and queue.done_twice(step) <= 2
      hint: + turns deduplication on.
      conclude: >
        The queue still redelivers, but the count of double charges has stopped growing. The consumer is
        idempotent. The check and the charge must be one atomic step, or a crash between them charges again.
      act: [{set: path.queue.idempotent true}]
