name: scatter-gather
about: >
  One read in a hundred is slow, so most big queries are slow. A query reads 100 keys and waits
  for the last response. So the median query is slower than the p99 of a single read.
  Type :predictions to
  compare this with the formula.
for: 60s
cluster:
  nodes: {east: 20}
storage: {n: 1, r: 1, w: 1}
host: {read_service: "mix 99% exponential 500us else constant 30ms", workers: 64}
cache: {enabled: false}
workload: {rate: 100, query_share: 5%, fan_out: 100, distribution: uniform}
objectives:
  - p50 <= 5ms
  - queries.p50 >= 25ms
  - queries.availability >= 99%
