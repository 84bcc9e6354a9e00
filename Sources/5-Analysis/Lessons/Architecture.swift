import ClusterSim
import Formatting
import Studies

/// The machines of a system, summarized by tier.
public struct Architecture {
  public struct Tier {
    public let tier: SystemTier
    let machines: [MachineView]

    public var count: Int { machines.count }
    /// Dollars per month.
    public var price: Int { machines.reduce(0) { $0 + $1.price } }

    /// The number of machines of each size, largest first: `1 large, 2 small`.
    public var sizes: String {
      Set(machines.map(\.workers)).sorted(by: >).map { workers in
        let count = machines.count { $0.workers == workers }
        return "\(count) " + (MachineSize(workers: workers)?.rawValue ?? "\(workers)-worker")
      }.joined(separator: ", ")
    }
  }

  /// The tiers that have machines, in the order in which a request reaches them.
  public let tiers: [Tier]

  public init(_ simulation: Simulation) {
    let machines = simulation.machines
    tiers = SystemTier.allCases.map { tier in
      Tier(tier: tier, machines: machines.filter { $0.tier == tier })
    }.filter { !$0.machines.isEmpty }
  }

  /// The number of data centers. A location that has only CDN edges doesn't count.
  public var dataCenterCount: Int {
    Set(tiers.filter { $0.tier != .cdn }.flatMap(\.machines).map(\.location)).count
  }

  /// One serving machine of each tier. In the database, it is a leader.
  func representatives(in simulation: Simulation) -> [MachineView] {
    let leaders = simulation.leaders
    return tiers.compactMap { tier in
      let serving = tier.machines.filter { $0.phase == .serving }
      return serving.first { leaders.contains($0.id) } ?? serving.first
    }
  }

  /// Searches for the system's weakest point. The study tries killing one machine in each tier. If
  /// there are several data centers, it also tries an outage of the first one.
  public func riskStudy(of simulation: Simulation) -> RiskStudy {
    let kills = representatives(in: simulation).map { Action.kill(host: $0.name) }
    let outage = Action.outage(location: simulation.locationNames[0])
    return RiskStudy(simulation, actions: kills + (dataCenterCount > 1 ? [outage] : []))
  }

  /// Returns a sentence that gives the system's request rate, number of machines and monthly price.
  public func summary(of simulation: Simulation) -> String {
    "Your system serves \(NumberFormat.rate(simulation.settings.workload.rate)) on "
      + "\(counted(tiers.flatMap(\.machines).count, "machine")), for "
      + "\(NumberFormat.dollars(simulation.monthlyPrice)) a month."
  }

  /// Names a failure and the tier that it affects, such as `kill lb1 (load balancer)`.
  public func title(of risk: Risk) -> String {
    let tier = tiers.first { $0.machines.contains { $0.name == risk.action.host } }
    return risk.text + (tier.map { " (\($0.tier.title))" } ?? "")
  }

  private subscript(tier: SystemTier) -> Tier? { tiers.first { $0.tier == tier } }

  func count(in tier: SystemTier) -> Int { self[tier]?.machines.count ?? 0 }

  func hasBiggerMachines(than earlier: Architecture) -> Bool {
    let old = earlier.tiers.flatMap(\.machines)
    return tiers.flatMap(\.machines).contains { machine in
      old.contains { $0.id == machine.id && $0.workers < machine.workers }
    }
  }

  /// Returns one row for each tier whose machines have changed since `earlier`. A new data center
  /// duplicates every tier, so it is reported as a single row.
  public func changes(since earlier: Architecture) -> [StageReport.Row] {
    guard dataCenterCount == earlier.dataCenterCount else {
      return [
        .init(
          label: "data centers", before: "\(earlier.dataCenterCount)", after: "\(dataCenterCount)")
      ]
    }
    return SystemTier.allCases.map {
      .init(
        label: $0.title, before: earlier[$0]?.sizes ?? "none", after: self[$0]?.sizes ?? "none")
    }.filter { $0.before != $0.after }
  }
}

extension Risk {
  /// Returns the failures whose cost has been measured, the most harmful first.
  public static func ranked(_ risks: [Risk]) -> [(risk: Risk, cost: Cost)] {
    risks.compactMap { risk in risk.cost.map { (risk: risk, cost: $0) } }
      .sorted { $0.cost.harm > $1.cost.harm }
  }
}
