import ClusterSim
import FileFormats
import Formatting
import PastedText
import ScenarioFiles

// Parses the rows of PostgreSQL's `pg_stat_replication`, in psql's aligned, unaligned, expanded or
// CSV format. The view has a row for each standby, and none for the primary that shows it.
extension PastedCluster {
  enum PostgreSQL {
    static let state = SignTable(
      "state",
      [
        "streaming": .harmless, "startup|catchup": .catchingUp, "stopping": .suspect,
        "backup": .notAMember("a backup"),
        "": .remark("only a privileged user sees it, so streaming is assumed"),
      ])
    static let syncState = SignTable(
      "sync_state", ["async|potential|": .harmless, "sync|quorum": .synchronous])
    /// Words in an `application_name`. The view has no column that tells these from a standby.
    static let application = SignTable(
      "application name",
      [
        "basebackup|receivewal|receivexlog|barman": .notAMember("a backup"),
        "debezium|recvlogical|pglogical|logical|sub|subscription|subscriber|cdc|airbyte|fivetran":
          .notAMember("presumably a logical subscriber"),
      ])
    /// One WAL segment. A standby that lacks more than that is behind.
    static let maxLagBytes: UInt64 = 16 << 20
  }

  private typealias Standby = [String: String]

  private struct Listing {
    let titles: [String]
    /// The rows that fit the titles, each with the indices of its lines.
    var rows: [(standby: Standby, lines: [Int])]
    /// The indices of the header's lines, and of a footer that agrees with the rows.
    var frame: [Int] = []
    var hasUnreadableRows = false
  }

  static func readReplicationStatistics(
    _ lines: PastedLines, kind: Product?
  ) throws(PasteError) -> PastedCluster? {
    guard lines.has("state", "State", "STATE") else { return nil }
    let product = kind?.id == "postgresql" ? "postgresql" : "postgresql-plain"
    let expanded = expandedListings(lines)
    let listings = expanded.isEmpty ? tableListings(lines) : expanded
    guard let last = listings.last else { return nil }
    let everyRow = listings.flatMap(\.rows)
    guard
      last.titles.contains("sync_state")
        || everyRow.contains(where: { $0.standby["state"] == "streaming" })
    else { return nil }
    guard !everyRow.isEmpty else {
      throw PasteError(
        message: last.hasUnreadableRows
          ? "no row of pg_stat_replication fits its header; paste psql's output unchanged"
          : "no standby is listed; query pg_stat_replication on the primary", product: product)
    }
    let entries = listings.map { listing in
      listing.rows.map { row, own in
        // Without their process IDs, standbys that have the default name can look identical.
        let (name, address) = (row["application_name"] ?? "walreceiver", row["client_addr"] ?? "")
        return Listings.Entry(
          identity: "\(name) \(address)",
          distinction: row["pid"] ?? (name == "walreceiver" || address.isEmpty ? "\(own[0])" : ""),
          text: own.map { lines.lines[$0] }.joined(separator: " ")[...], line: own[0], row: row)
      }
    }
    let distinct = Listings(entries, omitsTheDead: true) { one, two in
      ["state", "sync_state"].allSatisfy { one[$0] == two[$0] }
    }
    let all = distinct.rows.map { standby($0, among: distinct.rows) }
    let rows = zip(distinct.rows, all).filter { $1.isMember }.map(\.0)
    var cluster = PastedCluster(product: product)
    cluster.omission = "pg_stat_replication doesn't show standbys that are disconnected."
    cluster.omitsDeadMembers = true
    cluster.overlap = distinct.overlap
    cluster.understoodLines = Set(listings.flatMap(\.frame) + everyRow.flatMap(\.lines)).union(
      lines.indices { line in
        ["select ", "expanded display is ", "could not change directory"].contains {
          line.lowercased().hasPrefix($0)
        }
      })
    cluster.findSettings(in: lines)
    var members = cluster.members(among: all)
    func count(_ states: String...) -> Int {
      rows.count { states.contains($0["sync_state"] ?? "") }
    }
    let stated = cluster.synchronousCount(lines)
    let needed = stated ?? (count("sync", "potential", "quorum") > 0 ? max(1, count("sync")) : 0)
    for (index, row) in rows.enumerated()
    where needed > 0 && product != "postgresql" && row["sync_state"] == "async" {
      members[index].add(.neverSynchronous, "the sync_state 'async'")
    }
    // A standby that connects from the loopback address runs on the primary's machine.
    let address = members.map(\.address).first { ["127.0.0.1", "::1"].contains($0) } ?? "primary"
    var primary = PastedMember(name: "primary", address: address)
    primary.add(.leader)
    cluster.setGroup([primary] + members)
    if product == "postgresql" {
      cluster.setPatroniWrite(
        synchronous: needed, quorum: count("quorum"),
        hasCandidate: zip(rows, members).contains {
          $0["sync_state"] == "async" && $0["state"] == "streaming" && $1.properties.isOrdinary
        })
      cluster.doubtThatStandbysArePhysical(rows)
    } else {
      if kind?.id != product {
        cluster.assume(
          "no failover manager is assumed; with Patroni, the database is `patroni`",
          Doubt(
            assuming: "no failover manager", otherwise: "with Patroni",
            changes: Product.find(product)!.changes(into: Product.find("patroni")!),
            verbs: ["kill|wipe|freeze|outage|partition"]))
      }
      if needed > 0 || count("async") > 0 { cluster.setWrite(needed > 0 ? "sync" : "async") }
      if needed > 1 {
        cluster.set(
          "replication.min_replicas", to: min(15, needed), "the number in synchronous_standby_names"
        )
      }
    }
    if stated == nil, count("quorum") > 1 {
      let change = product == "postgresql" ? "max_in_sync=3" : "min_replicas=2"
      cluster.assume(
        "the number in `ANY n` is not in the pasted output, so 1 is assumed",
        Doubt(assuming: "ANY 1", otherwise: "with ANY 2", changes: ["replication.\(change)"]))
    }
    // A failover loses what the promoted standby hasn't flushed. Larger lags are the members' own.
    if needed == 0, let lag = rows.compactMap(flushLag).min(), lag <= 1 {
      let delay = SimDuration.milliseconds(Int64((lag * 1000).rounded(.up)))
      cluster.set("replication.ship_delay", to: delay, "the smallest lag")
    }
    return cluster
  }

