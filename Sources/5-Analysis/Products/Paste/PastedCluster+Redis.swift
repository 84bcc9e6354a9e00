import Formatting
import PastedText
import ScenarioFiles

// Parses the output of `redis-cli cluster nodes`.
extension PastedCluster {
  enum RedisCluster {
    static let flag = SignTable(
      "flag",
      [
        "myself|master|slave|noflags": .harmless, "fail": .down, "fail?|noaddr": .suspect,
        "nofailover": .neverPromoted, "handshake": .notAMember("not yet in the cluster"),
      ])
    static let link = SignTable("link state", ["connected": .harmless, "disconnected": .suspect])
  }

  /// One line of the output of `redis-cli cluster nodes`.
  private struct RedisNode {
    let id: Substring
    let address: String
    let flags: [Substring]
    let masterID: Substring
    let slots: Int
    var member: PastedMember

    init?(_ record: String) {
      let all = record[...].words
      guard let start = Self.start(in: all), all.count > start + 3 else { return nil }
      let words = Array(all[start...])
      (id, flags, masterID) = (words[0], words[2].split(separator: ","), words[3])
      address = String(words[1].prefix { $0 != "@" && $0 != "," })
      let ranges = words.dropFirst(8).map { $0.split(separator: "-").map { UInt16($0) } }
      slots = ranges.prefix { !$0.isEmpty && !$0.contains(nil) }.reduce(0) {
        $0 + Int($1.last!!) - Int($1[0]!) + 1
      }
      member = PastedMember(address: address)
      for flag in flags { member.read(flag, RedisCluster.flag) }
      if words.count > 7, !member.isDown { member.read(words[7], RedisCluster.link) }
      if words.dropFirst(8).contains(where: { $0.first == "[" && $0.contains("->-") }) {
        member.add(.remark("simulated without it"), "a slot migration in progress")
      }
      if servesSlots { member.add(.leader) }
    }

    /// Returns the index of the word that is the node's ID. The ID comes just before the address,
    /// and may follow a prefix such as a log's timestamp.
    static func start(in words: [Substring]) -> Int? {
      words.indices.dropLast().first {
        words[$0].utf8.count == 40 && words[$0].allSatisfy(\.isHexDigit)
          && words[$0 + 1].contains(":")
          // `redis-cli --cluster check` begins its rows like that too, after `M:` or `S:`.
          && !["M:", "S:"].contains(words[..<$0].last)
      }
    }

    var isDown: Bool { member.isDown }
    var servesSlots: Bool { flags.contains("master") && slots > 0 }
  }

  /// Whether the line can be the rest of a wrapped row, even of a word. Only slots follow the link's state.
  private static func continues(_ row: String, _ line: Substring, _ isAtEdge: Bool) -> Bool {
    let hasOnlyNumbers = line.allSatisfy { $0.isHexDigit || " -<>[]\"".contains($0) }
    let isRestOfState =
      line.count(where: \.isNumber) > 12 || line.contains("connected")
      || "disconnected".hasSuffix(line.words[0])
    guard row.contains("connected") else { return hasOnlyNumbers || isRestOfState }
    return hasOnlyNumbers && (isAtEdge || line.contains("-"))
  }

  /// Joins lists that share no node if one has the masters of the other's replicas, as after `grep`.
  private static func joiningMastersAndReplicas(_ outputs: [[Listings<RedisNode>.Entry]])
    -> [[Listings<RedisNode>.Entry]]
  {
    outputs.reduce(into: []) { joined, output in
      let last = joined.last ?? []
      let (ids, lastIDs) = (Set(output.map(\.row.id)), Set(last.map(\.row.id)))
      let areRelated =
        output.contains { lastIDs.contains($0.row.masterID) }
        || last.contains { ids.contains($0.row.masterID) }
      if areRelated, ids.isDisjoint(with: lastIDs) {
        joined[joined.count - 1] += output
      } else {
        joined.append(output)
      }
    }
  }

