import Formatting
import PastedText
import ScenarioFiles

// Parses the output of `patronictl list` and `patronictl topology`.
extension PastedCluster {
  enum Patroni {
    static let role = SignTable(
      "role",
      [
        "leader|standby leader|master|primary": .leader, "replica|": .harmless,
        "sync standby|quorum standby": .synchronous,
      ])
    static let state = SignTable(
      "state",
      [
        "running|streaming": .harmless,
        "in archive recovery": .remark("not streaming, so a failover may lose more than shown"),
        "creating replica": .catchingUp,
        "starting|restarting|starting after custom bootstrap": .suspect,
        "initializing new cluster|running custom bootstrap script": .suspect,
        "stopping|stopped|crashed|start failed|restart failed|stop failed": .down,
        "initdb failed|custom bootstrap failed|": .down,
      ])
    /// Any other tag is the user's own, and means nothing to Patroni.
    static let tag = SignTable(
      "tag",
      [
        "nofailover|failover_priority: 0": .neverPromoted,
        "nosync|sync_priority: 0|nostream": .neverSynchronous,
        "replicatefrom": .remark("simulated as following the primary"),
        "failover_priority|sync_priority": .remark("simulated with equal priorities"),
        "noloadbalance": .hidden, "clonefrom": .harmless,
      ])
    /// The default of `maximum_lag_on_failover`, in bytes.
    static let maxLag = 1 << 20
  }

  static func readPatroni(_ lines: PastedLines) throws(PasteError) -> PastedCluster? {
    let names = lines.lines.compactMap { line in
      line.has("+ Cluster: ") ? line.words.drop { $0 != "Cluster:" }.dropFirst().first : nil
    }
    guard let table = PastedTable(lines, with: ["member", "role", "state"]) else {
      if names.isEmpty { return nil }
      throw PasteError(
        message: "the header row is missing; paste the full output of `patronictl list`",
        product: "postgresql")
    }
    // The output may list several clusters. Either each has its own table, or they share one table
    // and a column tells them apart, as with Citus groups.
    let all = table.joinedRows(startingWith: "member")
    let groups = all.map { row in
      "\(names.dropFirst(row.repetition).first ?? names.last ?? "") \(row["cluster"]) \(row["group"])"
    }
    guard let first = groups.first else {
      throw PasteError(
        message: "no member is listed; paste the full output of `patronictl list`",
        product: "postgresql")
    }
    let own = zip(all, groups).filter { $1 == first }.map(\.0)
    let entries = own.map {
      Listings.Entry(
        listing: $0.repetition, identity: name(of: $0),
        distinction: isMasked(name(of: $0)) ? "\($0.firstLine)" : $0["host"], text: $0.text,
        line: $0.firstLine, row: $0
      )
    }
    let listings = Listings(Listings.grouped(entries), omitsTheDead: true) {
      patroniMember($0).isAlike(patroniMember($1))
    }
    let rows = listings.rows
    func role(_ row: PastedTable.Row) -> String { row["role"].lowercased() }
    let timeline = rows.first { Patroni.role[role($0)] == .leader }.flatMap { Int($0["tl"]) }
    var cluster = PastedCluster(product: "postgresql")
    cluster.omission = "`patronictl list` shows neither members whose Patroni is gone nor its etcd."
    cluster.omitsDeadMembers = true
    cluster.overlap = listings.overlap
    cluster.understoodLines = table.headerLines.union(all.flatMap(\.lines))
      .union(lines.indices(with: "+ Cluster: ", "+ Citus cluster: "))
    cluster.findSettings(in: lines)
    let maxLag = cluster.configured("maximum_lag_on_failover") { $0.count(in: 1...1 << 40) }
    if let maxLag { cluster.set("replication.max_lag", to: maxLag, "maximum_lag_on_failover") }
    let members = rows.map { patroniMember($0, leadersTimeline: timeline, maxLag: maxLag) }
    cluster.setGroup(members)
    if members.contains(where: { $0.has(.olderTimeline) && !$0.isDown }) {
      cluster.set("replication.max_lag", to: 0, "a diverged replica shows no lag")
    }
    cluster.setPatroniWrite(
      synchronous: rows.contains { Patroni.role[role($0)] == .synchronous }
        ? max(1, rows.count { role($0) == "sync standby" }) : 0,
      quorum: rows.count { role($0) == "quorum standby" },
      hasCandidate: zip(rows, members).contains {
        $0["state"] == "streaming" && $1.properties.isOrdinary && !$1.isLeader
      })
    let pauses = lines.indices(with: "Maintenance mode: on")
    let (start, end) = (rows.map(\.firstLine).min()!, rows.map(\.firstLine).max()!)
    let next = table.headerLines.filter { $0 > end }.min() ?? .max
    if case let current = pauses.filter({ (start..<next).contains($0) }),
      !current.isEmpty || cluster.configured("pause", as: { $0 == .flag(true) ? true : nil }) != nil
    {
      cluster.understoodLines.formUnion(current)
      cluster.set("replication.failover", to: "manual", "Patroni is paused")
      cluster.set("replication.fencing", to: false, "a paused Patroni never demotes")
      cluster.notes.append(
        "Patroni is paused, so automatic failover is off, and the primary keeps running without etcd"
      )
    }
    cluster.note(
      all.count - own.count, "member", "in another cluster or Citus group and not simulated")
    if rows.contains(where: { role($0) == "standby leader" }) {
      cluster.assume(
        "this is a standby cluster; simulated as if its leader accepted writes", isGeneric: true)
    }
    return cluster
  }

