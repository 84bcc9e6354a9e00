extension Simulation {
  /// A tier's requests per second over the last two seconds. Nil if the tier is off or has only
  /// just been switched on.
  public func traffic(at tier: SystemTier) -> TierTraffic? { state.trafficHistory.rates(of: tier) }

  /// The fraction of time that a host's workers were busy over roughly the last three seconds.
  /// Unlike `HostView.utilization`, this value is steady enough for comparing hosts.
  public func sustainedUtilization(of host: NodeID) -> Double {
    min(1, world.hosts[host.index].sustainedUtilization)
  }

  /// The hosts of the optional tiers, each with its tier's name. `before` lists the hosts that are
  /// in front of the web servers, and `behind` lists the rest.
  public var tierMembers:
    (before: [(tier: String, host: NodeID)], behind: [(tier: String, host: NodeID)])
  {
    let entryPoints = hasWebTier ? entryTiers : []
    let all = world.tierHosts.filter { world.hosts[$0.index].state != .left }.map { host in
      let index = Int(world.hosts[host.index].tier)
      return (index: index, member: (tier: type(of: tiers[index]!).name, host: host))
    }
    return (
      all.filter { entryPoints.contains($0.index) }.map(\.member),
      all.filter { !entryPoints.contains($0.index) }.map(\.member)
    )
  }

  /// The indexes in `tiers` of the tiers in front of the load balancer, in request order.
  private var entryTiers: [Int] {
    world.entryPoints[0].map { Int($0.tier) }
  }

  /// How long a machine that has been added takes to start serving.
  public static var startUpTime: SimDuration { Lifecycle.startUpTime }

  /// The request rate that a `ramp` action is heading for, or nil if no ramp is under way.
  public var rampTarget: Double? { state.ramp?.targetRate }
}
