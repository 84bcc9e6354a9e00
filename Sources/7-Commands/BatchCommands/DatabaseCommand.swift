import CellUI
import CommandSupport
import Database
import FileFormats
import Formatting

extension Option {
  static let failures = Option(
    "failures", value: "N", "power failures to simulate per durability setting (default 100)")
}

extension Command {
  public static let database = Command(
    "database", operands: "WHAT", count: 1...1,
    "Shows what database queries cost, and what data is lost in a power failure",
    options: [.failures, .textOrJSON],
    notes: """
      This command runs SQLite on a simulated disk. A random page access takes 100µs, a sequential \
      one takes 10µs, and an fsync takes 1ms. The page cache holds 50 pages.

      WHAT is one of these:

      queries     query plan, pages read and latency of four social network queries: on plain \
      tables, with an index, and with a materialized feed for each user
      durability  bank transfers lost in a power failure, for each journal and sync setting
      storage     B-tree size and depth, cache and index costs, and a comparison with an LSM tree
      shapes      query costs in relational, key-value, document, column and graph data models
      SQL         your own SQL query, measured like `queries`; it can use these tables:
      \(Workbench.tables.map { "  " + $0 }.joined(separator: "\n"))
      """,
    run: { arguments throws(Failure) in
      switch arguments.operands[0] {
      case "durability": return try DurabilityTable(arguments).run()
      case "storage": return try StorageTable.run(asJSON: arguments.wantsJSON)
      case "shapes": return try ShapeTable.run(asJSON: arguments.wantsJSON)
      default: return try QueryTable(arguments).run()
      }
    })
}

/// Implements `clustertop database queries`, and also `clustertop database SQL`, which runs the
/// user's own query.
private struct QueryTable {
  private let sql: String?
  private let isJSON: Bool

  private struct State {
    public let name: String
    let costs: [Workbench.Cost]
  }

  init(_ arguments: Arguments) {
    sql = arguments.operands[0] == "queries" ? nil : arguments.operands[0]
    isJSON = arguments.wantsJSON
  }

  public func run() throws(Failure) -> Int32 {
    let queries: [String]
    let states: [State]
    do throws(DatabaseError) { (queries, states) = try measure() } catch {
      throw Failure("database error: \(error)")
    }
    try Descriptor.print(isJSON ? json(queries, states) : text(queries, states))
    return ExitCode.success
  }

  private func measure() throws(DatabaseError) -> ([String], [State]) {
    var bench = try Workbench()
    let names = sql.map { [$0] } ?? bench.queries.map(\.name)
    func costs() throws(DatabaseError) -> [Workbench.Cost] {
      if let sql { return [try bench.cost(of: sql)] }
      return try bench.costs()
    }
    var states = [State(name: "tables alone", costs: try costs())]
    try bench.toggleIndex()
    states.append(State(name: "with an index", costs: try costs()))
    try bench.toggleDenormalization()
    states.append(State(name: "and a copy", costs: try costs()))
    return (names, states)
  }

  private func text(_ queries: [String], _ states: [State]) -> String {
    var text = ""
    for (index, query) in queries.enumerated() {
      text += query + "\n"
      for state in states {
        let cost = state.costs[index]
        let rows = cost.scanned > 0 ? ", \(number(cost.scanned)) rows scanned" : ""
        let written = cost.pagesWritten > 0 ? ", \(number(cost.pagesWritten)) written" : ""
        text +=
          "  \(state.name.leftAligned(15))\(number(cost.milliseconds).rightAligned(6))ms"
        text += "  \(number(cost.pagesRead)) pages read\(written)\(rows)\n"
        if !cost.plan.isEmpty { text += "    " + cost.plan.joined(separator: "\n    ") + "\n" }
      }
      text += "\n"
    }
    return text
  }

  /// Formats `value` with up to two decimals below 10, one below 100, and none from 100 up.
  private func number(_ value: Double) -> String {
    let factor: Double = value < 10 ? 100 : value < 100 ? 10 : 1
    return JSONValue.number((value * factor).rounded() / factor).text
  }

  private func json(_ queries: [String], _ states: [State]) -> String {
    let objects = queries.enumerated().map { index, query in
      JSONValue.object(
        [("query", .string(query))]
          + states.map { state in
            let cost = state.costs[index]
            return (
              state.name,
              .object([
                ("milliseconds", .number(cost.milliseconds)),
                ("pages_read", .number(cost.pagesRead)),
                ("pages_written", .number(cost.pagesWritten)),
                ("rows_scanned", .number(cost.scanned)), ("rows", .number(cost.rows)),
                ("plan", .array(cost.plan.map { .string($0) })),
              ])
            )
          })
    }
    return objects.map { $0.text + "\n" }.joined()
  }
}
