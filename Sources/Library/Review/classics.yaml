name: classics
about: Results that people still quote, replayed.
review:
  topic: Famous results
  keywords: [classics, published results]
  path: classics
  tour:
    [redis-2013, mongodb-2013, kafka-2013, riak-2013, etcd-2014, one-in-a-hundred, reload, empty-shelf,
     github-2018, cloudflare-2020]
  summary:
    - >
      An acknowledgment is worth as much as the replicas that it waited for. Ask how many those are on
      the worst day, and which of them may lead afterward.
    - >
      These results are about the versions of their year. Most fixes became a setting, so check what
      yours is set to. The rates and timings here are ours: the mechanisms match, and the figures needn't.
  lessons:
    redis-2013:
      database: redis
      term: Unfenced primary
      keywords: [Redis, Sentinel, min-replicas-to-write]
      takeaway: A primary that nobody stops acknowledges writes that its successor will discard.
      advice: Set min-replicas-to-write, and keep what you can't lose somewhere else.
      try: U heal the network. What becomes of the old master?
    mongodb-2013:
      database: mongodb
      term: Rollback
      keywords: [MongoDB, write concern]
      takeaway: A write that only the primary has is one election away from a rollback.
      advice: Use majority writes for whatever a user was told is saved.
      try: U heal the network. Is any acknowledged write rolled back?
    kafka-2013:
      database: kafka
      term: In-sync replicas
      keywords: [Kafka, ISR, unclean election, min.insync.replicas]
      takeaway: '"All replicas" can be one. Set a minimum, and refuse writes below it.'
      advice: Use three replicas, acks=all and min.insync.replicas=2.
      try: U heal both followers. Do writes return?
    riak-2013:
      database: riak
      term: Lost items
      keywords: [Riak, siblings, last write wins, read-modify-write]
      takeaway: Last write wins keeps one side of a partition, however many replicas agreed.
      advice: For a value that is built from a read, keep siblings and merge them.
      try: P partition again. Who is refused?
    etcd-2014:
      database: etcd
      term: Deposed leader
      keywords: [etcd, Raft, ReadIndex, stale read]
      takeaway: A leader can't know that it still leads without asking a majority.
      advice: Find out whether your reads go through consensus, or only your writes.
      try: U heal the network. How soon is the west back?
