# Kafka: https://github.com/apache/kafka (docs/design/design.md and raft/README.md)
# Visibility timeout: https://github.com/awsdocs/amazon-sqs-developer-guide (doc_source/sqs-visibility-timeout.md)
name: message-queue
about: Holds work that needs no response now.
cluster:
  nodes: {shop: 1}
storage: {n: 1, r: 1, w: 1}
cache: {enabled: false}
observe: {verdict: false}
workload: {rate: 10}
path:
  queue: {consumers: 4, rate: 100, service: exponential 20ms, visibility: 5s, limit: 1000000}
review:
  topic: Message queue
  keywords: [Message Queue, Asynchronism Message Queue, Asynchronism, RabbitMQ, SQS]
  lessons:
    the-letter-can-wait:
      term: Backlog
      keywords: [buffer, asynchronous, backpressure, consumer lag]
      takeaway: A queue absorbs a burst, not a lasting overload.
      advice: Alert on the age of the oldest message, not only on the backlog.
      try: x flood the queue (Tab lists it). How long until it is empty?
    paid-twice:
      term: Idempotency
      keywords: [idempotent, at least once, exactly once, visibility timeout, redelivery, duplicate]
      takeaway: A queue can't tell late from lost, so some messages arrive twice.
      advice: Give each message an ID, and record it in the same transaction as its effect.
      try: K kill the slow consumer. Who processes its message?
      select: slow
  statements:
    - pro: Producers keep working while all consumers are dead.
      id: producers-keep-working
      why: The queue accepts the messages and keeps them until the consumers are back.
      measure: {messages accepted: queue.in}
      compare:
        consumers alive: {}
        consumers dead: {do: [{kill: worker1}, {kill: worker2}, {kill: worker3}, {kill: worker4}]}
      larger: neither
      tradeoff: {backlog: queue.waiting}
    - pro: If the backlog grows, add consumers.
      id: backlog-grows-add
      why: You can add and remove consumers without touching the producers.
      setup: {path: {queue: {rate: 300}}}
      measure: {age of the oldest message: queue.age}
      compare:
        4 consumers: {}
        6 consumers: {path.queue.consumers: 6}
        12 consumers: {path.queue.consumers: 12}
      larger: 4 consumers
    - pro: If the queue is mostly empty, fewer consumers will do.
      id: queue-mostly-empty
      why: Two consumers do as much as eight, because there is nothing more to do.
      setup: {path: {queue: {rate: 20}}}
      measure: {messages processed: queue.succeeded}
      compare:
        8 consumers: {path.queue.consumers: 8}
        2 consumers: {path.queue.consumers: 2}
      larger: neither
    - con: A late acknowledgment gets a message processed twice.
      id: late-acknowledgment-gets
      why: "The queue can't tell slow from dead, so it redelivers the message: at-least-once delivery."
      setup: {path: {queue: {rate: 40, service: constant 60ms, visibility: 500ms}}}
      measure: {processed twice: queue.done_twice}
      compare:
        all are fast: {}
        one is slow: {do: [{slow: worker1 x20}]}
      larger: one is slow
    - con: An in-memory queue loses its messages when it dies.
      id: memory-queue-loses
      why: A queue is durable only if it writes messages to a disk, or to other nodes.
      setup: {path: {queue: {rate: 300}}}
      measure: {messages lost: queue.lost}
      compare:
        in memory: {path.queue.durable: false, do: [{at: 5s, kill: queue}, {at: 6s, restart: queue}]}
        on disk: {path.queue.durable: true, do: [{at: 5s, kill: queue}, {at: 6s, restart: queue}]}
      larger: in memory
  terms:
    Message queue:
      means: A service that stores messages from producers until consumers process them.
      synonyms: [MQ, task queue, job queue]
      related: [producer, consumer, broker]
      see: the-letter-can-wait
    Backlog:
      means: The messages that are waiting to be processed.
      see: the-letter-can-wait
    Backpressure:
      means: Making producers slow down or wait when consumers can't keep up, usually with a bounded queue.
      see: the-letter-can-wait
    At least once:
      means: >
        Delivery that repeats a message until it is acknowledged, so none is lost but some arrive twice.
      related: [at most once, redelivery, visibility timeout]
      see: paid-twice
    Exactly once:
      means: >
        Each message takes effect once, which in practice is at-least-once delivery plus deduplication
        or a transaction.
      see: paid-twice
    Idempotency:
      means: An operation is idempotent if doing it twice has the same effect as doing it once.
      synonyms: [idempotent, idempotence, idempotent request, idempotent operation]
      related: [idempotency key]
      see: paid-twice
    Dead letter queue:
      means: Where a queue sets aside the messages that failed too often.
      synonyms: [dead letter, DLQ]
      see: paid-twice
    Kafka:
      means: >
        A partitioned, replicated log that consumers read at their own pace; acks and
        min.insync.replicas decide what a failure can lose.
      related: [ISR, acks, pub/sub]
      see: kafka
    Producer:
      means: A program that sends messages to a queue or a log.
      see: the-letter-can-wait
    Consumer:
      means: A program that takes messages from a queue or a log, and processes them.
      see: the-letter-can-wait
    Broker:
      means: A server that stores messages between producers and consumers.
      synonyms: [message broker]
      see: the-letter-can-wait
    At most once:
      means: Delivery that never repeats a message, so none arrives twice but some may be lost.
      simulated: false
      see: paid-twice
    Redelivery:
      means: Delivering a message again, because it wasn't acknowledged in time.
      see: paid-twice
    Visibility timeout:
      means: >
        How long a queue hides a delivered message before it delivers it again, unless it is acknowledged.
      see: paid-twice
    Idempotency key:
      means: >
        A unique ID sent with a request, by which the server recognizes a retry and doesn't apply it
        twice.
      see: paid-twice
    Pub/sub:
      means: Messaging in which every subscriber of a topic gets each message.
      synonyms: [publish subscribe]
      simulated: false
      see: the-letter-can-wait
    Kafka topic:
      means: >
        A named stream of messages, which Kafka divides into partitions, each an ordered log with its own
        leader.
      synonyms: [topic]
      see: kafka
    Consumer group:
      means: "Kafka consumers that share a topic's work: each partition is read by one of them."
      simulated: false
      see: the-letter-can-wait
    ISR:
      means: >
        In-sync replicas: a Kafka partition's leader and the followers that keep up with it. A write with
        acks=all waits for all of them.
      synonyms: [in-sync replica, in-sync set]
      see: kafka
    acks:
      means: >
        Acknowledgments: responses that confirm a message. As a Kafka setting, who must have a write
        before it counts as done: nobody (0), the leader (1) or every in-sync replica (all).
      see: kafka
    min.insync.replicas:
      means: The fewest in-sync replicas with which Kafka accepts a write with acks=all.
      synonyms: [min ISR]
      see: kafka
    Unclean leader election:
      means: >
        Making a replica the leader although it is not in sync, which restores service and can lose
        acknowledged writes.
      synonyms: [unclean election]
      see: kafka
    High watermark:
      means: >
        The position up to which all in-sync replicas have a Kafka partition's log. Consumers can read
        only that far.
      see: kafka
    Controller:
      means: >
        A Kafka server that keeps the cluster's metadata; the active one chooses each partition's leader.
      synonyms: [Kafka controller]
      see: kafka
    KRaft:
      means: >
        The Raft-based protocol by which Kafka's controllers replicate its metadata, in place of
        ZooKeeper.
      see: kafka
    Offset:
      means: A message's position in a Kafka partition, by which a consumer remembers how far it has read.
      simulated: false
      see: kafka
    Kafka partition:
      means: >
        One of the ordered logs into which a Kafka topic is divided, with its own leader and replicas: a
        shard.
      see: kafka
    Consumer lag:
      means: How far a consumer is behind the newest message, in messages or in time.
      see: the-letter-can-wait
    Deduplication:
      means: Recognizing a repeated message by its ID, and not processing it again.
      see: paid-twice
    SQS:
      means: >
        Amazon's message queue service, which delivers a message again unless it is deleted within a
        visibility timeout.
      simulated: false
      see: paid-twice
    RabbitMQ:
      means: An open-source message broker.
      simulated: false
      see: paid-twice
    Log compaction:
      means: >
        In Kafka, discarding all but the latest message of each key; in Raft, replacing the start of the log
        with a snapshot.
      simulated: false
    Asynchronism:
      means: >
        Doing slow work in the background, usually through a message queue, so that the request need not
        wait for it.
      synonyms: [asynchronous processing]
      see: the-letter-can-wait
  questions:
    - ask: Why not call the other service directly?
      answer: >
        With a queue, the caller doesn't wait, and keeps working while the other service is slow or
        down. The queue also absorbs bursts, so consumers can be sized for the average. In return,
        results come late, messages may arrive twice, and a lasting overload becomes a growing backlog.
      lesson: the-letter-can-wait
    - ask: A consumer dies after charging a card. How do you avoid a second charge?
      answer: >
        The queue will redeliver the message, so the charge must be idempotent. I give each payment a
        unique key, and record it atomically with the charge, or pass it to the payment provider. A
        second delivery finds the key and returns the first result.
      lesson: paid-twice
