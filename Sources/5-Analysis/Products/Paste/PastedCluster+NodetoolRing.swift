import Formatting
import PastedText

// Parses the output of `nodetool ring` (Cassandra and ScyllaDB), which has a row for each token.
extension PastedCluster {
  private static func tokenRow(_ line: Substring) -> NodetoolRow? {
    guard line.has(anyOf: ["Normal", "Joining", "Leaving", "Moving"]) else { return nil }
    let words = line.words
    let states: [Substring] = ["Normal", "Joining", "Leaving", "Moving"]
    guard let state = words.firstIndex(where: states.contains), state > 1,
      let status = ["Up", "Down", "?"].first(where: { words[state - 1].hasSuffix($0) })
    else { return nil }
    // A long rack name leaves no space before the status.
    var before = words[..<(state - 1)] + [words[state - 1].dropLast(status.count)]
    before.removeAll(where: \.isEmpty)
    guard let rack = before.popLast(), let address = before.last else { return nil }
    var row = NodetoolRow(state: status.prefix(1) + words[state].prefix(1), address: address)
    row.rack = rack
    if let owns = words[(state + 1)...].lastIndex(where: { $0.last == "%" || $0 == "?" }) {
      row.ownership = NodetoolRow.percentage(words[owns])
      row.token = words.dropFirst(owns + 1).first ?? ""
    }
    return row
  }

  static func readNodetoolRing(_ pasted: PastedLines, kind: Product?) throws(PasteError)
    -> PastedCluster?
  {
    guard pasted.has("Up ", "Down ", "? ") else { return nil }
    let lines = pasted.lines
    let (listings, rowLines) = nodetoolListings(lines, in: pasted) { index in
      tokenRow(lines[index]).map {
        .init(identity: "\($0.address) \($0.token)", text: lines[index], line: index, row: $0)
      }
    }
    guard let first = rowLines.min() else { return nil }
    // Each table's highest token is repeated on a line of its own above the rows.
    let highest = lines.indices.dropLast().filter {
      lines[$0].words.count == 1 && Int64(lines[$0].words[0]) != nil && rowLines.contains($0 + 1)
        && !rowLines.contains($0 - 1)
    }
    func isListed(_ token: Substring) -> Bool {
      pasted.indices(with: String(token)).contains { tokenRow(lines[$0])?.token == token }
    }
    let hasGap = lines.indices[first...].prefix { !pasted.prompts.contains($0) }.contains {
      lines[$0].has(anyOf: ["...", "…"])
    }
    var cluster = PastedCluster(printedByNodetool: lines, kind: kind)
    cluster.omission = "`nodetool ring` shows neither hints nor what awaits a repair."
    cluster.understoodLines = rowLines.union(highest).union(pasted.indices(where: isNodetoolLegend))
    cluster.overlap = listings.overlap
    let rows = listings.rows
    let tokens = rows.compactMap { Int64($0.token) }
    let problem: String? =
      if rows.contains(where: { $0.token.count > 20 }) {
        "these tokens are not Murmur3Partitioner's"
      } else if hasGap || pasted.filter(of: rowLines) != nil || tokens.count < rows.count
        || highest.contains(where: { !isListed(lines[$0].words[0]) })
      {
        "some tokens are missing, cut off or wrapped"
      } else if Set(tokens).count < tokens.count {
        "a token is listed twice"
      } else if Set(rows.map(\.address)).contains(where: { isMasked(String($0)) }) {
        "the addresses are masked, so the tokens' owners are unknown"
      } else { nil }
    if let problem {
      throw PasteError(
        message: "\(problem); paste the unchanged output of `nodetool ring`, or `nodetool status`",
        product: cluster.product)
    }
    let dataCenters: [DataCenter] = rows.map(\.dataCenter).uniqued.map { name in
      (name, rows.filter { $0.dataCenter == name }.uniqued(by: \.address))
    }
    cluster.addNodes(dataCenters)
    let byAddress = Dictionary(grouping: rows, by: \.address)
    let owned = dataCenters.flatMap(\.rows).map {
      byAddress[$0.address]!.compactMap { Int64($0.token) }
    }
    for (index, tokens) in owned.enumerated() { cluster.layout.nodes[index].tokens = tokens }
    // Without a keyspace, the shares may ignore replication, and then add up to 100%.
    let total = dataCenters.flatMap(\.rows).compactMap(\.ownership).reduce(0, +)
    cluster.addReplicationFactor(dataCenters, isEffective: total > 150)
    cluster.applyKeyspace(in: pasted, dataCenters)
    return cluster
  }
}
