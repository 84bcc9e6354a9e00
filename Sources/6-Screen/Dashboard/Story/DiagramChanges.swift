import ClusterSim
import MessageDiagrams

/// How the message diagram of a run with one change differs from that of the original.
struct DiagramChanges {
  /// The IDs of the rows that the original doesn't have.
  private(set) var newRows: Set<Int> = []
  /// The states with which hosts ended the original, where they ended the changed run otherwise and
  /// have not changed since.
  let formerStates: [NodeID: HostLabel]
  /// The original's last row of harm to a client, or of a suspicion, unless the changed run has it too.
  let formerHarm: MessageRow?

  /// Compares the rows up to `end`.
  init(_ diagram: MessageDiagram, from baseline: MessageDiagram, until end: Instant) {
    let rows = diagram.rows.prefix { $0.at <= end }
    var unmatched = baseline.rows
    for row in rows {
      if let index = unmatched.firstIndex(where: row.showsSame) {
        unmatched.remove(at: index)
      } else {
        newRows.insert(row.id)
      }
    }
    let isGossip = if case .gossip = baseline.query.subject { true } else { false }
    formerHarm =
      unmatched.last {
        $0.harm != nil || (isGossip || baseline.provingRows.contains($0.id)) && $0.tone == .stale
      }?.quoted
    let (compared, latest) = (
      diagram.states(before: rows.count), diagram.states(before: diagram.rows.count)
    )
    formerStates = baseline.states(before: baseline.rows.count).filter { host, state in
      compared[host]?.short != state.short && compared[host] == latest[host]
    }
  }
}

extension MessageRow {
  fileprivate func showsSame(as other: MessageRow) -> Bool {
    event == other.event && shortLabel ?? label == other.shortLabel ?? other.label
      && fate == other.fate
      && states.map(\.short) == other.states.map(\.short)
  }
}
