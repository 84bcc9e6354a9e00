import Formatting

/// A server's counters, such as Redis's `INFO`, memcached's `stats` or Prometheus metrics. Their lines
/// would pass for keys, of which none is requested twice.
struct ServerStatistics {
  /// The hit ratio that the counters give, if they have one.
  private var hitRatio: Double?

  private static let headings = [
    "# TYPE ", "# Server", "# Clients", "# Memory", "# Stats", "# Commandstats", "# Keyspace",
  ]
  private static let hitsAndMisses = [
    ("hits", "misses"), ("hit", "miss"), ("hits_total", "misses_total"),
  ]

  /// Returns nil unless the lines count hits and misses, or have a heading of such an output.
  init?(_ lines: [[UInt8]]) {
    let texts = lines.map { String(decoding: $0, as: UTF8.self) }
    let counters = texts.compactMap { line -> (name: String, value: Double)? in
      let words = line.split { $0.isWhitespace || ":=|\"".contains($0) }.drop { $0 == "STAT" }
      guard let value = words.dropFirst().first.flatMap({ Double($0) }) else { return nil }
      return (words.first!.lowercased(), value)
    }
    let values = Dictionary(counters) { first, _ in first }
    // Keys such as `hits:7` look like counters, but those of a trace share their first word.
    let areCounters = 2 * values.count > counters.count
    let pairs = counters.flatMap { name, hits in
      Self.hitsAndMisses.filter { name.hasSuffix($0.0) }.compactMap { hit, miss in
        values[String(name.dropLast(hit.count)) + miss].map { (hits: hits, reads: hits + $0) }
      }
    }
    guard
      areCounters && !pairs.isEmpty
        || texts.contains(where: { Self.headings.contains(where: $0.hasPrefix) })
    else { return nil }
    if let (hits, reads) = pairs.first, reads.isFinite, hits >= 0, hits <= reads, reads > 0 {
      hitRatio = hits / reads
    }
  }

  /// Says why the file is no trace, and what to do.
  var problem: String {
    "has a server's statistics"
      + (hitRatio.map { ", with a hit ratio of \(NumberFormat.percent($0))" } ?? "")
      + "; expected the keys that were requested, as from `redis-cli monitor`, or a key column"
  }
}
