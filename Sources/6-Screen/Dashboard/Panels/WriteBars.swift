import CellUI
import ClusterSim
import Dials
import Formatting
import Studies

/// All writes of a partition, under each option of a product's choice about writes:
///
///                        what became of the writes
///     asynchronous       ▚▚▚▚▚▚▚▚▚╱╱╱╱╱╱╱╱╱  712 at risk    705 no answer   ◀ now
///     synchronous_mode   ╱╱╱╱╱╱╱╱╱╱╱╱╱╱╱╱╱╱    0 at risk  1,417 no answer   a replay
struct WriteBars {
  struct Row {
    let name: String
    /// Nil while the run is being measured.
    let totals: WriteTotals?
    let mark: Phrase
  }

  private static let minBar = 8

  /// The option with which the cluster began comes first.
  let rows: [Row]
  /// What the stricter option costs, from long to short. Empty until the heal has ended a split brain.
  private(set) var price: [Phrase] = []
  private let isHealed: Bool

  init?(_ scene: Scene) {
    guard let comparison = scene.writeComparison else { return nil }
    let (choice, simulation) = (scene.capChoice, scene.simulation)
    let own = Row(
      name: choice.name(in: scene.settings), totals: comparison.real, mark: RunBars.inForce)
    isHealed = scene.counterfactuals.comparedPartition(in: simulation)?.isActive == false
    guard !scene.isInLesson else {
      // Any other run than the step's own replay could give an answer away.
      guard let replay = scene.lesson?.replays.first, replay.writes != nil else { return nil }
      rows = [
        Row(name: own.name, totals: own.totals, mark: .soft("your run")),
        Row(name: replay.name, totals: replay.writes, mark: .soft("replayed")),
      ]
      return
    }
    let other = choice.opposite(of: scene.settings)!
    // Any other `a` would not give what the row has.
    let key: Phrase = scene.status.canReplay ? .key("a") + .soft(" replay") : ""
    let both = [own, Row(name: other.name, totals: comparison.other, mark: key)]
      .prefix(simulation.canFork ? 2 : 1)
    rows = other.holds(in: simulation.configuration.settings) ? both.reversed() : Array(both)
    guard isHealed, !simulation.hasSplitBrain, let measured = comparison.price else { return }
    let (strict, available) = (
      NumberFormat.duration(measured.strict), NumberFormat.duration(measured.available)
    )
    let contrast = strict == available ? "as without it" : "not " + available
    price = [("normally takes", " on average"), ("normally takes", ""), ("takes", "")].map {
      Phrase("With \(choice.options[0].name), a write \($0) ") + .strong(strict)
        + Phrase("\($1), \(contrast).")
    }
  }

  private struct Figure {
    let word: String
    let count: KeyPath<WriteTotals, Int>
    var style = Style.text
  }

  /// The columns of figures, from many to few.
  private var layouts: [[Figure]] {
    let all = rows.compactMap(\.totals)
    let hasLoss = all.contains { $0.lost > 0 }
    let hasRisk = all.contains { $0.atRisk > 0 } || !hasLoss && !isHealed
    // Each figure has the color of its part of the bar.
    let (yellow, red) = (Style(.stale, .bold), Style(.failed, .bold))
    let harms =
      (hasRisk ? [Figure(word: "at risk", count: \.atRisk, style: yellow)] : [])
      + (hasLoss || !hasRisk ? [Figure(word: "lost", count: \.lost, style: red)] : [])
    let parts = [
      Figure(word: "failed", count: \.failed, style: red),
      Figure(word: "no answer", count: \.noAnswer, style: red),
    ]
    // Where the bar needs the room, a part under a twentieth of the writes has no figure.
    let large = parts.filter { part in all.contains { 20 * $0[keyPath: part.count] > $0.sent } }
    return [
      [Figure(word: "kept", count: \.kept)] + harms + parts,
      harms + (large.isEmpty ? [parts[1]] : large),
      harms + [Figure(word: "not served", count: \.unserved, style: red)], harms,
    ]
  }

  /// Each row's figures, in columns that leave room for four digits.
  private func lines(_ figures: [Figure]) -> [Phrase] {
    let widths = figures.map { figure in
      rows.reduce(5) { max($0, NumberFormat.count($1.totals?[keyPath: figure.count] ?? 0).columns) }
    }
    return rows.map { row in
      guard let totals = row.totals else { return .soft("measuring") }
      return zip(figures, widths).map { figure, width in
        let count = totals[keyPath: figure.count]
        return Phrase(
          "\(NumberFormat.count(count)) \(figure.word)", count > 0 ? figure.style : .soft
        )
        .rightAligned(width + 1 + figure.word.columns)
      }.joined("  ")
    }
  }

  /// One sentence for each row.
  var sentences: [String] {
    zip(rows, lines(layouts[0])).map { row, line in
      let figures = line.text.split(separator: "  ").map { $0.drop { $0 == " " } }
      return "Writes with \(row.name): \(figures.joined(separator: ", "))."
    }
  }

  /// - Parameter hasHeading: Whether the row above `y` is free for one.
  func draw(_ canvas: inout Canvas, _ y: Int, hasHeading: Bool) {
    let x = 1 + rows.map(\.name.columns).max()! + 2
    let markWidth = "a replay".columns
    let room = canvas.width - 1 - x - markWidth - 2
    func width(_ lines: [Phrase]) -> Int { lines.map(\.columns).max()! }
    let choices = layouts.map(lines)
    let figures =
      zip(choices, [3 * Self.minBar, Self.minBar + 1, 0]).first { width($0) + $1 <= room }?.0
      ?? choices[3]
    // The figures matter more than a bar that is too short to read.
    let spare = room - width(figures) - 1
    let bar = spare >= Self.minBar ? min(spare, 80) : 0
    let start = x + (bar > 0 ? bar + 1 : 0)
    if hasHeading { canvas.text(x, y - 1, "what became of the writes", .soft) }
    for (y, (row, figure)) in zip(y..., zip(rows, figures)) {
      if row.mark.parts.contains(where: \.isKey) { canvas.clickable(y: y, .toggle(.cap)) }
      canvas.text(1, y, row.name, .text)
      if let totals = row.totals { OutcomeBar.fill(totals, &canvas, x, y, width: bar) }
      canvas.phrase(row.totals == nil ? x : start, y, figure)
      canvas.phrase(start + width(figures) + 2, y, row.mark)
    }
  }
}
