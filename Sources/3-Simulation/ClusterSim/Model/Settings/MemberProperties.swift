/// How a node differs from an ordinary member of its replica groups.
public struct MemberProperties: Equatable, Sendable {
  /// Whether the node counts toward the majority that elects a primary or a leader.
  public var votes = true
  /// Whether an automatic failover may choose the node. An operator can promote it regardless.
  public var isPromotable = true
  /// Whether the node counts among the replicas that a write needs.
  public var acknowledges = true
  /// How long after a write the node receives it.
  public var lag = SimDuration.zero
  /// How long after a write the node shows it to readers, although it has received it.
  public var replayLag = SimDuration.zero
  /// Whether clients may read from the node while it is a replica.
  public var isReadable = true
  /// Whether the node has the data from before the run. One that is on its first sync doesn't.
  public var isSeeded = true
  /// The shards in which the node has these properties, counted from 1. Empty means all.
  public var shards: [Int] = []

  public static let lags = SimDuration.zero...SimDuration.seconds(365 * 86_400)

  public init() {}

  public var isOrdinary: Bool { self == MemberProperties() }

  /// Every property but `shards`, with its name and value as a scenario file spells them.
  private var fields: [(name: String, value: String)] {
    [
      ("votes", "\(votes)"), ("promotable", "\(isPromotable)"),
      ("acknowledges", "\(acknowledges)"), ("lag", lag.description),
      ("replay_lag", replayLag.description), ("readable", "\(isReadable)"),
      ("seeded", "\(isSeeded)"),
    ]
  }

  public func fields(differingFrom other: MemberProperties) -> [(name: String, value: String)] {
    zip(fields, other.fields).filter { $0.value != $1.value }.map(\.0)
  }

  /// The properties that differ from an ordinary member's, as a YAML mapping.
  public var yaml: String {
    let shown = fields(differingFrom: MemberProperties()).map { "\($0.name): \($0.value)" }
    return "{\((shown + (shards.isEmpty ? [] : ["shards: \(shards)"])).joined(separator: ", "))}"
  }

  /// Sets a property by its name in a scenario file. Returns false if the name or value is invalid.
  public mutating func set(_ name: String, to text: String) -> Bool {
    switch (name, Bool(text), try? SimDuration.parse(text).get()) {
    case ("votes", let flag?, _): votes = flag
    case ("promotable", let flag?, _): isPromotable = flag
    case ("acknowledges", let flag?, _): acknowledges = flag
    case ("lag", _, let span?) where Self.lags.contains(span): lag = span
    case ("replay_lag", _, let span?) where Self.lags.contains(span): replayLag = span
    case ("readable", let flag?, _): isReadable = flag
    case ("seeded", let flag?, _): isSeeded = flag
    default: return false
    }
    return true
  }
}

extension SimDuration {
  /// The duration in the largest unit of which it has at least two, such as `90s`, `5min` or `24h`.
  public var roughly: String {
    let units: [(size: Double, name: String)] = [(86_400, " days"), (3600, "h"), (60, "min")]
    let unit = units.first { seconds >= 2 * $0.size } ?? (1, "s")
    return "\(Int((seconds / unit.size).rounded()))\(unit.name)"
  }
}

extension ClusterConfiguration {
  /// The properties of a host in a replica group. A host that was added during the run is ordinary.
  public func properties(of host: NodeID, inGroup group: GroupID) -> MemberProperties {
    guard host.index < nodes.count else { return MemberProperties() }
    let properties = nodes[host.index].properties
    return properties.shards.isEmpty || properties.shards.contains(group.number)
      ? properties : MemberProperties()
  }

  /// Whether a host votes in at least one group.
  func votes(_ host: NodeID) -> Bool {
    host.index >= nodes.count || nodes[host.index].properties.votes
      || !nodes[host.index].properties.shards.isEmpty
  }

  /// The names of the nodes that have a property which the storage engine doesn't obey. Raft obeys
  /// only `votes`, by giving such a node no replica.
  var nodesWithIgnoredProperties: [String] {
    let engine = settings.storage.engine
    return nodes.filter { node in
      var ignored = node.properties
      if engine == .raft, !shards.joined().contains(node.name) { ignored.votes = true }
      return engine != .primaryReplica && !ignored.isOrdinary
    }.map(\.name)
  }
}
