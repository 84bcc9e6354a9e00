name: range-or-hash
about: Orders arrive in order. How should you shard them?
cluster:
  nodes: {shop: 4}
# Without followers, a node's rate is that of its own shard.
storage: {engine: raft, n: 1, shards: 4, sharding: range}
raft: {start_with_leader: true}
cache: {enabled: false}
observe: {verdict: false}
host: {workers: 1, queue: 50, read_service: exponential 3ms, write_service: exponential 1ms}
workload: {rate: 100, read_share: 95%, keys: 999, distribution: latest, fan_out: 40, query_range: true}
lesson:
  title: "Shard key: range or hash?"
  source: ["DDIA 6: Partitioning of Key-Value Data"]
  topic: Sharding
  review: [Sharding, Partitioning]
  show: cluster
  steps:
    - say: >
        Four shards each hold a range of order numbers, the shard key. Each has one node, which serves 350 req/s
        and rejects the rest. Clients want the newest, highest numbers. Raise the load to 600 req/s.
      control: {req/s: workload.rate 100 600}
      predict:
        ask: What share of requests succeeds?
        number: {metric: availability(recent), tolerance: 10%, start: 100%}
      goal:
        the load is 600 req/s: settings.workload.rate >= 600
      for: 5s
      expect: shards.hottest > 90% and availability(recent) < 80%
      hint: + raises the load.
      conclude: >
        Only {availability(recent)}. The newest keys all lie in the last range, so one shard gets
        {shards.hottest} of the requests: a hot spot. Any key that rises, such as a timestamp, does this.
      act: [{set: workload.rate 600}]
    - say: >
        Now a hash of the order number chooses the shard. A node still serves about 350 req/s. Raise the load to
        600 req/s again.
      setup: {storage: {sharding: hash}}
      control: {req/s: workload.rate 100 600}
      predict:
        ask: What share succeeds now?
        number: {metric: availability(recent), tolerance: 10%}
      goal:
        the load is 600 req/s: settings.workload.rate >= 600
      for: 5s
      expect: shards.hottest < 45% and availability(recent) > 99%
      hint: + raises the load.
      conclude: >
        Now {availability(recent)} succeed. A hash scatters neighboring keys, so the busiest shard gets only
        {shards.hottest}: over a quarter, since a few orders are very popular. Is hashing simply better?
      act: [{set: workload.rate 600}]
    - say: >
        Still hashed, at 600 req/s. Clients now read old orders, too. A range query fetches 40 consecutive
        orders, and costs each shard that it asks one read. Make 70% of the requests range queries.
      setup: {storage: {sharding: hash}, workload: {distribution: uniform, rate: 600}}
      control: {share of range queries: workload.query_share 0% 70%}
      predict:
        ask: How many shards must one query ask?
        choices:
          one: queries.groups(step) < 2
          two: queries.groups(step) >= 2 and queries.groups(step) < 3
          all four: queries.groups(step) >= 3
      goal:
        70% are range queries: settings.workload.query_share >= 70%
      for: 5s
      expect: queries.groups(step) > 3 and queries.availability(step) < 70% and availability(recent) < 90%
      hint: + adds range queries.
      conclude: >
        The hash has scattered the neighbors, so each query sends a subquery to all four shards: scatter-gather.
        Every node is saturated. A query fails if any of its four subqueries does, so only
        {queries.availability(step)} of queries succeed.
      act: [{set: workload.query_share 70%}]
    - say: >
        Back to ranges: each shard holds 250 consecutive orders. Clients still read old and new orders alike,
        so no shard is hot. Again, make 70% of the requests range queries for 40 orders.
      setup: {workload: {distribution: uniform, rate: 600}}
      control: {share of range queries: workload.query_share 0% 70%}
      predict:
        ask: How many shards does a query usually ask now?
        choices:
          one: queries.groups(step) < 2
          two: queries.groups(step) >= 2 and queries.groups(step) < 3
          all four: queries.groups(step) >= 3
      goal:
        70% are range queries: settings.workload.query_share >= 70%
      for: 5s
      expect: queries.groups(step) < 2 and queries.availability(step) > 99% and availability(recent) > 99%
      hint: + adds range queries.
      conclude: >
        Neighbors share a shard, so {queries.availability(step)} of queries succeed. Ranges risk a hot spot, and a
        hash scatters queries. A compound key avoids both: hash the customer, and sort each customer's orders by
        number.
      act: [{set: workload.query_share 70%}]
