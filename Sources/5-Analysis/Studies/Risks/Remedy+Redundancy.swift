import ClusterSim
import Formatting

// The remedies that add or move machines.
extension Remedy {
  /// The machines of a cluster, and where they are.
  public struct Layout: Equatable, Sendable {
    let locations: [ClusterConfiguration.Location]
    let nodes: [ClusterConfiguration.Node]
    let shards: [[String]]

    init(_ cluster: ClusterConfiguration) {
      (locations, nodes, shards) = (cluster.locations, cluster.nodes, cluster.shards)
    }

    /// What to edit in the scenario of `cluster` to get this layout, such as `add n3 in east`.
    public func edits(to cluster: ClusterConfiguration) -> [String] {
      let sites = locations.dropFirst(cluster.locations.count).map(\.name)
      var edits = sites.map { "add the location \($0) with weight 0" }
      for node in nodes {
        let place = node.location + (node.zone.map { ", zone \($0)" } ?? "")
        guard let old = cluster.nodes.first(where: { $0.name == node.name }) else {
          edits.append("add \(node.name) in \(place)")
          continue
        }
        if (old.location, old.zone) != (node.location, node.zone) {
          edits.append("move \(node.name) to \(place)")
        }
        if old.properties != node.properties, !node.properties.isOrdinary {
          edits.append("write `\(node.name): \(node.properties.yaml)` in the section `members`")
        }
      }
      let freed = zip(cluster.nodes, nodes).filter {
        !$0.properties.isOrdinary && $1.properties.isOrdinary
      }.map(\.0.name)
      if !freed.isEmpty {
        edits.append(
          "delete the \(plural(freed.count, "line")) for \(freed.listed) from the section `members`"
        )
      }
      guard shards != cluster.shards else { return edits }
      let lists = shards.map { "[\($0.joined(separator: ", "))]" }.joined(separator: ", ")
      return edits + [shards.isEmpty ? "remove shards" : "set shards to [\(lists)]"]
    }
  }

  /// Describes what `change` does to `cluster`. Returns nil if it does nothing.
  init?(
    _ title: String, price: String, _ cluster: ClusterConfiguration,
    change: (inout ClusterConfiguration) -> Void
  ) {
    var changed = cluster
    change(&changed)
    guard changed != cluster else { return nil }
    let changes = SettingCatalog.all.map { (path: $0.path, value: $0.text(in: changed.settings)) }
    self.init(
      title,
      changes: zip(SettingCatalog.all, changes).filter { $0.text(in: cluster.settings) != $1.value }
        .map(\.1), price: price)
    if Layout(changed) != Layout(cluster) { layout = Layout(changed) }
  }

  /// More machines, or the same ones further apart, against a failure that takes some away for good.
  static func redundancy(against actions: [Action], _ cluster: ClusterConfiguration, voter: String)
    -> [Remedy?]
  {
    actions.flatMap { action -> [Remedy?] in
      switch action {
      case .outage(let name) where cluster.zones.contains { $0.name == name }:
        return separateZones(cluster, voter: voter) + [withoutArbiters(cluster, voter: voter)]
          + moreReplicas(cluster)
      case .outage, .partition(.dataCenter):
        return [withoutArbiters(cluster, voter: voter)] + thirdSite(cluster, voter: voter)
      case .kill(let host), .freeze(let host), .wipe(let host), .partition(.peers(let host)):
        let voters = [moreVoters(cluster, voter: voter)]
        if cluster.voters.contains(where: { $0.name == host }) { return voters }
        guard cluster.nodes.contains(where: { $0.name == host }) else { return [] }
        return [withoutArbiters(cluster, voter: voter)] + voters
          + moreReplicas(cluster)
      default: return []
      }
    }
  }

  /// An arbiter counts toward the majority that a write needs, but can't acknowledge the write.
  private static func withoutArbiters(_ cluster: ClusterConfiguration, voter: String) -> Remedy? {
    let arbiters = cluster.voters
    guard cluster.settings.replication.decider == .members, !arbiters.isEmpty else { return nil }
    return Remedy(
      arbiters.count == 1
        ? "A data node in place of the \(voter)" : "Data nodes in place of the \(voter)s",
      price: counted(arbiters.count, "larger host"), cluster
    ) {
      for arbiter in arbiters { $0.addNode(in: cluster.locations[arbiter.location].name) }
      $0.setVoters([])
      $0.setReplicas(cluster.fewestReplicas + arbiters.count)
    }
  }

