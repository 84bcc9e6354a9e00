/// Finds dependency cycles, in which each transaction must precede the next and the last must
/// precede the first.
extension TransactionChecker {
  /// Returns one anomaly for each kind of dependency cycle in the history. Each anomaly shows the
  /// smallest cycle of its kind that was found.
  func cycles() -> [Anomaly] {
    var search = CycleSearch(graph)
    var found: [Anomaly] = []
    let everything = CyclicGroups(graph, .time)
    if everything.isEmpty { return [] }
    let data = CyclicGroups(graph, .data)
    if data.isEmpty {
      return search.smallest(.time, in: everything).map { [anomaly(.realtime, $0)] } ?? []
    }
    func look(_ pattern: CyclePattern, _ groups: CyclicGroups, _ kind: TransactionVerdict.Kind)
      -> Bool
    {
      guard let cycle = search.smallest(pattern, in: groups) else { return false }
      found.append(anomaly(kind, cycle))
      return true
    }
    let writes = CyclicGroups(graph, .writes)
    if !writes.isEmpty { _ = look(.writes, writes, .g0) }
    let information = CyclicGroups(graph, .information)
    if !information.isEmpty { _ = look(.information, information, .g1c) }
    let apart = CyclicGroups(graph, .apart)
    if !apart.isEmpty, !look(.single, apart, .gSingle), !look(.torn, apart, .gSingle) {
      _ = look(.apart, apart, .gNonadjacent)
    }
    if !look(.adjacent, data, .g2Item), found.isEmpty { _ = look(.data, data, .g2Item) }
    return found
  }

  private func anomaly(_ kind: TransactionVerdict.Kind, _ cycle: [Int]) -> Anomaly {
    var transactions: [Int] = []
    var entries: [DependencyGraph.Edge] = []
    var exits: [DependencyGraph.Edge] = []
    for index in cycle {
      let edge = graph.edges[index]
      if edge.from < graph.transactions {
        transactions.append(Int(edge.from))
        entries.append(edge)
        exits.append(edge)
      } else {
        exits[exits.count - 1] = edge
      }
    }
    let count = transactions.count
    return Anomaly(
      kind: kind, count: nil, transactions: transactions,
      reasons: entries.indices.map {
        reason(entries[$0], exits[$0].after, "T\($0 + 1)", "T\(($0 + 1) % count + 1)")
      },
      steps: entries.map { $0.kind == .time ? "realtime" : "\($0.kind)" })
  }

  private func reason(
    _ edge: DependencyGraph.Edge, _ after: Name, _ first: String, _ second: String
  ) -> String {
    if edge.kind == .time, edge.key < 0 { return "\(first) had ended before \(second) began" }
    let key = key(edge.key)
    let written = history.names.text(after)
    let before = history.names.text(edge.before)
    let isList = history.model == .listAppend
    switch edge.kind {
    case .time, .seen:
      let line = history.transactions[Int(edge.witness)].line
      let reason =
        edge.kind == .time ? "began after \(first) ended" : "saw another write by \(first)"
      return "the transaction on line \(line) \(reason), "
        + "but read \(key) = \(written) from \(second)"
    case .ww: return "\(second) appended \(written) to \(key) after \(first) appended \(before)"
    case .wr: return "\(second) saw \(first)'s write of \(written) to \(key)"
    default:
      let verb = isList ? "appended \(written) to it" : "set it to \(written)"
      let state =
        edge.before == NameTable.none
        ? "in its initial state" : isList ? "when its last element was \(before)" : "= \(before)"
      return "\(first) read \(key) \(state), before \(second) \(verb)"
    }
  }
}
