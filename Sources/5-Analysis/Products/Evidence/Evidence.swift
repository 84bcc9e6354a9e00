import ClusterSim
import Formatting
import ScenarioFiles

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
  /// The kind of event that has this basis.
  public let event: ClusterEvent.Kind
  /// The basis in a word or two, such as `measured` or `generic Raft`.
  public let label: String
  /// A sentence that says where the basis comes from. If it is generic, it fits on one line.
  public let sentence: String
  /// How the real product is known to differ, or what the file lacks, as a clause.
  public private(set) var difference: String?

  /// The weakest evidence for a failure, or nil if no product is named. What is still wrong with the
  /// cluster, and what has changed it for good, count too.
  ///
  /// - Parameter simulation: The cluster just before the failure.
  public init?(for actions: [Action], in simulation: Simulation, product id: String?) {
    guard let product = id.flatMap(Product.find) else { return nil }
    var reader = EventReader(simulation)
    let lasting = reader.readPast().joined().filter(\.kind.isLasting)
    let ongoing = simulation.activeFaultTimelines.flatMap { reader.events(of: $0) }
    let own = actions.flatMap { reader.read($0, at: simulation.now) }
    let all = ((own.isEmpty ? [ClusterEvent(.other)] : own) + ongoing + lasting).map {
      product.evidence(for: $0, simulation.settings)
    }
    self = all.min { $0.basis < $1.basis }!
    // A difference is about the failure itself, unless an earlier event has weakened the basis.
    var differences = difference.map { [$0] } ?? []
    for case let other? in all.prefix(own.count).map(\.difference)
    where !differences.contains(other) {
      differences.append(other)
    }
    difference = differences.isEmpty ? nil : differences.joined(separator: "; ")
  }

  public init?(for actions: [Action], in simulation: Simulation, of scenario: Scenario) {
    self.init(for: actions, in: simulation, product: scenario.product)
  }

  /// The evidence for the events of each of `simulation.pastActions`. Empty if no product is named.
  public static func ofPastActions(in simulation: Simulation, product id: String?) -> [[Evidence]] {
    guard let product = id.flatMap(Product.find) else { return [] }
    var reader = EventReader(simulation)
    return reader.readPast().map { $0.map { product.evidence(for: $0, simulation.settings) } }
  }

  /// One line for each kind of event in a run that is generic, or in which the product differs.
  public static func caveats(in simulation: Simulation, product id: String?) -> [String] {
    ofPastActions(in: simulation, product: id).joined().reduce(into: []) { lines, evidence in
      let parts = [
        evidence.basis == .generic ? evidence.sentence : nil,
        evidence.difference.map { "Note that \($0)." },
      ].compactMap { $0 }
      let line = parts.joined(separator: " ")
      if !line.isEmpty, !lines.contains(line) { lines.append(line) }
    }
  }

  fileprivate init(
    _ source: Product.Knowledge.Source?, _ event: ClusterEvent.Kind, of product: Product,
    difference: String?
  ) {
    (self.event, self.difference) = (event, difference)
    switch source {
    case .trial(let version):
      (basis, sentence) = (.measured, "Measured on real servers (\(version)): \(event.noun).")
    case .document(let address):
      (basis, sentence) = (.documented, "Documented, but not measured: \(event.noun) (\(address)).")
    case nil:
      let owner = product.sources.isEmpty ? "any product" : product.name
      (basis, sentence) = (.generic, "Generic model, not \(owner)'s own: \(event.noun).")
    }
    label = basis == .generic && product.engine == .raft ? "generic Raft" : basis.rawValue
  }
}

extension Product {
  /// An entry counts only under the settings that it depends on.
  func evidence(for event: ClusterEvent, _ current: Settings) -> Evidence {
    guard let entry = knowledge.first(where: { $0.covers(event) }) else {
      return Evidence(nil, event.kind, of: self, difference: nil)
    }
    let needs = (["storage.engine", "replication.decider"] + entry.needs).compactMap(setting)
    let lacking = needs.first { SettingCatalog.find($0.path)?.text(in: current) != $0.value }
    if let lacking {
      return Evidence(
        nil, event.kind, of: self,
        difference: "this file lacks \(lacking.path) \(lacking.value); run `clustertop new` again")
    }
    guard current.storage.engine == engine else {
      return Evidence(nil, event.kind, of: self, difference: nil)
    }
    return Evidence(entry.source, event.kind, of: self, difference: entry.difference)
  }
}
