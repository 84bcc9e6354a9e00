# The earlier name of each setting and metric. The location and the node only look like such names.
name: old-names
about: More processors, and {answered} in braces.
duration: 3s
nodes: [{name: data-centre, location: parts}, {name: n2, location: parts}, {name: n3, location: west}]
membership: {rumour_mult: 2}
replication: {canvass: 300ms}
storage: {shard_patience: 7s}
path:
  services: {processors: 4, exchange: 1%}
  feed.copy: later
  posts: {question: tag, shape: documents}
  realtime.people: 7
actions:
  - {at: 500ms, set: {path.services.processors: 2}}
  - {at: 600ms, set: membership.rumour_mult 3}
  - {at: 700ms, do: [set replication.canvass 400ms, partition data-centre west]}
  - {at: 1s, heal: true}
  - {at: 1200ms, partition: data-centre parts}
  - {at: 1500ms, heal: true}
  - {at: 1600ms, partition: [data-centre, west]}
  - {at: 1800ms, heal: true}
  - {at: 2s, kill: data-centre}
objectives:
  - answered(parts) > 0 and answerable_reads(west) >= 0% and answerable_writes(parts) >= 0%
  - unsynced_copies = 0 and settings.path.services.processors = 2
  - answered > 0 or parts > 0 or parts.answered > 0 or parts.p99 > 1ms or posts.answer_time > 1ms
  - answered > 0 or dns.asked > 0 or dns.old_answers > 0 or feed.old_pages > 0 or queue.answered > 0
  - answered > 0 or web.left_out > 0 or web.unanswered > 0 or balancer.turned_away > 0 or services.not_asked > 0
assumptions:
  - setting: replication.canvass
    value: 300ms
    note: An election is assumed to take 300ms.
    assuming: a quick election
    otherwise: a slow one
    try: [replication.canvass=1s]
