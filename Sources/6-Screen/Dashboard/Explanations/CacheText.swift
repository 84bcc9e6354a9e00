import CellUI
import ClusterSim
import Formatting
import Plots
import Studies

/// Says what the caches are doing for the database, from the counts of recent reads.
struct CacheText {
  private let scene: Scene
  private let chart: CacheChart
  private let recent: CacheRecord.Counts

  /// The slices of one second count as one spike.
  private static let spikeSlices = Int(1 / OutcomeRecord.slice.seconds)

  init(_ scene: Scene, _ chart: CacheChart) {
    (self.scene, self.chart) = (scene, chart)
    recent = scene.simulation.metrics.caches.counts(in: scene.cacheWindow)
  }

  /// The way of the reads from the clients to the database, in wordings from long to short.
  var flow: [Phrase] {
    let busiest = scene.nodes.filter { $0.state == .up }
      .map { scene.simulation.sustainedUtilization(of: $0.id) }.max()
    let load = Phrase(NumberFormat.percent(busiest, decimals: 0))
    let ratio = Phrase.bold(NumberFormat.percent(recent.hitRatio, decimals: 0) + " hit", .fresh)
    func way(_ line: String, _ database: Phrase, from start: String = "clients") -> Phrase {
      func arrow(_ count: Int) -> Phrase {
        .soft(" \(line)─ ") + Phrase(scene.cacheRate(count)) + .soft(" reads/s \(line)▶ ")
      }
      let cache = arrow(recent.hits + recent.misses) + .strong("cache ") + ratio
      return .strong(start) + (scene.settings.cache.enabled ? cache : "")
        + arrow(recent.databaseReads) + .strong("database") + database
    }
    let most = .soft(" up to ") + load + .soft(" busy")
    return [
      way("───", .soft(", busiest node ") + load), way("─", most), way("", most),
      way("", most, from: ""), way("", ""),
    ]
  }

  /// The reasons for recent misses, most frequent first, in wordings from long to short.
  var reasons: [Phrase] {
    let reasons = MissReason.allCases.filter { recent.misses($0) * 100 >= max(1, recent.misses) }
      .sorted { (recent.misses($1), $0.rawValue) < (recent.misses($0), $1.rawValue) }
      .map {
        "\(NumberFormat.wholePercent(Double(recent.misses($0)) / Double(recent.misses)))% \(Self.name($0))"
      }
    return reasons.indices.reversed().map {
      .soft("Why reads miss: ") + Phrase(reasons[...$0].joined(separator: ", "))
    }
  }

  var sentences: [Phrase] {
    guard scene.settings.cache.enabled else {
      if scene.simulation.isStartingCache {
        return [
          .strong("A cache is starting."), "Until it is up, every read goes to the database.",
        ]
      }
      return [.strong("This cluster has no cache, so every read goes to the database.")]
    }
    guard recent.hits + recent.misses > 0 else {
      return [.strong("No read has reached the cache lately.")]
    }
    let spared = Double(recent.hits + recent.coalesced) / Double(recent.hits + recent.misses)
    let share = NumberFormat.percent(min(1, spared), decimals: 0)
    return [filling ?? .strong("Right now, \(share) of reads never reach the database.")]
      + [outage ?? unreachableKeys ?? staleness ?? spike].compactMap { $0 }
  }

  private var filling: Phrase? {
    guard scene.simulation.isCacheFilling, !scene.hidesCause, outage == nil else { return nil }
    let ratio = scene.hidesFigures ? nil : scene.zooms.cache.longRunHitRatio(in: scene.simulation)
    let outlook = ratio.map { NumberFormat.percent($0) + " in the long run" } ?? "still filling"
    let soFar = NumberFormat.percent(recent.hitRatio, decimals: 0)
    return .strong("Hit ratio \(soFar) so far; \(outlook).")
  }

  private var outage: Phrase? {
    let simulation = scene.simulation
    let down = simulation.cacheServers.map(simulation.host).first {
      $0.state == .killed || $0.state == .frozen
    }
    guard let down, !scene.hidesCause else { return nil }
    return .bold(down.name, .location(down.location)) + " is down."
  }

