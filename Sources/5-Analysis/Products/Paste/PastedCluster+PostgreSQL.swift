import ClusterSim
import Formatting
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
  private typealias Listing = (titles: [String], rows: [Standby?])

  static func readReplicationStatistics(
    _ lines: PastedLines, kind: Product?
  ) throws(PasteError) -> PastedCluster? {
    let product = kind?.id == "postgresql" ? "postgresql" : "postgresql-plain"
    let expanded = expandedListings(lines)
    let listings = expanded.isEmpty ? tableListings(lines) : expanded
    guard let (titles, listed) = listings.last else { return nil }
    let everyRow = listings.flatMap(\.rows).compactMap { $0 }.filter(isStandby)
    guard titles.contains("sync_state") || everyRow.contains(where: { $0["state"] == "streaming" })
    else { return nil }
    let readable = listed.compactMap { $0 }.filter(isStandby)
    let unreadable = listed.count - readable.count
    guard !everyRow.isEmpty else {
      throw PasteError(
        message: unreadable > 0
          ? "no row of pg_stat_replication fits its header; paste psql's output unchanged"
          : "no standby is listed; query pg_stat_replication on the primary", product: product)
    }
    let distinct = Listings<Standby>(readable.map { (0, $0["pid"], $0) })
    let all = distinct.rows.map { standby($0, among: distinct.rows) }
    let rows = zip(distinct.rows, all).filter { $1.isMember }.map(\.0)
    var cluster = PastedCluster(product: product)
    cluster.note(listings.count > 1 ? lastListingNote : distinct.note)
    var members = cluster.members(among: all)
    func count(_ states: String...) -> Int {
      rows.count { states.contains($0["sync_state"] ?? "") }
    }
    let stated = synchronousCount(lines)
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
    cluster.note(unreadable, "row", "unreadable; left out")
    if stated != nil {
      cluster.understoodLines = lines.indices { $0.contains("synchronous_standby_names") }
    }
    if product == "postgresql" {
      cluster.setPatroniWrite(
        synchronous: needed, quorum: count("quorum"), in: lines,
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
        cluster.settings.append(
          .init(
            path: "replication.min_replicas", value: "\(min(15, needed))",
            meaning: "the number in synchronous_standby_names"))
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
      cluster.settings.append(
        .init(path: "replication.ship_delay", value: delay.description, meaning: "the smallest lag")
      )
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
    } else if lag == nil, let text = row["flush_lag"], text.contains(where: \.isNumber) {
      member.add(.behind(Sign.assumedLag), "the unreadable lag '\(text.prefix(40))'")
    } else if let replay = row["replay_lag"].flatMap(seconds), replay > 10 {
      member.add(
        .remark("a promotion must replay that first, and takes longer than shown"),
        "a replay lag of \(SimDuration.seconds(replay).roughly)")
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
  private static func synchronousCount(_ lines: PastedLines) -> Int? {
    for line in lines.lines.reversed() where line.contains("(") {
      let words = line.prefix { $0 != "(" }.uppercased().split { " '\"=|".contains($0) }
      guard let count = words.last.flatMap({ UInt8($0) }), count > 0 else { continue }
      let before = words.dropLast().last ?? "FIRST"
      if ["ANY", "FIRST", "SYNCHRONOUS_STANDBY_NAMES"].contains(before) { return Int(count) }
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
    String(line).split(separator: separator, omittingEmptySubsequences: false).map {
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
    var listings: [[Standby]] = []
    var isOpen = false
    for line in lines.lines {
      let parts = cells(line.drop { $0 == "|" }, "|")
      if line.contains("[ RECORD ") {
        if listings.isEmpty || line.contains("[ RECORD 1 ") { listings.append([]) }
        listings[listings.count - 1].append([:])
        isOpen = true
      } else if line.isPrompt {
        isOpen = false
      } else if isOpen, let count = listings.last?.count, parts.count > 1 {
        listings[listings.count - 1][count - 1][parts[0]] = parts[1]
      }
    }
    return listings.map { rows -> Listing in
      (rows[0].keys.sorted(), rows.filter { $0["state"] != nil || $0["sync_state"] != nil })
    }.filter { isStandbyTable($0.titles) }
  }

  private static func isRule(_ line: Substring) -> Bool {
    line.allSatisfy { "-+=| :".contains($0) } && line.contains("-")
  }

  private static func isTitles(_ line: Substring) -> Bool {
    line.allSatisfy { $0.isLetter || "_|,; \"".contains($0) }
      && !line.lowercased().contains("select ")
  }

  /// Parses the formats that have a row for each standby. A remark, the query or the rest of a wrapped
  /// header may look like a header too, so of tables that overlap, the most readable one is taken.
  private static func tableListings(_ pasted: PastedLines) -> [Listing] {
    let lines = pasted.lines
    let headers = lines.indices.filter { index in
      let line = lines[index]
      return isTitles(line) && line.contains { "|,;".contains($0) }
        && (line.contains("_") || line.contains("pid"))
    }
    func readable(_ listing: Listing) -> Int { listing.rows.count { $0.map(isStandby) == true } }
    var tables: [(listing: Listing, end: Int)] = []
    for header in headers.prefix(10) + headers.dropFirst(10).suffix(10) {
      guard let table = table(lines, headerAt: header) else { continue }
      if let last = tables.last, header < last.end {
        if readable(table.listing) > readable(last.listing) { tables[tables.count - 1] = table }
      } else if tables.isEmpty || readable(table.listing) > 0
        || table.end < lines.count && lines[table.end] == "(0 rows)"
      {
        if let last = tables.last, readable(last.listing) == 0 { tables.removeLast() }
        tables.append(table)
      }
    }
    return tables.map(\.listing)
  }

  /// Returns a table's titles and rows, with nil for a row that doesn't fit the titles. The full view
  /// is wider than most terminals, so the header and each row may be wrapped.
  private static func table(_ lines: [Substring], headerAt first: Int) -> (
    listing: Listing, end: Int
  )? {
    let separator = lines[first].first { "|,;".contains($0) }!
    let rest = lines[first...].drop(while: isTitles)
    // Without a rule below it, the header is one line, because a row may have only letters too.
    let isRuled = rest.first.map(isRule) == true
    let header = isRuled ? lines[first..<rest.startIndex] : lines[first...first]
    let titles = cells(header.joined(separator: ""), separator).map { $0.lowercased() }
    guard isStandbyTable(titles) else { return nil }
    var records: [String] = []
    var separators = 0
    let body = lines[header.endIndex...].prefix {
      $0.first != "(" && !$0.isPrompt && $0 != lines[first]
    }
    for line in body where !isRule(line) {
      let isComplete = separators + 1 >= titles.count
      let isTail = !line.contains(separator) && line.words.count <= 2 && records.last?.last != "|"
      if !records.isEmpty, !isComplete || isTail && header.count > 1 {
        records[records.count - 1] += line
      } else if line.contains(separator) {
        records.append(String(line))
        separators = 0
      }
      separators += line.count { $0 == separator }
    }
    let rows = records.map { cells($0, separator) }.filter {
      $0 != titles && !$0.allSatisfy(\.isEmpty)
    }
    let standbys = rows.map {
      $0.count == titles.count ? Standby(zip(titles, $0)) { first, _ in first } : nil
    }
    return ((titles, standbys), body.endIndex)
  }
}
