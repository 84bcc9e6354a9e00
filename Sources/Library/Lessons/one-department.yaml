name: one-department
about: One of three databases fails. Do most pages load?
cluster:
  nodes: {dc1: 9}
storage: {engine: raft, n: 3, shards: 3, sharding: function}
cache: {enabled: false}
observe: {verdict: false}
workload: {rate: 300, families: true, query_share: 10%, fan_out: 6}
actions:
  - {at: 0s, kill: n5}
lesson:
  title: "One database down: how bad?"
  topic: Federation
  review: [Federation, Sharding, Databases]
  show: cluster
  steps:
    - say: >
        Users (n1 to n3), orders (n4 to n6) and products (n7 to n9) each have a database, which needs a
        majority. A page is a multi-key query to all three. n5 is dead. Kill n4, too.
      predict:
        ask: With orders down, what share of pages loads?
        number: {metric: queries.availability(step), tolerance: 15%}
      goal:
        only n4 and n5 are dead: nodes.up(n4) = 0 and nodes.up = 7
      for: 15s
      expect: queries.availability(step) < 25% and availability(recent) > 40%
      hint: n4 is selected, and K kills it.
      conclude: >
        Most subqueries succeed, as the panels show. But every page needs orders, and
        {queries.availability(step)} have loaded since the kill. A page that needs three databases fails when
        any of them does. Render what you have instead: graceful degradation.
      act: [{kill: n4}]
