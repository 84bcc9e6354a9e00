import ClusterSim
import Formatting
import PastedText
import ScenarioFiles

// Parses the output of `nodetool status` (Cassandra and ScyllaDB), which has one table for each
// data center.
extension PastedCluster {
  /// The two letters in front of each row.
  enum Nodetool {
    static let status = SignTable("status", ["U": .harmless, "D|X": .down, "?": .suspect])
    static let state = SignTable(
      "state",
      [
        "N": .harmless, "J": .joining, "S|X": .down, "?": .suspect,
        "L": .remark("leaving, but simulated as staying"),
        "M": .remark("moving, but simulated at rest"),
      ])
  }

  /// What `nodetool` says about one node.
  struct NodetoolRow {
    let state: Substring
    let address: Substring
    var tokens: Int?
    /// The share of all keys that the node stores, in percent.
    var ownership: Double?
    var hostID: Substring = ""
    var rack: Substring?
    var dataCenter: Substring = ""
    /// In `nodetool ring`, the one token that the row is about.
    var token: Substring = ""

    init(state: Substring, address: Substring) { (self.state, self.address) = (state, address) }

    /// Parses one node's row of `nodetool status`. Skips any text before the state column (such as
    /// `UN`), for example a log timestamp.
    init?(_ line: Substring) {
      guard line.hasTwoLetterCode else { return nil }
      let all = line.words
      let start = all.indices.dropLast().first {
        Self.isState(all[$0]) && Self.isAddress(all[$0 + 1])
      }
      guard let start else { return nil }
      (state, address) = (all[start], all[start + 1])
      let words = Array(all[(start + 2)...])
      // Other tools print two capitals before a number too. A row has a load, a full address, or
      // the usual state.
      let hasLoad =
        words.first == "?" || words.dropFirst().first?.last == "B" || words.contains("bytes")
      guard hasLoad || address.count(where: ".:".contains) > 1 || state.last == "N" else {
        return nil
      }
      let isKnown =
        Nodetool.status[state.prefix(1)] != .unknown && Nodetool.state[state.suffix(1)] != .unknown
      let share = words.firstIndex { $0.last == "%" } ?? words.lastIndex(of: "?")
      guard isKnown || hasLoad && share.map({ words.count > $0 + 2 }) == true else { return nil }
      guard let owns = share else { return }
      ownership = Self.percentage(words[owns])
      hostID = words.dropFirst(owns + 1).first ?? ""
      // For a node with a single token, `nodetool` prints the token itself, which is a long number,
      // instead of the token count.
      let rest = words.dropFirst(owns + 2)
      let showsToken = rest.first.map { $0.count > 12 && Double($0) != nil } ?? false
      tokens = showsToken ? 1 : owns > 0 ? Int(words[owns - 1]) : nil
      rack = rest.dropFirst(showsToken ? 1 : 0).first
    }

    var member: PastedMember {
      var member = PastedMember(address: String(address))
      member.read(state.prefix(1), Nodetool.status)
      if !member.has(.down) { member.read(state.suffix(1), Nodetool.state) }
      return member
    }

    /// Parses a share such as `33.3%` or `33,3%`.
    static func percentage(_ word: Substring) -> Double? {
      Double(word.dropLast().replacing(",", with: ".")).flatMap {
        (0...100).contains($0) ? $0 : nil
      }
    }

    /// Whether the word has the form of a node's status and state, such as `UN`.
    private static func isState(_ word: Substring) -> Bool {
      word.utf8.count == 2 && word.allSatisfy { $0.isUppercase || $0 == "?" }
        && !["KB", "MB", "GB", "TB", "ID", "AM", "PM"].contains(word)
    }

    /// Whether the word is an address or a host name, and not part of the legend.
    private static func isAddress(_ word: Substring) -> Bool {
      word.contains { ".:-<*".contains($0) || $0.isNumber }
    }
  }

  typealias DataCenter = (name: Substring, rows: [NodetoolRow])

