import ClusterSim
import FileFormats

/// Reads the `cluster` section: the locations and their nodes.
struct ClusterReader {
  let reader: FieldReader

  static let locationLimit = 8
  static let nodeLimit = 10_000

  public static let fields = FieldTable(
    "`cluster`",
    [
      Field("nodes", nodesType, "how many nodes are in each location, such as `nodes: {east: 3}`"),
      Field(
        "locations", .list(.anyOf([.text, .record(locationFields)])),
        "the data centers; by default, the ones listed in `nodes`"),
      Field("zones", .map(.list(.text)), "the zones of each location, such as `{east: [a, b]}`"),
      Field("shards", .list(.list(.text)), "the nodes of each shard, with the primary first"),
      Field(
        "aliases", .map(.list(.text)),
        "other names by which actions may refer to a node, such as `{n1: [10.0.0.7, broker 1]}`"),
      Field(
        "members", .map(.record(memberFields)),
        "how nodes differ from ordinary members, such as `{n3: {promotable: false}}`"),
    ]
  ) { word in
    switch word {
    case "size", "count", "servers": "write `nodes`"
    case "datacenters", "data_centers", "regions": "write `nodes: {east: 3, west: 3}`"
    default: SettingFields.advice(for: word)
    }
  }

  static let nodesType = FieldType.anyOf([
    .integer(1...nodeLimit), .map(.integer(0...nodeLimit)), .list(.record(nodeFields)),
  ])

  private static let locationFields = FieldTable(
    "a location",
    [
      Field("name", .text, "the location's name", isRequired: true),
      Field(
        "weight", .number(0...1000),
        "the location's share of the requests, relative to other locations"),
    ])

  private static let nodeFields = FieldTable(
    "a node",
    [
      Field("name", .text, "the node's name", isRequired: true),
      Field("location", .text, "the node's data center; needed if there are several"),
      Field("zone", .text, "the node's zone or rack"),
      Field("weight", .integer(1...16), "the node's share of the ring, relative to other nodes"),
      Field(
        "tokens", .list(.integer(Int.min...Int.max)),
        "the node's positions on the ring, instead of `ring.vnodes`; for every node or for none"),
    ])

  private static let memberFields = FieldTable(
    "a member",
    [
      Field("votes", .flag, "whether it counts toward the majority of an election"),
      Field("promotable", .flag, "whether an automatic failover may choose it"),
      Field("acknowledges", .flag, "whether it counts among the replicas that a write needs"),
      Field("lag", .duration, "how long after a write it receives it"),
      Field("shards", .list(.integer(1...64)), "the shards in which it differs; by default, all"),
    ]
  ) { word in
    ["data", "arbiter"].contains(word)
      ? "members without data are counted in `replication.voters`" : nil
  }

  /// The default cluster: five nodes in the east and three in the west.
  static let defaultNodes: [(location: String, nodes: Int)] = [("east", 5), ("west", 3)]

  /// Reads the locations and nodes. The caller sets the name, seed, settings and actions.
  func cluster(_ node: YAMLNode?) throws(ScenarioError) -> ClusterConfiguration {
    var cluster = ClusterConfiguration(name: "", locations: [], nodes: [])
    guard let node else {
      for (location, count) in Self.defaultNodes { Self.add(count, in: location, to: &cluster) }
      cluster.locations = Self.defaultNodes.map { .init(name: $0.location) }
      return cluster
    }
    let fields = try reader.fields(node, Self.fields)
    let nodes = try reader.require(fields, "nodes")
    if let list = fields.node("locations") { cluster.locations = try locations(list) }
    let mayAddLocations = cluster.locations.isEmpty
    switch nodes.content {
    case .mapping(let entries):
      for entry in entries {
        try check(entry.key, at: entry.keyPosition, &cluster, mayAdd: mayAddLocations)
        let count = try reader.integer(entry.value, "nodes in \(entry.key)", 0...Self.nodeLimit)
        Self.add(count, in: entry.key, to: &cluster)
      }
      if let zones = fields.node("zones") { try self.zones(zones, &cluster) }
    case .sequence:
      if let zones = fields.node("zones") {
        throw reader.fail(
          zones.position,
          "`zones` can't be used when `nodes` is a list; set `zone` on each node instead")
      }
      let items = try reader.list(nodes, "nodes", limit: Self.nodeLimit)
      if mayAddLocations, items.allSatisfy({ Self.field("location", of: $0) == nil }) {
        cluster.locations = [.init(name: "here")]
      }
      let only = cluster.locations.count == 1 ? cluster.locations[0].name : nil
      for item in items {
        try add(item, to: &cluster, onlyLocation: only, mayAddLocations: mayAddLocations)
      }
    case .scalar(let text, _):
      guard Int(text) != nil, cluster.locations.count <= 1 else {
        throw reader.fail(
          nodes.position,
          "`nodes` must be a node count per location, such as `{east: 3}`, or a list of nodes")
      }
      if mayAddLocations { cluster.locations = [.init(name: "here")] }
      let count = try reader.integer(nodes, "nodes", 1...Self.nodeLimit)
      Self.add(count, in: cluster.locations[0].name, to: &cluster)
      if let zones = fields.node("zones") { try self.zones(zones, &cluster) }
    }
    guard (1...Self.nodeLimit).contains(cluster.nodes.count) else {
      throw reader.fail(
        nodes.position, "\(cluster.nodes.count) nodes; expected 1 to \(Self.nodeLimit)")
    }
    if let shards = fields.node("shards") {
      for shard in try reader.list(shards, "shards", limit: 64) {
        cluster.shards.append(
          try reader.list(shard, "a shard", limit: 16).map { node throws(ScenarioError) in
            try reader.name(node, "a node")
          })
      }
    }
    if let aliases = fields.node("aliases") { try self.aliases(aliases, &cluster) }
    if let members = fields.node("members") { try self.members(members, &cluster) }
    return cluster
  }

