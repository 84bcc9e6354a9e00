import ClusterSim
import Formatting

/// The description of a run: the cluster, its settings, the planned actions and the objectives.
public struct Scenario: Equatable, Sendable {
  public var name: String
  /// A short description of what happens and what to watch.
  public var about: String
  @Indirect public var configuration: ClusterConfiguration
  /// How long `run` simulates by default, in virtual time.
  public var duration: SimDuration
  /// The conditions that must hold at the end of the run. A condition with a `for` duration must
  /// instead hold continuously for that duration, at any point in the run.
  public var objectives: [Condition]
  @Indirect public var lesson: Lesson?
  /// The topic that this file adds to the lesson menu, if any. A topic makes claims about system
  /// design, which are tested by simulating variants of this scenario's cluster.
  @Indirect public var review: ReviewTopic?
  /// The on-call exercises that can be played on this cluster.
  @Indirect public var onCall: OnCall?
  /// The actions of a session, if the file is a recording.
  @Indirect public var recording: Recording?

  /// Notes about input that was skipped when the file was read, such as trace lines that have no
  /// key.
  public var notes: [String] = []
  /// The ID of the database product that the scenario stands for, if it names one.
  public var product: String?
  public var source: Source?
  @Indirect public var opening: Opening?
  @Indirect public var story: Story?
  /// Everything that the file lists as assumed, including what no longer applies.
  var assumptions: [Assumption] = []

  /// The assumptions whose settings still have the assumed values.
  public var currentAssumptions: [Assumption] {
    assumptions.filter {
      $0.applies(to: configuration) && !Migration.isOutdated($0, under: configuration.settings)
    }
  }

  /// The run length for files that have no `for` field.
  public static let defaultDuration = SimDuration.seconds(60)
  /// The longest run that a file may request: one day.
  public static let maxDuration = SimDuration.seconds(86_400)

  /// The names of the hosts and locations that exist when the run starts. Conditions and actions
  /// may refer to these.
  public var names: ActionNames { ActionNames(of: configuration) }

  /// The settings that ever differ from their defaults but have no effect, each with the reason. A
  /// setting is left out if an action of the file, or its lesson, may still give it one.
  public var ignoredSettings: [(setting: SettingDefinition, reason: String)] {
    guard lesson == nil, review == nil, onCall == nil, recording == nil else { return [] }
    var defaults = Settings()
    defaults.membership.suspectAfter = configuration.defaultSuspectAfter
    var phases = [configuration.settings]
    var (addsMachines, joins) = (false, false)
    for planned in configuration.actions {
      if case .add = planned.action { addsMachines = true }
      if case .join = planned.action { joins = true }
      guard case .set(let path, let value) = planned.action else { continue }
      var changed = phases[phases.count - 1]
      if (try? changed.set(path, to: value)) != nil { phases.append(changed) }
    }
    return SettingCatalog.all.compactMap { setting in
      guard phases.contains(where: { setting.get($0) != setting.get(defaults) }) else { return nil }
      if setting.path == "ring.vnodes", configuration.hasGivenRing {
        return (setting, "not with the nodes' `tokens`")
      }
      // A tier's first machine switches it on.
      let isOfTier = ["cache.", "path.", "ring.vnodes", "ring.hash"].contains(
        where: setting.path.hasPrefix)
      let reasons = phases.map {
        setting.ignored(in: $0) ?? (addsMachines || joins ? nil : ignoredByLayout(setting, in: $0))
      }
      guard !(addsMachines && isOfTier), !reasons.contains(nil) else { return nil }
      return reasons[0].map { (setting, $0) }
    }
  }

