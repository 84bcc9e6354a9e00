import CellUI
import ClusterSim
import FileFormats
import Formatting
import Reports

/// The summary that `clustertop ring` prints: how evenly the keys are spread over the nodes, and
/// how many keys move.
struct RingReport {
  let tally: RingTally
  let product: ProductPlacement?
  let virtualNodes: Int
  /// True if the user gave no keys. The report then shows each node's share of the whole key space.
  var isSample = false

  private var before: Placement { tally.before }

  private var schemeName: String { product?.rawValue ?? before.scheme.rawValue }

  /// The load on each node: its number of keys or, if the user gave no keys, its share of the key
  /// space.
  private var amounts: [Double] { isSample ? before.shares : tally.owned.map(Double.init) }

  private var total: Double { isSample ? 1 : Double(tally.count) }

  private var hasAny: Bool { isSample || tally.count > 0 }

  private var spread: ShareSpread? {
    hasAny ? ShareSpread(amounts, weights: before.nodes.map(\.weight)) : nil
  }

  /// The standard deviation of the nodes' loads, as predicted by theory. Nil for consistent hashing
  /// with bounded loads, for which there is no formula.
  private var expectedDeviation: Double? {
    guard hasAny, tally.bounded == nil else { return nil }
    return before.expectedDeviation(virtualNodes: virtualNodes, keys: isSample ? nil : tally.count)
  }

  // MARK: Text

  var text: String {
    var text = schemeName
    if product == nil, let hash = before.hash { text += " by \(hash.function.rawValue)" }
    if before.scheme == .ring { text += ", \(virtualNodes) virtual nodes per unit of weight" }
    text +=
      isSample ? "; each share is a fraction of the whole key space\n\n" : ", \(keysText)\n\n"
    text += table.text
    if let spread {
      text += "\nratio of actual to target share: standard deviation \(formatted(spread.deviation))"
      if let expectedDeviation { text += " (expected \(formatted(expectedDeviation)))" }
      text += ", largest \(formatted(spread.largest))\n"
    }
    return text + hashText + movesText
  }

  /// A warning that nearly all keys will land on one server, because the hash function has too few
  /// distinct values for ketama. Empty if the warning doesn't apply.
  private var hashText: String {
    guard before.scheme == .ketama, let hash = before.hash, hash.valueCount < 1 << 32 else {
      return ""
    }
    return """
      \(hash.function.rawValue) produces only \(hash.valueCount) distinct values in twemproxy, but \
      the ketama ring has 2^32 positions, so nearly all keys go to one node; use --hash crc32a or \
      --scheme modulo

      """
  }

  /// The number of keys, as text for the report's heading. In consistent hashing with bounded
  /// loads, a repeated key counts only once.
  private var keysText: String {
    guard tally.bounded != nil else { return counted(tally.count, "key") }
    return counted(tally.count, "distinct key")
      + (tally.lines > tally.count ? " on \(counted(tally.lines, "line"))" : "")
  }

  private var table: TextTable {
    var head = ["node", "weight", "share", "target", "share / target"]
    if !isSample { head += ["keys", "replicas"] }
    if tally.bounded != nil { head.append("capacity") }
    var table = TextTable(head)
    for (index, node) in before.nodes.enumerated() {
      let wanted = Double(node.weight) / Double(before.weight)
      let share = hasAny ? amounts[index] / total : nil
      var row = [
        node.name, "\(node.weight)", percent(share), percent(wanted),
        share.map { formatted($0 / wanted) } ?? "-",
      ]
      if !isSample {
        row += [tally.owned[index], tally.replicaCounts[index]].map(NumberFormat.count)
      }
      if let bounded = tally.bounded { row.append(NumberFormat.count(bounded.capacities[index])) }
      table.append(row)
    }
    return table
  }

  private var movesText: String {
    guard let moves = tally.moves, let after = tally.after else { return "" }
    guard moves.keys > 0 else { return "\nthere are no keys, so nothing moves\n" }
    let expected = PlacementMoves.expectedShare(from: before, to: after)
    let between = moves.betweenExistingNodes
    let both = moves.toAddedNodes + moves.fromRemovedNodes + between - moves.moved
    var rows = [
      ("change owner", moves.moved), ("to a new node", moves.toAddedNodes),
      ("from a leaving node", moves.fromRemovedNodes),
    ]
    if both > 0 { rows.append(("counted in both of these", both)) }
    if !reweighted.isEmpty {
      rows.append(("to or from a reweighted node", moves.withReweightedNodes))
    }
    rows.append(("between other nodes", between - moves.withReweightedNodes))
    let what = isSample ? "generated key" : "key"
    var table = TextTable(["of \(counted(moves.keys, what))", "keys", "share", "expected"])
    for (index, (head, count)) in rows.enumerated() {
      table.append([
        head, NumberFormat.count(count), percent(share(count)), index == 0 ? percent(expected) : "",
      ])
    }
    table.append([
      "replicas that move, of \(NumberFormat.count(moves.replicas))",
      NumberFormat.count(moves.replicasMoved),
      percent(Double(moves.replicasMoved) / Double(moves.replicas)), "",
    ])
    return "\n" + words("join", names.joined) + words("leave", names.left)
      + words("change weight", reweighted) + words("move to the end of the list", reordered) + "\n"
      + tableAfter(after).text + "\n" + (caveat(after).map { "\($0)\n\n" } ?? "") + table.text
  }