  private func members(
    _ node: YAMLNode, _ cluster: inout ClusterConfiguration
  ) throws(ScenarioError) {
    let names = cluster.nodes.map(\.name)
    for entry in try reader.entries(node, "`members`", example: "n1") {
      guard let index = names.firstIndex(of: entry.key) else {
        throw reader.fail(
          entry.keyPosition, Nearest.message("node", Sanitized.line(entry.key), among: names))
      }
      let fields = try reader.fields(entry.value, Self.memberFields)
      func flag(_ name: String) throws(ScenarioError) -> Bool {
        guard let node = fields.node(name) else { return true }
        return try reader.flag(node, name)
      }
      var properties = MemberProperties()
      properties.votes = try flag("votes")
      properties.isPromotable = try flag("promotable")
      properties.acknowledges = try flag("acknowledges")
      if let lag = fields.node("lag") {
        properties.lag = try reader.span(lag, "lag", MemberProperties.lags)
      }
      if let shards = fields.node("shards") {
        for shard in try reader.list(shards, "shards", limit: 64) {
          properties.shards.append(try reader.integer(shard, "a shard", 1...64))
        }
      }
      cluster.nodes[index].properties = properties
    }
  }

  private func aliases(
    _ node: YAMLNode, _ cluster: inout ClusterConfiguration
  ) throws(ScenarioError) {
    let names = cluster.nodes.map(\.name)
    var taken = Set(names)
    for entry in try reader.entries(node, "`aliases`", example: "n1") {
      guard let index = names.firstIndex(of: entry.key) else {
        throw reader.fail(
          entry.keyPosition, Nearest.message("node", Sanitized.line(entry.key), among: names))
      }
      for item in try reader.list(entry.value, "a node's aliases", limit: 8) {
        let alias = try reader.line(item, "an alias", limit: 255)
        guard Name.isAlias(alias), taken.insert(alias).inserted else {
          throw reader.fail(
            item.position, "'\(alias)' must be one or two words that name no other node")
        }
        cluster.nodes[index].aliases.append(alias)
      }
    }
  }

  /// Adds `count` nodes, numbered after the existing ones: n1, n2, …
  private static func add(_ count: Int, in location: String, to cluster: inout ClusterConfiguration)
  {
    for _ in 0..<count {
      cluster.nodes.append(.init(name: "n\(cluster.nodes.count + 1)", location: location))
    }
  }

  private func locations(
    _ node: YAMLNode
  ) throws(ScenarioError) -> [ClusterConfiguration.Location] {
    var locations: [ClusterConfiguration.Location] = []
    for item in try reader.list(node, "locations", limit: Self.locationLimit) {
      var weight = 1.0
      var nameNode = item
      if case .mapping = item.content {
        let fields = try reader.fields(item, Self.locationFields)
        nameNode = try reader.require(fields, "name")
        weight = try reader.number(fields, "weight") ?? 1
      }
      let name = try reader.name(nameNode, "a location")
      guard !locations.contains(where: { $0.name == name }) else {
        throw reader.fail(nameNode.position, "there is already a location named '\(name)'")
      }
      try checkNotReserved(name, at: nameNode.position)
      locations.append(.init(name: name, weight: weight))
    }
    guard locations.contains(where: { $0.weight > 0 }) else {
      throw reader.fail(node.position, "at least one location must have a weight above 0")
    }
    return locations
  }

  private func checkNotReserved(_ name: String, at position: TextPosition) throws(ScenarioError) {
    if MetricWindow.reserves(name) {
      throw reader.fail(
        position, "'\(name)' is a reserved word in conditions; rename the location")
    }
  }

