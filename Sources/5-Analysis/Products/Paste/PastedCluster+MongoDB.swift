import ClusterSim
import Formatting
import PastedText
import Platform
import ScenarioFiles

// Parses the output of MongoDB's `rs.status()`, as mongosh, the old shell or a driver prints it.
extension PastedCluster {
  enum MongoDB {
    static let state = SignTable(
      "state",
      [
        "PRIMARY": .leader, "SECONDARY": .harmless, "ARBITER": .arbiter,
        "STARTUP2|RECOVERING|ROLLBACK": .catchingUp, "STARTUP|UNKNOWN": .suspect,
        "DOWN|FATAL|REMOVED|(not reachable/healthy)": .down,
      ])
    /// An idle primary writes every 10s, and heartbeats carry an optime every 2s, so a smaller
    /// difference of optimes is no lag.
    static let maxLag = 15.0
    /// The fields of `rs.status()` and `rs.conf()`, in lower case, and parts of the names of the others.
    static let fields = """
      _id name ip authenticated health set self ok ts t i hash keyid signature host hidden tags settings w
      """[...].words
    static let stems = """
      $ state time date term elect heartbeat sync count member ping version vote priority arbiter \
      delay catchup message index chaining horizon getlasterror replicaset majority
      """[...].words
  }

  /// The fields of one object in the output whose values are single words or strings.
  private typealias Object = [String: String]

  static func readReplicaSetStatus(_ lines: PastedLines) throws(PasteError) -> PastedCluster? {
    guard lines.has("stateStr") else { return nil }
    let objects = objects(in: lines)
    // An echoed command has these fields too, with an expression or a 1 as their values.
    var nameless: [Int] = []
    let entries = objects.compactMap { listing, line, object -> Listings<Object>.Entry? in
      guard let state = object["stateStr"], !state.contains("stateStr"), Int(state) == nil,
        Bool(state) == nil
      else { return nil }
      guard let name = object["name"], !name.isEmpty else {
        nameless.append(line)
        return nil
      }
      return .init(
        listing: listing, identity: name, distinction: object["_id"] ?? "",
        text: "name: \(name), stateStr: \(state)", line: line, row: object)
    }
    let listings = Listings(Listings.grouped(entries)) { one, two in
      ["stateStr", "health"].allSatisfy { one[$0] == two[$0] }
    }
    let rows = listings.rows
    guard !rows.isEmpty else {
      throw PasteError(
        message: "no member is listed with its name; paste the full output of `rs.status()`",
        product: "mongodb")
    }
    func number(_ field: String) -> Int? {
      objects.reversed().lazy.compactMap { $0.object[field].flatMap(Double.init) }.first
        .flatMap { Int32(exactly: $0) }.map(Int.init)
    }
    let configured = objects.map(\.object).filter { $0["host"] != nil && $0["votes"] != nil }
    var all = replicaSetMembers(rows, configured)
    guard all.contains(where: \.holdsData) else {
      throw PasteError(
        message: "only arbiters are listed; paste the full output of `rs.status()`",
        product: "mongodb")
    }
    // The primary and the arbiters always vote. Of the others, one that lags is the likeliest not to.
    let voting = number("votingMembersCount").map { max(0, $0) } ?? rows.count
    let unexplained = max(0, all.count { !$0.has(.nonVoting) } - voting)
    let candidates = all.indices.filter {
      all[$0].holdsData && !all[$0].isLeader && !all[$0].has(.nonVoting)
    }.sorted { (all[$0].properties.lag, $0) < (all[$1].properties.lag, $1) }
    let chosen = candidates.suffix(unexplained)
    let isCertain = chosen.count == candidates.count
    for index in chosen { all[index].add(.nonVoting, isCertain ? "no vote" : "") }

    var cluster = PastedCluster(product: "mongodb")
    cluster.omission = "`rs.status()` doesn't show priorities or the write concern."
    cluster.understoodLines = linesOfStatus(lines)
    cluster.overlap = listings.overlap
    cluster.overlap.disputed += nameless
    cluster.setGroup(all.filter(\.holdsData))
    cluster.layout.arbiters = all.indices.filter { !all[$0].holdsData }.map {
      .init(position: $0, isDown: all[$0].isDown)
    }
    cluster.voterCount = cluster.layout.arbiters.count
    if !isCertain, !chosen.isEmpty {
      func names(_ indices: some Sequence<Int>) -> [String] {
        indices.map { cluster.layout.nodes[all[..<$0].count(where: \.holdsData)].name }
      }
      let (assumed, others) = (names(chosen), names(candidates.prefix(chosen.count)))
      let list = UserCluster.list(assumed)
      cluster.assume(
        "only \(voting) members vote, and `rs.conf()` shows which; \(list) "
          + "\(plural(chosen.count, "is", "are")) assumed not to",
        Doubt(
          assuming: "no vote for \(list)", otherwise: "none for \(UserCluster.list(others))",
          changes: assumed.map { "\($0).votes=true" } + others.map { "\($0).votes=false" }))
    }
    // The objects have the timer even if a terminal has wrapped its line.
    let timeout = number("electionTimeoutMillis").map { SimDuration.milliseconds(Int64($0)) }
      .flatMap { FailoverTimer.range.contains($0) ? $0 : nil }
    cluster.findSettings(in: lines) { [understood = cluster.understoodLines] mention, index in
      guard mention.name == "w" else {
        return mention.name == "electionTimeoutMillis" && timeout != nil
          && understood.contains(index)
      }
      // Every `rs.conf()` has `getLastErrorDefaults: {w: 1}`, whatever the default write concern is.
      return !mention.isAssignment
        || mention.value == .number(1)
          && lines.lines[...index].suffix(3).joined().contains("getLastError")
    }
    cluster.timeout = cluster.timeout ?? timeout
    if voting > rows.count {
      cluster.assume(
        "\(counted(voting - rows.count, "voting member")) of \(voting) "
          + "\(plural(voting - rows.count, "is", "are")) missing from the pasted output",
        Doubt(assuming: "only these members vote", otherwise: "the paste is incomplete"))
    }
    return cluster
  }

