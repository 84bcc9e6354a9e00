import ClusterSim

extension Simulation {
  /// The leader that a dial's experiments kill, pause or partition. It is the running one whose
  /// group can spare it best, so that an earlier fault elsewhere doesn't decide the result.
  var victim: Leadership? {
    let running = leaderships.filter { $0.until == nil && host($0.host).state == .up }
    guard !running.isEmpty else { return nil }
    let groups =
      settings.storage.engine == .raft
      ? raftGroups.map { $0.servers.filter(\.isRunning).map(\.host) }
      : replicaGroups.map { $0.filter(\.isRunning).map(\.host) }
    func spares(_ leadership: Leadership) -> Int {
      let servers = groups.dropFirst(leadership.group - 1).first ?? []
      let others = servers.filter { $0 != leadership.host }
      return others.map { one in others.count { $0 == one || reachable(one, $0) } }.max() ?? 0
    }
    return running.reversed().max { spares($0) < spares($1) }
  }
}
