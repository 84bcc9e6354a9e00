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
  public fileprivate(set) var cures: [[String]] = []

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

/// Finds out whether a cluster is down for good, and then which hosts would bring it back. Each call
/// does a small part of the work.
public struct OutageStudy {
  /// The most hosts that are restarted one by one.
  private static let maxTries = 8

  public private(set) var outage: Outage?
  private let cluster: Simulation
  /// The cluster left alone, until it is known whether it recovers.
  private var untouched: Fork?
  private var pendingCures: ArraySlice<[String]> = []
  private var restarted: Fork?

  public init(_ simulation: Simulation) {
    cluster = simulation
    if Self.blockage(of: simulation) != nil { untouched = Fork(simulation) }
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

  /// Returns false once `outage` is known, apart from its cures.
  public mutating func advance(events: Int) -> Bool {
    guard untouched != nil else { return false }
    guard untouched!.settle(events: events), let fork = untouched.take() else { return true }
    let simulation = fork.simulation
    guard fork.settlement.staysDown, let finding = Self.blockage(of: simulation) else {
      return false
    }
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
    outage = Outage(
      extent: (isRising ? Self.extent(now) + ", and later " : "") + Self.extent(end),
      isRising: isRising,
      reason: finding.summary(simulation) + faults, deadHosts: dead,
      laggingHosts: lagging.map(\.name))
    // If no host is enough by itself, ever more of them are tried together.
    let singles = dead.prefix(Self.maxTries).map { [$0] }
    let counts = dead.indices.dropFirst().map { $0 + 1 }.filter { $0 <= 3 || $0 == dead.count }
    pendingCures = (singles + counts.map { Array(dead.prefix($0)) })[...]
    return false
  }

  /// Call this after `advance`. Returns false once the cures are known.
  public mutating func findCures(events: Int) -> Bool {
    guard let hosts = pendingCures.first, hosts.count == 1 || outage!.cures.isEmpty else {
      return false
    }
    if restarted == nil {
      restarted = try? Fork(cluster, applying: hosts.map { .restart(host: $0) })
    }
    guard restarted?.settle(events: events) != false else { return true }
    if restarted.take()?.recoveryTime != nil { outage!.cures.append(hosts) }
    pendingCures.removeFirst()
    return true
  }
}
