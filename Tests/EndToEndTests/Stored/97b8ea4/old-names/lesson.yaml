name: old-lesson
nodes: 3
lesson:
  title: Old names
  topic: Mine
  steps:
    - say: "{answered} requests were answered. Kill a node."
      predict:
        ask: Will it be more than {answered(step)}?
        number: {figure: answered(step), near: 50, most: 5000, first: 100}
      control: {gossip: membership.rumour_mult 2 3}
      goal:
        "answered: {answered}": nodes.up = 2 and answered(step) > 0
        near: answered > 0
      duration: 1s
      expect: answered > 1
      hint: K
      conclude: "{answered} of them, with {settings.membership.rumour_mult}."
      published: {by: A report, figure: many, yours: "{answered}", share: unsynced_copies}
      act: [{kill: n1}]
      instead: {duration: [{set: membership.rumour_mult 2}]}
    - say: Partition it.
      fresh: {nodes: {a: 2, b: 1}, replication: {canvass: 1s}}
      alone: true
      predict:
        ask: Who is answered?
        choices: {first: answered(a) > 0, most: answered(a) = 0}
      offer: {cut: partition data-centre b}
      goal: {cut: "not reachable(n1, n3)"}
      hint: P
      conclude: Done.
      act: [{partition: data-centre b}]
    - say: Size it.
      design:
        for: 2s
        parts:
          - {what: users, set: people, values: 100 200}
          - {what: clicks, set: clicks, values: 1 2}
          - {what: CPUs, set: path.services.processors, values: 1 2}
        wins: {best: 100 1 1}
        loses: {what: 200 2 2}
      goal: {served: answered > 0}
      hint: Enter
      conclude: Done.