  /// Each node's share after the change.
  private func tableAfter(_ after: Placement) -> TextTable {
    var table = TextTable(["afterward", "weight", "share", "target"])
    for (index, node) in after.nodes.enumerated() {
      table.append([
        node.name, "\(node.weight)",
        percent(isSample ? after.shares[index] : share(tally.ownedAfter[index])),
        percent(Double(node.weight) / Double(after.weight)),
      ])
    }
    return table
  }

  /// What the reader must know to apply the moves to the real system.
  private func caveat(_ after: Placement) -> String? {
    switch product {
    case .redisSlots:
      let shares = Dictionary(uniqueKeysWithValues: zip(after.nodes.map(\.name), after.shares))
      let surplus = zip(before.nodes, before.shares).reduce(0) {
        $0 + max(0, $1.1 - (shares[$1.0.name] ?? 0))
      }
      return "The slots are divided anew, in order. `redis-cli --cluster rebalance` moves only the "
        + "surplus, \(percent(surplus)) of them."
    case .kafka:
      return "Kafka moves no records: only a key's new records go to its new partition."
        + (names.left.isEmpty ? "" : " It can't remove a partition from a topic.")
    case nil:
      return tally.bounded == nil ? nil : "The expected share is that of a ring without a bound."
    }
  }

  private func words(_ verb: String, _ names: [String]) -> String {
    names.isEmpty ? "" : "nodes that \(verb): \(names.joined(separator: " "))\n"
  }

  /// The nodes that stay, with another weight.
  private var reweighted: [String] {
    let weights = Dictionary(uniqueKeysWithValues: before.nodes.map { ($0.name, $0.weight) })
    return tally.after?.nodes.filter { weights[$0.name] ?? $0.weight != $0.weight }.map(\.name)
      ?? []
  }

  /// The nodes that left and joined again, and now come after a node that they used to precede.
  private var reordered: [String] {
    let indices = Dictionary(uniqueKeysWithValues: before.nodes.enumerated().map { ($1.name, $0) })
    var latest = -1
    return (tally.after?.nodes ?? []).map(\.name).filter { name in
      guard let index = indices[name] else { return false }
      latest = max(latest, index)
      return index < latest
    }
  }

  /// The nodes that joined and those that left.
  private var names: (joined: [String], left: [String]) {
    let namesBefore = Set(before.nodes.map(\.name))
    let namesAfter = Set(tally.after?.nodes.map(\.name) ?? [])
    return (
      tally.after?.nodes.map(\.name).filter { !namesBefore.contains($0) } ?? [],
      before.nodes.map(\.name).filter { !namesAfter.contains($0) }
    )
  }

  private func share(_ count: Int) -> Double { Double(count) / Double(tally.moves?.keys ?? 1) }

  private func formatted(_ value: Double) -> String { NumberFormat.fixed(value, 3) }

  private func percent(_ share: Double?) -> String {
    share.map { NumberFormat.fixed($0 * 100, 2) + "%" } ?? "-"
  }

  // MARK: JSON

  var json: JSONValue {
    var fields: [(String, JSONValue)] = [
      ("scheme", .string(schemeName)),
      ("vnodes", before.scheme == .ring ? .integer(virtualNodes) : .null),
      (
        "nodes",
        .array(
          before.nodes.enumerated().map { index, node in
            .object([
              ("name", .string(node.name)), ("weight", .integer(node.weight)),
              ("share", .number(before.shares[index])),
              ("wanted", .number(Double(node.weight) / Double(before.weight))),
            ])
          })
      ),
      (
        "spread",
        .object([
          ("deviation", .number(spread?.deviation)),
          ("expected_deviation", .number(expectedDeviation)),
          ("largest", .number(spread?.largest)),
        ])
      ),
    ]
    if let hash = before.hash { fields.append(("hash", .string(hash.function.rawValue))) }
    if let movesJSON { fields.append(("moves", movesJSON)) }
    return .object(fields)
  }

  var movesJSON: JSONValue? {
    guard let moves = tally.moves, let after = tally.after else { return nil }
    return .object([
      ("join", .strings(names.joined)),
      ("leave", .strings(names.left)),
      ("keys", .integer(moves.keys)), ("made_up_keys", .bool(isSample)),
      ("moved", .integer(moves.moved)),
      ("share", moves.keys > 0 ? .number(share(moves.moved)) : .null),
      ("expected_share", .number(PlacementMoves.expectedShare(from: before, to: after))),
      ("to_new_nodes", .integer(moves.toAddedNodes)),
      ("from_leaving_nodes", .integer(moves.fromRemovedNodes)),
      ("between_old_nodes", .integer(moves.betweenExistingNodes)),
      ("copies", .integer(moves.replicas)), ("copies_moved", .integer(moves.replicasMoved)),
      ("reweighted", .strings(reweighted)),
    ])
  }
}