  static func readNodetoolStatus(_ pasted: PastedLines, kind: Product?) throws(PasteError)
    -> PastedCluster?
  {
    let lines = unwrapRows(pasted)
    let hasNames = lines.contains { dataCenterName($0) != nil }
    let (listings, rowLines) = nodetoolListings(lines, in: pasted) { index in
      guard let row = NodetoolRow(lines[index]),
        hasNames || row.rack != nil && !row.member.has(.unknown)
      else { return nil }
      // Different nodes look identical if their addresses were masked, or are cut off before the ID.
      let isAmbiguous = isMasked(String(row.address)) && row.hostID.count != 36
      return .init(
        identity: "\(row.address) \(row.hostID)", distinction: isAmbiguous ? "\(index)" : "",
        text: lines[index], line: index, row: row)
    }
    let names =
      (listings.rows.map(\.dataCenter)
      + (listings.overlap == Overlap() ? lines.compactMap(dataCenterName) : [])).uniqued
    var dataCenters: [DataCenter] = names.map { name in
      (name, listings.rows.filter { $0.dataCenter == name })
    }
    if dataCenters.isEmpty { return nil }
    var cluster = PastedCluster(printedByNodetool: lines, kind: kind)
    cluster.omission = "`nodetool status` doesn't show the tokens; `nodetool ring` does."
    cluster.understoodLines = rowLines.union(pasted.indices(where: isNodetoolLegend))
      .union(lines.indices.filter { lines[$0].isEmpty })
    cluster.overlap = listings.overlap
    cluster.note(dataCenters.count { $0.rows.isEmpty }, "data center", "without rows; left out")
    cluster.note(
      dataCenters.flatMap(\.rows).count { $0.tokens == 0 }, "node",
      "without tokens, and so without data; left out")
    for index in dataCenters.indices { dataCenters[index].rows.removeAll { $0.tokens == 0 } }
    dataCenters.removeAll { $0.rows.isEmpty }
    guard !dataCenters.isEmpty else {
      throw PasteError(
        message: "no nodes are listed; paste the full output of `nodetool status`",
        product: cluster.product)
    }
    let rows = dataCenters.flatMap(\.rows)
    cluster.note(
      rows.count - Set(rows.map(\.address)).count, "node",
      "listed with a duplicate address; each row is simulated as its own node")
    cluster.addNodes(dataCenters)
    cluster.addTokens(rows)
    let isRaw =
      pasted.has("Owns") && !pasted.has("(effective)")
    cluster.addReplicationFactor(dataCenters, isEffective: !isRaw)
    cluster.applyKeyspace(in: pasted, dataCenters)
    return cluster
  }

  /// Reads the rows of each output, with their data centers. A data center's second table begins
  /// another output.
  static func nodetoolListings(
    _ lines: [Substring], in pasted: PastedLines, entry: (Int) -> Listings<NodetoolRow>.Entry?
  ) -> (Listings<NodetoolRow>, lines: Set<Int>) {
    var listings: [[Listings<NodetoolRow>.Entry]] = [[]]
    var (name, listed, rowLines) = ("here" as Substring, Set<Substring>(), Set<Int>())
    for (index, line) in lines.enumerated() {
      name = dataCenterName(line) ?? name
      if var own = entry(index) {
        own.row.dataCenter = name
        listings[listings.count - 1].append(own)
        listed.insert(name)
        rowLines.insert(index)
      } else if pasted.prompts.contains(index)
        || listed.contains(name) && (dataCenterName(line) != nil || line.has("Address"))
      {
        listings.append([])
        listed = []
      }
    }
    let distinct = Listings(listings) {
      ($0.dataCenter, $0.state, $0.rack) == ($1.dataCenter, $1.state, $1.rack)
    }
    return (distinct, rowLines)
  }

  private static let legendTitles =
    "-- Address Load Tokens Token Owns (effective) Host ID Rack Status State"[...].words

  /// Whether `nodetool` prints this line around the rows of any cluster. A header may be wrapped.
  static func isNodetoolLegend(_ line: Substring) -> Bool {
    return dataCenterName(line) != nil || line.words.allSatisfy(legendTitles.contains)
      || line.has(anyOf: [
        "Status=Up/Down", "State=Normal/", " Host ID", "Note: Non-system keyspaces",
        "Note: Ownership information", "as the config file", "Warning: \"nodetool ring\"",
        "To view status related info",
      ])
  }