  private static func moreReplicas(_ cluster: ClusterConfiguration) -> [Remedy?] {
    let (storage, present) = (cluster.settings.storage, cluster.fewestReplicas)
    guard storage.replicasPerLocation.isEmpty else {
      let count = max(3, (storage.replicasPerLocation.map(\.value).min()! + 1) | 1)
      return [
        Remedy("\(count) replicas in each data center", price: "more disk", cluster) {
          $0.setReplicas(count, inEach: storage.replicasPerLocation.map(\.location))
        }
      ]
    }
    // A majority tolerates one more failure only at the next odd number.
    let counts =
      storage.engine == .primaryReplica ? [present + 1, present + 2] : [max(3, (present + 1) | 1)]
    return counts.map { count in
      var changed = cluster
      changed.setReplicas(count)
      let added = changed.nodes.count - cluster.nodes.count
      let title =
        storage.engine == .primaryReplica && storage.shards == 1
        ? "\(count) nodes instead of \(present)" : "\(count) replicas instead of \(present)"
      let price = added > 0 ? counted(added, "more node") : "more disk, slower writes"
      return Remedy(title, price: price, cluster) { $0 = changed }
    }
  }

  private static func moreVoters(_ cluster: ClusterConfiguration, voter: String) -> Remedy? {
    guard cluster.canHaveVoters else { return nil }
    let present = cluster.voters.count
    // Where members elect the primary, one voter breaks their tie, and MongoDB advises against more.
    let isTieBreaker = cluster.settings.replication.decider == .members
    let count = isTieBreaker ? max(1, present) : max(3, (present + 1) | 1)
    return Remedy(
      present > 0
        ? "\(counted(count, voter)) instead of \(present)" : counted(count, "dedicated \(voter)"),
      price: counted(count - present, "more small host"), cluster
    ) { try? $0.settings.set("replication.voters", to: "\(count)") }
  }

  /// With a majority in no single data center, any one of them can be lost.
  private static func thirdSite(_ cluster: ClusterConfiguration, voter: String) -> [Remedy?] {
    let price = ["two more sites", "a third site", "traffic between sites"][
      min(3, cluster.locations.count) - 1]
    var base = cluster
    let sites = base.threeSites()
    let counts = sites.indices.map { site in cluster.voters.count { $0.location == site } }
    let isTieBreaker = cluster.settings.replication.decider == .members
    let isTied = counts[2] == 0 && counts[0] == counts[1] && counts[0] > 0
    let (title, placement) =
      if isTieBreaker {
        ("One \(voter), in a third data center", [0, 0, 1])
      } else if isTied {
        ("One more \(voter), in a third data center", [counts[0], counts[1], 1])
      } else {
        ("One \(voter) in each of three data centers", [1, 1, 1])
      }
    let voters = Remedy(title, price: price, cluster) {
      guard cluster.canHaveVoters, cluster.nodes.map(\.location).uniqued.count > 1 else { return }
      $0 = base
      $0.setVoters(Array(zip(sites, placement)))
    }
    guard !cluster.hasNoMajoritySite else { return [voters] }
    var spread = base
    spread.spreadNodes(over: sites.map { ($0, nil) })
    if !cluster.voters.isEmpty { spread.setVoters(isTieBreaker ? [] : sites.map { ($0, 1) }) }
    if cluster.shards.isEmpty || spread.shards.isEmpty { spread.settings.ring.spread = .location }
    spread.settings.client.remoteFailover = true
    let hasThree = cluster.nodes.map(\.location).uniqued.count >= 3
    let place = (hasThree ? "spread evenly over" : "in") + " three data centers"
    return [voters, moving(cluster, to: spread, place: place, price: price, voter: voter)]
  }

