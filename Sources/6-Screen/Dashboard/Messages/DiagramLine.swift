import CellUI
import ClusterSim
import Formatting
import MessageDiagrams

/// One line of a message diagram. It has several rows if a message went to several hosts at once,
/// or if one key press changed several settings.
struct DiagramLine {
  /// The index of the line's first row in the diagram.
  let index: Int
  private(set) var rows: [MessageRow]

  /// Whether something new begins here: an action, a request or a suspicion.
  private(set) var isBeginning = false
  /// The time since the last line that shows the clock, or nil if this one shows it.
  private(set) var elapsed: SimDuration?

  var first: MessageRow { rows[0] }
  var last: MessageRow { rows[rows.count - 1] }

  static func lines(of diagram: MessageDiagram) -> [DiagramLine] {
    var lines: [DiagramLine] = []
    var operations: Set<UInt64> = []
    var origin: Instant?
    for (index, row) in diagram.rows.enumerated() {
      if let last = lines.last?.last,
        last.isBroadcast(with: row) || last.action != nil && row.action != nil && last.at == row.at
      {
        lines[lines.count - 1].rows.append(row)
      } else {
        let isNewOperation = row.operations.first.map { operations.insert($0).inserted } ?? false
        let isRemark = row.event == .note && row.states.isEmpty
        let isBeginning = isNewOperation || isRemark || row.action != nil
        var line = DiagramLine(index: index, rows: [row], isBeginning: isBeginning)
        if let origin, row.action == nil,
          row.at - origin < (isBeginning ? .milliseconds(100) : .seconds(1))
        {
          line.elapsed = row.at - origin
        } else if row.heldNumber == nil {
          origin = row.at
        }
        lines.append(line)
      }
    }
    return lines
  }

  /// The clock where something new begins after a pause, and otherwise the time since then.
  var time: String {
    guard let elapsed else { return NumberFormat.clock(first.at) }
    return elapsed < .microseconds(50)
      ? "" : "+" + NumberFormat.duration(nanoseconds: elapsed.nanoseconds)
  }
}

extension MessageRow.Tone {
  func role(plain: Role) -> Role {
    switch self {
    case .plain: plain
    case .fresh: .fresh
    case .stale: .stale
    case .failed: .failed
    }
  }
}
