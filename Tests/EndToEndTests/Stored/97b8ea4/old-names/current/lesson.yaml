name: old-lesson
nodes: 3
lesson:
  title: Old names
  topic: Mine
  steps:
    - say: "{succeeded} requests were answered. Kill a node."
      predict:
        ask: Will it be more than {succeeded(step)}?
        number: {metric: succeeded(step), tolerance: 50, max: 5000, start: 100}
      control: {gossip: membership.rumor_mult 2 3}
      goal:
        "answered: {succeeded}": nodes.up = 2 and succeeded(step) > 0
        near: succeeded > 0
      for: 1s
      expect: succeeded > 1
      hint: K
      conclude: "{succeeded} of them, with {settings.membership.rumor_mult}."
      published: {by: A report, figure: many, yours: "{succeeded}", share: unsynced_writes}
      act: [{kill: n1}]
      instead: {duration: [{set: membership.rumor_mult 2}]}
    - say: Partition it.
      setup: {nodes: {a: 2, b: 1}, replication: {election_timeout: 1s}}
      unguided: true
      predict:
        ask: Who is answered?
        choices: {first: succeeded(a) > 0, most: succeeded(a) = 0}
      offer: {cut: partition data-center b}
      goal: {cut: "not reachable(n1, n3)"}
      hint: P
      conclude: Done.
      act: [{partition: data-center b}]
    - say: Size it.
      design:
        for: 2s
        parts:
          - {name: users, set: users, values: 100 200}
          - {name: clicks, set: requests_per_user, values: 1 2}
          - {name: CPUs, set: path.services.cpus, values: 1 2}
        passes: {best: 100 1 1}
        fails: {what: 200 2 2}
      goal: {served: succeeded > 0}
      hint: Enter
      conclude: Done.
