import Formatting
import PastedText

// Parses the output of `etcdctl endpoint status` and `etcdctl member list`.
extension PastedCluster {
  enum Etcd {
    static let status = SignTable("status", ["started": .harmless, "unstarted": .down])
    static let alarm = SignTable("alarm", ["NONE": .harmless, "NOSPACE|CORRUPT": .stopsWrites])
    static let error = SignTable("error", ["": .harmless, "etcdserver: no leader": .suspect])
    /// The log entries that a leader keeps for a slow follower. Beyond them, it needs a snapshot.
    static let maxLag = 5000
  }

  /// A row of either command.
  private struct EtcdRow {
    var member = PastedMember()
    let id: String
    let isStatus: Bool
    var clientAddresses: [String] = []
    /// The last log index that the member has applied, or else received.
    var index: Int?
    var line = 0

    var hasID: Bool { (8...16).contains(id.count) && id.allSatisfy(\.isHexDigit) }

    func isAbout(_ other: EtcdRow) -> Bool {
      hasID && other.hasID
        ? id == other.id
        : clientAddresses.contains { !isMasked($0) && other.clientAddresses.contains($0) }
    }

    /// A gRPC proxy answers `member list` with the proxies that it knows, and not with the members.
    var isProxy: Bool { !isStatus && id == "0" && member.address.isEmpty }

    init?(_ cells: [String]) {
      guard cells.count >= 5 else { return nil }
      isStatus = Etcd.status[cells[1]] == .unknown && !cells[0].allSatisfy(\.isHexDigit)
      id = cells[isStatus ? 1 : 0]
      // A remark may follow the last cell.
      let flags = cells.compactMap { Bool(String($0.prefix { $0 != " " })) }
      if flags.dropFirst(isStatus ? 1 : 0).first == true {
        member.add(.nonVoting, "the role 'learner'")
      }
      guard isStatus else {
        (member.name, member.address) = (cells[2], cells[3])
        clientAddresses = withoutCredentials(cells[4]).split(separator: ",").map(String.init)
        member.read(cells[1], Etcd.status)
        return
      }
      guard !flags.isEmpty else { return nil }
      (member.address, clientAddresses) = (cells[0], [withoutCredentials(cells[0])])
      if flags[0] { member.add(.leader) }
      // The flags are followed by the term, the index and, since version 3.4, two more cells.
      let rest = cells.drop { Bool($0) == nil }.drop { Bool($0) != nil }
      let numbers = rest.prefix(3).compactMap { Int($0) }
      index = numbers.dropFirst().last
      if numbers.count == 3, let error = rest.dropFirst(3).first, !error.contains("memberID"),
        !error.contains("alarm:"), error.first != "("
      {
        member.read(error, Etcd.error)
      }
    }
  }

