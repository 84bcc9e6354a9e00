import CellUI
import ClusterSim
import Studies

/// Draws the share of all requests that a failure harms over time, in one row. A dot is a time
/// without harm, and the row is empty once the trial is over.
struct HarmStrip {
  let width: Int
  private let secondsPerCell: Int
  var span: Int { width * secondsPerCell }

  /// Chooses one scale for all of these trials, which shows where each worst period begins and ends.
  init(_ costs: [Risk.Cost], width: Int) {
    let changes = costs.flatMap(\.harms).map { 1.1 * ($0.until ?? $0.from).seconds }
    self.width = width
    let seconds = max(RiskStudy.span.seconds, changes.max() ?? 0)
    secondsPerCell = Int((seconds / Double(width)).rounded(.up))
  }

  func phrase(_ cost: Risk.Cost, _ glyphs: Glyphs) -> Phrase {
    let named = cost.harms.flatMap { [$0.kind, $0.end?.kind] }
    let kinds: [Harm.Kind] = [.failed, .waited] + [.stale, .slow].filter { named.contains($0) }
    return stride(from: 0, to: min(span, cost.seconds.count), by: secondsPerCell).reduce("") {
      let outcomes = cost.seconds[$1...].prefix(secondsPerCell).reduce(Outcomes(), +)
      let shares = kinds.map { outcomes.share($0.count) }
      // A stray request is no harm.
      guard let most = shares.max(), most > 0.002 else { return $0 + .soft("·") }
      let kind = kinds[shares.firstIndex(of: most)!]
      // Six eighths leave a gap to the row above, even in a font with tall blocks.
      let height = Int((6 * min(1, max(most, shares[0] + shares[1]))).rounded(.up))
      let role: Role = kind == .failed ? .failed : kind == .stale ? .stale : .soft
      return $0 + Phrase(String(glyphs.column(height)), Style(role))
    }
  }
}
