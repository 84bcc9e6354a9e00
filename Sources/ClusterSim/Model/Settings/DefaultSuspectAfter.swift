extension Settings.Membership {
  /// The largest cluster size for which `suspect_after` has a fixed default. For larger clusters,
  /// the default depends on the number of nodes.
  private static var smallClusterSize: Int { 20 }

  /// The default `suspect_after` for a cluster of this size: 1.5s up to 20 nodes, and beyond that
  /// the larger of 1.5s and `neededSuspectAfter`.
  public func defaultSuspectAfter(nodes: Int) -> SimDuration {
    let minimum = Settings.Membership().suspectAfter
    return nodes > Self.smallClusterSize ? max(minimum, neededSuspectAfter(nodes: nodes)) : minimum
  }

  /// Returns a `suspect_after` timeout that makes false suspicions rare. The formula is `I (2 ln n
  /// + 12) / (f q)`, rounded up to 0.1s. Here I is `gossip_interval`, n is the number of nodes, and
  /// f is `fanout`. q is the probability that a gossip message carries a given node's heartbeat
  /// counter, and depends on `packet`.
  ///
  /// The timeout must exceed the time that a node may go without an update of a live peer's
  /// counter. A node receives f messages per round on average. Once most nodes have a new counter
  /// value, the probability that a node misses it for t rounds is `e^(-f q t)`.
  ///
  /// There are n^2 pairs of nodes. A value takes ln n / f rounds to spread, and a node may have
  /// received it early in that time. Each round therefore has about `n^2 ln n e^(-f q t)` gaps
  /// longer than t rounds. (Measurements with 100 to 1,000 nodes and q = 1 found six times as
  /// many.) The formula's t reduces this number to `e^-12 ln n`, which is a few false suspicions
  /// per hour among 1,000 nodes.
  ///
  /// The timeout grows with log n if the whole membership table fits in one message, and with n log
  /// n otherwise. This matches van Renesse, Minsky and Hayden, "A gossip-style failure detection
  /// service" (Middleware 1998). If the table fits, q = 1. Otherwise a packet holds P entries: half
  /// are the freshest entries, and half are taken from a random offset in the table. Then `q = 1 -
  /// (1 - P / 2n)^2`.
  ///
  /// The formula ignores packet loss and delays as long as a gossip interval, because nodes can't
  /// know them in advance.
  public func neededSuspectAfter(nodes: Int) -> SimDuration {
    let n = Double(max(2, nodes))
    let missChance = max(0, 1 - Double(packet) / (2 * n))
    let inclusionChance = nodes <= packet ? 1 : 1 - missChance * missChance
    let rounds = (2 * PortableMath.log(n) + 12) / (Double(fanout) * inclusionChance)
    let tenths = (gossipInterval.seconds * rounds * 10).rounded(.up)
    return min(.milliseconds(Int64(min(tenths, 6000)) * 100), SettingCatalog.timer.upperBound)
  }
}

extension ClusterConfiguration {
  /// The default of `membership.suspect_after`: see `Settings.Membership.defaultSuspectAfter`.
  public var defaultSuspectAfter: SimDuration {
    settings.membership.defaultSuspectAfter(nodes: nodes.count)
  }

  var neededSuspectAfter: SimDuration { settings.membership.neededSuspectAfter(nodes: nodes.count) }
}
