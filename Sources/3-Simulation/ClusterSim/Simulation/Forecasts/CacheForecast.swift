import Containers

/// Measures what the caches give in the long run. It plays the workload's reads, writes and
/// invalidations through empty cache servers, without the rest of the cluster, and counts over
/// whole TTLs after the first.
///
/// It assumes that every request succeeds, and that a miss keeps taking as long as it has so far.
public struct CacheForecast: Sendable {
  public struct Figures: Equatable, Sendable {
    public let hitRatio: Double
    /// The share of reads that are stale because a write left the cache alone. Replicas and races
    /// with invalidations can only add to it. Nil if every write reaches every cache.
    public let leastStaleShare: Double?
    public let databaseReadsPerSecond: Double
    public let evictionsPerSecond: Double
    /// The objects in all servers at the end.
    public let objects: Int
  }

  /// The most requests that a forecast plays. Two TTLs must fit into them.
  public static let maxRequests = 20_000_000
  /// Counting this many reads keeps the sampling error well below one point.
  private static let minReads = 200_000.0
  /// A forecast counts up to `preferredTTLs`, as far as they fit into this many requests.
  private static let preferredRequests = 1_000_000.0
  private static let preferredTTLs = 12.0
  /// The requests between two reports of progress, which take about a millisecond.
  private static let slice = 5000
  /// The mean time between requests. A clock in these ticks can't overflow at any request rate.
  private static let ticksPerRequest = 65536.0

  private struct Fetch {
    let due: Int64
    let key: UInt32
    let server: Int
  }

  private struct Location {
    /// The share of the requests that come from this location or an earlier one.
    let cumulativeShare: Double
    let ring: HashRing?
    let firstServer: NodeID
    /// The ticks between a miss and its fill, during which further reads of the key miss too.
    let fetchTime: Int64
    /// The location's reads, and the writes that leave its caches alone, as shares of all requests.
    let readShare: Double
    let missedWriteShare: Double
    var fetches = Fifo<Fetch>()
  }

  private let cache: Settings.Cache
  private let workload: Settings.Workload
  private let sampler: KeySampler
  private let tokens: ContiguousArray<UInt64>
  /// For each host, its index in `servers`.
  private let serverIndices: [Int]
  private let capacities: [Int]
  private let ttl: Int64
  /// The ticks that a slow write takes. No read is stale because of a write that hasn't completed.
  private let writeTime: Int64
  /// The ticks between which requests are counted.
  private let counted: Range<Int64>
  private var servers: [CacheServer]
  private var locations: [Location] = []
  private var stream: RandomStream
  private var now: Int64 = 0
  private var counts = (reads: 0, hits: 0, stale: 0.0, databaseReads: 0, evictions: 0)

  /// Returns nil unless `cluster.canForecastCache`.
  public init?(_ cluster: Simulation) {
    guard cluster.canForecastCache else { return nil }
    let world = cluster.world
    (cache, workload) = (world.settings.cache, world.settings.workload)
    (sampler, tokens) = (cluster.clients.sampler, world.keys.tokens)
    serverIndices = world.hosts.map(\.cacheIndex)
    servers = cluster.caches.servers.map { CacheServer(host: $0.host) }
    capacities = servers.map { world.capacity(ofCache: $0.host) }
    stream = RandomStream(seed: world.configuration.seed, for: .forecast)
    let ticksPerSecond = workload.totalRate * Self.ticksPerRequest
    ttl = max(1, Int64(cache.ttl.seconds * ticksPerSecond))
    let perTTL = Double(ttl) / Self.ticksPerRequest
    let ttls = max(
      (Self.minReads / max(0.05, workload.readShare) / perTTL).rounded(.up),
      min(Self.preferredTTLs, Self.preferredRequests / perTTL))
    counted = ttl..<ttl * (1 + Int64(ttls))
    let slowWrite = cluster.metrics.total.writeLatency.milliseconds(0.99)
    writeTime = Int64(
      (slowWrite ?? world.settings.client.timeout.milliseconds) / 1000 * ticksPerSecond)
    let total = world.clients.reduce(0) { $0 + $1.weight }
    var share = 0.0
    for (index, clients) in world.clients.enumerated() where clients.weight > 0 {
      let own = clients.weight / total
      share += own
      let seconds = Self.fetchSeconds(cluster.metrics.clientMetrics(of: index), cache.mode)
      locations.append(
        Location(
          cumulativeShare: share, ring: clients.cacheRing, firstServer: clients.activeCaches[0],
          fetchTime: Int64(seconds * ticksPerSecond),
          readShare: own * (workload.readModifyWrite ? 1 : workload.readShare),
          missedWriteShare: world.settings.missedWriteShare(inLocationWith: own)))
    }
  }

