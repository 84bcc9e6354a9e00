import ClusterSim
import Formatting

/// The state of a cluster that is down before any further failure, and would stay so.
public struct Outage: Equatable, Sendable {
  /// What clients get, such as `writes are down`.
  public let extent: String
  /// Whether far more requests will fail than now, as when caches expire.
  let isRising: Bool
  public let reason: String
  public let deadHosts: [String]
  /// The running nodes that writes can't count on, if the lack of them is the reason.
  public let laggingHosts: [String]
  /// Each of these sets of dead hosts ended the outage when it was restarted.
  public private(set) var cures: [[String]] = []

  /// Says why, and what to bring back.
  public var explanation: String {
    let (dead, lagging) = (deadHosts.listed(first: 6), laggingHosts.listed(first: 6))
    let advice =
      if !cures.isEmpty {
        ["Bring back \(cures.map { $0.listed(first: 6) }.listed(with: "or"))."]
      } else {
        (deadHosts.isEmpty ? [] : ["Down: \(dead)."])
          + (laggingHosts.isEmpty ? [] : ["Not in sync: \(lagging)."])
      }
    return (["\(reason.capitalizedFirst)."] + advice).joined(separator: " ")
  }
}

extension Outage {
  /// The most hosts that are restarted one by one.
  private static let maxTries = 8

  /// Leaves the cluster alone until it is known whether it recovers. Returns nil if it does.
  init?(of cluster: Simulation, _ work: Work) throws {
    guard Self.blockage(of: cluster) != nil else { return nil }
    var fork = Fork(cluster)
    try fork.settle { _ in try work.check() }
    let simulation = fork.simulation
    guard fork.settlement.staysDown, let finding = Self.blockage(of: simulation) else { return nil }
    let dead = simulation.everyServer.map(simulation.host).filter { $0.state == .killed }.map(
      \.name)
    let lagging = simulation.configuration.nodes.filter {
      finding.kind == .tooFewInSync && $0.properties.lag > .zero && !dead.contains($0.name)
    }
    // The dead hosts are listed anyway, and must not get the blame for a gray one.
    let others = finding.faults.filter { !$0.action.isCrash && !dead.isEmpty }.map(\.action.text)
    let faults = others.isEmpty ? "" : " (\(others.joined(separator: ", ")))"
    let (now, end) = (
      Diagnosis(reporting: cluster).outcomes, simulation.metrics.outcomes.recent(.seconds(10))
    )
    let harmed = Harm.Kind.failedOrWaited.count
    let isRising = now.share(harmed) >= 0.05 && end.share(harmed) > now.share(harmed) + 0.2
    self.init(
      extent: (isRising ? Self.extent(now) + ", and later " : "") + Self.extent(end),
      isRising: isRising,
      reason: finding.summary(simulation) + faults, deadHosts: dead,
      laggingHosts: lagging.map(\.name))
  }

  mutating func findCures(in cluster: Simulation, _ work: Work) throws {
    let isCure: @Sendable ([String], Work) throws -> Bool = { hosts, work in
      var fork = try? Fork(cluster, applying: hosts.map { .restart(host: $0) })
      try fork?.settle { _ in try work.check() }
      return fork?.recoveryTime != nil
    }
    try work.forEach(deadHosts.prefix(Self.maxTries).map { [$0] }, isCure) {
      if $1 { cures.append($0) }
    }
    guard cures.isEmpty else { return }
    // If no host is enough by itself, ever more of them are tried together.
    let counts = deadHosts.indices.dropFirst().map { $0 + 1 }
      .filter { $0 <= 3 || $0 == deadHosts.count }
    try work.search(counts.map { Array(deadHosts.prefix($0)) }, isCure) {
      if $1 { cures = [$0] }
      return $1
    }
  }

  /// The main cause of the latest failures, unless it is one that strikes at random, as overload and
  /// packet loss do.
  private static func blockage(of simulation: Simulation) -> Diagnosis.Finding? {
    Diagnosis(reporting: simulation).failures.first.flatMap {
      $0.kind.isRefusal && $0.kind != .falseSuspicion
        || [.unresponsive, .unreachable, .noServer].contains($0.kind) ? $0 : nil
    }
  }

  private static func extent(_ outcomes: Outcomes) -> String {
    let harms = outcomes.harms(.failedOrWaited).filter { $0.share >= $0.kind.threshold }
    guard let worst = harms.first else { return "a few requests fail" }
    guard harms.allSatisfy({ $0.share >= 0.95 }) else {
      return harms.map(\.subject).listed + " fail"
    }
    return worst.requests.map { "\($0.plural) are down" } ?? "reads and writes fail"
  }
}
