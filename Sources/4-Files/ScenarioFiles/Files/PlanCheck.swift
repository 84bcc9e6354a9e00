import ClusterSim

/// Finds the planned actions that the cluster is certain to refuse because of where its keys and
/// tokens lie, such as a read from a node that is no replica. It tries them on a cluster that never
/// runs, for as long as no earlier action can have changed the answer.
struct PlanCheck {
  private let cluster: ClusterConfiguration
  private var simulation: Simulation?
  /// The joins so far that `simulation` has not seen.
  private var joins: [Action] = []
  private var knowsReplicas = true
  private var knowsTokens = true

  init(_ cluster: ClusterConfiguration) { self.cluster = cluster }

  /// Why the next planned action will be refused, or nil if it may succeed.
  mutating func problem(with action: Action) -> String? {
    switch action {
    case .read(_, _, let script), .write(_, _, let script), .append(_, _, _, let script):
      let namesHosts = !script.replicas.isEmpty || script.holdsMessages
      return knowsReplicas && namesHosts ? refusal(of: action) : nil
    case .join(_, _, _, let position):
      knowsReplicas = false
      if knowsTokens, position != nil { return refusal(of: action) }
      joins.append(action)
    case .set(let path, _) where path == "storage.n" || path == "storage.quorum":
      knowsReplicas = false
    case .set(let path, _):
      guard ["ring.", "cache.enabled", "storage.replicas"].contains(where: path.hasPrefix) else {
        break
      }
      (knowsReplicas, knowsTokens) = (false, false)
    case .decommission, .reshard, .splitShard, .moveShard, .add, .remove:
      (knowsReplicas, knowsTokens) = (false, false)
    default: break
    }
    return nil
  }

  private mutating func refusal(of action: Action) -> String? {
    if simulation == nil { simulation = try? Simulation(cluster) }
    for join in joins { try? simulation?.inject(join) }
    joins = []
    do { try simulation?.inject(action) } catch { return error.message }
    return nil
  }
}