  /// `patronictl topology` draws a tree in front of the names.
  private static func name(of row: PastedTable.Row) -> String {
    String(row["member"].drop { $0 == "+" || $0 == " " })
  }

  private static func patroniMember(
    _ row: PastedTable.Row, leadersTimeline: Int? = nil, maxLag: Int? = nil
  ) -> PastedMember {
    var member = PastedMember(name: name(of: row), address: row["host"])
    member.read(row["role"].lowercased(), Patroni.role)
    member.read(row["state"].lowercased(), Patroni.state)
    // Tags are printed as YAML, or by old versions as JSON.
    let words = row["tags"].split { " ,{}\"'".contains($0) }.filter { $0 != ":" }
    var position = 0
    while position < words.count {
      let tag = words[position].prefix { $0 != ":" }
      let value = words.dropFirst(position + 1).first?.lowercased() ?? ""
      position += 2
      let isOff = ["false", "no", "off", "0", "null"].contains(value)
      if tag.hasSuffix("_priority"), Int(value).map({ $0 <= 0 }) == true {
        member.read("\(tag): 0", Patroni.tag)
      } else if Patroni.tag[tag] == .unknown {
        member.add(.remark("not one of Patroni's own, so ignored"), "an unknown tag")
      } else if !isOff {
        member.read(tag, Patroni.tag)
      }
    }
    guard !member.isLeader else { return member }
    // Patroni judges a replica by what it has received or replayed, whichever is further.
    let lags = row.all(["lag in mb", "lag", "receive lag", "replay lag"])
    let isUnknown =
      lags.contains { !$0.isEmpty } || row.all(["receive lsn", "replay lsn"]).contains("unknown")
    let sizes = lags.compactMap { Double($0.filter { $0 != "," }) }.filter(\.isFinite)
    if let lag = sizes.min(), let replayLag = sizes.max() {
      func megabytes(_ size: Double) -> String { NumberFormat.count(Int(min(size, 1e12))) + " MB" }
      if lag > Double(maxLag ?? Patroni.maxLag) / Double(1 << 20) {
        member.add(.barredByLag, "a lag of " + megabytes(lag))
      } else if replayLag > lag + Double(PostgreSQL.maxLagBytes >> 20) {
        member.add(.replaysLate(Sign.assumedLag), "a replay lag of " + megabytes(replayLag))
      }
    } else if isUnknown {
      member.add(.barredByLag, "an unknown lag")
    } else if !lags.isEmpty, !member.isDown {
      member.add(
        .remark("simulated as current, although it may be a former primary that has diverged"),
        "an unknown lag")
    }
    if let leadersTimeline, let own = Int(row["tl"]), own < leadersTimeline,
      row["state"] != "streaming", !member.has(.barredByLag)
    {
      member.add(.olderTimeline, "timeline \(own) and not \(leadersTimeline)")
    }
    if member.has(.barredByLag), !member.has(.synchronous) { member.add(.catchingUp) }
    return member
  }
}
