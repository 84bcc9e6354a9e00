# Isolation levels and anomalies in PostgreSQL and MySQL: https://github.com/ept/hermitage (README.md)
name: last-ticket
about: Ten people a second buy tickets. Is each one counted?
cluster:
  nodes: {dc1: 3}
cache: {enabled: false}
observe: {verdict: false}
workload: {rate: 10}
path:
  tickets: {rate: 10, think: 5ms}
lesson:
  title: Is every ticket counted?
  source: ["DDIA 7: Preventing Lost Updates"]
  topic: "SQL, ACID"
  review: [SQL, ACID]
  steps:
    - say: >
        Ten people a second buy a ticket. Each purchase reads the number sold, takes the payment, and writes
        that number plus one. Today the payment provider is slow: make it 200ms instead of 5ms.
      control: {payment latency: path.tickets.think 5ms 200ms}
      predict:
        ask: How many of the next 100 tickets go uncounted?
        choices:
          none: tickets.sold_twice(step) < 1
          a handful: tickets.sold_twice(step) >= 1 and tickets.sold_twice(step) < 25
          dozens: tickets.sold_twice(step) >= 25
      goal:
        payment takes 200ms: settings.path.tickets.think >= 200ms
        "100 tickets are sold, now {tickets.sold(step)}": tickets.sold(step) >= 100
      expect: tickets.sold_twice(step) >= 25
      hint: + makes payment slower.
      conclude: >
        Most purchases now overlap with another. Both read the same number, and both write it plus one,
        without any error. This is a lost update, and read committed, PostgreSQL's default, allows it.
      act: [{set: path.tickets.think 200ms}]
    - say: >
        Raise the isolation level to PostgreSQL's repeatable read. A transaction then works on a snapshot,
        and may not overwrite a row that has changed since.
      control: {isolation level: path.tickets.isolation read_committed repeatable_read}
      predict:
        ask: What happens to the second of two concurrent buyers?
        choices:
          it aborts and must retry: tickets.retries(step) >= 5
          it waits, then commits: tickets.retries(step) < 5
      goal:
        the level is repeatable read: settings.path.tickets.isolation = repeatable_read
      for: 10s
      expect: tickets.retries(step) >= 5
      hint: + changes the level.
      conclude: >
        The chart has gone flat: no more updates are lost. Instead, {tickets.retries(step)} attempts were
        aborted and retried. MySQL's repeatable read would still lose updates. In both databases, an atomic
        increment after the payment is the cheaper cure.
      act: [{set: path.tickets.isolation repeatable_read}]
