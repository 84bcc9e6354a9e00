/// The options of every tier. Adding a property here registers a tier.
struct TierOptions: Equatable, Sendable {
  var dns = DNS.Options()
  var cdn = CDN.Options()
  var proxy = ReverseProxy.Options()
  var sessions = Sessions.Options()
  var services = Services.Options()
  var queue = MessageQueue.Options()
  var realtime = Realtime.Options()
  var bank = BankDatabase.Options()
  var feed = FeedDatabase.Options()
  var tickets = TicketDatabase.Options()
  var posts = PostStore.Options()
}

/// Lists the tiers for code outside this module.
public enum TierCatalog {
  public struct Record: Sendable {
    public let name: String
    /// The tier's metrics, except for the request counts, which `flow` provides. The metrics are
    /// nil while the tier is turned off.
    public let definitions: [MetricDefinition<Simulation>]
    /// Returns the tier's request counts by outcome, or nil if the tier is off.
    public let flow: @Sendable (Simulation) -> Flow?
  }

  static let types: [any Tier.Type] = Mirror(reflecting: TierOptions()).children.map {
    type(of: $0.value as! any TierOptionSet).owner
  }

  public static let all: [Record] = types.enumerated().map { record($1, at: $0) }

  static let settings: [SettingDefinition] = types.flatMap { $0.settings }

  /// One entry per tier. `first` is the setting that enables the tier, and `others` holds the paths
  /// of the tier's remaining settings.
  static let switches: [(first: SettingDefinition, others: [String])] = types.map {
    ($0.settings[0], $0.settings.dropFirst().map(\.path))
  }

  static func isOn(_ type: any Tier.Type, _ settings: Settings) -> Bool {
    let first = type.settings[0]
    return first.get(settings) != first.get(Settings()) && first.ignored(in: settings) == nil
  }

  /// Returns the names of the hosts in all enabled tiers.
  public static func hostNames(_ configuration: ClusterConfiguration) -> [String] {
    types.filter { isOn($0, configuration.settings) }.flatMap { $0.hostNames(configuration) }
  }

  private static func record<T: Tier>(_ type: T.Type, at index: Int) -> Record {
    let time = MetricDefinition<T>(
      "time", .milliseconds, "mean time a request spent in the tier, including downstream calls"
    ) { $0.flow.meanTime }
    return Record(
      name: type.name,
      definitions: (type.metrics + [time]).map { metric in
        MetricDefinition<Simulation>(
          metric.name, metric.unit, isCounter: metric.isCounter, key: metric.key,
          metric: metric.metric, metric.meaning
        ) { simulation in
          guard var tier = simulation.tiers[index] as? T else { return nil }
          tier.flow.count(to: simulation.now)
          return metric.value(tier)
        }
      }, flow: { $0.tiers[index]?.flow })
  }

  /// Returns the user actions that the enabled tiers offer.
  public static func faults(_ simulation: Simulation) -> [FaultDefinition] {
    verbs.filter { verb in
      zip(types, simulation.tiers).contains { $0.name == verb.tier && $1 != nil }
    }.map(\.fault)
  }

  static let verbs: [VerbRecord] = types.enumerated().flatMap { verbs($1, at: $0) }

  struct VerbRecord: Sendable {
    let fault: FaultDefinition
    let tier: String
    /// Applies the action. Returns false if the tier is off.
    let act: @Sendable (inout Simulation.State) -> Bool
  }

  private static func verbs<T: Tier>(_ type: T.Type, at index: Int) -> [VerbRecord] {
    type.actions.map { action in
      VerbRecord(
        fault: FaultDefinition(
          verb: action.verb, group: .path, name: action.name, summary: action.summary),
        tier: type.name
      ) { simulation in
        guard var tier = simulation.tiers[index] as? T else { return false }
        simulation.world.currentTier = UInt16(index)
        tier.flow.count(to: simulation.world.now)
        action.act(&tier, &simulation.world)
        simulation.tiers[index] = tier
        return true
      }
    }
  }
}
