import ClusterSim
import Formatting
import Studies

/// The dials of the cache panel.
public struct CacheDials: Sendable {
  private let simulation: Simulation
  private let now: Settings.Cache
  /// The settings with which the cluster began.
  private let configured: Settings.Cache

  /// The longest that a fork waits for objects to expire.
  static let maxWait = SimDuration.seconds(60)
  /// After this many reads for each object that fits, a cache is full, or hardly misses any more.
  private static let readsToFill = 30.0

  public static func all(_ simulation: Simulation) -> [Dial] {
    let dials = CacheDials(
      simulation: simulation, now: simulation.settings.cache,
      configured: simulation.configuration.settings.cache)
    guard simulation.settings.cache.enabled else {
      return simulation.isStartingCache ? [] : [dials.firstCache]
    }
    // The first dial opens first, so it must be able to move both ways from where the cluster began.
    let (ttl, size) = (dials.ttl, dials.size)
    let isInner = ttl.values.dropFirst().dropLast().contains {
      $0.holds(in: simulation.configuration.settings)
    }
    return (isInner ? [ttl, size] : [size, ttl]) + [
      dials.invalidation, dials.mode, dials.policy, dials.coalescing,
    ]
  }

  private var hasWrites: Bool { simulation.settings.workload.readShare < 1 }

  private var ttl: Dial {
    let steps = [0.3, 1, 3, 10, 60].map(SimDuration.seconds)
    // While every invalidation arrives, a long TTL seems free. Its price shows when some don't.
    let age = Dial.Row("a lost invalidation lasts", .duration) { run in
      run.end.metrics.probe?.cacheStaleness.max.map { .duration(seconds: Double($0) / 1e9) }
        ?? Figure("none seen", value: 0)
    }
    let gap = SimDuration.seconds(2)
    let lostInvalidations = Experiment(
      for: { gap + min($0.cache.ttl, Self.maxWait) }, draws: .times(3, eachOver: gap),
      faults: { cluster, _ in
        [(SimDuration.zero, .none), (gap, cluster.settings.cache.invalidate)].map {
          ($0, .set(path: "cache.invalidate", value: $1.rawValue))
        }
      }, rows: [age])
    let trade = Trade(
      subject: "A longer TTL", gains: [.init(Self.databaseReads, "spares the database")],
      costs: [.init(age, "keeps a stale value for longer")])
    let values = Dial.ladder(steps, including: [configured.ttl, now.ttl], size: \.seconds).map {
      Dial.Value($0 == .seconds(60) ? "60s" : "\($0)", setting: [("cache.ttl", "\($0)")])
    }
    // With writes, a TTL's cost is stale reads, which only the whole cluster can show.
    return hasWrites
      ? dial("TTL", trade, values, rows: [.p99], then: lostInvalidations)
      : longRunDial("TTL", trade, values, rows: []) ?? dial("TTL", trade, values, rows: [.p99])
  }

  private var size: Dial {
    let keys = min(1_000_000, simulation.settings.workload.keys / now.servers)
    let steps = [1, 3, 10, 30, 100].map { max(1, keys * $0 / 100) }
    let objects = Dial.Row("objects in memory", .count) { run in
      .count(
        run.longRun?.objects
          ?? run.end.cacheServers.indices.reduce(0) { $0 + run.end.cache($1).objects })
    }
    let trade = Trade(
      subject: "Room for more keys per server",
      gains: [.init(Self.databaseReads, "spares the database")],
      costs: [.init(objects, "takes more memory")])
    let sizes = Dial.ladder(
      steps, including: [configured.capacity, now.capacity], size: Double.init)
    let values = sizes.map {
      Dial.Value(NumberFormat.count($0), setting: [("cache.capacity", "\($0)")])
    }
    return longRunDial("Size", trade, values, rows: [objects])
      ?? dial("Size", trade, values, rows: [objects, .p99])
  }

