import CellUI
import ClusterSim
import Database
import Formatting

/// Shows the plans and costs of four SQL queries, and how an index or denormalization changes them.
/// The dialog also compares query times for the same data in other data models.
struct QueriesDialog: Dialog {
  let additions: QueryAdditions
  private var measured: Measured { .of(additions) }

  var title: String { "Query costs" }
  var note: Phrase { .soft("SQLite on disk, 10,000 posts by 1,000 users") }
  var width: Int { 108 }
  var keys: [ScreenKey] {
    func toggle(_ name: String, _ label: String, _ part: WritableKeyPath<QueryAdditions, Bool>)
      -> ScreenKey
    {
      var changed = additions
      changed[keyPath: part].toggle()
      return ScreenKey(name, label) { $1.overlay.kind = .queries(changed) }
    }
    return [
      toggle("i", additions.index ? "drop the index" : "add an index", \.index),
      toggle(
        "c", additions.materializedView ? "normalize" : "denormalize the feed", \.materializedView),
      .close(),
    ]
  }
  func height(width: Int) -> Int {
    2 * measured.queries.count + DataModels.Query.allCases.count + 4
  }

  func draw(_ canvas: inout Canvas) {
    let time = canvas.width - 15
    canvas.textRight(time - 9, 0, "disk pages", .soft)
    canvas.textRight(time, 0, "ms", .soft)
    for (index, cost) in measured.queries.enumerated() {
      let y = 1 + 2 * index
      canvas.text(1, y, measured.names[index], .strong)
      canvas.textRight(time - 9, y, Self.number(cost.pagesRead + cost.pagesWritten), .text)
      canvas.textRight(time, y, Self.number(cost.milliseconds), .strong)
      drawChange(
        cost.milliseconds, from: Measured.plain.queries[index].milliseconds, time + 2, y, &canvas)
      canvas.text(3, y + 1, plan(cost), .soft, width: time - 20)
    }
    let first = 2 * measured.queries.count + 2
    canvas.hline(0, first - 1, canvas.width)
    canvas.text(1, first, "Query time (ms)", .strong)
    let names = canvas.width < 90 ? 21 : 29
    let column = max(8, (canvas.width - names - 1) / DataModels.all.count)
    for (index, model) in DataModels.all.enumerated() {
      canvas.textRight(names + column * (index + 1), first, model.name, .soft)
    }
    for (row, query) in DataModels.Query.allCases.enumerated() {
      let y = first + 1 + row
      canvas.text(1, y, query.rawValue, .text)
      let times = Measured.dataModels[row]
      for (index, time) in times.enumerated() {
        canvas.textRight(
          names + column * (index + 1), y, Self.number(time),
          time == times.min() ? Style(.fresh, .bold) : .text)
      }
    }
  }

  private func plan(_ cost: Workbench.Cost) -> String {
    if cost.plan.isEmpty { return "writes \(Self.number(cost.pagesWritten)) pages" }
    let rows = cost.scanned >= 1 ? "\(Self.number(cost.scanned)) rows scanned: " : ""
    return rows + cost.plan.joined(separator: "; ")
  }

  /// Draws how much faster or slower the query is now than it was without indexes or
  /// denormalization.
  private func drawChange(
    _ now: Double, from before: Double, _ x: Int, _ y: Int, _ canvas: inout Canvas
  ) {
    guard additions != QueryAdditions(), now > 0, before > 0 else { return }
    if now < before * 0.8 {
      canvas.text(x, y, "÷ \(Self.number(before / now))", Style(.fresh, .bold))
    } else if now > before * 1.25 {
      canvas.text(x, y, "× \(Self.number(now / before))", Style(.stale, .bold))
    }
  }

  private static func number(_ value: Double) -> String {
    NumberFormat.fixed(value, value < 0.1 ? 2 : value < 10 ? 1 : 0)
  }
}

/// The measured query costs for one variant of the schema. Each variant is measured once, on first
/// use.
private struct Measured: Sendable {
  var names: [String] = []
  var queries: [Workbench.Cost] = []

  static let plain = Measured(index: false, denormalized: false)
  private static let indexedOnly = Measured(index: true, denormalized: false)
  private static let denormalizedOnly = Measured(index: false, denormalized: true)
  private static let both = Measured(index: true, denormalized: true)

  static func of(_ additions: QueryAdditions) -> Measured {
    switch (additions.index, additions.materializedView) {
    case (false, false): plain
    case (true, false): indexedOnly
    case (false, true): denormalizedOnly
    case (true, true): both
    }
  }

  private init(index: Bool, denormalized: Bool) {
    do throws(DatabaseError) {
      var bench = try Workbench()
      if index { try bench.toggleIndex() }
      if denormalized { try bench.toggleDenormalization() }
      names = bench.queries.map(\.name)
      queries = try bench.costs()
    } catch {
      preconditionFailure("the queries can't be measured: \(error)")
    }
  }

  /// Latencies in milliseconds, indexed by query and then by data model.
  static let dataModels: [[Double]] = {
    let facts = SocialDataset()
    let models = DataModels.all.map { $0.init(facts) }
    return DataModels.Query.allCases.map { query in
      models.map { DataModels.run(query, of: $0, about: 7).cost.milliseconds }
    }
  }()
}
