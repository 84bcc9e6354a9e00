import ClusterSim
import TextSearch

/// A claim about system design that the simulator can verify. The experiment runs two clusters that
/// differ in one way and compares them on one metric.
public struct Statement: Equatable, Sendable {
  public enum Kind: String, CaseIterable, Sendable { case pro, con, note }

  public let kind: Kind
  /// The name under which the learner's mark is stored: the scenario's name and the statement's
  /// `id`, as in `cache/long-ttl`. If the file gives no `id`, it is the sentence.
  public let id: String
  public let sentence: String
  /// An explanation of why the claim is true. If the claim can't be measured, this explanation is
  /// the only evidence for it.
  public let why: String
  /// The experiment that verifies the claim; nil if nothing can be measured.
  @Indirect public private(set) var trial: Trial?
  /// A note about a modeling assumption on which the size of the measured effect depends, or nil if
  /// there is none.
  public let assumed: String?
  /// What the simulation leaves out.
  public let notSimulated: String?
  /// A suggestion for what to try once the cluster is open on the dashboard.
  public let tryLive: String?
  /// The texts that a search matches against.
  public let fields: [ReviewSearch.Field]

  /// Labeled notes that help interpret the result: how the clusters differ, what is assumed and
  /// what is not simulated.
  public var caveats: [(label: String, text: String)] {
    let differences = trial?.differences.map(\.text).joined(separator: "; ") ?? ""
    return [
      ("Differs in", differences), ("Assumed", assumed ?? ""),
      ("Not simulated", notSimulated ?? ""),
    ]
    .filter { !$0.1.isEmpty }
  }

  public struct Trial: Equatable, Sendable {
    /// The metric's label on the screen.
    public let label: String
    public let metric: Metric
    /// The clusters to compare. Only the first and the last are used to verify the claim. The
    /// others are there for the user to explore.
    public let sides: [Side]
    /// Which cluster has the larger value according to the claim, as an index into `sides`. It is
    /// always the first or the last index. Nil if the claim is that the values are equal.
    public let larger: Int?
    /// A second metric that shows what the claim's benefit costs, such as stale reads in exchange
    /// for lower latency.
    public let secondary: SecondaryMetric?
    /// How long the cluster runs before the measurement begins.
    public let warmUp: SimDuration
    public let length: SimDuration
    /// All differences between the first and the last of the compared clusters.
    public let differences: [Difference]
    /// The names of the differences between the compared clusters, as listed in the claim's
    /// `varies` field.
    let declared: [String]

    /// The names of the differences between the compared clusters that are missing from the claim's
    /// `varies` field. If the clusters differ in only one way, `varies` need not list it, so the
    /// result is empty.
    public var undeclared: [String] {
      differences.count > 1 ? differences.map(\.name).filter { !declared.contains($0) } : []
    }
  }

  public struct SecondaryMetric: Equatable, Sendable {
    public let label: String
    public let metric: Metric
  }

  public struct Side: Equatable, Sendable {
    public let name: String
    /// The changes that define this variant of the cluster, such as `path.cdn.edges=0` or `kill
    /// edge1`.
    public let changes: [String]
    public let cluster: ClusterConfiguration
    /// The actions to apply. Their times are relative to the start of the measurement.
    public let actions: [TimedAction]
  }

  public struct Difference: Equatable, Sendable {
    /// The name of what differs between the clusters. This is the path of a setting, or "cluster"
    /// if their nodes differ, or "do" if their actions differ.
    public let name: String
    public let first: String
    public let last: String

    public var text: String { (name == "do" ? "" : name + " ") + "\(first) vs. \(last)" }
  }
}

extension Statement.Side {
  /// Returns a configuration that opens this cluster variant on the dashboard. Its actions are
  /// delayed by the warm-up time.
  public func opened(after warmUp: SimDuration) -> ClusterConfiguration {
    var cluster = cluster
    cluster.actions = actions.map { TimedAction(at: $0.at + warmUp, action: $0.action) }
    return cluster
  }

  /// Returns the differences between this cluster variant and `other`. Compares their nodes, their
  /// actions and the settings at `paths`.
  func differences(from other: Self, paths: [String]) -> [Statement.Difference] {
    var differences: [Statement.Difference] = []
    if cluster.nodes != other.cluster.nodes || cluster.locations != other.cluster.locations {
      differences.append(.init(name: "cluster", first: layout, last: other.layout))
    }
    for setting in paths.compactMap(SettingCatalog.find)
    where setting.get(cluster.settings) != setting.get(other.cluster.settings)
      && !differences.contains(where: { $0.name == setting.path })
    {
      differences.append(
        .init(
          name: setting.path, first: setting.text(in: cluster.settings),
          last: setting.text(in: other.cluster.settings)))
    }
    if actions != other.actions {
      differences.append(.init(name: "do", first: script, last: other.script))
    }
    return differences
  }

  private var layout: String {
    let weights = cluster.nodes.filter { $0.weight != 1 }.map {
      " (\($0.name) weighs \($0.weight))"
    }
    return cluster.layout + weights.joined()
  }

  private var script: String {
    let texts = actions.map {
      $0.action.text + ($0.at == Instant.zero ? "" : " at \($0.at - Instant.zero)")
    }
    if texts.isEmpty { return "no action" }
    return texts.count > 3
      ? texts.prefix(2).joined(separator: ", ") + " and \(texts.count - 2) more"
      : texts.joined(separator: ", ")
  }
}

extension ClusterConfiguration {
  /// The number of nodes in each location, as in `east=2 west=1`.
  var layout: String {
    locations.map { location in "\(location.name)=\(nodes.count { $0.location == location.name })" }
      .joined(separator: " ")
  }
}