  private static func standby(_ row: Standby, among rows: [Standby]) -> PastedMember {
    var member = PastedMember(
      name: row["application_name"] ?? "", address: row["client_addr"] ?? "")
    if let state = row["state"] { member.read(state, PostgreSQL.state) }
    member.read(row["sync_state"] ?? "", PostgreSQL.syncState)
    if let word = member.name.lowercased().split(whereSeparator: { !$0.isLetter })
      .first(where: { PostgreSQL.application[$0] != .unknown })
    {
      member.add(PostgreSQL.application[word], "'\(word)' in the name")
    }
    if row["slot_type"] == "logical" {
      member.add(.notAMember("a logical subscriber"), "a logical slot")
    }
    func position(_ row: Standby, _ stages: String...) -> UInt64? {
      let text = stages.lazy.compactMap { row["\($0)_lsn"] ?? row["\($0)_location"] }.first ?? ""
      let halves = text.split(separator: "/").compactMap { UInt32($0, radix: 16) }
      return halves.count == 2 ? UInt64(halves[0]) << 32 | UInt64(halves[1]) : nil
    }
    let newest = rows.prefix(100).compactMap { position($0, "sent", "flush") }.max() ?? 0
    let missing = newest - min(newest, position(row, "flush", "write", "replay", "sent") ?? newest)
    let lag = flushLag(row)
    if let lag, lag > 1 {
      member.fallBehind(seconds: lag)
    } else if missing > PostgreSQL.maxLagBytes {
      member.add(.behind(Sign.assumedLag), "a lag of \(NumberFormat.count(Int(missing >> 20))) MB")
    } else if lag == nil, row["flush_lag"]?.contains(where: \.isNumber) == true {
      member.add(.behind(Sign.assumedLag), "an unreadable lag")
    } else if let replay = row["replay_lag"].flatMap(seconds), replay > 1 {
      let lag = min(MemberProperties.lags.upperBound, .seconds(replay.rounded(.up)))
      member.add(.replaysLate(lag), "a replay lag of \(lag.roughly)")
    }
    return member
  }

  private static func flushLag(_ row: Standby) -> Double? {
    ["flush_lag", "write_lag", "replay_lag"].lazy.compactMap { row[$0].flatMap(seconds) }.first
  }

  /// `walreceiver` is the default name of a physical standby. Any other could be a subscription's.
  private mutating func doubtThatStandbysArePhysical(_ rows: [Standby]) {
    let names = zip(layout.nodes.dropFirst(), rows).filter {
      $1["application_name"] != "walreceiver" && $1["sync_state"] != "sync"
    }.map(\.0.name)
    guard !names.isEmpty else { return }
    assume(
      "the view lists logical subscribers too; \(UserCluster.list(names)) "
        + "\(plural(names.count, "is", "are")) assumed to be physical",
      Doubt(
        assuming: "physical standbys", otherwise: "if logical subscribers",
        changes: names.prefix(Doubt.maxChanges).map { "\($0).promotable=false" }))
  }