  static func readEtcd(_ lines: PastedLines) throws(PasteError) -> PastedCluster? {
    let tables = [["endpoint", "is leader"], ["id", "peer addrs"]].compactMap {
      PastedTable(lines, with: $0)
    }
    let headers = Set(tables.flatMap(\.headerLines))
    let listings = lines.listingNumbers { $0.has(anyOf: ["ENDPOINT", "PEER ADDRS"]) }
    var (all, understood) = ([EtcdRow](), headers)
    for tableRow in tables.flatMap(\.rows) {
      guard var row = EtcdRow(tableRow.cells), !row.id.isEmpty else { continue }
      row.line = tableRow.firstLine
      all.append(row)
      understood.formUnion(tableRow.lines)
    }
    for number in lines.indices(with: ", true", ", false", "started", "peerURLs=", "://").sorted() {
      let cells = etcdCells(lines.lines[number])
      guard var row = EtcdRow(cells), row.isProxy || row.hasID && row.member.address.contains(":"),
        // A wrapped line of JSON can begin with a long number too.
        !row.member.address.contains("\"")
      else { continue }
      if lines.lines[number].words.contains("isLeader=true") { row.member.add(.leader) }
      row.line = number
      all.append(row)
      understood.insert(number)
    }
    let proxies = all.count(where: \.isProxy)
    all.removeAll(where: \.isProxy)
    guard proxies == 0 || !all.isEmpty else {
      throw PasteError(
        message: "this lists gRPC proxies, not members; run `etcdctl member list` against a member",
        product: "etcd")
    }
    // etcdctl names unreachable members in error lines above the table, not in table rows.
    let failures = lines.lines.indices.compactMap { index in
      unreachableEndpoint(lines.lines[index]).map { (line: index, address: $0) }
    }
    guard !all.isEmpty else {
      // Other products have a path `/health` too.
      let asksHealth = lines.lines.contains { line in
        line.has("/health") && !line.contains("/healthy")
          && ["member ", "379/", "etcd"].contains { line.contains($0) }
      }
      if tables.isEmpty, !asksHealth,
        !lines.has("Failed to get the status")
      {
        return nil
      }
      throw PasteError(
        message: "no endpoint responded; paste the output of `etcdctl member list`", product: "etcd"
      )
    }
    var cluster = PastedCluster(product: "etcd")
    cluster.omission = "etcdctl shows the status only of the endpoints that it was given."
    cluster.findSettings(in: lines)
    let (rows, statuses, listed) = cluster.merged(all, in: lines, listings: listings)
    var members = rows.map(\.member)
    let newest = rows.compactMap(\.index).max() ?? 0
    for (number, row) in rows.enumerated() {
      guard let index = row.index, index >= 0, newest - index > Etcd.maxLag else { continue }
      members[number].add(.suspect, "a lag of \(counted(newest - index, "entry", "entries"))")
    }
    for (line, address) in failures.reversed().uniqued(by: \.address) {
      let bare = address.split(separator: "://").last ?? ""
      if let index = rows.firstIndex(where: { $0.clientAddresses.contains { $0.hasSuffix(bare) } })
      {
        if !rows[index].isStatus || rows[index].line < line { members[index].add(.down) }
        if rows[index].isStatus {
          cluster.overlap.disputed.append(min(line, rows[index].line))
        }
      } else {
        var member = PastedMember(address: address)
        member.add(.down)
        members.insert(member, at: rows.count)
      }
    }
    let voting = members.count { !$0.has(.nonVoting) }
    guard voting > (statuses == 0 ? 0 : 1) else {
      throw PasteError(
        message: "only one endpoint is listed; paste the output of "
          + "`etcdctl endpoint status --cluster`, or give the number of nodes with --nodes",
        product: "etcd")
    }
    // The client logs each attempt to reach such a member, and sums them up at the end.
    let echoes = lines.indices(with: "retrying of unary invoker failed", "Error: unhealthy cluster")
    let health = PastedTable(lines, with: ["endpoint", "health"])
    let healthy =
      lines.indices { endpoint(before: " is healthy", in: $0) != nil }
      .union(health?.rows.filter { $0["health"] == "true" }.flatMap(\.lines) ?? [])
    cluster.understoodLines = understood.union(failures.map(\.line)).union(healthy)
      .union(failures.isEmpty ? [] : echoes).union(health?.headerLines ?? [])
    // `endpoint status` names dead members only on standard error, which a pipe leaves out.
    cluster.omitsDeadMembers = listed == 0 && failures.isEmpty
    cluster.setGroup(
      members,
      showsLeader: members.contains(where: \.isLeader)
        || zip(rows, members).allSatisfy { $0.isStatus || $1.isDown })
    cluster.doubtThatMembersAreUp(
      rows.indices.filter { index in
        !rows[index].isStatus && !members[index].isLeader
          && !healthy.contains { line in
            rows[index].clientAddresses.contains(where: lines.lines[line].has)
          }
      }, listedBy: "etcdctl member list")
    // An alarm concerns the whole cluster, and a table wraps it onto a row of its own.
    let current = rows.filter(\.isStatus).map { listings[$0.line] }.max() ?? 0
    var whole = PastedMember()
    whole.add(.leader)
    for (number, line) in lines.lines.enumerated() where listings[number] >= current {
      guard let range = line.range(of: "alarm:"), line[range.upperBound...].first?.isLetter == true
      else { continue }
      cluster.understoodLines.insert(number)
      whole.read(line[range.upperBound...].prefix(while: \.isLetter), Etcd.alarm)
    }
    cluster.account(for: [whole], names: ["the cluster"])
    cluster.note(proxies, "row", "about a gRPC proxy; left out")
    return cluster
  }

