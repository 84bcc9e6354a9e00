/// A multi-key query in flight. The query reads its keys in parallel, and finishes when the last
/// read finishes.
struct Query {
  let invoked: Int64
  /// The handles of the query's reads. Each read is an ordinary client operation.
  var parts: ContiguousArray<UInt64> = []
  var waiting = 0
  var failed = 0
  var isStalled = false
  /// For how long the stalest value that it has read had been out of date, in nanoseconds.
  var staleness: Int64?
  /// The number of network messages that the query has needed so far.
  var hops = 0
  /// The number of replica groups that the query reads from, or 0 with the leaderless engine.
  var groups = 0
}

/// Tracks the multi-key queries in flight. It also keeps separate metrics for multi-key queries,
/// for each key family (such as users or orders), and for the extra load set by
/// `workload.greedy_rate`.
struct Queries {
  var inFlight = PayloadSlab<Query>()
  var stream: RandomStream
  /// One key sampler for each key family (such as users or orders), or a single sampler if the
  /// workload has no families.
  var samplers: [KeySampler] = []
  /// The workload's keys, sorted by name. Empty unless queries read ranges.
  var sortedKeys: ContiguousArray<UInt32> = []
  var metrics = QueryMetrics()
  /// The finished queries of all locations, each as one read. Nil until the first has finished.
  var outcomes: OutcomeRecord?
  var families = [FamilyMetrics](repeating: FamilyMetrics(), count: KeyFamily.allCases.count)

  var greedy = FamilyMetrics()

  init(seed: UInt64) {
    stream = RandomStream(seed: seed, for: .queries)
  }

  /// Draws a random index into the keys of one family, such as users or orders. If the workload has
  /// no families, draws from all keys.
  mutating func drawIndex(ofFamily family: Int) -> Int { samplers[family].draw(&stream) }

  /// Draws the distinct keys of a query. If the workload divides its keys into users, orders and
  /// products, the query gets one user, one order and then products, as an order page would need.
  mutating func drawKeys(_ count: Int) -> ContiguousArray<UInt32> {
    var drawn: ContiguousArray<UInt32> = []
    let families = samplers.count
    for part in 0..<count {
      let family = min(part, families - 1)
      let own = samplers[family].count
      var index = samplers[family].draw(&stream)
      for _ in 0..<own {
        let key = UInt32(index * families + family)
        if !drawn.contains(key) {
          drawn.append(key)
          break
        }
        index = (index + 1) % own
      }
    }
    return drawn
  }
}

// Scatter-gather queries, which read several keys at once. The client sends one request to a
// coordinator, which runs the subqueries in parallel and relays each response as it arrives.
extension Clients {
  /// Builds the samplers that choose the keys of multi-key queries, from the current workload
  /// settings.
  mutating func prepareQueries(_ world: inout World) {
    let workload = world.settings.workload
    let families = KeyFamily.allCases.count
    queries.samplers =
      workload.families && world.configuration.trace == nil
      ? (0..<families).map {
        KeySampler(
          workload.configuredDistribution, count: (workload.keys - $0 + families - 1) / families)
      } : [sampler]
    if workload.queryRange, queries.sortedKeys.isEmpty {
      let names = world.keys.names
      queries.sortedKeys = ContiguousArray(
        (0..<UInt32(sampler.count)).sorted {
          names[Int($0)].utf8.lexicographicallyPrecedes(names[Int($1)].utf8)
        })
    }
  }

  /// Draws a key as a client would, and returns the range of `workload.fan_out` keys that begins
  /// there. Near the last key, the range begins earlier. A shard scans its part of the range in one
  /// request, so with shards, only the first key of each part is returned.
  private mutating func keysOfRange(_ world: inout World) -> ContiguousArray<UInt32> {
    let (sorted, names) = (queries.sortedKeys, world.keys.names)
    let name = names[sampler.draw(&queries.stream)].utf8
    let count = min(world.settings.workload.fanOut, sorted.count)
    let first = sorted.dropLast(count).partitioningIndex {
      !names[Int($0)].utf8.lexicographicallyPrecedes(name)
    }
    let range = sorted[first..<first + count]
    guard world.sharded != nil else { return ContiguousArray(range) }
    var asked = Set<GroupID>()
    return ContiguousArray(range.filter { asked.insert(world.shardGroup(of: $0)).inserted })
  }

  @inline(never)
  mutating func beginQuery(location: Int, _ groups: inout ReplicaGroups, _ world: inout World) {
    let keys =
      world.settings.workload.queryAllGroups && world.sharded != nil
      ? keysOfAllGroups(&world)
      : world.settings.workload.queryRange
        ? keysOfRange(&world) : queries.drawKeys(world.settings.workload.fanOut)
    var query = Query(invoked: world.now.nanoseconds)
    query.waiting = keys.count
    query.hops = 1
    if world.sharded != nil {
      var asked: UInt64 = 0
      for key in keys { asked |= 1 << UInt64(world.shardGroup(of: key).index) }
      query.groups = asked.nonzeroBitCount
    }
    let coordinator = world.clients[location].chooseCoordinator()
    let handle = queries.inFlight.insert(query)
    queries.metrics.begun += 1
    world.metrics.recordQuery { $0.began(location, at: query.invoked) }
    for key in keys {
      beginSubquery(of: handle, key: key, location: location, coordinator, &groups, &world)
    }
    // With a web tier, each of the query's reads is a separate request, so no query message is
    // sent.
    guard let coordinator, !world.settings.path.isEnabled else { return }
    world.operationDeadlines.arm(.operations, of: world.operations, &world.queue, at: world.now)
    world.send(
      Message(
        kind: .clientQuery, from: world.clients[location].host.rawValue, to: coordinator,
        tag: handle))
  }