  private var invalidation: Dial {
    let hasOwn =
      simulation.locationNames.count > 1 || [configured, now].contains { $0.invalidate == .own }
    let values = Settings.Invalidate.allCases.filter { $0 != .own || hasOwn }.map { value in
      let (label, about) =
        switch value {
        case .none:
          ("never", "a write leaves the caches alone, and only the TTL ends a stale value")
        case .own: ("own data center", "a write invalidates the key only where it was made")
        case .all:
          (hasOwn ? "all data centers" : "on every write", "a write invalidates the key everywhere")
        }
      return Dial.Value(label, setting: [("cache.invalidate", value.rawValue)], about: about)
    }
    let trade = Trade(
      subject: "Invalidating a written key", gains: [.init(.staleReads, "makes stale reads rarer")],
      costs: [Self.hitRatio, Self.databaseReads].map { .init($0, "causes misses") })
    return dial("Invalidation", trade, values, rows: [Self.staleness, .p99])
      .pointless(
        if: [.writeThrough, .writeBack].contains(now.mode) && simulation.cacheServers.count == 1,
        "Every write passes through the only cache, so nothing is invalidated."
      )
      .pointless(if: !hasWrites, "This workload has no writes, so nothing is invalidated.")
  }

  private var mode: Dial {
    let isLeaderless = simulation.settings.storage.engine == .leaderless
    let values = Settings.CacheMode.allCases.filter { $0 != .writeBack || isLeaderless }.map {
      Dial.Value($0.rawValue, setting: [("cache.mode", $0.rawValue)], about: $0.summary)
    }
    let writes = Dial.Row("mean write", .duration) { .meanLatency($0.clients.writeLatency) }
    let loss = Dial.Row("\(simulation.aCrash) loses", .incidents(noun: "writes")) { run in
      .lost(
        run.end.writesLostWithCaches - run.start.writesLostWithCaches,
        run.start.promises.clients.durability,
        despite: Hazard.allCases.filter { $0 != .writeBackCache })
    }
    let crash = Experiment(
      for: { _ in .seconds(1) },
      draws: .init(count: { $0.cache.mode == .writeBack ? 8 : 1 }, period: \.cache.flushInterval),
      faults: { cluster, draw in
        let running = cluster.cacheServers.map(cluster.host).filter { $0.state == .up }
        return running.drawn(draw).map { [(.zero, .kill(host: $0.name))] } ?? []
      }, rows: [loss])
    let trade = Trade(
      subject: values[values.count - 1].label.capitalizedFirst,
      gains: [.init(writes, "writes faster"), .init(Self.databaseReads, "saves misses")],
      costs: [
        .init(loss, "loses writes in a crash"), .init(.staleReads, "serves more stale reads"),
        .init(writes, "writes more slowly"),
      ], compared: (values[0].label, values[values.count - 1].label))
    return dial("Mode", trade, values, rows: [writes], then: crash)
      .pointless(if: !hasWrites, "The modes differ in their writes, and this workload has none.")
  }

  private var policy: Dial {
    let policies = Dial.ladder(
      [Settings.Policy.lru, .fifo, .lfu, .sieve, .s3fifo],
      including: [configured.policy, now.policy]
    ) { Double(Settings.Policy.allCases.firstIndex(of: $0)! + 1) }
    let evictions = Dial.Row("evictions/s", .count, better: nil) { run in
      func sum(_ cluster: Simulation) -> Int {
        cluster.cacheServers.indices.reduce(0) { $0 + cluster.cache($1).evictions }
      }
      if let rate = run.longRun?.evictionsPerSecond { return .count(Int(rate.rounded())) }
      return .rate(sum(run.end) - sum(run.start), seconds: run.seconds)
    }
    let trade = Trade(
      subject: "Keeping popular keys",
      gains: [.init(Self.hitRatio, "raises the hit ratio")],
      costs: [.init(.staleReads, "keeps stale ones too")], compared: ("FIFO", "LFU"))
    let values = policies.map {
      var value = Dial.Value($0.rawValue.uppercased(), setting: [("cache.policy", $0.rawValue)])
      if $0 == .lfu { value.about = "This LFU's counts don't decay, unlike Redis's." }
      return value
    }
    let keys = simulation.settings.workload.keys
    var measured = dial("Policy", trade, values, rows: [evictions, .p99])
    measured.scope = "LFU's counts don't decay, unlike Redis's"
    return (longRunDial("Policy", trade, values, rows: [evictions]) ?? measured).pointless(
      if: simulation.cacheServers.indices.allSatisfy { simulation.cache($0).capacity >= keys },
      "Every key fits in this cache, so the policy has nothing to evict.")
  }

