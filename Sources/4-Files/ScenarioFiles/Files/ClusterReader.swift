import ClusterSim

/// Reads the `cluster` section: the locations and their nodes.
struct ClusterReader {
  private var cluster = ClusterConfiguration(name: "", locations: [], nodes: [])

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
      Field("replay_lag", .duration, "how long after a write it shows it to readers"),
      Field("readable", .flag, "whether clients may read from it while it is a replica"),
      Field("seeded", .flag, "whether it has the data from before the run"),
      Field("shards", .list(.integer(1...64)), "the shards in which it differs; by default, all"),
    ]
  ) { word in
    ["data", "arbiter"].contains(word)
      ? "members without data are counted in `replication.voters`" : nil
  }

  /// The default cluster: five nodes in the east and three in the west.
  static let defaultNodes: [(location: String, nodes: Int)] = [("east", 5), ("west", 3)]

  /// Reads the locations and nodes. The caller sets the name, seed, settings and actions.
  static func cluster(_ node: YAMLNode?) throws(ScenarioError) -> ClusterConfiguration {
    var reader = ClusterReader()
    if let node {
      try reader.read(node.fields(fields))
    } else {
      for (location, count) in defaultNodes { reader.add(count, in: location) }
      reader.cluster.locations = defaultNodes.map { .init(name: $0.location) }
    }
    return reader.cluster
  }

  private mutating func read(_ fields: YAMLFields) throws(ScenarioError) {
    let nodes = try fields.require("nodes")
    if let list = fields["locations"] { cluster.locations = try locations(list) }
    let mayAddLocations = cluster.locations.isEmpty
    switch nodes.content {
    case .mapping(let entries):
      for entry in entries {
        try check(entry.key, at: entry.keyNode, mayAdd: mayAddLocations)
        let count = try entry.value.integer("nodes in \(entry.key)", in: 0...Self.nodeLimit)
        add(count, in: entry.key)
      }
    case .sequence:
      if let zones = fields["zones"] {
        throw zones.fail(
          "`zones` can't be used when `nodes` is a list; set `zone` on each node instead")
      }
      let items = try nodes.list(limit: Self.nodeLimit)
      if mayAddLocations, items.allSatisfy({ $0["location"] == nil }) {
        cluster.locations = [.init(name: "here")]
      }
      let only = cluster.locations.count == 1 ? cluster.locations[0].name : nil
      for item in items {
        try add(item, onlyLocation: only, mayAddLocations: mayAddLocations)
      }
    case .scalar(let text, _):
      guard Int(text) != nil, cluster.locations.count <= 1 else {
        throw nodes.fail(
          "`nodes` must be a node count per location, such as `{east: 3}`, or a list of nodes")
      }
      if mayAddLocations { cluster.locations = [.init(name: "here")] }
      add(try nodes.integer(in: 1...Self.nodeLimit), in: cluster.locations[0].name)
    }
    if let zones = fields["zones"] { try self.zones(zones) }
    guard (1...Self.nodeLimit).contains(cluster.nodes.count) else {
      throw nodes.fail("\(cluster.nodes.count) nodes; expected 1 to \(Self.nodeLimit)")
    }
    for shard in try fields["shards"]?.list(limit: 64) ?? [] {
      cluster.shards.append(
        try shard.list("a shard", limit: 16).map { node throws(ScenarioError) in
          try node.name("a node")
        })
    }
    if let aliases = fields["aliases"] { try self.aliases(aliases) }
    if let members = fields["members"] { try self.members(members) }
  }

  /// The index of the node that the entry's key names.
  private func index(of entry: YAMLNode.Entry) throws(ScenarioError) -> Int {
    if let index = cluster.nodes.firstIndex(where: { $0.name == entry.key }) { return index }
    throw entry.keyNode.unknown("node", entry.key, among: cluster.nodes.map(\.name))
  }

  private mutating func members(_ node: YAMLNode) throws(ScenarioError) {
    for entry in try node.mapping(example: "n1") {
      let index = try index(of: entry)
      let fields = try entry.value.fields(Self.memberFields)
      var properties = MemberProperties()
      properties.votes = try fields["votes"]?.flag() ?? true
      properties.isPromotable = try fields["promotable"]?.flag() ?? true
      properties.acknowledges = try fields["acknowledges"]?.flag() ?? true
      if let lag = fields["lag"] { properties.lag = try lag.span(in: MemberProperties.lags) }
      properties.replayLag = try fields["replay_lag"]?.span(in: MemberProperties.lags) ?? .zero
      properties.isReadable = try fields["readable"]?.flag() ?? true
      properties.isSeeded = try fields["seeded"]?.flag() ?? true
      for shard in try fields["shards"]?.list(limit: 64) ?? [] {
        properties.shards.append(try shard.integer("a shard", in: 1...64))
      }
      cluster.nodes[index].properties = properties
    }
  }

  private mutating func aliases(_ node: YAMLNode) throws(ScenarioError) {
    var taken = Set(cluster.nodes.map(\.name))
    for entry in try node.mapping(example: "n1") {
      let index = try index(of: entry)
      for item in try entry.value.list("a node's aliases", limit: 8) {
        let alias = try item.line("an alias", limit: 255)
        guard Name.isAlias(alias), taken.insert(alias).inserted else {
          throw item.fail("'\(alias)' must be one or two words that name no other node")
        }
        cluster.nodes[index].aliases.append(alias)
      }
    }
  }

  /// Adds `count` nodes, numbered after the existing ones: n1, n2, …
  private mutating func add(_ count: Int, in location: String) {
    for _ in 0..<count {
      cluster.nodes.append(.init(name: "n\(cluster.nodes.count + 1)", location: location))
    }
  }

  private func locations(
    _ node: YAMLNode
  ) throws(ScenarioError) -> [ClusterConfiguration.Location] {
    var locations: [ClusterConfiguration.Location] = []
    for item in try node.list("locations", limit: Self.locationLimit) {
      let fields = item.entries == nil ? nil : try item.fields(Self.locationFields)
      let nameNode = try fields?.require("name") ?? item
      let weight = try fields?.number("weight") ?? 1
      let name = try nameNode.name("a location")
      guard !locations.contains(where: { $0.name == name }) else {
        throw nameNode.fail("there is already a location named '\(name)'")
      }
      try checkNotReserved(name, at: nameNode)
      locations.append(.init(name: name, weight: weight))
    }
    guard locations.contains(where: { $0.weight > 0 }) else {
      throw node.fail("at least one location must have a weight above 0")
    }
    return locations
  }

  private func checkNotReserved(_ name: String, at node: YAMLNode) throws(ScenarioError) {
    if MetricWindow.reserves(name) {
      throw node.fail("'\(name)' is a reserved word in conditions; rename the location")
    }
  }

  private mutating func add(
    _ item: YAMLNode, onlyLocation: String?, mayAddLocations: Bool
  ) throws(ScenarioError) {
    let fields = try item.fields(Self.nodeFields)
    let nameNode = try fields.require("name")
    let name = try nameNode.name("a node")
    guard !cluster.nodes.contains(where: { $0.name == name }) else {
      throw nameNode.fail("there is already a node named '\(name)'")
    }
    guard !name.hasPrefix("c-") else {
      throw nameNode.fail("'\(name)': names that start with c- are reserved for cache servers")
    }
    let location: String
    if let onlyLocation, fields["location"] == nil {
      location = onlyLocation
    } else {
      let node = try fields.require("location")
      location = try node.name("a location")
      try check(location, at: node, mayAdd: mayAddLocations)
    }
    let weight = try fields.integer("weight") ?? 1
    let zone = try fields["zone"].map { node throws(ScenarioError) in
      try self.zone(node, in: location)
    }
    var node = ClusterConfiguration.Node(name: name, location: location, zone: zone, weight: weight)
    if let list = fields["tokens"] {
      for item in try list.list("`tokens`", limit: 4096) {
        node.tokens.append(Int64(try item.integer("a token", in: Int.min...Int.max)))
      }
      guard !node.tokens.isEmpty else {
        throw list.fail("`tokens` needs at least one position, such as `[0]`")
      }
    }
    cluster.nodes.append(node)
  }

  /// Reads `zones: {east: [a, b]}` and assigns each location's nodes to its zones round-robin.
  private mutating func zones(_ node: YAMLNode) throws(ScenarioError) {
    guard case .mapping(let entries) = node.content else {
      throw node.fail("`zones` must map locations to lists, such as `{east: [e1, e2]}`")
    }
    for entry in entries {
      try check(entry.key, at: entry.keyNode, mayAdd: false)
      let nodeIndices = cluster.nodes.indices.filter { cluster.nodes[$0].location == entry.key }
      let names = try entry.value.list("zones", limit: Self.nodeLimit)
      var seen: [String] = []
      for (zoneIndex, name) in names.enumerated() {
        let zone = try self.zone(name, in: entry.key)
        guard !seen.contains(zone) else {
          throw name.fail("zone '\(zone)' is listed twice")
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
  private func zone(_ node: YAMLNode, in location: String) throws(ScenarioError) -> String {
    let zone = try node.name("a zone")
    if let other = cluster.zones.first(where: { $0.name == zone && $0.location != location }) {
      throw node.fail(
        "zone '\(zone)' is already in \(other.location); a zone belongs to one location")
    }
    guard !cluster.locations.contains(where: { $0.name == zone }) else {
      throw node.fail("'\(zone)' is already a location name; rename the zone")
    }
    return zone
  }

  /// Checks that a node's location exists. If `mayAdd` is true, an unknown location is added
  /// instead of rejected. Pass true when the file lists no locations.
  private mutating func check(
    _ location: String, at node: YAMLNode, mayAdd: Bool
  ) throws(ScenarioError) {
    let known = cluster.locations.map(\.name)
    if known.contains(location) { return }
    guard mayAdd else { throw node.unknown("location", location, among: known) }
    guard Name.isName(location) else {
      throw node.fail(Name.problem(with: location, for: "a location"))
    }
    try checkNotReserved(location, at: node)
    guard known.count < Self.locationLimit else {
      throw node.fail("more than \(Self.locationLimit) locations")
    }
    cluster.locations.append(.init(name: location))
  }
}
