name: the-star
about: One key gets 90% of the load. Do more nodes help?
cluster:
  nodes: {dc1: 8}
storage: {n: 3, r: 1, w: 1, read_targets: quorum}
cache: {enabled: false}
observe: {verdict: false}
host: {workers: 1, queue: 100, read_service: exponential 2ms}
workload: {rate: 2000, read_share: 100%, keys: 400, distribution: hot, hot_share: 1%}
lesson:
  title: Do more nodes fix a hot key?
  source: ["DDIA 6: Skewed Workloads and Relieving Hot Spots"]
  topic: Sharding
  review: [Sharding, Partitioning]
  show: cluster
  steps:
    - say: >
        Eight nodes hold 400 profiles. A read asks one of three replicas. The load is 2,000 req/s, and a node
        serves 500 and rejects the rest. Send 90% of all requests to one celebrity's key.
      control: {share of the hot key: workload.hot_share 1% 90%}
      predict:
        ask: What share of all requests succeeds?
        number: {metric: availability(recent), tolerance: 10%}
      goal:
        90% of requests want one key: settings.workload.hot_share >= 90%
      for: 16s
      expect: availability(recent) < 90%
      hint: + makes the key hotter.
      conclude: >
        Availability is {availability(recent)}. Her three replicas are overloaded, while five nodes
        are nearly idle. This is a hot key, also known as the celebrity problem.
      act: [{set: workload.hot_share 90%}]
    - say: >
        Scale out: add four nodes.
      predict:
        ask: What share succeeds now?
        number: {metric: availability(recent), tolerance: 10%}
      goal:
        twelve nodes run: nodes.up = 12
        the key is still hot: settings.workload.hot_share >= 90%
      for: 8s
      expect: availability(recent) < 90%
      hint: A adds a node. Press it four times.
      conclude: >
        Availability is {availability(recent)}, about as before. Her key still has three replicas.
        More nodes spread keys, not the requests for one key.
      act: [{join: n9 in dc1}, {join: n10 in dc1}, {join: n11 in dc1}, {join: n12 in dc1}]
    - say: >
        The key stays hot. Restore availability.
      offer:
        add another node: join n13 in dc1
        copy her profile to 8 keys: split user:1 8
      goal:
        the key is still hot: settings.workload.hot_share >= 90%
        "requests succeed, now {availability(recent)}": availability(recent) > 99%
      for: 5s
      hint: Which of the two lets more nodes answer for her?
      conclude: >
        Availability is back at {availability(recent)}: each read picks one of eight keys, on different nodes.
        The price: each update must write all eight. A cache would also absorb the reads.
      act: [{split: user:1 8}]
      instead:
        two more nodes: [{join: n13 in dc1}, {join: n14 in dc1}]
