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
  let joinNumber: JoinNumber?
  /// True if the user gave no keys. The report then shows each node's share of the whole key space.
  let isSample: Bool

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

  /// The share of the keys of which each node stores a replica. Nil if only first owners are shown.
  private func stored(_ placement: Placement, counts: [Int]) -> ReplicaShares? {
    guard tally.replicas > 1, hasAny else { return nil }
    let exact = isSample ? placement.replicaShares(count: tally.replicas) : nil
    return ReplicaShares(
      exact ?? counts.map { Double($0) / Double(tally.count) }, of: placement.nodes,
      replicas: tally.replicas)
  }

  // MARK: Text

  var text: String {
    var text = schemeName
    if product == nil, let hash = before.hash { text += " by \(hash.function.rawValue)" }
    if before.scheme == .ring { text += ", \(virtualNodes) virtual nodes per unit of weight" }
    let stored = stored(before, counts: tally.replicaCounts)
    let whole =
      stored != nil && before.scheme != .ring
      ? counted(tally.count, "generated key") : "the whole key space"
    text += isSample ? "; each share is a fraction of \(whole)\n" : ", \(keysText)\n"
    if stored != nil {
      let replicas = counted(min(tally.replicas, before.nodes.count), "replica")
      text += "each key has \(replicas), and a node's share counts all that it stores\n"
    }
    text += "\n" + table(stored).text
    if let spread { text += "\n" + summary(spread, stored, expected: expectedDeviation) }
    return text + hashText + movesText
  }

  private func summary(_ owned: ShareSpread, _ stored: ReplicaShares?, expected: Double? = nil)
    -> String
  {
    func words(_ spread: ShareSpread, _ expected: Double?) -> String {
      "standard deviation \(formatted(spread.deviation))"
        + (expected.map { " (expected \(formatted($0)))" } ?? "")
        + ", largest \(formatted(spread.largest))\n"
    }
    return "ratio of actual to target share: "
      + (stored.map { words($0.spread, nil) + "as first owner: " } ?? "")
      + words(owned, expected)
  }

  /// How evenly the keys are spread after the change.
  private var balanceAfter: (owned: ShareSpread, stored: ReplicaShares?)? {
    guard let after = tally.after, hasAny else { return nil }
    let amounts = isSample ? after.shares : tally.ownedAfter.map(Double.init)
    return (
      ShareSpread(amounts, weights: after.nodes.map(\.weight)),
      stored(after, counts: tally.replicaCountsAfter)
    )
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

  private func table(_ stored: ReplicaShares?) -> TextTable {
    var head = ["node", "weight", "share", "target", "share / target"]
    if stored != nil { head.append("as first owner") }
    if !isSample { head += ["keys", "replicas"] }
    if tally.bounded != nil { head.append("capacity") }
    var table = TextTable(head)
    for (index, node) in before.nodes.enumerated() {
      let wanted = stored?.targets[index] ?? Double(node.weight) / Double(before.weight)
      let owned = hasAny ? amounts[index] / total : nil
      let share = stored?.shares[index] ?? owned
      var row = [
        node.name, "\(node.weight)", percent(share), percent(wanted),
        share.map { formatted($0 / wanted) } ?? "-",
      ]
      if stored != nil { row.append(percent(owned)) }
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
    return "\n" + (joinNumber.map { $0.text + "\n" } ?? "") + words("join", names.joined)
      + words("leave", names.left)
      + words("change weight", reweighted) + words("move to the end of the list", reordered) + "\n"
      + tableAfter(after).text + "\n" + (balanceAfter.map { summary($0, $1) + "\n" } ?? "")
      + (caveat.map { "\($0)\n\n" } ?? "") + table.text
  }

  /// Each node's share after the change.
  private func tableAfter(_ after: Placement) -> TextTable {
    let stored = stored(after, counts: tally.replicaCountsAfter)
    var table = TextTable(
      ["afterward", "weight", "share", "target"] + (stored == nil ? [] : ["as first owner"]))
    for (index, node) in after.nodes.enumerated() {
      let owned = isSample ? after.shares[index] : share(tally.ownedAfter[index])
      let shares =
        stored.map { [$0.shares[index], $0.targets[index], owned] }
        ?? [owned, Double(node.weight) / Double(after.weight)]
      table.append([node.name, "\(node.weight)"] + shares.map(percent))
    }
    return table
  }

  /// What the reader must know to apply the moves to the real system.
  private var caveat: String? {
    switch product {
    case .redisSlots:
      return "Each node gives up only its surplus slots, as with `redis-cli --cluster rebalance "
        + "--cluster-use-empty-masters`. "
        + "Which node gets which of them can differ."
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
    let stored = stored(before, counts: tally.replicaCounts)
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
              ("replica_share", .number(stored?.shares[index])),
            ])
          })
      ),
      ("spread", json(spread, stored, expected: expectedDeviation)),
    ]
    if let (owned, stored) = balanceAfter {
      fields.append(("spread_after", json(owned, stored, expected: nil)))
    }
    if let hash = before.hash { fields.append(("hash", .string(hash.function.rawValue))) }
    if let movesJSON { fields.append(("moves", movesJSON)) }
    return .object(fields)
  }

  private func json(_ owned: ShareSpread?, _ stored: ReplicaShares?, expected: Double?) -> JSONValue
  {
    .object([
      ("deviation", .number(owned?.deviation)), ("expected_deviation", .number(expected)),
      ("largest", .number(owned?.largest)),
      ("replica_deviation", .number(stored?.spread.deviation)),
      ("replica_largest", .number(stored?.spread.largest)),
    ])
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

/// The share of the keys that each node stores, as nodetool's "Owns (effective)" shows it.
private struct ReplicaShares {
  let shares: [Double]
  /// The shares in proportion to the weights, except that no node can store a key twice.
  private(set) var targets: [Double]

  init(_ shares: [Double], of nodes: [PlacementNode], replicas: Int) {
    (self.shares, targets) = (shares, shares)
    var left = Double(min(replicas, nodes.count))
    var weight = nodes.reduce(0) { $0 + $1.weight }
    for (index, node) in nodes.enumerated().sorted(by: { $0.1.weight > $1.1.weight }) {
      targets[index] = min(1, left * Double(node.weight) / Double(weight))
      left -= targets[index]
      weight -= node.weight
    }
  }

  var spread: ShareSpread { ShareSpread(shares, weights: targets.map { Int($0 * 1e12) }) }
}
