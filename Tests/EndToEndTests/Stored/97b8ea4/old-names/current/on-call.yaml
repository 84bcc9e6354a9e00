name: old-night
nodes: 3
on_call:
  say: You are on call.
  incidents:
    - {cause: HOST died., fault: kill HOST, fix: [restart HOST, set membership.rumor_mult 2]}