  static func readRedisNodes(_ lines: PastedLines) throws(PasteError) -> PastedCluster? {
    func isRow(_ line: Substring) -> Bool {
      line.utf8.count > 40 && RedisNode.start(in: line.words) != nil
    }
    let records = lines.records(isRow, continues: continues).compactMap { record in
      RedisNode(record.text).map { (record: record, node: $0) }
    }
    if records.isEmpty { return nil }
    let entries = records.map { record, node in
      Listings.Entry(
        listing: record.output, identity: "\(node.id) \(node.address)",
        text: lines.lines[record.lines[0]], line: record.lines[0], row: node)
    }
    let outputs = joiningMastersAndReplicas(Listings.grouped(entries))
    // A node that has yet to join lists only itself, which is no cluster.
    let first = outputs.firstIndex { $0.contains(where: \.row.servesSlots) } ?? 0
    let listings = Listings(Array(outputs[first...])) {
      $0.member.isAlike($1.member) && $0.masterID == $1.masterID && $0.slots == $1.slots
    }
    var nodes = listings.rows
    var cluster = PastedCluster(product: "redis-cluster")
    cluster.omission = "`cluster nodes` shows neither the replicas' lag nor the node timeout."
    cluster.overlap = listings.overlap
    cluster.overlap.disputed += outputs[..<first].joined().map(\.line)
    cluster.understoodLines = lines.indices { $0.hasPrefix("vars currentEpoch ") }
      .union(records.flatMap(\.record.lines))
    let masters = nodes.filter(\.servesSlots)
    guard !masters.isEmpty, masters.count <= UserCluster.maxShards else {
      throw PasteError(
        message: masters.isEmpty
          ? "no master with slots is listed; paste the full output of `redis-cli cluster nodes`"
          : "\(masters.count) masters are listed; at most \(UserCluster.maxShards) are supported",
        product: "redis-cluster")
    }
    let count = nodes.count
    // Keep a failed Redis master even if it owns no hash slots. It has been replaced by a failover
    // and will rejoin as a replica.
    nodes.removeAll { node in
      if node.servesSlots { return false }
      if !node.member.isMember || node.flags.contains("noaddr") { return true }
      return node.flags.contains("master")
        ? !node.isDown : !masters.contains { $0.id == node.masterID }
    }
    cluster.note(count - nodes.count, "node", "not part of any shard and will be ignored")
    var shards = nodes.indices.filter { nodes[$0].servesSlots }.map { [$0] }
    for (index, node) in nodes.enumerated() where !node.flags.contains("master") {
      shards[masters.firstIndex { $0.id == node.masterID }!].append(index)
    }
    for (index, node) in nodes.enumerated() where node.flags.contains("master") && !node.servesSlots
    {
      let smallest = shards.indices.min { shards[$0].count < shards[$1].count }!
      shards[smallest].append(index)
      cluster.notes.append(
        "\(node.address) is a failed master with no slots; it is simulated as a replica of "
          + masters[smallest].address)
    }
    // Remove the port by cutting at the last colon, because Redis prints IPv6 addresses without
    // brackets.
    let hosts = nodes.map {
      String($0.address[..<($0.address.lastIndex(of: ":") ?? $0.address.endIndex)])
    }
    cluster.setNodes(nodes.map(\.member))
    cluster.findSharedMachines(hosts)
    (cluster.layout.shards, cluster.replicas) = (shards, .total(shards.map(\.count).min()!))
    let known = hosts.filter { !$0.isEmpty && !isMasked($0) }
    if Set(known).count > 1 {
      cluster.note(
        shards.reduce(0) { sum, shard in
          sum
            + shard.dropFirst().count { hosts[$0] == hosts[shard[0]] && known.contains(hosts[$0]) }
        },
        "replica", "on the same machine as the shard's master")
    }
    if !listings.rows.contains(where: { $0.flags.contains("slave") }),
      shards.allSatisfy({ $0.count == 1 })
    {
      cluster.assume(
        "no replica is listed; if replicas were filtered out, paste the whole output",
        Doubt(
          assuming: "no replica was filtered out", otherwise: "a replica would take over",
          verbs: ["kill"]))
    }
    if shards.contains(where: { nodes[$0[0]].isDown && $0.count > 1 }) {
      cluster.assume(
        "a master that is down is assumed to have failed just now",
        Doubt(
          assuming: "the outage has just begun",
          otherwise: "after minutes, a replica is too stale to take over",
          verbs: [RealSetting.Bearing.returns.rawValue]))
    }
    cluster.findSettings(in: lines, spellings: [("aof_enabled", "appendonly")])
    cluster.applyRedisSettings()
    let slots = masters.map(\.slots)
    if slots.reduce(0, +) != 16_384 {
      cluster.assume(
        "the masters cover \(NumberFormat.count(slots.reduce(0, +))) of 16,384 hash slots, and by "
          + "default a cluster with a gap serves nothing",
        Doubt(
          assuming: "every slot has one master", otherwise: "with a gap: requests fail from then on"
        ))
    }
    if 4 * slots.max()! > 5 * slots.min()! {
      cluster.notes.append(
        "the masters have \(slots.min()!) to \(slots.max()!) hash slots each; "
          + "the simulation divides the slots equally")
    }
    return cluster
  }
}
