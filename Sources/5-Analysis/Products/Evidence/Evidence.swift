import ClusterSim
import Formatting
import ScenarioFiles
import Studies

/// How we know that a real product behaves like its simulation, weakest first.
public enum Basis: String, CaseIterable, Comparable, Sendable {
  /// Nothing says that the product behaves like the storage engine that stands for it.
  case generic
  case documented
  /// A recorded trial on real servers agrees with the simulation.
  case measured

  public static func < (one: Basis, two: Basis) -> Bool {
    allCases.firstIndex(of: one)! < allCases.firstIndex(of: two)!
  }
}

/// What a verdict on a product rests on.
public struct Evidence: Equatable, Sendable {
  public let basis: Basis
  /// The kind of event that has this basis, or `series`.
  public let event: ClusterEvent.Kind
  /// The basis in a word or two, such as `measured` or `generic Raft`.
  public let label: String
  /// A sentence that says where the basis comes from. If it is generic, it fits on one line.
  public let sentence: String
  /// How the real product is known to differ, or what the file lacks, as clauses.
  let differences: [String]
  /// The placement of replicas, if we made it up.
  private var placement: String?
  private var losesSeveralNodes = false

  /// Words that follow the verdict if it depends on that placement. For one node, only a lasting share does.
  func placementCaveat(for risk: Risk) -> String? {
    let losesKeys =
      risk.action.host != nil
      && risk.cost.map { $0.endShare > 0 && $0.endShare < 0.95 && !$0.usesSilentNode } == true
    return losesSeveralNodes || losesKeys && risk.action.stopsHost
      ? placement.map { "with \($0)" } : nil
  }

  public var difference: String? { differences.isEmpty ? nil : differences.joined(separator: "; ") }

  /// The evidence for a run that is not the one described, because the cluster refused an action.
  var offPlan: Evidence {
    Evidence(
      basis: .generic, event: event, label: Basis.generic.rawValue,
      sentence: "The cluster refused a planned action.", differences: differences)
  }
}

extension Evidence {
  /// The evidence for a failure and all that came before it, or nil if no product is named.
  ///
  /// - Parameter simulation: The cluster just before the failure.
  public init?(
    for actions: [Action], in simulation: Simulation, product id: String?,
    assuming assumptions: [Assumption] = []
  ) {
    guard let product = id.flatMap(Product.find) else { return nil }
    var reader = EventReader(simulation)
    let past = reader.events
    for action in actions { reader.read(action, at: simulation.now) }
    let events = reader.events == past ? past + [ClusterEvent(.other)] : reader.events
    // The failure's first event may have merged with one of the same moment.
    self.init(
      events, from: min(past.count, events.count - 1), in: simulation.tested, of: product,
      assuming: assumptions.bearing(on: simulation.pastActions.map(\.action) + actions))
  }

  public init?(for actions: [Action], in simulation: Simulation, of scenario: Scenario) {
    self.init(
      for: actions, in: simulation, product: scenario.product, assuming: scenario.currentAssumptions
    )
  }

  /// The evidence for each event of a run, with those before it. Empty if no product is named.
  public static func ofPastEvents(
    in simulation: Simulation, product id: String?, assuming assumptions: [Assumption] = []
  ) -> [Evidence] {
    guard let product = id.flatMap(Product.find) else { return [] }
    let events = EventReader(simulation).events
    let assumptions = assumptions.bearing(on: simulation.pastActions.map(\.action))
    return events.indices.map {
      Evidence(
        Array(events[...$0]), from: $0, in: simulation.tested, of: product, assuming: assumptions)
    }
  }

  /// One line for each part of a run that is generic, or in which the product differs.
  public static func caveats(
    in simulation: Simulation, product id: String?, assuming assumptions: [Assumption] = []
  ) -> [String] {
    let evidence = ofPastEvents(in: simulation, product: id, assuming: assumptions)
    var differences = evidence.flatMap(\.differences)
    if let product = id.flatMap(Product.find), product.setting("storage.hint_limit") != nil,
      simulation.hintsOverLimit > 0
    {
      differences.append(
        "the simulation dropped \(counted(simulation.hintsOverLimit, "hint")) at storage.hint_limit, "
          + "which \(product.name) would keep")
    }
    return evidence.filter { $0.basis == .generic }.map(\.sentence).uniqued
      + differences.uniqued.map { "Note that \($0)." }
  }

