import ClusterSim
import Formatting

// The remedies that change what the members may do, and so cost no machine.
extension Remedy {
  /// A change of some members' properties.
  private struct MemberChange {
    let words: String
    let apply: (inout ClusterConfiguration) -> Void
  }

  /// Lifts each kind of restriction by itself, then all of them, and then tries one vote fewer.
  static func memberChanges(
    against actions: [Action], _ cluster: ClusterConfiguration, terms: [String: String]
  ) -> [Remedy?] {
    let settings = cluster.settings
    let (isRaft, hasPrimary) = (
      settings.storage.engine == .raft, settings.storage.engine == .primaryReplica
    )
    let membersVote =
      settings.storage.shards == 1
      && (isRaft || hasPrimary && [.members, .replicas].contains(settings.replication.decider))
    func term(_ property: String) -> String {
      terms["members.\(property)"].map { " (\($0))" } ?? ""
    }
    func lift(
      _ words: (String) -> String, if applies: Bool, from isBarred: (MemberProperties) -> Bool,
      _ change: @escaping (inout MemberProperties) -> Void
    ) -> MemberChange? {
      let barred = cluster.nodes.indices.filter { isBarred(cluster.nodes[$0].properties) }
      guard applies, !barred.isEmpty else { return nil }
      return MemberChange(words: words(barred.map { cluster.nodes[$0].name }.listed(first: 3))) {
        for index in barred { change(&$0.nodes[index].properties) }
        if isRaft { $0.setReplicas(settings.storage.n + barred.count) }
      }
    }
    let lifts = [
      lift({ "let \($0) catch up" }, if: hasPrimary, from: { $0.lag > .zero }) {
        let votes = $0.votes
        $0 = MemberProperties()
        $0.votes = votes
      },
      lift({ "give \($0) a vote" + term("votes=true") }, if: membersVote, from: { !$0.votes }) {
        $0.votes = true
      },
      lift(
        { "let \($0) acknowledge writes" + term("acknowledges=true") }, if: hasPrimary,
        from: { !$0.acknowledges && $0.lag == .zero }
      ) { $0.acknowledges = true },
      lift(
        { "let \($0) take over" + term("promotable=true") }, if: hasPrimary,
        from: { !$0.isPromotable && $0.lag == .zero }
      ) { $0.isPromotable = true },
    ].compactMap { $0 }
    let remedies = (lifts.map { [$0] } + (lifts.count > 1 ? [lifts] : [])).map { changes in
      Remedy(changes.map(\.words).listed.capitalizedFirst, price: "", cluster) { changed in
        for change in changes { change.apply(&changed) }
      }
    }
    return remedies + [
      membersVote ? fewerVotes(against: actions, cluster, term("votes=false")) : nil
    ]
  }

  /// Four votes tolerate no more failures than three, and they can be split in half.
  private static func fewerVotes(
    against actions: [Action], _ cluster: ClusterConfiguration, _ term: String
  ) -> Remedy? {
    let group = cluster.firstGroup
    let voting = cluster.nodes.filter { $0.properties.votes && group.contains($0.name) }
    let count = voting.count + cluster.voters.count
    guard count >= 4, count.isMultiple(of: 2),
      let node = voting.last(where: { node in
        node.name != group[0] && actions.contains { $0.names(node) }
      })
    else { return nil }
    return Remedy(
      "Take the vote from \(node.name)\(term)",
      price: "the majority depends more on the other nodes",
      cluster
    ) {
      $0.nodes[cluster.nodes.firstIndex(of: node)!].properties.votes = false
      guard cluster.settings.storage.engine == .raft else { return }
      $0.shards = $0.shards.map { $0.filter { $0 != node.name } }
      $0.settings.storage.n -= 1
    }
  }
}