  /// Picks one key from each nonempty replica group. For each group, it draws a random key as a
  /// client would, then scans forward to the first key that the group owns. The keys are drawn from
  /// each key family (such as users or orders) in turn.
  private mutating func keysOfAllGroups(_ world: inout World) -> ContiguousArray<UInt32> {
    let families = queries.samplers.count
    var found: ContiguousArray<UInt32> = []
    for group in GroupID.all(world.sharded!.directory.groups) {
      let family = group.index % families
      let first = queries.drawIndex(ofFamily: family)
      let own = queries.samplers[family].count
      let index = (first..<first + own).first {
        world.shardGroup(of: UInt32($0 % own * families + family)) == group
      }
      if let index { found.append(UInt32(index % own * families + family)) }
    }
    return found
  }

  /// Starts one read of a multi-key query. The read counts as a separate operation in the history
  /// and in all metrics.
  private mutating func beginSubquery(
    of query: UInt64, key: UInt32, location: Int, _ coordinator: UInt16?,
    _ groups: inout ReplicaGroups, _ world: inout World
  ) {
    let process = world.clients[location].acquireProcess(new: &nextProcess)
    var operation = Operation(
      kind: .read, location: UInt8(location), phase: world.metrics.currentPhase, process: process,
      key: key, invoked: world.now.nanoseconds, frontier: world.ledger.acknowledged.frontier(key),
      acknowledgedSet: world.vector.acknowledged(key), value: 0, server: coordinator ?? 0)
    operation.outranked = world.ledger.acknowledged.lastOutranked(key)
    operation.query = query
    world.metrics.began(
      operation, servable: groups.isAvailable(.read, key: key, location: location, &world))
    observeInvocation(&operation, &world)
    if world.settings.path.isEnabled {
      let handle = beginThroughPath(operation, &world)
      queries.inFlight[query].parts.append(handle)
      return
    }
    if world.settings.client.retries > 0 {
      operation.coordinator = coordinator ?? .max
      retries.earn(location, world.settings.client)
    }
    guard let coordinator else {
      if !scheduleRetry(operation, .noCoordinator, &world) {
        fail(operation, .noCoordinator, &world)
      }
      return
    }
    world.traces.sent(operation.trace, to: NodeID(coordinator), isCache: false)
    let handle = world.operations.insert(operation)
    queries.inFlight[query].parts.append(handle)
    world.operationDeadlines.insert(
      due: world.now.nanoseconds + world.settings.client.timeout.nanoseconds, handle: handle)
    if world.settings.client.retries > 0 { scheduleAttemptTimeout(handle, &world) }
  }

  /// Records that one read of a multi-key query has stalled. The query stalls with its first read.
  mutating func stallSubquery(_ read: Operation, _ world: inout World) {
    guard !queries.inFlight[read.query].isStalled else { return }
    queries.inFlight[read.query].isStalled = true
    world.metrics.recordQuery {
      $0.countStall(1, Int(read.location), isRead: true, invoked: read.invoked)
    }
  }

  /// Records that one read of a multi-key query has ended. The query ends with its last read.
  @inline(never)
  mutating func endSubquery(_ operation: Operation, ok: Bool, hops: Int, _ world: inout World) {
    let handle = operation.query
    queries.inFlight[handle].waiting -= 1
    queries.inFlight[handle].hops += hops
    if ok {
      queries.metrics.partLatency.record(world.now.nanoseconds - operation.invoked)
      queries.metrics.partsOk += 1
    } else {
      queries.inFlight[handle].failed += 1
    }
    queries.metrics.parts += 1
    guard queries.inFlight[handle].waiting == 0 else { return }
    let query = queries.inFlight.remove(handle)
    let now = world.now.nanoseconds
    let isLate = now - query.invoked > Outcomes.stallAfter.nanoseconds
    world.metrics.recordQuery { record in
      let (location, invoked) = (Int(operation.location), query.invoked)
      if query.isStalled { record.countStall(-1, location, isRead: true, invoked: invoked) }
      guard query.failed == 0 else {
        return record.failed(location, isRead: true, invoked: invoked, isLate: isLate, at: now)
      }
      record.succeeded(location, isRead: true, latency: now - invoked, isLate: isLate, at: now)
      guard let age = query.staleness else { return }
      record.markStale(
        location, invoked: invoked, isBeyondGrace: age > Outcomes.grace.nanoseconds, isLate: isLate)
    }
    if queries.outcomes == nil { queries.outcomes = OutcomeRecord(locations: 1) }
    if query.failed > 0 {
      queries.outcomes!.failed(0, isRead: true, invoked: query.invoked, isLate: isLate, at: now)
      queries.metrics.failed += 1
    } else {
      queries.outcomes!.succeeded(
        0, isRead: true, latency: now - query.invoked, isLate: isLate, at: now)
      queries.metrics.ok += 1
      queries.metrics.hops += query.hops
      queries.metrics.groups += query.groups
      queries.metrics.latency.record(world.now.nanoseconds - query.invoked)
    }
  }

  /// Counts a finished operation in the metrics of the key family (such as users or orders) that
  /// its key belongs to.
  @inline(never)
  mutating func countFamily(_ operation: Operation, ok: Bool, _ world: inout World) {
    guard Int(operation.key) < world.settings.workload.keys, world.configuration.trace == nil else {
      return
    }
    queries.families[Int(operation.key) % KeyFamily.allCases.count].count(
      ok: ok, phase: operation.phase)
  }
}
