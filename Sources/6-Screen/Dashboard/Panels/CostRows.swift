import CellUI
import ClusterSim
import Studies

/// What panel 6 shows in the rows that it has: the costs, then Why, then the bars.
struct CostRows {
  /// Latest first.
  private(set) var costs: [ActionRows.Row] = []
  private(set) var why: [Phrase] = []
  private(set) var runs: [WhatIfs.Run] = []
  let text: RunText?

  var count: Int { costs.count + why.count + runs.count }

  private enum Claim {
    case cost(ActionRows.Row)
    case why
    case run(WhatIfs.Variant)
  }

  /// - Parameter isZoomed: Whether every run and every action is wanted.
  init(_ scene: Scene, rows: Int, width: Int, isZoomed: Bool) {
    let reasons = Why(scene)
    let comparison = scene.isInLesson ? nil : scene.explanation.comparison
    text = comparison.map { RunText($0, scene) }
    let actions = ActionRows.rows(scene, limit: max(12, rows)).filter {
      isZoomed || $0.saysSomething
    }
    let opposite = comparison?.oppositeTradeoff.flatMap {
      $0.differs(from: comparison!.real) ? $0 : nil
    }
    let newest = scene.disruptions.count <= 1 ? 1 : 0
    func bars(_ runs: [WhatIfs.Run?]?) -> [Claim] {
      (runs ?? []).compactMap { $0 }.map { .run($0.variant) }
    }
    let lines = Array(repeating: Claim.why, count: reasons.count)
    // Room goes to these claims in order.
    var claims = Array(lines.prefix(1))
    claims += bars([comparison?.real, opposite])
    claims += actions.prefix(newest).map(Claim.cost)
    // After `a`, the run without that action is the opposite trade-off again.
    claims += bars(
      comparison?.quoted.filter { run in
        guard case .without(let subject) = run.variant else { return true }
        return !subject.actions[0].isSetting || run.outcomes != opposite?.outcomes
      })
    claims += lines.dropFirst()
    if isZoomed {
      let first = [comparison?.real, opposite].compactMap { $0 } + (comparison?.quoted ?? [])
      claims += bars(comparison?.runs.filter { !first.map(\.variant).contains($0.variant) })
    }
    claims += actions.dropFirst(newest).map(Claim.cost)
    var whyRows = 0
    var variants: Set<WhatIfs.Variant> = []
    for claim in claims.prefix(max(0, rows)) {
      switch claim {
      case .cost(let row): costs.append(row)
      case .why: whyRows += 1
      case .run(let variant): variants.insert(variant)
      }
    }
    why = reasons.lines(width: width, rows: whyRows)
    runs = comparison?.runs.filter { variants.contains($0.variant) } ?? []
  }
}