  /// The lines that begin with a known field, and the rest of those that a terminal has wrapped.
  private static func linesOfStatus(_ pasted: PastedLines) -> Set<Int> {
    var mayBeWrapped = false
    return pasted.indices { line in
      let rest = line.drop { " {[\"'".contains($0) }
      let field = rest.prefix { $0 != ":" }.filter { !" \"'".contains($0) }.lowercased()[...]
      let isField =
        rest.contains(":") && rest.prefix(while: { $0 != ":" }).words.count == 1
        && (MongoDB.fields.contains(field) || MongoDB.stems.contains { field.contains($0) })
      let isUsed = isField || mayBeWrapped && (pasted.isWrapped || line.contains("\""))
      mayBeWrapped = isUsed && line.count >= pasted.width - 3
      return (isUsed || line.contains("stateStr") || rest.hasPrefix("rs."))
        && !line.contains("errmsg")
    }
  }

  /// - Parameter configured: the members in `rs.conf()`, if that was pasted too.
  private static func replicaSetMembers(_ rows: [Object], _ configured: [Object]) -> [PastedMember]
  {
    let showsOptime = rows.contains { $0["optime"] != nil }
    func optime(_ row: Object) -> Double? { row["optimeDate"].flatMap(seconds(sinceEpoch:)) }
    let newest = rows.compactMap(optime).max()
    return rows.map { row in
      var member = PastedMember(address: row["name"]!)
      // A member in maintenance mode keeps replicating, and only can't be elected.
      if row["stateStr"] == "RECOVERING", let newest, let own = optime(row),
        newest - own <= MongoDB.maxLag
      {
        member.add(.neverPromoted, "the state 'RECOVERING' and no lag")
      } else {
        member.read(row["stateStr"]!, MongoDB.state)
      }
      if row["health"].flatMap(Double.init) == 0 { member.add(.down) }
      // A primary keeps the last message from its time as a secondary.
      for trouble in ["lastHeartbeatMessage", "infoMessage"].compactMap({
        Trouble(row[$0]?[...] ?? "")
      })
      where !member.isDown && !member.isLeader {
        member.add(.remark("not simulated"), "a message with '\(trouble.phrase)'")
      }
      // An unreachable member doesn't show its role, but only an arbiter has no optime.
      if member.isDown, showsOptime, row["optime"] == nil, row["lastHeartbeat"] != nil {
        member.add(.arbiter)
      }
      if let newest, let own = optime(row), newest - own > MongoDB.maxLag, !member.isLeader,
        !member.has(.catchingUp)
      {
        member.fallBehind(seconds: newest - own)
      }
      guard let settings = configured.last(where: { $0["host"] == row["name"] }) else {
        return member
      }
      func number(_ field: String) -> Double? { settings[field].flatMap(Double.init) }
      if number("votes") == 0 { member.add(.nonVoting, "no vote") }
      if number("priority") == 0 { member.add(.neverPromoted, "priority 0") }
      if settings["hidden"] == "true" { member.add(.hidden, "hidden set") }
      if let delay = number("secondaryDelaySecs") ?? number("slaveDelay"),
        (1..<1e9).contains(delay),
        member.properties.lag == .zero
      {
        member.fallBehind(seconds: delay)
      }
      return member
    }
  }

