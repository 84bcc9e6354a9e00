name: one-in-a-hundred
about: One read in a hundred is slow. How many pages are?
cluster:
  nodes: {shop: 20}
storage: {n: 3, r: 1, w: 1, read_targets: quorum}
cache: {enabled: false}
observe: {verdict: false}
host: {workers: 64, read_service: "mix 99% exponential 500us else constant 50ms"}
workload: {rate: 100, read_share: 100%, fan_out: 100, distribution: uniform}
lesson:
  title: "Tail latency: does 1% matter?"
  source: ["The Tail at Scale: Dean and Barroso (2013)"]
  topic: "Latency, throughput"
  review: [Latency vs Throughput, Denormalizing]
  show: cluster
  ending: 0
  steps:
    - say: >
        One read in 100 takes 50ms. A page is a query that sends 100 reads at once, and needs all. Turn pages
        on. The panels count the single reads, or subqueries.
      control: {share of pages: workload.query_share 0% 10%}
      predict:
        ask: What is the median latency of a page?
        number: {metric: queries.p50(step), tolerance: 10ms, max: 200ms}
      goal:
        "pages are loading, {queries(step)} so far": queries(step) > 80
      expect: queries.p50(step) > 40ms
      hint: + adds pages.
      conclude: >
        The median query takes {queries.p50(step)}, although the median read is fast. A page waits for its
        slowest read, and 1 - 0.99^100 = 63% of pages have a slow one. At fan-out, the tail becomes the median.
      published:
        by: The paper
        figure: "63% of pages wait for a slow read, so the median page does"
        yours: "the median page takes {queries.p50(step)}"
      act: [{set: workload.query_share 10%}]
    - say: >
        Pages arrive at random, so the load varies. Each key has three replicas, but a read asks only its
        quorum, which is one (R=1). Ask all three, and take the first response.
      control: {replicas asked: storage.read_targets quorum all}
      predict:
        ask: What is the median page latency then?
        number: {metric: queries.p50(step), tolerance: 5ms, max: 200ms}
      goal:
        reads ask all replicas: settings.storage.read_targets = all
        pages are loading: settings.workload.query_share >= 10%
      for: 6s
      expect: queries.p50(step) < 15ms
      hint: + asks all replicas.
      conclude: >
        It falls to {queries.p50(step)}, because all three are hardly ever slow at once. The price is that each
        read goes to three nodes. A hedged request is cheaper: ask a second replica only when the first one is
        late.
      act: [{set: storage.read_targets all}]
      instead:
        more nodes: [{join: n21 in shop}, {join: n22 in shop}, {join: n23 in shop}]