  private var coalescing: Dial {
    let peak = Dial.Row("peak reads/s", .tail) { run in
      let (record, slices) = (run.end.metrics.caches, run.start.currentSlice..<run.end.currentSlice)
      let most = slices.map { record.counts(in: $0..<$0 + 1).databaseReads }.max() ?? 0
      return .rate(most, seconds: OutcomeRecord.slice.seconds)
    }
    let trade = Trade(
      subject: "Coalescing concurrent misses",
      gains: [peak, Self.databaseReads].map { .init($0, "spares the database") },
      costs: [.init(.staleReads, "is more often stale")])
    return dial(
      "Coalescing", trade,
      [("off", false), ("on", true)].map { Dial.Value($0, setting: [("cache.coalesce", "\($1)")]) },
      rows: [peak, .p99]
    ).pointless(
      if: now.mode == .cacheAside, "With cache-aside, each client reads the database itself.")
  }

  /// The dial of a cluster without a cache.
  private var firstCache: Dial {
    let latency = Dial.Row("mean read", .duration) { .meanLatency($0.clients.readLatency) }
    let values = [
      Dial.Value(label: "no cache", actions: []),
      Dial.Value(
        label: "a cache", actions: [.add(.cache)], about: "one server in each data center"),
    ]
    let trade = Trade(
      subject: "A cache",
      gains: [.init(Self.databaseReads, "spares the database"), .init(latency, "answers sooner")],
      costs: [.init(.staleReads, "serves stale reads"), .init(latency, "adds a hop to a miss")])
    var dial = dial("Cache", trade, values, rows: [latency])
    dial.settleTime = { Self.settleTime($0) + Simulation.startUpTime }
    return dial
  }

  /// A dial with the usual figures, and with rows and an experiment of its own.
  private func dial(
    _ title: String, _ trade: Trade, _ values: [Dial.Value], rows: [Dial.Row],
    then experiment: Experiment? = nil
  ) -> Dial {
    let usual = [Self.hitRatio, .staleReads, Self.databaseReads]
    let steady = Experiment(for: Self.measuredTime, rows: usual + rows + [.failed])
    let staleness = longRunStaleness(among: values)
    let isUnsettled = fillsSlowly(values) || !staleness.isEmpty
    let later = isUnsettled ? [Self.longRunHitRatio] + staleness : []
    // A low table has room for the first rows only.
    return Dial(
      title: title, trade: trade, values: values, settleTime: Self.settleTime,
      experiments: [isUnsettled ? .longRun(later) : nil, steady, experiment].compactMap { $0 },
      mainRows: max(usual.count, later.count + 2),
      scope: now.ttl > Self.maxWait ? "after 60s" : nil, noEffect: idleness)
  }

  /// A dial whose figures are all for the long run. Nil if a fork can wait for every value's cache
  /// to fill, or if the cluster has no forecast.
  private func longRunDial(
    _ title: String, _ trade: Trade, _ values: [Dial.Value], rows: [Dial.Row]
  ) -> Dial? {
    guard fillsSlowly(values) else { return nil }
    let all = [Self.hitRatio, Self.databaseReads] + rows + longRunStaleness(among: values)
    return Dial(
      title: title, trade: trade, values: values, experiments: [.longRun(all)],
      scope: "in the long run")
  }

  /// Whether a fork can't wait for a TTL, but a forecast can.
  private var needsForecast: Bool {
    max(configured.ttl, now.ttl) > Self.maxWait && simulation.canForecastCache
  }

