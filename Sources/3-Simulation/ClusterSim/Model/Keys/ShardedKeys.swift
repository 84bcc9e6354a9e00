/// Assigns keys to shards, for storage engines that use replica groups. `directory` is the
/// authoritative shard directory. Each node has its own copy, which may be stale.
struct ShardedKeys {
  private(set) var directory: ShardDirectory
  /// The initial shard directory. A host uses it until the host receives a newer one.
  private var first: ShardDirectory
  /// The latest shard directory that each host has received, or nil if the host has received none.
  private(set) var routes: ContiguousArray<ShardDirectory?> = []
  /// Each key's shard, indexed by key number.
  private(set) var shardOfKey: ContiguousArray<UInt16> = []
  /// For each shard, the groups that have owned it, ending with the current owner.
  private var owners: [[UInt16]] = []

  /// Request counts, indexed by shard. `served` is the current total, and `servedBefore` is the
  /// total when metrics were last sampled. `rates` holds the requests per second in the last
  /// sampling interval.
  private var served: [Int] = []
  private var servedBefore: [Int] = []
  private(set) var rates: [Double] = []

  /// The maximum number of shards.
  static let limit = 1024

  init(_ directory: ShardDirectory, _ keys: KeyTable) {
    self.directory = directory
    first = directory
    owners = directory.shards.map { [UInt16($0.group.index)] }
    assignNewKeys(keys)
    growCounters()
  }

  /// The number of the group that holds a key.
  @inline(__always)
  func group(of key: UInt32) -> GroupID { directory.shards[Int(shardOfKey[Int(key)])].group }

  /// The number of the replica group that stores the key, according to the given node's copy of the
  /// shard directory.
  @inline(__always)
  func group(of key: UInt32, at node: NodeID) -> GroupID {
    if directory.epoch == 1 { return group(of: key) }
    return route(of: node).group(of: Int(shardOfKey[Int(key)]), parents: directory)
  }

  /// Returns a node's own copy of the shard directory, which may be stale.
  func route(of node: NodeID) -> ShardDirectory {
    node.index < routes.count ? routes[node.index] ?? first : first
  }

  /// Delivers a shard directory to a node. The node keeps the received directory only if it is
  /// newer than the node's current one.
  mutating func deliver(_ node: NodeID, _ received: ShardDirectory) {
    while routes.count <= node.index { routes.append(nil) }
    if received.epoch > route(of: node).epoch { routes[node.index] = received }
  }

  // MARK: Changes

  /// For each shard, the shard that it was split from.
  var parents: ContiguousArray<UInt16> {
    ContiguousArray(directory.shards.map { UInt16($0.parent) })
  }

  /// Returns the keys of a shard, sorted by their position in the key space. A split divides the
  /// shard in this order.
  func keys(of shard: Int, _ keys: KeyTable) -> [UInt32] {
    let own = shardOfKey.indices.filter { shardOfKey[$0] == shard }.map { UInt32($0) }
    let positions = own.map { (key: $0, position: position(of: $0, keys)) }
    return positions.sorted { $0.position < $1.position }.map(\.key)
  }

  /// The number of keys in each shard.
  var sizes: [Int] {
    var sizes = [Int](repeating: 0, count: directory.shards.count)
    for shard in shardOfKey { sizes[Int(shard)] += 1 }
    return sizes
  }

  /// Moves the last `count` keys of a shard into a new shard, and returns the new shard's number.
  /// By default, half of the keys move. Returns nil if either shard would be empty.
  mutating func split(_ shard: Int, count: Int? = nil, _ keys: KeyTable) -> Int? {
    let own = self.keys(of: shard, keys)
    let kept = count.map { own.count - $0 } ?? own.count / 2
    guard kept > 0, kept < own.count else { return nil }
    let number = directory.split(shard, at: position(of: own[kept], keys))
    for key in own[kept...] { shardOfKey[Int(key)] = UInt16(number) }
    owners.append(owners[shard])
    growCounters()
    return number
  }

  mutating func move(_ shard: Int, to group: GroupID) {
    directory.move(shard, to: group)
    owners[shard].append(UInt16(group.index))
  }

  mutating func addGroup() { directory.groups += 1 }

  /// Removes the last group, which must own no shard. Every host gets the current shard directory
  /// at once, because a stale copy could route requests to the removed group.
  mutating func removeLastGroup() {
    directory.groups -= 1
    first = directory
    routes = []
  }

  /// Returns how many times a shard has moved. If the shard was split off another shard, the count
  /// includes that shard's moves before the split.
  func generation(of shard: Int) -> Int { owners[shard].count - 1 }

  /// Returns the replica group that owned the shard after it had moved `generation` times.
  func owner(of shard: Int, generation: Int) -> GroupID {
    GroupID(index: Int(owners[shard][generation]))
  }

  /// Returns the replica group responsible for a key name, whether or not such a key exists.
  func group(of name: String, token: UInt64) -> GroupID {
    directory.shards[directory.shard(at: directory.position(of: name, token: token))].group
  }

  mutating func assignNewKeys(_ keys: KeyTable) {
    for key in shardOfKey.count..<keys.count {
      shardOfKey.append(UInt16(directory.shard(at: position(of: UInt32(key), keys))))
    }
  }

  private mutating func growCounters() {
    while served.count < directory.shards.count {
      served.append(0)
      servedBefore.append(0)
      rates.append(0)
    }
  }

  /// Counts a request served for the key.
  mutating func countServed(_ key: UInt32) { served[Int(shardOfKey[Int(key)])] += 1 }

  mutating func sample(_ period: SimDuration) {
    for shard in served.indices {
      rates[shard] = Double(served[shard] - servedBefore[shard]) / period.seconds
      servedBefore[shard] = served[shard]
    }
  }