  /// The remedy of moving replicas. Its title and its price name whatever else has to change for that,
  /// as in `Replicas in three data centers, with 3 replicas instead of 2`.
  private static func moving(
    _ cluster: ClusterConfiguration, to changed: ClusterConfiguration, place: String, price: String,
    voter: String
  ) -> Remedy? {
    let (present, count) = (cluster.fewestReplicas, changed.fewestReplicas)
    let added = changed.nodes.count - cluster.nodes.count
    var further = count == present ? [] : ["\(count) replicas instead of \(present)"]
    var prices = (price.isEmpty ? [] : [price]) + (added > 0 ? [counted(added, "more node")] : [])
    if changed.settings.replication != cluster.settings.replication {
      further.append(changed.voters.isEmpty ? "no \(voter)" : "one \(voter) in each")
    }
    let failover =
      changed.settings.client == cluster.settings.client
      ? nil : remoteFailover(cluster.settings)
    if let failover {
      further.append("clients that fail over between them")
      prices.append(failover.price)
    }
    let title = "Replicas \(place)" + (further.isEmpty ? "" : ", with \(further.listed)")
    var remedy = Remedy(title, price: prices.joined(separator: "; "), cluster) { $0 = changed }
    remedy?.givesUpGuarantee = failover?.givesUpGuarantee == true
    return remedy
  }

  private static func separateZones(_ cluster: ClusterConfiguration, voter: String) -> [Remedy?] {
    var zones = cluster.zones.map { (location: $0.location, zone: Optional($0.name)) }
    let price = zones.count < 3 ? "a third rack" : ""
    while zones.count < 3 {
      zones.append((zones[0].location, unusedName("rack", among: zones.compactMap(\.zone))))
    }
    let apart = Remedy("Each replica of a key in another rack", price: "", cluster) {
      if $0.shards.isEmpty, $0.settings.ring.spread == .none { $0.settings.ring.spread = .zone }
    }
    guard cluster.locations.count == 1 else { return [apart] }
    var spread = cluster
    spread.spreadNodes(over: zones)
    if spread.shards.isEmpty, spread.settings.ring.spread != .rack {
      spread.settings.ring.spread = .zone
    }
    let place = "spread evenly over \(zones.count) racks"
    return [apart, moving(cluster, to: spread, place: place, price: price, voter: voter)]
  }
}

/// Returns `prefix` followed by the first number, counting on from `names`, that none of them has.
private func unusedName(_ prefix: String, among names: [String]) -> String {
  ((names.count + 1)...).lazy.map { "\(prefix)\($0)" }.first { !names.contains($0) }!
}

extension ClusterConfiguration {
  fileprivate var fewestReplicas: Int {
    shards.map(\.count).min() ?? min(settings.storage.n, nodes.count)
  }

  fileprivate var canHaveVoters: Bool {
    let decider = settings.replication.decider
    return settings.storage.engine == .primaryReplica && decider.hasVoters && decider != .masters
  }

  /// Whether each key is known to have fewer than half of its replicas in any one data center.
  fileprivate var hasNoMajoritySite: Bool {
    let storage = settings.storage
    let sites = nodes.map(\.location).uniqued.count
    func counts(_ members: [Node]) -> [Int] {
      locations.map { site in members.count { $0.location == site.name } }
    }
    let groups: [[Int]] =
      if !storage.replicasPerLocation.isEmpty {
        [storage.replicasPerLocation.map(\.value)]
      } else if !shards.isEmpty {
        shards.map { shard in counts(nodes.filter { shard.contains($0.name) }) }
      } else if storage.n >= nodes.count {
        [counts(nodes)]
      } else {
        settings.ring.spread == .location ? [(0..<sites).map { (storage.n + $0) / sites }] : []
      }
    return !groups.isEmpty && groups.allSatisfy { 2 * $0.max()! < $0.reduce(0, +) }
  }

  /// Whether each node belongs to one shard only, as in Redis Cluster.
  private var hasDisjointShards: Bool {
    shards.count > 1 && shards.joined().count == Set(shards.joined()).count
  }

