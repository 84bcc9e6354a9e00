extension Settings.Membership {
  /// The largest cluster size for which `suspect_after` has a fixed default. For larger clusters,
  /// the default depends on the number of nodes.
  private static var smallClusterSize: Int { 20 }

  /// Returns the default `suspect_after` for a cluster of this size. It is 1.5s for up to 20 nodes.
  /// Larger clusters use `neededSuspectAfter`, but at least 1.5s.
  public func defaultSuspectAfter(nodes: Int) -> SimDuration {
    let minimum = Settings.Membership().suspectAfter
    return nodes > Self.smallClusterSize ? max(minimum, neededSuspectAfter(nodes: nodes)) : minimum
  }

  /// Returns a `suspect_after` timeout that makes false suspicions rare.
  ///
  /// The formula is `I (2 ln n + 12) / (f q)`, rounded up to 0.1s. I is `gossip_interval`, n is the
  /// number of nodes, and f is `fanout`. q is the probability that a gossip message carries a given
  /// node's heartbeat counter.
  ///
  /// If the whole membership table fits in one message, q = 1. Otherwise a message holds P =
  /// `packet` entries: half are the freshest, and half start at a random offset in the table. Then
  /// `q = 1 - (1 - P / 2n)^2`.
  ///
  /// The timeout must outlast the gaps between updates of a live peer's counter. A node receives f
  /// messages per round on average. Once most nodes have a new counter value, a node misses it for
  /// t rounds with probability `e^(-f q t)`. There are n^2 pairs of nodes. A value takes ln n / f
  /// rounds to spread, and a node that received it early waits longer for the next one. So each
  /// round has about `n^2 ln n e^(-f q t)` gaps longer than t rounds. (Measurements with 100 to
  /// 1,000 nodes and q = 1 found six times as many.) The formula picks t so that this falls to
  /// `e^-12 ln n`, or a few false suspicions per hour among 1,000 nodes.
  ///
  /// The timeout grows with log n if the table fits in one message, and with n log n otherwise.
  /// This matches van Renesse, Minsky and Hayden, "A gossip-style failure detection service"
  /// (Middleware 1998).
  ///
  /// The formula ignores packet loss and long network delays (a gossip interval or more), because
  /// nodes can't know them in advance.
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
  /// The default value of the setting `membership.suspect_after` for a cluster of this size. See
  /// `Settings.Membership.defaultSuspectAfter`.
  public var defaultSuspectAfter: SimDuration {
    settings.membership.defaultSuspectAfter(nodes: nodes.count)
  }

  var neededSuspectAfter: SimDuration { settings.membership.neededSuspectAfter(nodes: nodes.count) }
}