  /// The number in the last value of `synchronous_standby_names`, such as `ANY 2 (a, b, c)`.
  private mutating func synchronousCount(_ lines: PastedLines) -> Int? {
    for (index, line) in lines.lines.enumerated().reversed() where line.has("(") {
      let words = line.prefix { $0 != "(" }.uppercased().split { " '\"=|".contains($0) }
      guard let count = words.last.flatMap({ UInt8($0) }), count > 0 else { continue }
      let before = words.dropLast().last ?? "FIRST"
      guard ["ANY", "FIRST", "SYNCHRONOUS_STANDBY_NAMES"].contains(before) else { continue }
      let frame = lines.indices { $0.words == ["synchronous_standby_names"] || $0 == "(1 row)" }
      understoodLines.formUnion(frame.filter { abs($0 - index) <= 2 } + [index])
      return Int(count)
    }
    return nil
  }

  /// Parses an interval such as `00:00:01.5` or `1 day 02:03:04`.
  private static func seconds(_ text: String) -> Double? {
    let units: [(name: String, seconds: Double)] = [
      ("year", 365 * 86_400), ("mon", 30 * 86_400), ("day", 86_400), ("hour", 3600), ("min", 60),
      ("sec", 1),
    ]
    var (words, total) = (text[...].words.drop { $0 == "@" }, Double?.none)
    while let word = words.popFirst() {
      let parts = word.split(separator: ":").map { Double($0) ?? -1 }
      guard parts.allSatisfy({ (0..<1e6).contains($0) }) else { return nil }
      if parts.count == 3 {
        total = (total ?? 0) + parts.reduce(0) { $0 * 60 + $1 }
      } else if parts.count == 1, let name = words.popFirst(),
        let unit = units.first(where: { name.hasPrefix($0.name) })
      {
        total = (total ?? 0) + parts[0] * unit.seconds
      } else {
        return nil
      }
    }
    return total.map { min($0, MemberProperties.lags.upperBound.seconds) }
  }

  private static func cells(_ line: some StringProtocol, _ separator: Character) -> [String] {
    guard separator == "|" else {
      return KeyLayout.fields(Array(line.utf8)[...], separator.asciiValue!).map {
        String(decoding: $0, as: UTF8.self)
      }
    }
    return String(line).split(separator: separator, omittingEmptySubsequences: false).map {
      $0.words.joined(separator: " ").filter { $0 != "\"" }
    }
  }

  private static func isStandbyTable(_ titles: [String]) -> Bool {
    titles.contains("sync_state")
      || titles.contains("state")
        && titles.contains { ["application_name", "client_addr"].contains($0) }
  }

  /// Whether the row is one of the view's, rather than a remark or a row of units.
  private static func isStandby(_ row: Standby) -> Bool {
    let signs = [
      row["state"].map { PostgreSQL.state[$0] }, row["sync_state"].map { PostgreSQL.syncState[$0] },
    ]
    return (row["pid"] != nil || signs.contains { $0 != nil && $0 != .unknown })
      && row["pid"].map { $0.first?.isNumber == true } != false
  }

  /// Parses psql's expanded format, which has a line for each field.
  private static func expandedListings(_ lines: PastedLines) -> [Listing] {
    var listings: [[(standby: Standby, lines: [Int])]] = []
    var isOpen = false
    for (index, line) in lines.lines.enumerated() {
      if line.has("[ RECORD ") {
        if listings.isEmpty || line.contains("[ RECORD 1 ") { listings.append([]) }
        listings[listings.count - 1].append(([:], [index]))
        isOpen = true
      } else if lines.prompts.contains(index) {
        isOpen = false
      } else if isOpen, line.has("|"), let count = listings.last?.count,
        case let parts = cells(line.drop { $0 == "|" }, "|"),
        parts.count == 2 || parts.count == 3 && parts[2].isEmpty
      {
        // A second value of a field is left over, and so is a field that is unlike those of the view.
        let row = listings[listings.count - 1][count - 1].standby
        guard row[parts[0], default: parts[1]] == parts[1] else { continue }
        listings[listings.count - 1][count - 1].standby[parts[0]] = parts[1]
        guard parts[0].contains("_") || ["pid", "usesysid", "usename", "state"].contains(parts[0])
        else { continue }
        listings[listings.count - 1][count - 1].lines.append(index)
      }
    }
    return listings.map { rows in
      let standbys = rows.filter { row in
        isStandby(row.standby) && (row.standby["state"] ?? row.standby["sync_state"]) != nil
      }
      return Listing(titles: rows.flatMap(\.standby.keys).uniqued, rows: standbys)
    }.filter { isStandbyTable($0.titles) }
  }

