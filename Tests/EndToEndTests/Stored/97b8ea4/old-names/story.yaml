name: old-story
nodes: 3
opens: {screen: messages}
story:
  title: Old names
  lesson: one-door
  settings: "{settings.membership.rumour_mult}"
  ask: "More than {answered}?"
  until: 1s
  expect: answered > 0
  conclude: "{answered} were answered."
  try: "Beat {answered}."
  variant:
    with: more gossip
    setup: {membership: {rumour_mult: 8}}
    until: 1s
    expect: answered > 0
    conclude: "{answered} were answered."
