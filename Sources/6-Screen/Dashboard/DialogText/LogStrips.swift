import CellUI

/// Draws the log of each server in a replica group as a bar, with one scale for all bars. The scale
/// covers only the range in which the logs differ, so that a lag of a few entries is visible even
/// in a long log.
struct LogStrips {
  let strips: [[LineWriter.Strip]]
  private let entries: ClosedRange<UInt64>

  /// - Parameter logs: For each server, the index of its last entry and of its last committed or
  ///   applied entry.
  init(_ logs: [(last: UInt64, safe: UInt64)], x: Int, width: Int) {
    let end = logs.map(\.last).max() ?? 0
    let behind = end - (logs.map { min($0.last, $0.safe) }.min() ?? 0)
    let start = end - min(end, max(10, behind * 5 / 4))
    let width = max(0, min(40, width))
    func share(_ entry: UInt64) -> Double {
      end > start ? Double(max(entry, start) - start) / Double(end - start) : 0
    }
    strips = logs.map { log in
      let safe = share(min(log.safe, log.last))
      let rest = LineWriter.Strip(
        x: x, width: width, from: safe, to: share(log.last), style: Style(.stale))
      return [.init(x: x, width: width, to: safe, style: Style(.fresh))]
        + (log.last > log.safe ? [rest] : [])
    }
    entries = start...end
  }

  /// Returns the legend for the bars. `safe` is the word for the green entries, such as
  /// "committed".
  func legend(_ safe: String) -> String {
    "Log entries \(entries.lowerBound) to \(entries.upperBound): green is \(safe), "
      + "yellow is not yet \(safe)."
  }
}
