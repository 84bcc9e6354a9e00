import ClusterSim
import Studies

/// What panel 6 shows in the rows that it has: Why, then the bars and the costs.
struct CostRows {
  enum Extent {
    /// One answer at a time: why clients are harmed, or else what the newest action cost.
    case small
    /// Both, with the newest action only.
    case large
    /// Every run and every action.
    case zoomed
  }

  private(set) var why: [Phrase] = []
  private(set) var runs: [WhatIfs.Run] = []
  /// Latest first.
  private(set) var costs: [ActionRows.Row] = []
  /// Whether the bars have a row of headings, and so a column for reads and one for writes.
  private(set) var hasHeadings = false
  let text: RunText?
  /// The totals of a partition's writes, which take the place of the bars outside the zoom.
  private(set) var writes: WriteBars?
  private(set) var hasWritesHeading = false
  private(set) var price: Phrase?

  var count: Int {
    why.count + [price != nil, hasWritesHeading, hasHeadings].count { $0 }
      + (writes?.rows.count ?? 0) + runs.count + costs.count
  }

  private enum Claim {
    case why, headings, price, writes, writesHeading
    case run(WhatIfs.Variant)
    case cost(ActionRows.Row)
  }

  init(_ scene: Scene, rows: Int, width: Int, _ extent: Extent) {
    let reasons = Why(scene)
    let comparison = scene.isInLesson ? nil : scene.explanation.comparison
    text = comparison.map { RunText($0, scene) }
    // Below Why, a comparison needs two rows.
    let isBeside = comparison?.hasOtherCause == true && scene.writeComparison?.harmsWrites != true
    writes = rows < 2 || isBeside ? nil : WriteBars(scene)
    let hasBars = rows >= 3 && (writes == nil || extent == .zoomed)
    let bars = !hasBars ? [] : text.map { Self.variants($0, extent, scene).map(Claim.run) } ?? []
    let isHarmed = !reasons.reasons.isEmpty && scene.experience.isHarmed
    var costs = extent == .small && isHarmed ? [] : Self.actions(scene, rows: rows, extent)
    if extent != .zoomed, writes != nil || isHarmed && bars.count > 1 {
      costs = costs.compactMap { [writes] in $0.besideBars(ofWrites: writes != nil) }
    }
    let actions = costs.map(Claim.cost)
    let causes = Array(repeating: Claim.why, count: reasons.reasons.count)
    let remarks = Array(repeating: Claim.why, count: reasons.count - causes.count)
    let movesReads = text.map { $0.whatIfs.hasTradeoff && $0.choice.movesOnlyReads } ?? false
    let headings: [Claim] = movesReads && !bars.isEmpty ? [.headings] : []
    // Room goes to these claims in order.
    var claims: [[Claim]] =
      isHarmed
      ? [
        [.why], Array(bars.prefix(2)), headings, Array(causes.dropFirst()),
        Array(bars.dropFirst(2)), remarks, actions,
      ]
      : [
        Array((causes + remarks).prefix(1)), Array(actions.prefix(1)),
        Array((causes + remarks).dropFirst()), Array(actions.dropFirst()),
      ]
    // The causes are those of the learner's run, which the other panels don't show.
    if scene.lesson?.picturedReplay != nil { claims = [] }
    if let writes {
      // After the heal, the price stands where Why did. A lesson has its own words.
      let hasWhy = reasons.count > 0 && !scene.isInLesson
      let lead = writes.price.isEmpty ? (hasWhy ? claims.removeFirst() : []) : [.price]
      claims.insert(writes.rows.map { _ in .writes } + lead + [.writesHeading], at: 0)
    }
    var whyRows = 0
    var variants: Set<WhatIfs.Variant> = []
    for claim in claims.joined().prefix(max(0, rows)) {
      switch claim {
      case .why: whyRows += 1
      case .headings: hasHeadings = true
      case .price: price = .longest(writes!.price, within: width - 2)
      case .writes: break
      case .writesHeading: hasWritesHeading = true
      case .run(let variant): variants.insert(variant)
      case .cost(let row): self.costs.append(row)
      }
    }
    why = reasons.lines(width: width, rows: whyRows)
    runs = comparison?.runs.filter { variants.contains($0.variant) } ?? []
    if variants.contains(.oppositeTradeoff), text?.isRealStricter == false { runs.swapAt(0, 1) }
  }

  /// The runs that want a bar, the most deserving first.
  private static func variants(_ text: RunText, _ extent: Extent, _ scene: Scene)
    -> [WhatIfs.Variant]
  {
    let whatIfs = text.whatIfs
    // Alone, the real run would only repeat the headline, and lose its place once the others are measured.
    guard whatIfs.runs.count > 1 || !scene.simulation.canFork else { return [] }
    let others = whatIfs.quoted + (extent == .zoomed ? whatIfs.runs : [])
    return ([.real] + (whatIfs.hasTradeoff ? [.oppositeTradeoff] : []) + others.map(\.variant))
      .uniqued
  }

  private static func actions(_ scene: Scene, rows: Int, _ extent: Extent) -> [ActionRows.Row] {
    guard extent != .zoomed else { return ActionRows.rows(scene, limit: max(12, rows)) }
    // A repair without a cost of its own gives way to the fault that it ended.
    let rows = ActionRows.rows(scene, limit: 2)
    let givesWay = rows.count == 2 && !rows[0].isFree && !rows[0].hasDetails && rows[1].hasEnded
    return (givesWay ? rows.suffix(1) : rows.prefix(1)).filter(\.saysSomething)
  }
}

extension ActionRows.Row {
  /// The row without what the bars say, since its figures are of another period and would differ from
  /// theirs. Nil if no more is left than a fault's detection, which panel 3 shows.
  fileprivate func besideBars(ofWrites: Bool) -> Self? {
    var row = self
    row.costs = ofWrites ? [] : costsBesidesShares
    return !row.costs.isEmpty || effect != nil && !isFault ? row : nil
  }
}