  /// Whether only a forecast can wait for the cache of some value to fill.
  private func fillsSlowly(_ values: [Dial.Value]) -> Bool {
    let workload = simulation.settings.workload
    let reads =
      workload.totalRate * workload.readShare * Self.maxWait.seconds
      / Double(simulation.locationNames.count)
    return needsForecast
      && values.contains { value in
        let cache = value.applied(to: simulation.settings).cache
        let objects = min(workload.keys, cache.capacity * cache.servers)
        return cache.ttl > Self.maxWait && reads < Self.readsToFill * Double(objects)
      }
  }

  /// A row for the stale reads of the long run, if some value lets them grow for a whole TTL.
  private func longRunStaleness(among values: [Dial.Value]) -> [Dial.Row] {
    let all = values.map { $0.applied(to: simulation.settings) }
    guard needsForecast, all.contains(where: simulation.leavesCachesStale) else { return [] }
    let row = Dial.Row("long-run stale", .share) { run in
      guard let least = run.longRun?.leastStaleText else { return .unknown }
      var figure = Figure.stale(run.longRun?.leastStaleShare)
      figure.text = least + "+"
      figure.remark = "Writes that don't invalidate make at least \(least) of reads stale."
      return figure
    }
    return [row]
  }

  private static var longRunHitRatio: Dial.Row {
    Dial.Row("long-run hits", .share, better: .higher) { .percent($0.longRun?.hitRatio) }
  }

  /// Why no setting of the cache matters, if none does.
  private var idleness: String? {
    let workload = simulation.settings.workload
    if workload.totalRate == 0 || workload.readShare == 0 {
      return "This workload has no reads for a cache to serve."
    }
    let isDown = simulation.cacheServers.allSatisfy { simulation.host($0).state != .up }
    return now.enabled && isDown ? "Every cache server is down." : nil
  }

  /// After one TTL, no object from before the change is left.
  static func settleTime(_ settings: Settings) -> SimDuration {
    min(settings.cache.ttl, maxWait) + .seconds(2)
  }

  /// A whole number of TTLs, because objects that were cached together expire together.
  private static func measuredTime(_ settings: Settings) -> SimDuration {
    let ttl = min(settings.cache.ttl, maxWait)
    return ttl * Int((Experiment.steadyTime(settings).seconds / ttl.seconds).rounded(.up))
  }

  /// A read that finds its cache down is a miss too.
  private static var hitRatio: Dial.Row {
    Dial.Row("hit ratio", .share, better: .higher) { run in
      if let ratio = run.longRun?.hitRatio { return .percent(ratio) }
      let clients = run.clients
      let reads =
        clients.cacheHits + clients.cacheMisses + run.end.metrics.caches.bypassed
        - run.start.metrics.caches.bypassed
      var figure = Figure.percent(reads == 0 ? nil : Double(clients.cacheHits) / Double(reads))
      if reads > 0, run.start.isCacheFilling || run.end.isCacheFilling {
        figure.text += " so far"
        figure.remark = "This cache is still filling, so its figures will change."
      }
      return figure
    }
  }

  private static var databaseReads: Dial.Row {
    Dial.Row("database reads/s", .count) { run in
      if let rate = run.longRun?.databaseReadsPerSecond { return .count(Int(rate.rounded())) }
      return .rate(
        run.end.metrics.caches.databaseReads - run.start.metrics.caches.databaseReads,
        seconds: run.seconds)
    }
  }

  /// How long the values that stale reads returned had been out of date, on average.
  private static var staleness: Dial.Row {
    Dial.Row("mean staleness", .duration, better: nil) {
      .duration(seconds: $0.clients.staleness.mean.map { $0 / 1e9 })
    }
  }
}

extension Simulation {
  /// Whether a cache server is booting. Every fork would soon have it too.
  public var isStartingCache: Bool {
    machines.contains { $0.tier == .cache && $0.phase == .starting }
  }
}

extension Simulation {
  /// The number of the time slice that the run is in.
  public var currentSlice: Int { Int(now.nanoseconds / OutcomeRecord.slice.nanoseconds) }
}