  /// Adds data centers without clients until there are three, and returns the first three.
  fileprivate mutating func threeSites() -> [String] {
    while locations.count < 3 {
      locations.append(Location(name: unusedName("site", among: locations.map(\.name)), weight: 0))
    }
    return locations.prefix(3).map(\.name)
  }

  fileprivate mutating func setVoters(_ counts: [(location: String, count: Int)]) {
    let entries = counts.filter { $0.count > 0 }
    settings.replication.votersPerLocation = entries.map { .init($0.location, $0.count) }
    settings.replication.voterCount = entries.reduce(0) { $0 + $1.count }
  }

  /// Adds a node to the location, or else to the data center and the zone that have the fewest.
  @discardableResult fileprivate mutating func addNode(in location: String? = nil) -> String {
    let nodes = nodes
    let peers = nodes.filter { location == nil || $0.location == location }
    func crowding(_ node: Node) -> (Int, Int) {
      (peers.count { $0.location == node.location }, peers.count { $0.zone == node.zone })
    }
    let neighbor = peers.min { crowding($0) < crowding($1) }
    let name = unusedName("n", among: nodes.map(\.name))
    self.nodes.append(
      Node(name: name, location: location ?? neighbor!.location, zone: neighbor?.zone))
    return name
  }

  /// Gives every key at least `count` replicas, on new nodes if there are too few.
  mutating func setReplicas(_ count: Int) {
    let overlapped = settings.storage.r + settings.storage.w > settings.storage.n
    let isRaft = settings.storage.engine == .raft
    let needsNewNodes = hasDisjointShards
    while nodes.count(where: { $0.properties.votes || !isRaft }) < count { addNode() }
    for index in shards.indices {
      while shards[index].count < count {
        let members = Array(shards.joined())
        let free = nodes.filter { ($0.properties.votes || !isRaft) && !needsNewNodes }.map(\.name)
          .filter { !shards[index].contains($0) }
        let idlest = free.min { one, two in
          members.count { $0 == one } < members.count { $0 == two }
        }
        let name = idlest ?? addNode()
        shards[index].append(name)
      }
    }
    settings.storage.n = max(settings.storage.n, count)
    keepQuorums(overlapping: overlapped)
  }

  fileprivate mutating func setReplicas(_ count: Int, inEach locations: [String]) {
    let overlapped = settings.storage.r + settings.storage.w > settings.storage.n
    for location in locations {
      while nodes.count(where: { $0.location == location }) < count { addNode(in: location) }
    }
    settings.storage.replicasPerLocation = locations.map { .init($0, count) }
    settings.storage.n = count * locations.count
    keepQuorums(overlapping: overlapped)
  }

  /// Quorums that are given as numbers must grow with N, or reads could miss a write.
  private mutating func keepQuorums(overlapping: Bool) {
    let storage = settings.storage
    guard overlapping, storage.engine == .leaderless, storage.r + storage.w <= storage.n else {
      return
    }
    if storage.readLevel == .count { settings.storage.r = storage.n / 2 + 1 }
    if storage.writeLevel == .count { settings.storage.w = storage.n / 2 + 1 }
  }

  /// Deals the nodes out among failure domains, with enough replicas that a key has no majority in one.
  fileprivate mutating func spreadNodes(over domains: [(location: String, zone: String?)]) {
    settings.storage.replicasPerLocation = []
    if settings.storage.n > nodes.count || settings.storage.n == 4 && nodes.count > 4 {
      settings.storage.n = 3
    }
    let needed = hasDisjointShards ? 2 : fewestReplicas == 4 ? 5 : 3
    if fewestReplicas < needed { setReplicas(needed) }
    if !hasDisjointShards, shards.count > 1 {
      shards = []
      for index in nodes.indices where !nodes[index].properties.shards.isEmpty {
        nodes[index].properties = MemberProperties()
      }
    }
    for index in nodes.indices {
      // The leaders of the shards take turns too, because they may be the ones that vote.
      let turns = shards.indices.compactMap { shard in
        shards[shard].firstIndex(of: nodes[index].name).map { shard + $0 }
      }
      (nodes[index].location, nodes[index].zone) = domains[(turns.first ?? index) % domains.count]
    }
  }
}