  /// Returns one row for each member, and how many come from each of the two commands.
  private mutating func merged(_ all: [EtcdRow], in lines: PastedLines, listings: [Int]) -> (
    rows: [EtcdRow], statuses: Int, listed: Int
  ) {
    func rows(ofStatus: Bool) -> [EtcdRow] {
      let entries = all.filter { $0.isStatus == ofStatus }.map { row in
        Listings.Entry(
          listing: listings[row.line], identity: row.id,
          distinction: row.hasID ? "" : "\(row.line)", text: lines.lines[row.line], line: row.line,
          row: row)
      }
      let listings = Listings(Listings.grouped(entries), joinsSingleRows: ofStatus) {
        $0.member.isAlike($1.member)
      }
      overlap += listings.overlap
      return listings.rows
    }
    var (statuses, listed) = (rows(ofStatus: true), rows(ofStatus: false))
    if let status = statuses.first, let member = listed.first,
      !statuses.contains(where: { listed.contains(where: $0.isAbout) })
    {
      // One status alone describes no cluster.
      let keepsStatuses = status.line < member.line && statuses.count > 1
      overlap.foreign += (keepsStatuses ? listed : statuses).map(\.line)
      if keepsStatuses { listed = [] } else { statuses = [] }
    }
    if !listed.isEmpty {
      overlap.disputed += statuses.filter { !listed.contains(where: $0.isAbout) }.map(\.line)
    }
    var merged = statuses
    for row in listed {
      guard let index = statuses.firstIndex(where: row.isAbout) else {
        merged.append(row)
        continue
      }
      merged[index].member.name = row.member.name
      if !row.member.findings.allSatisfy({ merged[index].member.has($0.sign) }) {
        overlap.disputed += [row.line]
      }
    }
    return (merged, statuses.count, listed.count)
  }

  /// The address in an error of `endpoint status` or `endpoint health`, or nil for any other line.
  private static func unreachableEndpoint(_ line: Substring) -> String? {
    guard let lead = line.range(of: "Failed to get the status of endpoint ") else {
      return endpoint(before: " is unhealthy: failed to", in: line)
    }
    return endpoint(before: " (", in: line[lead.upperBound...] + " (")
  }

  /// The word before `text`, if it is an endpoint's address.
  private static func endpoint(before text: String, in line: Substring) -> String? {
    guard let word = line.range(of: text).flatMap({ line[..<$0.lowerBound].words.last }) else {
      return nil
    }
    let address = withoutCredentials(String(word))
    return address[...].has("://") || address[...].hasPort ? address : nil
  }

  /// Splits a line of etcdctl's plain output into cells, in the same order as the columns of its
  /// table output.
  private static func etcdCells(_ line: Substring) -> [String] {
    // etcdctl 2 prints `ID: name=… peerURLs=… clientURLs=… isLeader=…`.
    if line.has("peerURLs=") {
      func field(_ name: String) -> String {
        String(line.words.first { $0.hasPrefix("\(name)=") }?.dropFirst(name.count + 1) ?? "")
      }
      let id = line.words[0].prefix(while: \.isHexDigit)
      let status = line.contains("[unstarted]") ? "unstarted" : "started"
      return [String(id), status, field("name"), field("peerURLs"), field("clientURLs")]
    }
    let cells = (line + " ").replacing(", ", with: " , ").split(separator: " ,").map(\.words)
    // The first cell may follow a prefix, such as a log's timestamp.
    return cells.enumerated().map { ($0 == 0 ? $1.suffix(1) : $1).joined(separator: " ") }
  }
}