  /// Starts a cluster of the product whose `nodetool` printed these lines.
  init(printedByNodetool lines: [Substring], kind: Product?) {
    let named = kind.flatMap { ["cassandra", "scylladb"].contains($0.id) ? $0.id : nil }
    let isScylla = lines.contains { $0.has(anyOf: ["cylla", "SCYLLA", "eXcluded"]) }
    self.init(product: named ?? (isScylla ? "scylladb" : "cassandra"))
    // Only Cassandra, since version 3.10, prints the load in units such as GiB.
    if named == nil, !isScylla, !lines.contains(where: { $0.has("iB ") }) {
      assume(
        "ScyllaDB prints the same output, but Cassandra is assumed",
        Doubt(
          assuming: "Cassandra", otherwise: "with ScyllaDB",
          changes: Product.find(product)!.changes(into: Product.find("scylladb")!)))
    }
  }

  /// Rejoins the rows if a terminal or a mail program has wrapped them.
  private static func unwrapRows(_ pasted: PastedLines) -> [Substring] {
    let lines = pasted.lines
    let rows = lines.indices.filter { NodetoolRow(lines[$0]) != nil }
    func isContinued(_ index: Int) -> Bool {
      index + 1 < lines.count && NodetoolRow(lines[index + 1]) == nil
        && dataCenterName(lines[index + 1]) == nil && !lines[index + 1].isPrompt
    }
    guard let first = rows.first, rows.allSatisfy(isContinued),
      rows.count > 1 || NodetoolRow(lines[first])?.rack == nil
    else { return lines }
    func endsRow(_ index: Int) -> Bool {
      let next = lines.dropFirst(index + 1).first ?? ""
      return NodetoolRow(next) != nil || isNodetoolLegend(next) || next.isPrompt
    }
    // If more lines follow, the first is joined only if it is like the rest of another row. It is left
    // over too if the next one could be the true rest.
    let lengths = Set(rows.filter { endsRow($0 + 1) }.map { lines[$0 + 1].count })
    var joined = lines
    for index in rows where lengths.contains(lines[index + 1].count) {
      joined[index] += (lines[index].count == pasted.width ? "" : " ") + lines[index + 1]
      if endsRow(index + 1) || !lengths.contains(lines[index + 2].count) { joined[index + 1] = "" }
    }
    return joined
  }

  static func dataCenterName(_ line: Substring) -> Substring? {
    guard line.has("enter:") else { return nil }
    for title in ["Datacenter:", "datacenter:", "Data center:", "Data Center:", "DataCenter:"] {
      if let range = line.range(of: title) { return line[range.upperBound...].words.first }
    }
    return nil
  }

  mutating func addNodes(_ dataCenters: [DataCenter]) {
    let rows = dataCenters.flatMap(\.rows)
    setNodes(rows.map(\.member))
    var (taken, index) = ([String](), 0)
    func unique(_ text: some StringProtocol) -> String {
      let valid = LocationName.valid(text)
      taken.append(taken.contains(valid) ? "\(valid.prefix(19))-\(taken.count + 1)" : valid)
      return taken.last!
    }
    locations = dataCenters.map { .init(unique($0.name), $0.rows.count) }
    for (location, dataCenter) in zip(locations, dataCenters) {
      let racks = dataCenter.rows.map(\.rack)
      let hasRacks = Set(racks).count > 1 && !racks.contains(nil)
      if racks.contains(nil) {
        notes.append(
          "the rack names in \(location.name) are truncated, so it is simulated without racks")
      }
      var zones: [Substring: String] = [:]
      for row in dataCenter.rows {
        if hasRacks, let rack = row.rack, zones[rack] == nil {
          let prefix = locations.count > 1 ? "\(location.name.prefix(14))-" : ""
          zones[rack] = unique(
            prefix.isEmpty && rack.first?.isLetter != true ? "rack-\(rack)" : prefix + rack)
        }
        layout.nodes[index].zone = row.rack.flatMap { zones[$0] }
        index += 1
      }
    }
  }

