import CellUI
import ClusterSim
import CommandSupport
import Dashboard
import Platform
import Sessions

extension Bench {
  /// Measures how long the user may have to wait after a key press. The benchmark presses every key
  /// in the default scenario and in `thousand-nodes`, presses Enter if the key opens a dialog,
  /// types into the lesson search and the help, and moves through the help, the settings, `O` and the menu. Each press counts as one operation.
  ///
  /// The wait after a key press is the larger of two CPU times. One is the time to handle the key
  /// and draw the screen. The other is the longest slice of background work that follows, since the
  /// next key press may have to wait for that slice.
  static let keys = Bench(
    name: "keys", sizes: [4800], range: 1600...1_000_000, operations: nil
  ) { cells, _, _ throws(Failure) in
    let height = Int((Double(cells) / 3).squareRoot())
    let size = Size(width: 3 * height, height: height)
    // Skip these keyboard shortcuts, because they write files or leave the dashboard.
    let skipped: [Intent] = [.quit, .suspend, .nextTheme, .copyScreen, .saveRecording]
    let everyKey = Keymap.records.filter { !skipped.contains($0.intent) && !$0.keys.isEmpty }.map {
      [$0.keys[0], .enter]
    }
    let searches = ["kubernetes", "cache", "split brain", "replication"].map { word in
      ("t" + word).unicodeScalars.map { Key.character($0) } + [.down, .down, .backspace]
    }
    let phrases = ["kill the primary", "R=3 W=1", "latency +100ms", "cache", "mongodb"].map {
      ("?" + $0).unicodeScalars.map { Key.character($0) }
    }
    // The help opens on its first page, whose last row shows all keys.
    let lists: [(name: String, opener: [Key])] = [
      ("help", [.character("?"), .end, .enter]), ("settings", [.character(",")]),
      ("open", [.character("O")]), ("menu", [.character("t")]),
    ]
    let moves = Array(repeating: Key.down, count: 12) + [.pageDown, .up, .end, .home]
    var outcome = Outcome(operations: 0, stateHash: "")
    var hash = StateHash()
    for (name, scenario, sequences) in [
      ("default", "default", everyKey), ("thousand_nodes", "thousand-nodes", everyKey),
      ("search", "default", searches), ("phrase", "thousand-nodes", phrases),
    ] + lists.map({ ($0.name, "default", [$0.opener + moves]) }) {
      let waits = try waits(for: sequences, in: scenario, size).sorted { $0.time < $1.time }
      outcome.operations += waits.count
      outcome.metrics += [
        ("\(name)_p50_ms", waits[waits.count / 2].time),
        ("\(name)_p99_ms", waits[(waits.count - 1) * 99 / 100].time),
        ("\(name)_max_ms", waits.last!.time),
      ]
      outcome.labels.append(("\(name)_slowest", waits.last!.keys))
      hash.mix(UInt64(waits.count))
    }
    outcome.stateHash = hash.hex
    return outcome
  }

  /// The number of slices of background work to time after each key press.
  private static let slicesPerKey = 40

  /// Measures input latency by playing each sequence of key presses, always from the same initial
  /// dashboard state. Returns one result per press: the keys pressed so far, and the latency in
  /// milliseconds.
  private static func waits(
    for sequences: [[Key]], in scenario: String, _ size: Size
  ) throws(Failure) -> [(keys: String, time: Double)] {
    var start: HeadlessDashboard
    do { start = try HeadlessDashboard(scenario, [], size: size) } catch {
      throw Failure("\(error)")
    }
    start.preloadLessons()
    start.advance(.seconds(8))
    start.settle()
    _ = start.draw()
    var waits: [(keys: String, time: Double)] = []
    for keys in sequences {
      var dashboard = start
      // A copy starts with empty caches, which a live dashboard has filled before any key.
      _ = dashboard.draw()
      dashboard.settle()
      for count in 1...keys.count where count == 1 || dashboard.showsDialog {
        var longest = milliseconds {
          dashboard.handle(keys[count - 1])
          _ = dashboard.draw()
        }
        var hasWork = true
        for _ in 0..<slicesPerKey where hasWork {
          longest = max(longest, milliseconds { hasWork = dashboard.workOneSlice() })
        }
        waits.append((keys[..<count].map(\.description).joined(separator: " "), longest))
      }
    }
    return waits
  }

  private static func milliseconds(_ work: () -> Void) -> Double {
    let start = Clock.cpuTime
    work()
    return Double(Clock.cpuTime - start) / 1e6
  }
}
