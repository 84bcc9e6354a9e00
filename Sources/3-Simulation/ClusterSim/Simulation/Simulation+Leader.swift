// Resolves the word `leader` in an action to the node that is the leader when the action is
// applied.
extension Action {
  /// The aliases that users can type in place of the leader's host name, if the cluster has exactly
  /// one leader. If a host is actually named like one of them, the word refers to that host.
  public static let leaderWords = ["leader", "primary", "master"]

  func renamingHosts<Failure>(
    _ rename: (String) throws(Failure) -> String
  ) throws(Failure) -> Action {
    switch self {
    case .kill(let host): .kill(host: try rename(host))
    case .restart(let host): .restart(host: try rename(host))
    case .freeze(let host): .freeze(host: try rename(host))
    case .thaw(let host): .thaw(host: try rename(host))
    case .wipe(let host): .wipe(host: try rename(host))
    case .recover(let host): .recover(host: try rename(host))
    case .fault(let kind, let host, let amounts):
      .fault(kind, host: try rename(host), amounts: amounts)
    case .decommission(let node): .decommission(node: try rename(node))
    case .remove(let host): .remove(host: try rename(host))
    case .resize(let host, let size): .resize(host: try rename(host), size: size)
    case .transfer(let node, let group): .transfer(node: try rename(node), group: group)
    case .promote(let node, let group): .promote(node: try rename(node), group: group)
    case .partition(.isolate(let node)): .partition(.isolate(node: try rename(node)))
    case .partition(.peers(let node)): .partition(.peers(node: try rename(node)))
    case .partition(.bridge(let node)): .partition(.bridge(node: try rename(node)))
    case .partition(.nodes(let nodes)): .partition(.nodes(try nodes.map(rename)))
    default: self
    }
  }
}

extension Settings {
  /// An explanation of why the cluster has no single leader and how to get one, or nil if it has a
  /// single leader.
  public var whyNoSingleLeader: String? {
    guard storage.engine.type is any LeaderEngine.Type else {
      return "a \(storage.engine.rawValue) cluster has no leader; name a node, or use "
        + "`storage: {engine: raft, shards: 1}`"
    }
    if storage.shards == 1 { return nil }
    return "this cluster has \(storage.shards) leaders, one for each shard; name a node, or put "
      + "`shards: 1` in `storage`"
  }
}

extension Simulation.State {
  /// Returns the action with the word `leader` replaced by the name of the leader's node. In an
  /// action that ends a fault, the word means the most recent leader that has such a fault: `restart
  /// leader` is about one that is dead, even if its successor has a fault too.
  func resolvingLeader(in action: Action) throws(ActionError) -> Action {
    try action.renamingHosts { name throws(ActionError) in
      guard Action.leaderWords.contains(name), world.hostID(named: name) == nil else { return name }
      if let problem = world.settings.whyNoSingleLeader { throw ActionError(problem) }
      if action.endsFault {
        let faulty = activeFaultTimelines.compactMap(\.action.host)
        let leaders = groups.servers.leaderships.map(\.host).filter {
          faulty.contains(world.name($0))
        }
        let fitting = leaders.last { host in
          switch action {
          case .restart: world.hosts[host.index].state == .killed
          case .thaw: world.hosts[host.index].state == .frozen
          default: true
          }
        }
        guard let leader = fitting ?? leaders.last else {
          throw ActionError("no current or former \(name) has an active fault")
        }
        return world.name(leader)
      }
      // Choose the leader with the newest term, because a deposed leader may still believe that it
      // leads.
      guard
        let newest = groups.servers.leaderships.max(by: { ($0.term, $0.from) < ($1.term, $1.from) }
        ),
        newest.until == nil
      else { throw ActionError("there is no \(name) at the moment") }
      return world.name(newest.host)
    }
  }
}