  private func add(
    _ item: YAMLNode, to cluster: inout ClusterConfiguration, onlyLocation: String?,
    mayAddLocations: Bool
  ) throws(ScenarioError) {
    let fields = try reader.fields(item, Self.nodeFields)
    let nameNode = try reader.require(fields, "name")
    let name = try reader.name(nameNode, "a node")
    guard !cluster.nodes.contains(where: { $0.name == name }) else {
      throw reader.fail(nameNode.position, "there is already a node named '\(name)'")
    }
    guard !name.hasPrefix("c-") else {
      throw reader.fail(
        nameNode.position, "'\(name)': names that start with c- are reserved for cache servers")
    }
    let location: String
    if let onlyLocation, fields.node("location") == nil {
      location = onlyLocation
    } else {
      let node = try reader.require(fields, "location")
      location = try reader.name(node, "a location")
      try check(location, at: node.position, &cluster, mayAdd: mayAddLocations)
    }
    let weight = try reader.integer(fields, "weight") ?? 1
    var zone: String?
    if let node = fields.node("zone") { zone = try self.zone(node, in: location, cluster) }
    cluster.nodes.append(.init(name: name, location: location, zone: zone, weight: weight))
    guard let list = fields.node("tokens") else { return }
    let tokens = try reader.list(list, "`tokens`", limit: 4096).map { item throws(ScenarioError) in
      Int64(try reader.integer(item, "a token", Int.min...Int.max))
    }
    guard !tokens.isEmpty else {
      throw reader.fail(list.position, "`tokens` needs at least one position, such as `[0]`")
    }
    cluster.nodes[cluster.nodes.count - 1].tokens = tokens
  }

  private static func field(_ name: String, of node: YAMLNode?) -> YAMLNode? {
    node?.entries?.first { $0.key == name }?.value
  }

  /// Where the `cluster` section lists a node's token or, if `token` is nil, the node.
  static func position(ofToken token: Int?, ofNode index: Int, in section: YAMLNode?)
    -> TextPosition?
  {
    let node = field("nodes", of: section)?.items?[index]
    return (token.flatMap { field("tokens", of: node)?.items?[$0] } ?? node)?.position
  }

  /// Reads `zones: {east: [a, b]}` and assigns each location's nodes to its zones round-robin.
  private func zones(
    _ node: YAMLNode, _ cluster: inout ClusterConfiguration
  ) throws(ScenarioError) {
    guard case .mapping(let entries) = node.content else {
      throw reader.fail(
        node.position, "`zones` must map locations to lists, such as `{east: [e1, e2]}`")
    }
    for entry in entries {
      try check(entry.key, at: entry.keyPosition, &cluster, mayAdd: false)
      let nodeIndices = cluster.nodes.indices.filter { cluster.nodes[$0].location == entry.key }
      let names = try reader.list(entry.value, "zones", limit: Self.nodeLimit)
      var seen: [String] = []
      for (zoneIndex, name) in names.enumerated() {
        let zone = try self.zone(name, in: entry.key, cluster)
        guard !seen.contains(zone) else {
          throw reader.fail(name.position, "zone '\(zone)' is listed twice")
        }
        seen.append(zone)
        for rank in nodeIndices.indices where rank % names.count == zoneIndex {
          cluster.nodes[nodeIndices[rank]].zone = zone
        }
      }
    }
  }

  /// Reads a zone's name. Throws if the zone is already in another location. Also throws if a
  /// location has the same name, which would make the `outage` action ambiguous.
  private func zone(
    _ node: YAMLNode, in location: String, _ cluster: ClusterConfiguration
  ) throws(ScenarioError) -> String {
    let zone = try reader.name(node, "a zone")
    if let other = cluster.zones.first(where: { $0.name == zone && $0.location != location }) {
      throw reader.fail(
        node.position,
        "zone '\(zone)' is already in \(other.location); a zone belongs to one location")
    }
    guard !cluster.locations.contains(where: { $0.name == zone }) else {
      throw reader.fail(node.position, "'\(zone)' is already a location name; rename the zone")
    }
    return zone
  }

  /// Checks that a node's location exists. If `mayAdd` is true, an unknown location is added
  /// instead of rejected. Pass true when the file lists no locations.
  private func check(
    _ location: String, at position: TextPosition, _ cluster: inout ClusterConfiguration,
    mayAdd: Bool
  ) throws(ScenarioError) {
    if cluster.locations.contains(where: { $0.name == location }) { return }
    guard mayAdd else {
      throw reader.fail(
        position,
        Nearest.message(
          "location", Sanitized.line(location), among: cluster.locations.map(\.name)))
    }
    guard Name.isName(location) else {
      throw reader.fail(
        position, "'\(Sanitized.line(location))' is not a valid name for a location; \(Name.rule)")
    }
    try checkNotReserved(location, at: position)
    guard cluster.locations.count < Self.locationLimit else {
      throw reader.fail(position, "more than \(Self.locationLimit) locations")
    }
    cluster.locations.append(.init(name: location))
  }
}
