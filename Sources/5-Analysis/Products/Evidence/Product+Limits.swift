import ClusterSim
import ScenarioFiles
import Studies

// Recognizes the clusters that the simulator can run, but that the real product can't have.
extension Product {
  /// The most members of a MongoDB replica set that can vote, arbiters included.
  static let maxVotingMembers = 7

  /// A clause that says why no real cluster is like this one, or nil if one can be.
  func brokenLimit(in cluster: ClusterConfiguration) -> String? {
    let votes = cluster.nodes.count(where: \.properties.votes) + cluster.voters.count
    if decider == .members, cluster.settings.storage.shards == 1, votes > Self.maxVotingMembers {
      return "at most \(Self.maxVotingMembers) members can vote in \(name), not \(votes)"
    }
    guard let timer = timeout else { return nil }
    func duration(_ text: String?) -> SimDuration? { try? SimDuration.parse(text ?? "").get() }
    func simulated(at value: SimDuration) -> SimDuration {
      duration(timer.settings(of: self, for: value).first { $0.path == timer.path }?.value)!
    }
    let present = duration(SettingCatalog.find(timer.path)?.text(in: cluster.settings))!
    if let least = timer.least, present < simulated(at: least) {
      return
        "in \(fullName), \(timer.name) can't be less than \(least), so a real failover takes longer"
    }
    guard let most = timer.most, present > simulated(at: most) else { return nil }
    return "in \(fullName), \(timer.name) can't be more than \(most)"
  }
}

extension FailureResults {
  /// Whether a remedy stays within the product's limits, and leaves alone the settings whose real value
  /// is not the simulated one.
  func allows(_ remedy: Remedy) -> Bool {
    let cluster = scenario.configuration
    let contradicted = scenario.currentAssumptions.filter(\.isContradicted).compactMap(\.setting)
    let limit = remedy.applied(to: cluster).flatMap { product?.brokenLimit(in: $0) }
    return !remedy.changes.contains { contradicted.contains($0.path) }
      && (limit == nil || limit == product?.brokenLimit(in: cluster))
  }
}
