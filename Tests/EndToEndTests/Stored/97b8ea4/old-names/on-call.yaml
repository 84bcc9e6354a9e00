name: old-night
nodes: 3
on_call:
  say: You are on call.
  troubles:
    - {what: HOST died., fault: kill HOST, best: [restart HOST, set membership.rumour_mult 2]}
