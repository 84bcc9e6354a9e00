import ClusterSim
import Products
import ScenarioFiles
import Studies
import TestSupport
import Testing

/// The figures of panels 1 and 6 are counts of the run's exported history.
@Suite struct HistoryTests {
  private static func seconds(_ text: Substring) -> Double {
    let number = Double(text.prefix { $0.isNumber || $0 == "." })!
    return text.hasSuffix("ms") ? number / 1000 : number
  }

  /// Whether a printed duration is this one, but for its rounding and the histogram's error.
  private static func shows(_ text: Substring, _ latency: Double?) -> Bool {
    guard let latency else { return text == "-" }
    guard text != ">1s" else { return latency >= 1 }
    let step = (text.contains(".") ? 0.05 : 0.5) / (text.hasSuffix("ms") ? 1000 : 1)
    return text != "-" && abs(seconds(text) - latency) <= step + latency / 100
  }

  /// Returns the number of pairs that it has checked.
  private static func check(_ text: String, _ run: Simulation) throws -> Int {
    func history(_ actions: [TimedAction]) throws -> ExportedHistory {
      try ExportedHistory(run.configuration, actions, until: run.now)
    }
    let (with, limit) = (try history(run.actionLog), (run.now - Instant.zero).seconds - 1)
    let window = Diagnosis.window(run)
    if let shown = text.firstMatch(of: /p99 (\S+)/)?.1 {
      let period = Double(window.lowerBound) / 8..<Double(window.upperBound) / 8
      let latency = with.latency(0.99, in: period, pendingSince: limit)
      #expect(shows(shown, latency), "\(latency ?? -1)\n\(text)")
    } else {
      // The writes at risk take its place.
      #expect(text.contains("at risk"), "\(text)")
    }
    var pairs = 0
    for row in text.matches(of: /\n (\d\d):(\d\d)  .*first ([\d.]+s): (.*)/) {
      let start = 60 * Int(row.1)! + Int(row.2)!
      let period = Double(start)..<Double(start) + seconds(row.3)
      let next = run.actionLog.first { $0.at > .second(start) }?.at
      let ended = run.faults.first { $0.at == .second(start) }?.endedAt
      let ends = [next, ended].compactMap { $0.map { ($0 - Instant.zero).seconds } }
      #expect(period.upperBound == (ends + [limit]).min(), "\(row.0)\n\(text)")
      let without = try history(run.actionLog.filter { $0.at != .second(start) })
      for pair in row.4.matches(
        of:
          /(?:(reads|writes) (?:with )?)?(failed|no answer|stale|over 100ms) ([\d.]+)% → ([\d.]+)%/
      ) {
        let noun = pair.2 == "stale" ? "reads" : pair.1 ?? "requests"
        for (shown, history) in [(pair.3, without), (pair.4, with)] {
          let percent = history.percent(
            pair.2 == "stale" ? "stale in time" : pair.2, of: noun, in: period)
          #expect(abs(Double(shown)! - percent) <= 0.51, "\(pair.0): \(percent)\n\(text)")
        }
        pairs += 1
      }
      for pair in row.4.matches(of: /(p99|median) (\S+) → (\S+)/) {
        for (shown, history) in [(pair.2, without), (pair.3, with)] {
          let latency = history.latency(pair.1 == "p99" ? 0.99 : 0.5, in: period, pendingSince: -1)
          #expect(shows(shown, latency), "\(pair.0): \(latency ?? -1)\n\(text)")
        }
        pairs += 1
      }
    }
    return pairs
  }

  /// The actions overlap, some end by themselves, and a long timeout leaves a backlog.
  @Test(arguments: UInt64(0)..<Depth.seeds(quick: 6, thorough: 30))
  func costRowsAndPercentiles_areThoseOfTheHistory(seed: UInt64) throws {
    var random = RandomStream(seed: seed, purpose: 123)
    let engine = Settings.Engine.allCases[Int(seed) % Settings.Engine.allCases.count]
    let timeout = random.pick([1, 6])
    var screen = try ScriptedScreen(
      yaml: """
        seed: \(seed)
        cluster: {nodes: {east: 2, west: 1}}
        storage: {engine: \(engine.rawValue), shards: 1, timeout: \(timeout)s}
        client: {timeout: \(timeout + 1)s}
        cache: {enabled: false}
        workload: {rate: 60, read_share: 70%, keys: 20}
        """)
    var actions = [
      "':kill n2' Enter", "':burst x3 2s' Enter", "':delay n3 150ms' Enter", "U",
      "':slow n3 x10' Enter",
    ]
    let fault = random.pick(["gray n1", "partition data-center west"])
    // Beside the bars, only the zoom has all of an action's cost.
    func screens(after keys: String) -> String {
      let text = screen.text(after: keys) + screen.text(after: "6")
      _ = screen.text(after: "Esc")
      return text
    }
    var text = screens(after: "+2 ':\(fault)' Enter +4")
    var pairs = try Self.check(text, screen.simulation)
    for _ in 1...2 {
      let action = actions.remove(at: random.below(actions.count))
      text = screens(after: "\(action) +\(3 + random.below(5))")
      pairs += try Self.check(text, screen.simulation)
    }
    #expect(pairs > 0 && screen.simulation.actionLog.count >= 3, "\(text)")
  }

  /// The table keeps 64s, and the failover frees requests that began long before it.
  @Test func longFault_isSummedWhole() throws {
    var screen = try ScriptedScreen(product: "postgresql", nodes: "a=3", "workload.rate=20")
    let text = screen.text(after: "+2 ':kill n1' Enter +80")
    #expect(try Self.check(text, screen.simulation) > 0 && text.contains("first 79s"), "\(text)")
  }
}
