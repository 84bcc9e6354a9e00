import Formatting
import PastedText

// Parses the output of `consul members` and `consul operator raft list-peers`, which Vault and Nomad
// have too.
extension PastedCluster {
  enum Consul {
    static let status = SignTable(
      "status",
      [
        "alive": .harmless, "failed": .down, "leaving|none": .suspect,
        "left": .notAMember("no longer in the cluster"),
      ])
    static let state = SignTable("state", ["leader": .leader, "follower": .harmless])
    /// Autopilot's `max_trailing_logs`, beyond which it calls a server unhealthy.
    static let maxLag = 250
    /// The products that list their Raft peers alike, each with the default port of its Raft.
    static let relatives = [("Consul", ":8300"), ("Vault", ":8201"), ("Nomad", ":4647")]
  }

  static func readConsul(_ lines: PastedLines, kind: Product?) throws(PasteError) -> PastedCluster?
  {
    typealias Server = (member: PastedMember, dataCenter: Substring)
    var servers: [Listings<Server>.Entry] = []
    var peers: [Listings<PastedMember>.Entry] = []
    var (agents, isRecognized) = (Set<String>(), false)
    var ports = Set(Consul.relatives.map { $0.1[...] } + [":8301", ":8302"])
    func isHeader(_ line: Substring) -> Bool {
      line.has("Address") && line.words.first == "Node"
    }
    let listings = lines.listingNumbers(isHeader: isHeader)
    var (understood, startsWithPeers) = (lines.indices(where: isHeader), false)
    for number in lines.indices(with: " true", " false", " server", " client").sorted() {
      let words = lines.lines[number].words
      guard
        let index = words.indices.dropFirst().dropLast(2).last(where: { words[$0].contains(":") })
      else { continue }
      let (address, state, role) = (String(words[index]), words[index + 1], words[index + 2])
      guard address.last?.isNumber == true, state != "|", !lines.prompts.contains(number) else {
        continue
      }
      // With a state that Consul doesn't print, only the port tells a row from a sentence.
      let port = address[address.lastIndex(of: ":")!...]
      if Consul.state[state] != .unknown || Consul.status[state] != .unknown { ports.insert(port) }
      guard ports.contains(port) else { continue }
      var member = PastedMember(name: String(words[0]), address: address)
      let identity = "\(words[0]) \(address)"
      func entry<Row>(_ row: Row) -> Listings<Row>.Entry {
        .init(
          listing: listings[number], identity: identity,
          distinction: isMasked(String(words[0])) ? "\(number)" : "", text: lines.lines[number],
          line: number, row: row)
      }
      if let votes = Bool(String(role)) {
        isRecognized = isRecognized || Consul.state[state] != .unknown
        member.read(state, Consul.state)
        if !votes { member.add(.nonVoting, "no vote") }
        // Raft still counts a peer that gossip no longer knows.
        if member.name == "(unknown)" { member.add(.suspect, "the name '(unknown)'") }
        if let unit = words.firstIndex(of: "commits"), let lag = Int(words[unit - 1]),
          lag > Consul.maxLag
        {
          member.add(.suspect, "a lag of \(counted(lag, "commit"))")
        }
        understood.insert(number)
        startsWithPeers = startsWithPeers || servers.isEmpty
        peers.append(entry(member))
      } else if role == "client" || role == "server" {
        isRecognized = isRecognized || Consul.status[state] != .unknown
        member.read(state, Consul.status)
        understood.insert(number)
        if role == "client" {
          agents.insert(identity)
        } else {
          servers.append(entry((member, words.dropFirst(index + 5).first ?? "")))
        }
      }
    }
    guard isRecognized else { return nil }
    var cluster = PastedCluster(product: "consul")
    cluster.omission = "Consul's lists don't show whether Autopilot would remove a dead server."
    // `consul members -wan` adds the data center to each name.
    let names = Set(peers.map(\.row.name))
    if !peers.isEmpty, !servers.isEmpty,
      !servers.contains(where: { server in
        let name = server.row.member.name
        return names.contains(name) || names.contains(String(name.prefix { $0 != "." }))
      })
    {
      cluster.overlap.foreign = startsWithPeers ? servers.map(\.line) : peers.map(\.line)
      if startsWithPeers { servers = [] } else { peers = [] }
    }
    let gossip = Listings(Listings.grouped(servers)) { $0.member.isAlike($1.member) }
    let raft = Listings(Listings.grouped(peers)) { $0.isAlike($1) }
    cluster.understoodLines = understood
    cluster.findSettings(in: lines)
    cluster.overlap += gossip.overlap
    cluster.overlap += raft.overlap
    let dataCenter = gossip.rows.first(where: \.member.isMember)?.dataCenter
    var members = raft.rows
    for (server, place) in gossip.rows {
      let peer = raft.rows.firstIndex {
        $0.name == server.name && host(of: $0.address) == host(of: server.address)
      }
      if let peer {
        if !server.isMember { members[peer].add(.down) }
        if server.isMember { members[peer].findings += server.findings }
      } else if place == dataCenter || !server.isMember {
        members.append(server)
        if !raft.rows.isEmpty { members[members.count - 1].add(.nonVoting, "no place in Raft") }
      }
    }
    members = cluster.members(among: members)
    guard members.contains(where: { !$0.has(.nonVoting) }) else {
      throw PasteError(
        message: raft.rows.isEmpty
          ? "no server is listed; paste the output of `consul operator raft list-peers`"
          : "no listed server has a vote, so none can lead; describe the cluster as it should be, "
            + "with --kind consul and --nodes",
        product: "consul")
    }
    cluster.setGroup(members, showsLeader: !raft.rows.isEmpty)
    if gossip.rows.isEmpty {
      cluster.doubtThatMembersAreUp(
        members.indices.filter { !members[$0].isLeader }, listedBy: "list-peers")
    }
    if raft.rows.isEmpty {
      cluster.omission = "`consul members` can forget a dead server that Raft still counts."
      cluster.omitsDeadMembers = true
    }
    if gossip.rows.isEmpty { cluster.identifyProduct(listing: members, in: lines, kind: kind) }
    cluster.note(agents.count, "client agent", "not part of Raft and not simulated")
    cluster.note(
      gossip.rows.count { $0.dataCenter != dataCenter && $0.member.isMember }, "server",
      "in another Raft group and not simulated")
    return cluster
  }

  /// The echoed command tells best whose peers these are, then their port, and then their names.
  private mutating func identifyProduct(
    listing peers: [PastedMember], in lines: PastedLines, kind: Product?
  ) {
    let command = lines.lines.last { $0.has("operator raft") }?.split(
      separator: "operator raft"
    )
    .first?.words.last
    let relative =
      Consul.relatives.first { command?.hasSuffix($0.0.lowercased()) == true }
      ?? Consul.relatives.first { peers[0].address.hasSuffix($0.1) }
      ?? Consul.relatives.first { peers[0].name.contains($0.0.lowercased()) }
    if let (name, _) = relative, name != Consul.relatives[0].0 {
      assume(
        "the pasted output seems to be from \(name), which is not modeled; Consul stands in for it, "
          + "since both use the same Raft library, and a fix names Consul's settings",
        isGeneric: true)
    } else if relative == nil, kind?.id != product {
      assume("Vault and Nomad print the same output, but Consul is assumed")
    }
  }
}