  /// Returns why the setting has no effect on so small a cluster, or nil if it may have one.
  private func ignoredByLayout(_ setting: SettingDefinition, in settings: Settings) -> String? {
    let (peers, shards) = (configuration.nodes.count - 1, configuration.shards.map(\.count))
    let defaults = Settings().membership
    return switch setting.path {
    case "membership.packet" where peers < min(settings.membership.packet, defaults.packet):
      "all nodes fit in one message"
    case "cache.invalidate"
    where configuration.locations.count == 1 && settings.cache.invalidate != .none:
      "with one data center, own is the same as all"
    case "storage.relay_writes" where configuration.locations.count == 1 && product == nil,
      "workload.home_share" where configuration.locations.count == 1,
      "network.between" where configuration.locations.count == 1 && product == nil:
      "only with several data centers"
    case "storage.sharding" where settings.storage.shards == 1,
      "replication.full_coverage" where settings.storage.shards == 1:
      "only with several shards"
    case "ring.spread" where settings.storage.n >= configuration.nodes.count:
      "every node has every key"
    case "storage.n" where !shards.isEmpty && !shards.contains(settings.storage.n),
      "ring.spread" where !shards.isEmpty && product == nil:
      "`cluster.shards` lists each shard's nodes"
    case "ring.spread" where product == nil && configuration.zones.isEmpty:
      settings.storage.replicasPerLocation.isEmpty ? nil : "storage.n is given per data center"
    case "network.zone" where configuration.nodes.allSatisfy { $0.zone == nil }: "only with zones"
    case "workload.remote_share" where configuration.locations.allSatisfy { $0.weight > 0 }:
      "only with a location of weight 0"
    default: nil
    }
  }

  /// Returns a warning if planned actions come after the end of a run of this length. A nil
  /// `length` means the scenario's `duration`. A recording never gets this warning, because a
  /// session may end at any time.
  public func lateActionsWarning(for length: SimDuration?) -> String? {
    let end = Instant.zero + (length ?? duration)
    let late = configuration.actions.filter { $0.at > end && $0.timing != .ends }
    guard recording == nil, let first = late.first, let last = late.last else { return nil }
    return "the run ends at \(end), before \(counted(late.count, "planned action")) "
      + "(\(first.action.text) at \(first.at)\(late.count > 1 ? ", …" : "")); write "
      + "`\(length == nil ? "for:" : "--for") \(last.at + .seconds(20))` or more"
  }

  /// Returns the scenario with `overrides` applied in order. Each has the form `PATH=VALUE`, as for
  /// `--set`. If an override is invalid, throws a `ScenarioError` that names the option and the
  /// expected value.
  ///
  /// The default of `membership.suspect_after` depends on other settings, but is not recomputed
  /// here. This way, the result differs from the original scenario only in the overridden settings.
  public func applying(
    overrides: [String], option name: String = "--set"
  ) throws(ScenarioError) -> Scenario {
    var scenario = overrides.isEmpty ? self : withRecordingAsPlan
    for override in overrides {
      let option = "\(name) \(override)"
      guard let sign = override.firstIndex(of: "=") else {
        throw ScenarioError(file: option, message: "expected PATH=VALUE, such as storage.r=1")
      }
      let path = String(override[..<sign])
      let value = String(override[override.index(after: sign)...])
      do {
        try scenario.configuration.settings.set(path, to: value)
      } catch {
        throw ScenarioError(
          file: option, message: error.message + SettingFields.advice(forValue: value, of: path))
      }
    }
    scenario.renameCaches(from: configuration.settings.cache.servers)
    return scenario
  }

  /// Updates the cache server names in scheduled actions when the number of cache servers changes.
  /// For example, a lone server is named `c-east`, but it becomes `c-east-1` if there are several.
  private mutating func renameCaches(from previousCount: Int) {
    let serverCount = configuration.settings.cache.servers
    for location in configuration.locations.map(\.name) {
      let before = Simulation.cacheNames(of: location, servers: previousCount)[0]
      let after = Simulation.cacheNames(of: location, servers: serverCount)[0]
      guard before != after else { continue }
      for index in configuration.actions.indices {
        let words = configuration.actions[index].action.text.split(separator: " ").map(String.init)
        guard words.contains(before) else { continue }
        let text = words.map { $0 == before ? after : $0 }.joined(separator: " ")
        if let action = try? ActionGrammar.parse(text) {
          configuration.actions[index].action = action
        }
      }
    }
  }
}

extension Scenario {
  /// A scenario of nothing but a cluster, and what is known about the database that it stands for.
  public init(_ configuration: ClusterConfiguration, product: String?, assumptions: [Assumption]) {
    self.init(
      name: configuration.name, about: "", configuration: configuration,
      duration: Self.defaultDuration, objectives: [], product: product, assumptions: assumptions)
  }
}
