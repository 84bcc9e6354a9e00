name: old-review
nodes: 3
review:
  topic: Old names
  also: [older]
  lessons:
    pacelc: {term: PACELC, line: A teaser, also: [latency], keep: The point, work: The advice}
  words:
    words: {means: A term that is called words., keywords: [lexemes], see: partition-cost}
    also: Another term.
  questions: [{ask: "Why?", answer: Because., lesson: bank-cart-feed}]
  statements:
    - pro: More requests are answered.
      id: more
      formerly: [More is answered.]
      why: More are sent.
      fresh: {membership: {rumour_mult: 2}}
      measure: {answered: answered}
      beside: {after: unsynced_copies}
      compare:
        few: {workload.rate: 10, replication.canvass: 1s}
        many: {workload.rate: 100, replication.canvass: 2s}
      varies: [workload.rate, replication.canvass]
      larger: many
      after: 1s
      duration: 2s
      missing: Bandwidth.