  /// Turns the token counts into `ring.vnodes` and a weight for each node.
  private mutating func addTokens(_ rows: [NodetoolRow]) {
    let tokens = rows.compactMap(\.tokens).filter { $0 > 0 }
    guard tokens.count == rows.count, let fewest = tokens.min(), let most = tokens.max() else {
      notes.append(
        "the token counts are not in the pasted output, so the default num_tokens is used")
      return
    }
    // Express each node's token count as a weight multiplied by `ring.vnodes`. The maximum weight
    // is 16, and the maximum for `ring.vnodes` is 4,096.
    let exact = (1...min(fewest, 4096)).last { unit in tokens.allSatisfy { $0 % unit == 0 } }!
    let unit = most / exact <= 16 ? exact : min(4096, max(fewest, most / 16))
    for (index, count) in tokens.enumerated() {
      layout.nodes[index].weight = min(16, max(1, count / unit))
    }
    set("ring.vnodes", to: unit, "num_tokens")
    if zip(layout.nodes, tokens).contains(where: { $0.weight * unit != $1 }) {
      notes.append(
        "nodes have \(fewest) to \(most) tokens; each count is rounded to a multiple of \(unit), "
          + "and capped at \(16 * unit)")
    }
  }

  /// Takes the replication factor from a keyspace's definition, if the shares don't show it.
  mutating func applyKeyspace(in pasted: PastedLines, _ dataCenters: [DataCenter]) {
    let name = "replication_factor"
    // NetworkTopologyStrategy gives the factor after the name of each data center.
    findSettings(in: pasted, spellings: dataCenters.map { (String($0.name), name) }) {
      mention, index in
      let line = pasted.lines[index].lowercased()
      return mention.name == name && (!line.contains("replication") || line.contains("system"))
    }
    guard replicas == nil, dataCenters.count == 1 else { return }
    replicas = configured(name) { $0.count(in: 1...UserCluster.maxReplicas) }.map { .total($0) }
  }

  /// Infers the replication factor from the nodes' effective ownership. Within a data center, the
  /// ownership percentages add up to 100% times the replication factor.
  mutating func addReplicationFactor(_ dataCenters: [DataCenter], isEffective: Bool) {
    func factor(of rows: [NodetoolRow], isExact: Bool) -> Int? {
      let shares = rows.filter { $0.ownership != nil || $0.state.last != "J" }.map(\.ownership)
      guard !shares.contains(nil) else { return nil }
      let sum = shares.reduce(0) { $0 + $1! } / 100
      // Each share is rounded to a tenth of a percent.
      let tolerance = isExact ? 0.001 * Double(rows.count + 1) : 0.05
      return abs(sum - sum.rounded()) < tolerance ? Int(sum.rounded()) : nil
    }
    guard isEffective else { return }
    let isExact = dataCenters.count > 1
    // While a node joins or leaves, shares that don't add up say nothing about the strategy.
    let isChanging = dataCenters.contains { $0.rows.contains { "JLM".contains($0.state.last!) } }
    let factors = dataCenters.compactMap { factor(of: $0.rows, isExact: isExact) }
    if isExact, factors.count == dataCenters.count, factors.contains(where: { $0 > 0 }) {
      replicas = .each(zip(locations, factors).map { .init($0.name, $1) })
    } else if isExact, isChanging {
      return
    } else if let total = factor(of: dataCenters.flatMap(\.rows), isExact: false), total > 0 {
      replicas = .total(total)
      if isExact {
        notes.append(
          "the shares add up only over all data centers, so the keyspace uses SimpleStrategy, and "
            + "one data center may have every replica of a key")
        set("ring.spread", to: "none", "SimpleStrategy")
      }
    } else {
      return
    }
    for (location, dataCenter) in zip(locations, dataCenters) where layout.nodes[0].tokens.isEmpty {
      let shares = dataCenter.rows.compactMap(\.ownership).map { $0 / 100 }
      guard let least = shares.min(), let most = shares.max(), most > 1.25 * least else { continue }
      notes.append(
        "nodes in \(location.name) own \(NumberFormat.percent(least)) to "
          + "\(NumberFormat.percent(most)) of the data; the simulation keeps their racks "
          + "and token counts, but not their tokens, so its shares may differ")
    }
  }
}
