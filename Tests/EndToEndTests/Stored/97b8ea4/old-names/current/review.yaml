name: old-review
nodes: 3
review:
  topic: Old names
  keywords: [older]
  lessons:
    pacelc: {term: PACELC, teaser: A teaser, keywords: [latency], takeaway: The point, advice: The advice}
  terms:
    words: {means: A term that is called words., synonyms: [lexemes], see: two-coasts}
    also: Another term.
  questions: [{ask: "Why?", answer: Because., lesson: pacelc}]
  statements:
    - pro: More requests are answered.
      id: more
      why: More are sent.
      setup: {membership: {rumor_mult: 2}}
      measure: {answered: succeeded}
      tradeoff: {after: unsynced_writes}
      compare:
        few: {workload.rate: 10, replication.election_timeout: 1s}
        many: {workload.rate: 100, replication.election_timeout: 2s}
      varies: [workload.rate, replication.election_timeout]
      larger: many
      warm_up: 1s
      for: 2s
      not_simulated: Bandwidth.