  /// Every miss needs the database, so keys that it can't serve affect the cache too.
  private var unreachableKeys: Phrase? {
    let names = scene.simulation.shortLocationNames
    guard let worst = names.indices.min(by: { scene.usable[$0] < scene.usable[$1] }),
      scene.usable[worst] < 0.99, !scene.hidesCause
    else { return nil }
    let cache: Phrase =
      names.count == 1 ? "The cache" : .bold(names[worst].capitalizedFirst, .location(worst))
    guard scene.usable[worst] > 0 else { return cache + " can't load any key." }
    return cache + " can load only \(NumberFormat.percent(scene.usable[worst])) of keys."
  }

  private var staleness: Phrase? {
    let share = min(1, Double(recent.stale) / Double(max(1, recent.hits)))
    guard share >= Diagnosis.staleThreshold else { return nil }
    return Phrase("\(NumberFormat.percent(share)) of hits are stale.", Style(.stale))
  }

  /// Describes the latest spike, if it is recent, by the reason that most of its misses had. A
  /// flush counts with fewer, since the hottest keys are soon cached again and miss for other reasons.
  private var spike: Phrase? {
    let since = scene.simulation.currentSlice - Int(10 / OutcomeRecord.slice.seconds)
    guard let latest = chart.spikes.last?.slice, latest >= since else { return nil }
    let spikes = chart.spikes.filter { $0.slice > latest - Self.spikeSlices }.map(\.counts)
    guard
      let counts = spikes.max(by: {
        $0.databaseReads + $0.coalesced < $1.databaseReads + $1.coalesced
      }),
      let reason = counts.misses(.flushed) * 4 > counts.misses
        ? .flushed : MissReason.allCases.first(where: { counts.misses($0) * 2 > counts.misses })
    else { return nil }
    if counts.coalesced > counts.databaseReads { return "Concurrent misses share one read." }
    let peak = NumberFormat.rate(
      Double(counts.databaseReads) / OutcomeRecord.slice.seconds, of: "reads")
    // More traffic multiplies the usual misses, whatever their reason is.
    let time = Instant.zero + OutcomeRecord.slice * latest
    let isBurst = scene.simulation.faults.contains {
      $0.action.isBurst && $0.at <= time + OutcomeRecord.slice && time <= $0.endedAt ?? time
    }
    if isBurst, reason != .flushed { return Phrase("The burst's peak was \(peak).") }
    switch reason {
    case .flushed: return Phrase("The flush's peak was \(peak).")
    case .expired: return Phrase("An expiry's peak was \(peak).")
    case .invalidated: return Phrase("A write's peak was \(peak).")
    case .neverCached: return Phrase("Warming up peaked at \(peak).")
    case .evicted, .serverDown: return nil
    }
  }

  static func name(_ reason: MissReason) -> String {
    switch reason {
    case .neverCached: "first read"
    case .expired: "expired"
    case .invalidated: "invalidated"
    case .evicted: "evicted"
    case .flushed: "flushed"
    case .serverDown: "cache down"
    }
  }
}

extension Scene {
  /// The time slices of every present figure about the caches. They are those that panel 1 describes,
  /// or those since the change that panel 1 has yet to measure.
  var cacheWindow: Range<Int> {
    unmeasuredChange.map { Diagnosis.slice(at: $0)..<Diagnosis.slice(at: now) + 1 }
      ?? diagnosis.window
  }

  /// A count of the `cacheWindow`, per second.
  func cacheRate(_ count: Int) -> String {
    let end = min(now, Diagnosis.start(of: cacheWindow.upperBound))
    let seconds = (end - Diagnosis.start(of: cacheWindow.lowerBound)).seconds
    return seconds > 0.1 ? NumberFormat.count(Int((Double(count) / seconds).rounded())) : "-"
  }
}

extension CacheRecord.Counts {
  /// The share of hits among all reads. One that finds its cache down is a miss.
  var hitRatio: Double? { hits + misses > 0 ? Double(hits) / Double(hits + misses) : nil }
}
