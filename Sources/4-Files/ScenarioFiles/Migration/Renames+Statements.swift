import ClusterSim

extension Renames {
  /// The sentences that built-in statements had while marks were stored under sentences. Each line
  /// has a statement's ID and one of its sentences.
  static let statements = """
    application-layer/service-scales-without You can add services without adding web servers.
    application-layer/service-chain-adds Each service on the way takes time.
    application-layer/circuit-breaker-stops A circuit breaker stops calls to a broken service.
    application-layer/retries-keep-overloaded Clients that keep retrying hold an overloaded service down.
    application-layer/retries-keep-overloaded Retries keep an overloaded service down.
    application-layer/more-deploy-monitor There is more to deploy, to watch and to understand.
    availability/three-replicas-dead With three copies, a dead server hardly costs anything.
    availability/strict-quorum-refuses A strict quorum refuses requests that healthy servers could take.
    availability/hinted-handoff-delivers Hinted handoff: others keep the writes that a dead server missed.
    availability/active-passive-standby Active-passive: the standby takes over the address (failover).
    availability/active-active-both Active-active: both servers work, and share the load.
    cache/cache-lowers-latency It makes answers faster.
    cache/cache-takes-load It takes load off the database.
    cache/cache-scales-without It can scale without the database.
    cache/pays-off-data It pays off if data is read often and rarely changes.
    cache/short-ttl-sends If copies expire too soon, the database does the work again.
    cache/long-ttl-serves If copies expire too late, people see old data.
    cache/every-write-invalidate Cache and database have to be kept in sync.
    cache/single-cache-server A single cache server is a single point of failure.
    cache/full-cache-must A full cache has to evict something. LRU usually beats FIFO.
    cache/after-flush-misses Read-through: the cache fetches what it lacks.
    cap/cp-during-partition CP: while the network is cut, some people get no answer.
    cap/ap-during-partition AP: while it is cut, everybody gets an answer, but many are old.
    cap/ap-during-partition AP: during a partition, requests succeed, but reads are stale.
    cap/without-partition-quorum While the network works, you get both.
    cap/without-partition-quorum Without a partition, a quorum is both fresh and available.
    cap/pacelc-consistency-costs Consistency costs time on all other days, too.
    cap/ca-not-choice "CA" is not an option: every network breaks at some point.
    cdn/cdn-serves-distant People far from your servers get fast pages from a CDN nearby.
    cdn/pull-cdn-first Pull CDN: the first reader waits, the others don't.
    cdn/short-ttl-refetches If copies expire too soon, unchanged files are fetched again.
    cdn/long-ttl-serves If copies expire too late, people see old files.
    cdn/push-cdn-new Push CDN: a new file is on all edges at once.
    cdn/push-cdn-new Push CDN: you also upload what nobody will read.
    cdn/edge-dies-whole If the CDN fails, send readers to your own servers.
    cdn/give-changed-file Give a changed file a new name, and no cache can be wrong.
    cdn/give-changed-file Give a changed file a new URL, and no cache can be stale.
    cdn/pay-traffic-rarely You pay for the traffic. Keep rarely used files off the CDN.
    consistency/consensus-no-read Strong consistency: nobody reads an old value. Banks need it.
    consistency/consensus-no-read Strong consistency costs a trip to other copies.
    consistency/consensus-no-read With consensus, no read is stale.
    consistency/eventual-consistency Eventual consistency: once writes stop, all copies become equal.
    consistency/read-asynchronous Weak consistency: a read may miss the last write.
    consistent-hashing/node-joins-few When a server is added, few keys move.
    consistent-hashing/k-keys-n With k keys and n servers, about k / n keys move.
    consistent-hashing/larger-node-get A stronger server can get more keys.
    consistent-hashing/nodes-join-under Servers can be added while people use the site.
    consistent-hashing/any-hash-spreads Any hash that spreads keys evenly will do, such as SHA-1.
    data-centers/replica-data-center If one data center burns down, the others go on.
    data-centers/replica-data-center With a replica in each data center, one may fail.
    data-centers/users-served-nearest Visitors are served by the nearest one.
    data-centers/one-down-dns When one is down, its visitors go to another one.
    data-centers/replicating-between-data Data has to be copied between them, and that takes time.
    data-centers/deploy-everywhere-alike Test your site from each place, and deploy it everywhere alike.
    denormalizing/denormalizing-reads Reading gets faster.
    denormalizing/denormalizing-writes Writing gets slower.
    denormalizing/denormalized-data-stale The copies may be out of date.
    denormalizing/avoids-joins-across It avoids joins between shards.
    denormalizing/materialized-view-stores Materialized views: the database keeps such copies for you.
    design/think-aloud-ask Think aloud, ask for hints, and never give up.
    design/estimate-first-million Estimate first: a million visits a day is about 12 a second.
    design/plan-peak-not Plan for the busiest minute, not for the average day.
    dns/caching-avoids-most Each lookup takes time. Caching the answer avoids most of them.
    dns/long-ttl-keeps If an address is cached for long, it stays wrong for long.
    dns/geolocation-clients-get Geolocation: visitors get the address nearest to them.
    dns/latency-based-clients Latency-based: visitors get the address that answers fastest.
    dns/weighted-choose-servers Weighted: you choose what share of visitors each server gets.
    federation/several-databases-write Several databases can write at the same time.
    federation/more-smaller-database A smaller database fits into memory.
    federation/joins-harder-page Joins are harder: a page has to ask several databases.
    federation/code-know-which Your program has to know which database has what.
    availability/sooner-clients-detect Heartbeats: a server that is silent for too long counts as dead.
    availability/short-timeout-suspects Timeouts that are too short declare healthy servers dead.
    latency/latency-time-per Latency: how long one answer takes. Throughput: how many a second.
    latency/higher-utilization The busier a server is, the longer everybody waits.
    latency/more-workers-add More workers serve more people, but nobody gets an answer sooner.
    load-balancer/round-robin-spreads It spreads the requests evenly.
    load-balancer/stops-sending-requests It stops sending people to a dead server.
    load-balancer/load-grows-add When more people come, add servers behind it.
    load-balancer/least-connections-routes Send requests to the shortest queue, not to the next server.
    load-balancer/public-address-servers It has the public address. The servers only have private ones.
    message-queue/producers-keep-working People can still place orders while all workers are dead.
    message-queue/producers-keep-working The work isn't lost. It waits in the queue.
    message-queue/backlog-grows-add If the queue grows, add workers.
    message-queue/queue-mostly-empty If the queue is mostly empty, fewer workers will do.
    message-queue/late-acknowledgment-gets If a worker reports back too late, its job is done twice.
    message-queue/memory-queue-loses A queue that is only in memory loses its jobs when it dies.
    monitoring/median-hides-slow An average hides the few who wait for long.
    monitoring/node-report-healthy A server can say that it is healthy, and answer nobody.
    monitoring/watch-servers-cpu Watch each server: its processor, memory and disk.
    monitoring/rolling-restart-hurts Automation: a scripted restart, one by one, hardly hurts.
    networking/polling-most-requests Polling: most requests bring nothing new.
    networking/websocket-updates-arrive WebSocket: news arrives at once.
    networking/long-polling-server Long polling: the server answers when there is news.
    networking/long-polling-still Long polling still needs a new request for each answer.
    networking/keep-alive-one Keep-alive: one connection for many requests.
    networking/udp-what-lost UDP: what gets lost stays lost.
    nosql/key-value-store Key-value store: finds a value by its key, however many there are.
    nosql/key-value-store-cant Key-value store: can't search inside values.
    nosql/key-value-store-cant Key-value store: it can't search inside values.
    nosql/document-store-one Document store: one read brings a whole page.
    nosql/graph-store-two Graph store: finds friends of friends by following links.
    nosql/graph-store-two Graph store: for two hops, indexed tables are just as fast.
    consistency/r-1-w R = 1, W = N: reading is fast.
    consistency/r-1-w W = 1, R = N: writing is fast.
    consistency/r-w-n R + W > N: a read sees the last write.
    consistency/larger-quorum-fewer The more copies must answer, the fewer failures you survive.
    consistency/coordinator-asks The coordinator asks the copies, and counts their answers.
    replication/more-replicas-serve More replicas answer more readers.
    replication/more-reads-go More replicas, more lag: more answers are old.
    replication/node-lost-data If a server is lost, its data is still on the others.
    replication/primary-dies-writes When the primary dies, writes that it hadn't passed on are lost.
    replication/replica-dies-other When a replica dies, the other servers take over its reads.
    replication/primary-dies-replica When the primary dies, a replica takes its place.
    replication/several-primaries-writes With several primaries, writing goes on when one dies.
    replication/two-primaries-write Two primaries can change the same row, and one change is lost.
    replication/consensus-loses-no Primaries that agree first lose nothing, and are slower.
    reverse-proxy/caches-responses-which It caches answers, which helps even a single web server.
    reverse-proxy/compresses-responses It compresses answers.
    reverse-proxy/tls-1-3 TLS ends here, so there is one place for certificates and upgrades.
    reverse-proxy/tls-1-3 TLS 1.3 saves a round trip on every new connection.
    reverse-proxy/rate-limiting-protects It limits how much one client may ask for.
    reverse-proxy/load-balancer-needs A balancer needs several servers. A proxy helps even one.
    scaling/low-load-one With few visitors, one strong server answers soonest.
    scaling/past-some-point One server has a limit. Past it, more processors make it slower.
    scaling/past-some-point Past some point, more CPUs make one server slower.
    scaling/more-servers-serve More servers serve more people.
    scaling/more-database-nodes More database servers read and write faster.
    scaling/many-ordinary-servers Many ordinary servers usually cost less than one huge one.
    sharding/shards-let-several Shards let several servers share one large table.
    sharding/shard-key-decides The sharding key decides how evenly the load spreads.
    sharding/one-hot-key One celebrity can overload a shard.
    sharding/hot-key-split A hot key can get more copies of its own.
    sql-tuning/index-makes-writes Each index makes writing slower.
    sql-tuning/b-tree-index A B-tree index finds ranges. A hash index only finds equal values.
    sql/atomic-transfer-happens Atomic: a transfer happens completely, or not at all.
    sql/consistent-write-breaks Consistent: a change that breaks a rule of the table is refused.
    sql/isolated-postgresqls Isolated: transactions don't get in each other's way.
    sql/durable-acknowledged Durable: what was confirmed survives a power failure.
    sql/tables-answer-queries Tables can answer questions that nobody thought of at first.
    sql/scale-tuning-replicas To scale: replicas, federation, shards, denormalizing, tuning.
    web-tier/stateless-web-server Stateful: removing a server logs its visitors out.
    web-tier/shared-session-store A shared session store is one more trip for each request.
    web-tier/sticky-sessions-keep Stateful: each visitor has to go to the same server every time.
    """
}
