name: old-names
about: More processors, and {answered} in braces.
for: 3s
nodes: [{name: data-centre, location: parts}, {name: n2, location: parts}, {name: n3, location: west}]
membership: {rumor_mult: 2}
replication: {election_timeout: 300ms}
storage: {shard_move_timeout: 7s}
path:
  services: {cpus: 4, coherence: 1%}
  feed.denormalize: later
  posts: {query: tag, data_model: documents}
  realtime.clients: 7
actions:
  - {at: 500ms, set: {path.services.cpus: 2}}
  - {at: 600ms, set: membership.rumor_mult 3}
  - {at: 700ms, do: [set replication.election_timeout 400ms, partition data-center west]}
  - {at: 1s, heal: true}
  - {at: 1200ms, partition: data-center parts}
  - {at: 1500ms, heal: true}
  - {at: 1600ms, partition: [data-center, west]}
  - {at: 1800ms, heal: true}
  - {at: 2s, kill: data-centre}
objectives:
  - succeeded(parts) > 0 and readable_keys(west) >= 0% and writable_keys(parts) >= 0%
  - unsynced_writes = 0 and settings.path.services.cpus = 2
  - succeeded > 0 or subqueries > 0 or subqueries.succeeded > 0 or subqueries.p99 > 1ms or posts.query_time > 1ms
  - succeeded > 0 or dns.lookups > 0 or dns.stale_answers > 0 or feed.stale_pages > 0 or queue.succeeded > 0
  - succeeded > 0 or web.ejected > 0 or web.no_response > 0 or balancer.rejected > 0 or services.short_circuited > 0
assumptions:
  - setting: replication.election_timeout
    value: 300ms
    note: An election is assumed to take 300ms.
    assuming: a quick election
    otherwise: a slow one
    try: [replication.election_timeout=1s]
