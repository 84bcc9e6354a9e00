import Containers

/// Measures what the caches give in the long run. It plays the workload's reads, writes and
/// invalidations through empty cache servers, without the rest of the cluster, and counts over
/// whole TTLs after the first.
///
/// It assumes that every request succeeds, and that a miss keeps taking as long as it has so far.
public struct CacheForecast {
  public struct Figures: Equatable, Sendable {
    public let hitRatio: Double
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
  /// The requests of one `advance`, which take about a millisecond.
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
  /// The ticks between which requests are counted.
  private let counted: Range<Int64>
  private var servers: [CacheServer]
  private var locations: [Location] = []
  private var stream: RandomStream
  private var now: Int64 = 0
  private var counts = (reads: 0, hits: 0, databaseReads: 0, evictions: 0)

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
    let total = world.clients.reduce(0) { $0 + $1.weight }
    var share = 0.0
    for (index, clients) in world.clients.enumerated() where clients.weight > 0 {
      share += clients.weight / total
      let seconds = Self.fetchSeconds(cluster.metrics.clientMetrics(of: index), cache.mode)
      locations.append(
        Location(
          cumulativeShare: share, ring: clients.cacheRing, firstServer: clients.activeCaches[0],
          fetchTime: Int64(seconds * ticksPerSecond)))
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

  /// Nil until the forecast is complete.
  public var figures: Figures? {
    guard now >= counted.upperBound else { return nil }
    let seconds = Double(counted.count) / Self.ticksPerRequest / workload.totalRate
    return Figures(
      hitRatio: Double(counts.hits) / Double(max(1, counts.reads)),
      databaseReadsPerSecond: Double(counts.databaseReads) / seconds,
      evictionsPerSecond: Double(counts.evictions) / seconds,
      objects: servers.reduce(0) { $0 + $1.store.count })
  }

  /// Plays all remaining requests, which can take seconds.
  public func finished() -> Figures {
    var forecast = self
    while true {
      if let figures = forecast.figures { return figures }
      forecast.advance()
    }
  }

  /// Works for about a millisecond.
  public mutating func advance() {
    // Random gaps are slow to draw, and matter only if a TTL spans few requests.
    let hasRandomGaps = Double(ttl) < 1000 * Self.ticksPerRequest
    for _ in 0..<Self.slice where now < counted.upperBound {
      let wasCounting = now >= counted.lowerBound
      playRequest()
      now += Int64(Self.ticksPerRequest * (hasRandomGaps ? stream.exponential() : 1))
      if !wasCounting { counts = (0, 0, 0, 0) }
    }
  }

  private mutating func playRequest() {
    for location in locations.indices {
      while let fetch = locations[location].fetches.first, fetch.due <= now {
        locations[location].fetches.removeFirst()
        if cache.coalesce { servers[fetch.server].lead(fetch.key, by: nil) }
        fill(fetch.key, at: fetch.server)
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
        fill(key, at: server(for: key, in: own))
      } else if cache.invalidate == .all || cache.invalidate == .own && location == own {
        servers[server(for: key, in: location)].store.invalidate(key)
      }
    }
  }

  private mutating func read(_ key: UInt32, in location: Int) {
    let server = server(for: key, in: location)
    counts.reads += 1
    if servers[server].store.get(key, now: now, ttl: ttl, policy: cache.policy) != nil {
      counts.hits += 1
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

  private mutating func fill(_ key: UInt32, at server: Int) {
    // Objects that were cached together expire together, in waves that take many TTLs to fade. A
    // random age for each key's first object starts the caches where those waves lead.
    let isFirst = now < ttl && servers[server].store.missReason(key) == .neverCached
    let maxAge = isFirst ? 1 : cache.ttlJitter
    let age = maxAge > 0 ? Int64(Double(ttl) * maxAge * stream.unit()) : 0
    let evictions = servers[server].store.evictions
    servers[server].store.fill(key, .initial, now: now - age, capacity: capacities[server])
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

extension Simulation {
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
      && 2 * workload.totalRate * cache.ttl.seconds <= Double(CacheForecast.maxRequests)
  }
}
