import ClusterSim
import Formatting
import ScenarioFiles
import Studies

/// A row of a lesson's table, as its run turned out.
public struct MeasuredRow: Equatable, Sendable {
  public enum Cell: Equatable, Sendable {
    case ok, stale, failed
    /// A write that may have been stored, or a read that got no answer.
    case timedOut
    case latency(SimDuration)
    case items(ItemsLeft)
    case none
  }

  public let name: String
  public let cells: [Cell]
  /// What the row is called. Nil if its run contradicts the lesson's word.
  public let label: String?
  /// What was measured instead of what the label expects.
  let miss: String?

  /// - Parameter requests: The planned request of each moment that a column names.
  fileprivate init(
    _ row: Lesson.Table.Row, of table: Lesson.Table, from start: Simulation, to run: Simulation,
    requests: [Instant: OperationTrace]
  ) {
    name = row.name
    miss = row.expectation.miss(in: run, since: start)
    label = miss == nil ? row.label : nil
    cells = table.columns.map { column in
      switch column.measure {
      case .outcome(let moment): return requests[moment].map(Self.outcome) ?? .none
      case .latency(let moment):
        guard let last = requests[moment] else { return .none }
        return last.outcome == .ok
          ? .latency(SimDuration(nanoseconds: last.ended - moment.nanoseconds)) : Self.outcome(last)
      case .items:
        return ItemsLeft(row.name, after: row.cluster.actions, in: run).map(Cell.items) ?? .none
      }
    }
  }

  private static func outcome(_ request: OperationTrace) -> Cell {
    guard request.outcome != .ok else { return request.isStale ? .stale : .ok }
    return request.failure.map { [.timeout, .noAnswer].contains($0) } ?? true ? .timedOut : .failed
  }
}

extension Lesson.Table {
  /// Runs one row. Returns nil if its cluster can't be built.
  func run(_ index: Int, seed: UInt64?, _ work: Work = Work()) throws -> (
    row: MeasuredRow, run: Simulation
  )? {
    var cluster = rows[index].cluster
    cluster.seed = seed ?? cluster.seed
    guard let start = try? Simulation(cluster) else { return nil }
    var (run, requests) = (start, [Instant: OperationTrace]())
    // Traffic pushes old traces out, so the planned ones are copied in time.
    let stride = SimDuration.seconds(min(1, 500 / max(1, cluster.settings.workload.rate)))
    while run.now < .zero + length {
      try work.run(&run, until: min(.zero + length, run.now + stride))
      for index in run.requestsByHand.indices {
        let (sent, number) = run.lastOperation(ofRequestByHand: index)
        if let trace = run.traces.trace(number) { requests[sent] = trace }
      }
    }
    return (MeasuredRow(rows[index], of: self, from: start, to: run, requests: requests), run)
  }

  /// All rows, with the lesson's own seed.
  public func measured(_ work: Work = Work()) throws -> [MeasuredRow] {
    try rows.indices.compactMap { try run($0, seed: nil, work)?.row }
  }
}