  /// The median time of a miss, less the round trip to the cache if the cache fills itself. The
  /// hits are taken to be the fastest reads.
  private static func fetchSeconds(_ reads: ClientMetrics, _ mode: Settings.CacheMode) -> Double {
    guard let ratio = reads.hitRatio, let miss = reads.readLatency.milliseconds((1 + ratio) / 2)
    else { return 0 }
    let hit = ratio > 0 && mode != .cacheAside ? reads.readLatency.milliseconds(ratio / 2) : nil
    return (miss - (hit ?? 0)) / 1000
  }

  /// Plays the requests.
  ///
  /// - Parameter progress: Gets the share that has been played, and ends the forecast by throwing.
  public func figures(progress: (Double) throws -> Void = { _ in }) rethrows -> Figures {
    var forecast = self
    while forecast.now < forecast.counted.upperBound {
      forecast.playSlice()
      try progress(min(1, Double(forecast.now) / Double(forecast.counted.upperBound)))
    }
    return forecast.totals
  }

  private var totals: Figures {
    let seconds = Double(counted.count) / Self.ticksPerRequest / workload.totalRate
    return Figures(
      hitRatio: Double(counts.hits) / Double(max(1, counts.reads)),
      leastStaleShare: locations.contains { $0.missedWriteShare > 0 }
        ? counts.stale / Double(max(1, counts.reads)) : nil,
      databaseReadsPerSecond: Double(counts.databaseReads) / seconds,
      evictionsPerSecond: Double(counts.evictions) / seconds,
      objects: servers.reduce(0) { $0 + $1.store.count })
  }

  private mutating func playSlice() {
    // Random gaps are slow to draw, and matter only if a TTL spans few requests.
    let hasRandomGaps = Double(ttl) < 1000 * Self.ticksPerRequest
    for _ in 0..<Self.slice where now < counted.upperBound {
      let wasCounting = now >= counted.lowerBound
      playRequest()
      now += Int64(Self.ticksPerRequest * (hasRandomGaps ? stream.exponential() : 1))
      if !wasCounting { counts = (0, 0, 0, 0, 0) }
    }
  }

  private mutating func playRequest() {
    for location in locations.indices {
      while let fetch = locations[location].fetches.first, fetch.due <= now {
        locations[location].fetches.removeFirst()
        if cache.coalesce { servers[fetch.server].lead(fetch.key, by: nil) }
        fill(fetch.key, at: fetch.server, in: location)
      }
    }
    let (key, draw) = (UInt32(sampler.draw(&stream)), stream.unit())
    var own = 0
    while own < locations.count - 1, draw >= locations[own].cumulativeShare { own += 1 }
    let isRead = stream.unit() < workload.readShare
    if isRead || workload.readModifyWrite { read(key, in: own) }
    guard !isRead else { return }
    for location in locations.indices {
      if location == own, cache.mode.acceptsWrites {
        fill(key, at: server(for: key, in: own), in: own)
      } else if cache.invalidate == .all || cache.invalidate == .own && location == own {
        servers[server(for: key, in: location)].store.invalidate(key)
      }
    }
  }

