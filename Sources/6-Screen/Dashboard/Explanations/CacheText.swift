import CellUI
import ClusterSim
import Formatting
import Plots
import Studies

/// Says what the caches are doing for the database, from the counts of recent reads.
struct CacheText {
  private let scene: Scene
  private let chart: CacheChart
  /// What became of the reads of the last `span`.
  let recent: CacheRecord.Counts
  let seconds: Double

  private static let span = CacheView.recentSpan.seconds
  /// The slices of one second count as one spike.
  private static let spikeSlices = Int(1 / OutcomeRecord.slice.seconds)

  init(_ scene: Scene, _ chart: CacheChart) {
    (self.scene, self.chart) = (scene, chart)
    let slice = OutcomeRecord.slice.seconds
    // End at a whole second, so that the numbers stand still long enough to be read.
    let end = Int(scene.now.seconds.rounded(.down) / slice)
    let slices = max(0, end - Int(Self.span / slice))..<end
    recent = scene.simulation.metrics.caches.counts(in: slices)
    seconds = Double(slices.count) * slice
  }

  /// The database's reads per second.
  var load: Double? { seconds > 0 ? Double(recent.databaseReads) / seconds : nil }

  var sentences: [Phrase] {
    guard scene.settings.cache.enabled else {
      if scene.simulation.isStartingCache {
        return [
          .strong("A cache is starting."), "Until it is up, every read goes to the database.",
        ]
      }
      return [.strong("This cluster has no cache, so every read goes to the database.")]
    }
    let spared = recent.hits + recent.coalesced
    guard spared + recent.databaseReads > 0 else {
      return [.strong("No read has reached the cache lately.")]
    }
    let share = NumberFormat.percent(Double(spared) / Double(spared + recent.databaseReads))
    return [.strong("\(share) of reads never reach the database.")]
      + [outage ?? unreachableKeys ?? staleness ?? spike].compactMap { $0 }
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
    guard let counts = spikes.max(by: { $0.misses < $1.misses }),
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
    if isBurst, reason != .flushed { return Phrase("The burst sent it \(peak).") }
    switch reason {
    case .flushed: return Phrase("The flush sent it \(peak).")
    case .expired: return Phrase("An expiry sent it \(peak).")
    case .invalidated: return Phrase("A write sent it \(peak).")
    case .neverCached: return Phrase("Warming up took \(peak).")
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

extension CacheRecord.Counts {
  /// The share of hits among all reads. One that finds its cache down is a miss.
  var hitRatio: Double? { hits + misses > 0 ? Double(hits) / Double(hits + misses) : nil }
}
