name: old-story
nodes: 3
opens: {screen: messages}
story:
  title: Old names
  lesson: one-big-server
  settings: "{settings.membership.rumor_mult}"
  ask: "More than {succeeded}?"
  until: 1s
  expect: succeeded > 0
  conclude: "{succeeded} were answered."
  try: "Beat {succeeded}."
  variant:
    with: more gossip
    setup: {membership: {rumor_mult: 8}}
    until: 1s
    expect: succeeded > 0
    conclude: "{succeeded} were answered."
