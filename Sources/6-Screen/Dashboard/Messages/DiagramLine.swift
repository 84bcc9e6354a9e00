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

  var first: MessageRow { rows[0] }
  var last: MessageRow { rows[rows.count - 1] }

  static func lines(of diagram: MessageDiagram) -> [DiagramLine] {
    var lines: [DiagramLine] = []
    var operations: Set<UInt64> = []
    for (index, row) in diagram.rows.enumerated() {
      if let last = lines.last?.last,
        last.isBroadcast(with: row) || last.action != nil && row.action != nil && last.at == row.at
      {
        lines[lines.count - 1].rows.append(row)
      } else {
        let isNewOperation = row.operations.first.map { operations.insert($0).inserted } ?? false
        let isRemark = row.event == .note && row.states.isEmpty
        let isBeginning = isNewOperation || isRemark || row.action != nil
        lines.append(DiagramLine(index: index, rows: [row], isBeginning: isBeginning))
      }
    }
    return lines
  }

  /// The time of each line: the clock where something new begins after a pause, and otherwise the
  /// time since the last line that has a clock.
  static func times(of lines: ArraySlice<DiagramLine>) -> [(text: String, isClock: Bool)] {
    var origin: Instant?
    return lines.map { line in
      if let elapsed = origin.map({ line.first.at - $0 }), line.first.action == nil,
        elapsed < (line.isBeginning ? .milliseconds(100) : .seconds(1))
      {
        let offset = "+" + NumberFormat.duration(nanoseconds: elapsed.nanoseconds)
        return (elapsed < .microseconds(50) ? "" : offset, false)
      }
      if line.first.heldNumber == nil { origin = line.first.at }
      return (NumberFormat.clock(line.first.at), true)
    }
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