  func served(by shard: Int) -> Int { served[shard] }

  private func position(of key: UInt32, _ keys: KeyTable) -> ShardPosition {
    directory.position(of: keys.names[Int(key)], token: keys.tokens[Int(key)])
  }
}

extension Settings {
  /// Places the initial servers of every replica group on the nodes, round-robin. A node that gets
  /// no server then takes one from the node that has the most, unless that would leave the donor
  /// empty. A node therefore stays empty only if there are too few servers.
  func placeShards(
    among nodes: [NodeID], _ domains: ContiguousArray<FailureDomain>, _ locations: [String]
  ) -> [[NodeID]] {
    var groups = GroupID.all(storage.shards).map {
      servers(ofGroup: $0, among: nodes, domains, locations)
    }
    let isSpread = ring.spread != .none || !storage.replicasPerLocation.isEmpty
    if isSpread { Self.evenOutFollowers(&groups, among: nodes, domains) }
    var load = [Int](repeating: 0, count: domains.count)
    for host in groups.joined() { load[host.index] += 1 }
    for empty in nodes where load[empty.index] == 0 {
      var best: (group: Int, slot: Int, rank: Int)?
      for (group, hosts) in groups.enumerated() {
        for (slot, host) in hosts.enumerated() where load[host.index] > 1 {
          // Move a server only within its failure domain, so that its replica group stays spread
          // over the same domains.
          guard !isSpread || domains[host.index] == domains[empty.index] else { continue }
          // Prefer to move a follower, so that leaders stay where they are.
          let rank = load[host.index] + (slot > 0 ? storage.shards : 0)
          if rank > best?.rank ?? 0 { best = (group, slot, rank) }
        }
      }
      guard let best else { continue }
      load[groups[best.group][best.slot].index] -= 1
      load[empty.index] = 1
      groups[best.group][best.slot] = empty
    }
    return groups
  }

  /// Moves each follower to the least loaded node of its location that spreads the group over zones
  /// at least as well. Round-robin alone gives every group the first node of each other location.
  private static func evenOutFollowers(
    _ groups: inout [[NodeID]], among nodes: [NodeID], _ domains: ContiguousArray<FailureDomain>
  ) {
    var load = [Int](repeating: 0, count: domains.count)
    for hosts in groups { load[hosts[0].index] += 1 }
    for group in groups.indices {
      for slot in groups[group].indices.dropFirst() {
        let current = groups[group][slot]
        let placed = groups[group][..<slot]
        func crowding(_ node: NodeID) -> Int {
          placed.count { domains[$0.index].zoneKey == domains[node.index].zoneKey }
        }
        let candidates = ([current] + nodes).filter {
          domains[$0.index].location == domains[current.index].location && !placed.contains($0)
        }
        let best = candidates.min {
          (crowding($0), load[$0.index]) < (crowding($1), load[$1.index])
        }!
        groups[group][slot] = best
        load[best.index] += 1
      }
    }
  }

  /// The initial servers of a group, chosen round-robin from the nodes. They are spread over
  /// failure domains according to `ring.spread`, or follow the per-location replica counts in
  /// `storage.n`.
  ///
  /// - Parameters:
  ///   - domains: the failure domains, indexed by node number.
  ///   - locations: the names of the locations, in order.
  private func servers(
    ofGroup group: GroupID, among nodes: [NodeID], _ domains: ContiguousArray<FailureDomain>,
    _ locations: [String]
  ) -> [NodeID] {
    let first = storage.firstNode(ofGroup: group, nodes: nodes.count)
    let rotated = nodes.indices.map { nodes[(first + $0) % nodes.count].rawValue }
    return ring.spread.order(
      rotated, domains, replicasPerLocation: replicaCounts(in: locations),
      count: min(storage.n, nodes.count)
    ).map { NodeID($0) }
  }
}

extension Settings.Storage {
  /// Returns the index of the node that hosts a replica group's first server. The group's other
  /// servers go on the following nodes, round-robin.
  ///
  /// With functional sharding (such as users in one group and orders in another), the groups start
  /// at evenly spaced nodes. If there are enough nodes, no two groups then share one.
  func firstNode(ofGroup group: GroupID, nodes: Int) -> Int {
    switch sharding {
    case .hash, .range: group.index
    case .function: group.index * nodes / shards
    }
  }
}

extension ClusterConfiguration {
  /// The hosts of each replica group at the start, with its first leader first. Empty on a ring.
  var initialLayout: [[NodeID]] {
    guard settings.storage.engine != .leaderless else { return [] }
    let all = nodes.indices.map { NodeID(UInt16($0)) }
    guard shards.isEmpty else {
      return shards.map { $0.compactMap { name in all.first { nodes[$0.index].name == name } } }
    }
    // A Raft learner neither votes nor acknowledges, so no outcome depends on its replica.
    let voting = all.filter(votes)
    let layout = settings.placeShards(
      among: settings.storage.engine == .raft && !voting.isEmpty ? voting : all,
      ContiguousArray(ringMembers.map(\.domain)), locations.map(\.name))
    // The first node of an unsharded cluster is its primary by the user's choice.
    return layout.count == 1 ? layout : layout.byGroup.map { leaderFirst($1, inGroup: $0) }
  }

  /// Moves the first host that may be promoted and doesn't lag to the front of a new group's hosts.
  func leaderFirst(_ hosts: [NodeID], inGroup group: GroupID) -> [NodeID] {
    let leader = hosts.first {
      let member = ReplicationTerms.Member($0, properties(of: $0, inGroup: group), settings)
      return member.isPromotable && !member.lags
    }
    return leader.map { leader in [leader] + hosts.filter { $0 != leader } } ?? hosts
  }
}