  private mutating func read(_ key: UInt32, in location: Int) {
    let server = server(for: key, in: location)
    counts.reads += 1
    if let entry = servers[server].store.get(key, now: now, ttl: ttl, policy: cache.policy) {
      counts.hits += 1
      let (missed, age) = (locations[location].missedWriteShare, now - entry.version.time)
      guard missed > 0, age > writeTime, now >= counted.lowerBound else { return }
      // A few writes decide a whole TTL, so their chance is counted, which has no sampling error.
      counts.stale += 1 - PortableMath.exp(-missed * requests(of: key, in: age - writeTime))
      return
    }
    if cache.coalesce, cache.mode != .cacheAside {
      guard servers[server].leader(of: key) == nil else { return }
      servers[server].lead(key, by: 0)
    }
    counts.databaseReads += 1
    locations[location].fetches.append(
      Fetch(due: now + locations[location].fetchTime, key: key, server: server))
  }

  /// How many requests for the key all clients send in so many ticks, on average.
  private func requests(of key: UInt32, in ticks: Int64) -> Double {
    sampler.probability(of: Int(key)) * Double(ticks) / Self.ticksPerRequest
  }

  private mutating func fill(_ key: UInt32, at server: Int, in location: Int) {
    var since = now
    if cache.ttlJitter > 0 { since -= Int64(Double(ttl) * cache.ttlJitter * stream.unit()) }
    // Objects that were cached together expire together, in waves that take many TTLs to fade. Where
    // those waves lead, a key with x reads per TTL is cached x/(1+x) of the time, at any age. So a
    // key's first object may be one from before the start, unless that one has expired by now.
    if now < ttl, servers[server].store.missReason(key) == .neverCached {
      let reads = locations[location].readShare * requests(of: key, in: ttl)
      let earlier = -Int64(Double(ttl) * stream.unit())
      if stream.unit() < reads / (1 + reads), now - earlier < ttl { since = earlier }
    }
    let entry = Versioned(version: Version(time: now, node: 0), value: 0)
    let evictions = servers[server].store.evictions
    servers[server].store.fill(key, entry, now: since, capacity: capacities[server])
    counts.evictions += servers[server].store.evictions - evictions
  }

  private func server(for key: UInt32, in location: Int) -> Int {
    let owner = locations[location].ring.map {
      $0.replica(at: $0.index(of: tokens[Int(key)]), rank: 0)
    }
    return serverIndices[(owner ?? locations[location].firstServer).index]
  }
}

extension Settings.Workload {
  /// The requests per second of all clients, without a burst.
  public var totalRate: Double { rate + greedyRate }
}

extension Settings {
  /// The share of all requests that are writes which neither update nor invalidate the caches of a
  /// location with this share of the clients.
  fileprivate func missedWriteShare(inLocationWith clients: Double) -> Double {
    let reachesOwn = cache.invalidate == .own || cache.mode.acceptsWrites
    return cache.invalidate == .all ? 0 : (1 - workload.readShare) * (reachesOwn ? 1 - clients : 1)
  }
}

extension Simulation {
  /// The least difference from the long run that is worth a word.
  public static let notableWarmUp = 0.02

  /// Whether, with these settings, some writes would leave a stale value in one of the caches.
  public func leavesCachesStale(under settings: Settings) -> Bool {
    let weights = world.clients.map(\.weight).filter { $0 > 0 }
    let total = weights.reduce(0, +)
    return settings.cache.enabled
      && weights.contains { settings.missedWriteShare(inLocationWith: $0 / total) > 0 }
  }

