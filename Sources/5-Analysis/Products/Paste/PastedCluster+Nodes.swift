import FileFormats
import Formatting
import ScenarioFiles

// Turns the members that an output lists into named nodes.
extension PastedCluster {
  /// Makes all members one replica group.
  ///
  /// - Parameter showsLeader: whether the output would show a leader if there were one.
  mutating func setGroup(_ members: [PastedMember], showsLeader: Bool = true) {
    let isRaft = Product.find(product)!.engine == .raft
    // The simulation makes a group's first node its leader, and the next its synchronous standby.
    func rank(_ index: Int) -> (Int, Int) {
      let member = members[index]
      let rest = isRaft && member.has(.nonVoting) ? 4 : !showsLeader && member.isDown ? 3 : 2
      return (member.isLeader ? 0 : member.has(.synchronous) ? 1 : rest, index)
    }
    var order = members.indices.sorted { rank($0) < rank($1) }
    setNodes(members, numberedIn: order)
    if order != Array(members.indices) {
      if isRaft { order.removeAll { members[$0].has(.nonVoting) } }
      layout.shards = [order]
    }
    findSharedMachines(members.map { Self.host(of: $0.address) })
    let (role, leaders) = (isRaft ? "leader" : "primary", members.count(where: \.isLeader))
    if showsLeader, leaders == 0 {
      reportOutage(
        "no member is the \(role), so writes are down; the simulation starts with one",
        until: "a \(role) is elected")
    } else if leaders == 0, order.count > 1 {
      let name = layout.nodes[order[0]].name
      assume(
        "the pasted output doesn't show the \(role), so it is assumed to be \(name); "
          + "`\(Product.find(product)!.nodesFrom)` shows it", while: (Assumption.leader, name))
    } else if leaders > 1 {
      assume(
        "\(leaders) members claim to be the \(role); only the first is simulated as one",
        Doubt(assuming: "the split brain ends", otherwise: "writes to the loser may be lost"),
        isGeneric: true)
    }
  }

  /// Sets the cluster's nodes. They keep their own names if all of those are valid and distinct.
  /// Otherwise they are named n1, n2 and so on, in the order of the indices in `order`. Either way, a
  /// node's number, name and address all refer to it.
  mutating func setNodes(_ members: [PastedMember], numberedIn order: [Int]? = nil) {
    var numbers = members.map { _ in "" }
    for (position, index) in (order ?? Array(members.indices)).enumerated() {
      numbers[index] = "n\(position + 1)"
    }
    let hosts = members.map { Self.host(of: $0.address) }
    func short(_ name: String) -> String {
      name.first?.isLetter == true ? String(name.prefix { $0 != "." }) : name
    }
    let own = members.map(\.name)
    let candidates = [own, own.map(short), hosts.map(short), numbers]
    let names = candidates.first { Set($0).count == $0.count && $0.allSatisfy(Self.isNodeName) }!
    layout.nodes = zip(names, members).map {
      .init(name: $0, isDown: $1.isDown, properties: $1.properties)
    }
    machines = zip(own, hosts).map { name, host in
      Set([name, short(name), host, short(host)].filter { !$0.isEmpty && !Self.isMasked($0) })
    }
    account(for: members, names: names)
    addAliases(
      members.indices.map {
        [
          numbers[$0], own[$0], short(hosts[$0]), hosts[$0],
          Self.withoutCredentials(members[$0].address),
        ]
      })
  }

  /// Gives each node those of its `aliases` that refer to no other node.
  mutating func addAliases(_ aliases: [[String]]) {
    let names = Set(layout.nodes.map(\.name))
    let uses = aliases.flatMap(Set.init).reduce(into: [:]) { $0[$1, default: 0] += 1 }
    for (index, aliases) in aliases.enumerated() {
      for alias in aliases
      where uses[alias] == 1 && !names.contains(alias) && Name.isAlias(alias)
        && !layout.nodes[index].aliases.contains(alias)
      {
        layout.nodes[index].aliases.append(alias)
      }
    }
  }

  /// Whether a node can have this name, which must not be that of a cache server or a voter.
  private static func isNodeName(_ name: String) -> Bool {
    Name.isName(name) && !name.hasPrefix("c-") && name != "here"
      && !(name.first == "v" && Int(name.dropFirst()) != nil)
  }

  /// If several nodes run on the same machine, models each machine as a zone, so that the zone
  /// outage test covers losing a machine.
  mutating func findSharedMachines(_ hosts: [String]) {
    let distinct = hosts.uniqued
    guard distinct.count < hosts.count, !hosts.contains("") else { return }
    guard !hosts.contains(where: Self.isMasked) else {
      notes.append("the addresses are masked, so each node is assumed to have its own machine")
      return
    }
    guard distinct.count > 1 else {
      notes.append("all nodes have the address \(hosts[0]) but are simulated on separate machines")
      return
    }
    for (index, host) in hosts.enumerated() {
      let name = "host-\(host)"
      layout.nodes[index].zone =
        Name.isName(name) ? name : "host\(distinct.firstIndex(of: host)! + 1)"
    }
    layout.zonesAreMachines = true
    notes.append(
      "\(hosts.count) nodes share \(distinct.count) machines; each machine is simulated as a zone")
  }

  /// Whether the user has replaced all or part of a host's address, as in `10.0.x.x` or `<ip>`.
  static func isMasked(_ host: String) -> Bool {
    host.contains { "*<>?#…".contains($0) } || host.contains("..")
      || host.lowercased().split { !$0.isLetter && !$0.isNumber }.contains { part in
        part.allSatisfy { $0 == "x" } || ["redacted", "masked", "hidden", "removed"].contains(part)
      }
  }

  /// Drops everything before the last `@` except a usual scheme, because a password can have any
  /// character. An etcd member can have several URLs, with commas between them.
  static func withoutCredentials(_ address: String) -> String {
    let scheme = ["http://", "https://"].first(where: address.hasPrefix) ?? ""
    let rest = address.lastIndex(of: "@").map { scheme + address[$0...].dropFirst() } ?? address
    return rest.split(separator: ",").map { Sanitized.url(String($0)) }.joined(separator: ",")
  }

  /// The address without its scheme, credentials and port.
  static func host(of address: String) -> String {
    let rest = withoutCredentials(address).split(separator: "://").last ?? ""
    let hasPort = rest.count { $0 == ":" } == 1 || rest.contains("]:")
    return String(hasPort ? rest[..<rest.lastIndex(of: ":")!] : rest)
  }
}