  /// Parses a date such as `2023-11-14T22:13:20.000Z`, or a number of milliseconds. All dates of one
  /// output have the same time zone, so it is ignored.
  private static func seconds(sinceEpoch text: String) -> Double? {
    if let milliseconds = Int(text) { return Double(milliseconds) / 1000 }
    let parts = text.split { !$0.isNumber }.prefix(6).compactMap { UInt16($0).map(Int32.init) }
    guard parts.count == 6, (1...12).contains(parts[1]), parts[0] > 1900 else { return nil }
    return Double(Clock.secondsSinceEpoch(utc: parts))
  }

  /// Returns every object in JSON or JavaScript text, in the order in which they end. An object that
  /// the text cuts off ends with it. A field whose value is an object or a list has an empty value,
  /// except that `{"$date": X}` stands for X. `listing` counts the prompts and lists of members so far,
  /// and `line` is the index of the latest line with a member's state.
  private static func objects(in lines: PastedLines) -> [(listing: Int, line: Int, object: Object)]
  {
    var (open, done) = ([Object()], [(listing: Int, line: Int, object: Object)]())
    var stateLine = 0
    var (owners, listing) = ([String?](), 0)
    var (word, field) = ("", String?.none)
    var quote: Character?
    let width = lines.withQuotes.map(\.count).max() ?? 0
    func endValue() {
      if let field, !word.isEmpty {
        // Where the braces were cut out, the next member begins with a field that the last one had.
        if ["_id", "name", "health", "stateStr"].contains(field),
          ![nil, "", word].contains(open.last![field])
        {
          done.append((listing, stateLine, open.removeLast()))
          open.append([:])
        }
        open[open.count - 1][field] = word
      }
      if !word.isEmpty { field = nil }
      word = ""
    }
    for (index, line) in lines.withQuotes.enumerated() {
      if line.has("stateStr") { stateLine = index }
      if line.has("rs.status(") { listing += 1 }
      for character in line.replacing("\\\"", with: "") {
        if let closing = quote {
          if character == closing { quote = nil } else { word.append(character) }
          continue
        }
        switch character {
        case "\"", "'": (quote, word) = (character, "")
        // A date without quotes has colons of its own.
        case ":" where field != nil && word.first?.isNumber == true: word.append(character)
        case ":":
          if word == "members" { listing += 1 }
          (field, word) = (word, "")
          if open.last![field!] == nil { open[open.count - 1][field!] = "" }
        // In `Long('10000')`, the value is what the parentheses hold.
        case "(": word = ""
        case "{":
          open.append([:])
          owners.append(field)
          (field, word) = (nil, "")
        case "}":
          endValue()
          let object = open.removeLast()
          done.append((listing, stateLine, object))
          if open.isEmpty { open = [[:]] }
          if let owner = owners.popLast() ?? nil, object.count == 1,
            let (key, value) = object.first,
            key.hasPrefix("$")
          {
            open[open.count - 1][owner] = value
          }
        case ",", ")": endValue()
        case " ", "[", "]": break
        default: word.append(character)
        }
      }
      // A string continues on the next line only if the terminal wrapped it, perhaps after a space.
      if line.count < width - 1 || !lines.isWrapped && !line.contains(where: "{\"'".contains) {
        quote = nil
        endValue()
      }
    }
    endValue()
    return done + open.reversed().map { (listing, stateLine, $0) }
  }
}