  /// Whether the empty start can have moved the whole run's hit ratio or stale share by
  /// `notableWarmUp`.
  public var isWarmUpNotable: Bool {
    let (cache, total) = (settings.cache, metrics.total)
    let lookups = Double(total.cacheHits + total.cacheMisses)
    guard cache.enabled, lookups > 0 else { return false }
    // The start costs one miss for each object that a warm cache would have held. A policy that
    // counts requests goes on learning long after it is full.
    let ttls = now.seconds / cache.ttl.seconds
    let objects = min(
      Double(caches.servers.reduce(0) { $0 + $1.store.count }),
      Double(total.cacheMisses + total.writes) / max(1, ttls))
    let isYoung = ttls < 10
    let learns = isYoung && ![.lru, .fifo, .clock].contains(cache.policy)
    return objects * (learns ? 10 : 1) >= Self.notableWarmUp * lookups
      || isYoung && leavesCachesStale(under: settings)
  }

  /// The tiers that have a cache of their own, by name, with its TTL.
  public var tierCacheTTLs: [(tier: String, ttl: SimDuration)] {
    let tiers = settings.tiers
    let all: [(tier: String, ttl: SimDuration)] = [
      (CDN.name, tiers.cdn.edges > 0 ? tiers.cdn.ttl : .zero),
      (ReverseProxy.name, tiers.proxy.servers > 0 ? tiers.proxy.cache : .zero),
    ]
    return all.filter { $0.ttl > .zero && settings.path.isEnabled }
  }

  /// How many times the workload's trace has been played. Nil without a trace.
  public var tracePasses: Double? {
    configuration.trace.map { Double(clients.tracePosition) / Double($0.requests.count) }
  }

  /// Whether the hit ratio is still held down by an empty start: a server has room, nothing has
  /// expired yet, and at least 1% of the recent reads missed a key that it could have held.
  public var isCacheFilling: Bool {
    let changed = pastActions.last?.at ?? .zero
    guard settings.cache.enabled, now - changed < settings.cache.ttl else { return false }
    let hasRoom = caches.servers.contains { server in
      let (store, capacity) = (server.store, world.capacity(ofCache: server.host))
      // Invalidations keep a few slots of a full cache free.
      let slack = store.evictions == 0 ? 0 : 10 + capacity / 10
      return store.misses > 0 && store.count + slack < capacity
        && world.hosts[server.host.index].state == .up
    }
    // The recent reads are those of the last second, or about the last 500.
    let seconds = max(1, 500 / max(1, settings.workload.totalRate))
    let last = Int(now.nanoseconds / OutcomeRecord.slice.nanoseconds)
    let recent = metrics.caches.counts(
      in: last - Int(seconds / OutcomeRecord.slice.seconds)..<last + 1)
    let avoidable = recent.misses(.neverCached) + recent.misses(.flushed) + recent.misses(.evicted)
    return hasRoom && recent.misses(.expired) == 0
      && avoidable * 100 >= max(1, recent.hits + recent.misses)
  }

  /// Whether a `CacheForecast` describes this cluster, and stays within its limit.
  public var canForecastCache: Bool {
    let (cache, workload) = (settings.cache, settings.workload)
    let isSteady =
      configuration.actions.isEmpty && rampTarget == nil && !isChanging
      && activeFaultTimelines.allSatisfy { if case .coldCache = $0.action { true } else { false } }
      && metrics.outcomes.recent(.seconds(5)).share(\.unserved) < 0.01
    // Each of these changes which reads reach which server, or what answers them.
    let isPlain =
      configuration.trace == nil && workload.queryShare == 0 && clients.splits.isEmpty
      && !world.boundsCacheLoads && state.tiers.allSatisfy { $0 == nil }
      && (cache.mode != .writeBack || cache.flushInterval <= cache.ttl)
    let hasReads = workload.totalRate > 0 && (workload.readShare > 0 || workload.readModifyWrite)
    return cache.enabled && isSteady && isPlain && hasReads
      && world.clients.allSatisfy { !$0.activeCaches.isEmpty }
      && !isTTLTooLongToForecast
  }

  public var isTTLTooLongToForecast: Bool {
    2 * settings.workload.totalRate * settings.cache.ttl.seconds > Double(CacheForecast.maxRequests)
  }
}