  /// - Parameter recent: The index of the first event that the verdict is about.
  init(
    _ events: [ClusterEvent], from recent: Int, in cluster: ClusterConfiguration,
    of product: Product, assuming assumptions: [Assumption] = []
  ) {
    event = events.count > 1 ? .series : events[0].kind
    guard !events.last!.isTotalLoss || product.sources.isEmpty else {
      (basis, label, differences) = (.documented, Basis.documented.rawValue, [])
      sentence = "Needs no trial: without any node, no database answers."
      return
    }
    let settings = cluster.settings
    let entries = product.knowledge.filter {
      $0.concerns(events, from: recent) && $0.scope.contains(cluster, of: product)
    }
    let needs = entries.flatMap { ["storage.engine", "replication.decider"] + $0.needs }
    let lacking = needs.compactMap(product.setting).first {
      SettingCatalog.find($0.path)?.text(in: settings) != $0.value
    }
    losesSeveralNodes = events[recent...].contains(where: \.losesSeveralNodes)
    placement = cluster.inventedPlacement(assuming: assumptions)
    let invented = losesSeveralNodes ? placement : nil
    let isStandIn = assumptions.contains { $0.isGeneric || $0.isContradicted }
    let hasEngine = settings.storage.engine == product.engine
    let limit = hasEngine && lacking == nil ? product.brokenLimit(in: cluster) : nil
    let isModeled = lacking == nil && !isStandIn && hasEngine && limit == nil
    let covering = entries.filter { isModeled && $0.covers(events) }
    let objections = covering.map { entry in
      if case .trial = entry.source {
        product.untriedSetting(of: cluster, trial: entry.scope)
      } else {
        product.undocumentedSetting(of: cluster)
      }
    }
    let source = objections.firstIndex { $0 == nil && invented == nil }.flatMap {
      covering[$0].source
    }
    let objection = objections.compactMap { $0 }.last.map { setting in
      // An earlier `new` left out the rules that the product has got since.
      let isLeftOut =
        product.setting(setting.path) != nil && setting.get(settings) == setting.get(Settings())
      return "\(setting.path) \(setting.text(in: settings))"
        + (isLeftOut
          ? ", so if this file is from an earlier release, run `clustertop new` again" : "")
    }
    let uncovered = source == nil ? objection.map { "no source covers \($0)" } : nil
    differences =
      lacking.map { ["this file lacks \($0.path) \($0.value), so run `clustertop new` again"] }
      ?? ([limit, uncovered] + (isModeled ? entries.map(\.difference) : [])).compactMap { $0 }
      .uniqued
    switch source {
    case .trial(let version):
      (basis, sentence) = (.measured, "Measured on real servers (\(version)): \(event.noun).")
    case .document(let address):
      (basis, sentence) = (.documented, "Documented, but not measured: \(event.noun) (\(address)).")
    case nil:
      let owner = isStandIn ? "your cluster" : product.sources.isEmpty ? "products" : product.name
      let reason = invented == nil ? owner : "your placement"
      (basis, sentence) = (.generic, "Generic model of \(event.noun): \(reason) may differ.")
    }
    label = basis == .generic && product.engine == .raft ? "generic Raft" : basis.rawValue
  }
}

extension [Assumption] {
  /// Leaves out the contradicted ones whose settings don't bear on these actions.
  fileprivate func bearing(on actions: [Action]) -> Self {
    filter { !$0.isContradicted || $0.doubt?.concerns(actions) != false }
  }
}

extension Simulation {
  /// The cluster as a mark judges it: in the shape that it began with, since a change of shape is an
  /// event, but with its present settings.
  var tested: ClusterConfiguration {
    var cluster = configuration
    let initial = cluster.settings.storage
    cluster.settings = settings
    (cluster.settings.storage.n, cluster.settings.storage.shards) = (initial.n, initial.shards)
    return cluster
  }
}