  private static func isRule(_ line: Substring) -> Bool {
    line.allSatisfy { "-+=| :".contains($0) } && line.contains("-")
  }

  /// The separator with which the line has one of the view's titles, if there is one.
  private static func separator(ofHeader line: Substring) -> Character? {
    let (lower, titles) = (
      line.lowercased()[...], ["pid", "application_name", "client_addr", "state", "sync_state"]
    )
    guard lower.has(anyOf: titles), !lower.has("select ") else { return nil }
    return "|,;".first { separator in
      line.contains(separator)
        && cells(line, separator).contains { titles.contains($0.lowercased()) }
    }
  }

  /// Parses the formats that have a row for each standby. A remark, the query or the rest of a wrapped
  /// header may look like a header too, so of tables that overlap, the most readable one is taken.
  private static func tableListings(_ pasted: PastedLines) -> [Listing] {
    let lines = pasted.lines
    let headers = lines.indices.filter { separator(ofHeader: lines[$0]) != nil }
    var tables: [(listing: Listing, end: Int)] = []
    for header in headers.prefix(10) + headers.dropFirst(10).suffix(10) {
      guard let table = table(pasted, headerAt: header) else { continue }
      if let last = tables.last, header < last.end {
        if table.listing.rows.count > last.listing.rows.count { tables[tables.count - 1] = table }
      } else if tables.isEmpty || !table.listing.rows.isEmpty
        || table.end < lines.count && lines[table.end] == "(0 rows)"
      {
        if tables.last?.listing.rows.isEmpty == true { tables.removeLast() }
        tables.append(table)
      }
    }
    return tables.map(\.listing)
  }

  /// The full view is wider than most terminals, so the header and each row may be wrapped.
  private static func table(_ pasted: PastedLines, headerAt first: Int) -> (
    listing: Listing, end: Int
  )? {
    let separator = separator(ofHeader: pasted.lines[first])!
    let lines = separator == "|" ? pasted.lines : pasted.withQuotes
    let rest = lines[first...].prefix(20).drop { line in
      !isRule(line) && !line.isPrompt && !line.contains("streaming")
    }
    // Without a rule below it, the header is one line.
    let end = rest.first.map(isRule) == true ? rest.startIndex : first + 1
    let rule = lines[end...].prefix(while: isRule)
    let isWrapped = rule.count > 1 || rule.first?.count ?? 0 > lines[first].count + 20
    let header = (first..<end).filter {
      $0 == first || isWrapped && (lines[$0].contains(separator) || lines[$0].words.count == 1)
    }
    let titles = cells(header.map { lines[$0] }.joined(), separator).map { $0.lowercased() }
    guard isStandbyTable(titles) else { return nil }
    var records: [(text: String, lines: [Int])] = []
    let body = lines[end...].prefix {
      !$0.hasSuffix(" rows)") && !$0.hasSuffix(" row)") && !$0.isPrompt && $0 != lines[first]
    }
    for (index, line) in zip(body.indices, body) where !isRule(line) {
      let last = records.last?.text ?? ""
      let isTail = !line.contains(separator) && line.words.count <= 2 && last.last != "|"
      let isOpen =
        cells(last, separator).count < titles.count
        && cells(last + line, separator).count <= titles.count
      if !records.isEmpty, isOpen || isTail && header.count > 1 {
        records[records.count - 1].text += line
        records[records.count - 1].lines.append(index)
      } else if line.contains(separator) {
        records.append((String(line), [index]))
      }
    }
    var listing = Listing(titles: titles, rows: [], frame: header)
    for record in records {
      let row = cells(record.text, separator)
      let standby = Standby(zip(titles, row)) { first, _ in first }
      if row.count == titles.count, isStandby(standby) {
        listing.rows.append((standby, record.lines))
      } else if row != titles, !row.allSatisfy(\.isEmpty) {
        listing.hasUnreadableRows = true
      }
    }
    if lines.dropFirst(body.endIndex).first?.contains("(\(listing.rows.count) row") == true {
      listing.frame.append(body.endIndex)
    }
    return (listing, body.endIndex)
  }
}
