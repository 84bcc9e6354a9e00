name: one-department
about: One of three databases fails. Do most pages load?
cluster:
  nodes: {dc1: 9}
storage: {engine: raft, n: 3, shards: 3, sharding: function}
cache: {enabled: false}
observe: {verdict: false}
# A query reads one user, one order, and products for the rest of `fan_out`.
workload: {rate: 300, families: true, query_share: 10%, fan_out: 3}
actions:
  - {at: 0s, kill: n8}
lesson:
  title: "One database down: how bad?"
  topic: Federation
  review: [Federation, Sharding, Databases]
  show: cluster
  steps:
    - say: >
        A page shows a user, an order and a recommended product. Each comes from its own database, which needs a
        majority. n8 is dead. Kill n7, too.
      predict:
        ask: With products down, what share of pages loads?
        number: {metric: queries.availability(step), tolerance: 15%}
      goal:
        only n7 and n8 are dead: nodes.up(n7) = 0 and nodes.up = 7
      for: 8s
      expect: queries.availability(step) < 25% and availability(recent) > 40%
      hint: n7 is selected, and K kills it.
      conclude: >
        Two of the three databases are fine, but a page waits for all three. It fails when any of them does.
      act: [{kill: n7}]
    - say: >
        Products stay down. Nobody needs a recommendation to check an order, so leave it out of the page.
      control: {keys per page: workload.fan_out 2 3}
      goal:
        products are still down: nodes.up = 7
        over 80% of pages load: queries.availability(step) > 80%
      for: 6s
      hint: "- drops the product from the page."
      conclude: >
        Every new page loads, with the same nodes dead. What still fails are requests for products, and the pages
        that were already waiting. Serving less instead of nothing is graceful degradation.
      act: [{set: workload.fan_out 2}]
