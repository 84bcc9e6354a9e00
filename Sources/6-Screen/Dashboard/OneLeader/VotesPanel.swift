import CellUI
import ClusterSim
import Formatting
import Products
import Studies

/// Panel 4 of a cluster with one leader: the votes on each side of a partition, and what a write waits for.
enum VotesPanel {
  static func draw(_ scene: Scene, _ canvas: inout Canvas) {
    let (votes, width) = (scene.votes, canvas.width - 2)
    let wait = Phrase.longest(writeWait(scene).map { Phrase("A write \($0).") }, within: width)
    let counts = counts(scene, rows: canvas.height >= 5 ? 3 : 2, width: width)
    QuorumPanel.drawTitle(
      "Quorum", note: .longest(voters(scene).map(Phrase.soft), within: width - 12), scene, &canvas)
    let lines = votes.voters.isEmpty ? [wait, .soft("Nothing is voted on.")] : counts + [wait]
    canvas.lines(2, 1, lines.prefix(canvas.height - 1))
  }

  /// Each frame has a dot for each of its voters, and says how many votes its hosts reach.
  static func drawVotes(_ scene: Scene, _ frames: Frames, in rows: Rect, _ canvas: inout Canvas) {
    let votes = countedVotes(scene)
    let voters = votes.voters.map(scene.simulation.host)
    let noun = voterNoun(scene).map { " " + plural(voters.count, $0) } ?? " votes"
    frames.each(in: rows, &canvas) { location, part in
      guard !voters.isEmpty else {
        if location == 0 { part.phrase(0, 0, .soft("Nothing is voted on.")) }
        return
      }
      let own = voters.filter { $0.location == location }
      let dots = own.map {
        $0.state == .up && !votes.idle.contains($0.id)
          ? Phrase("● ", Style(.location(location))) : .bold("✗ ", .failed)
      }.joined("")
      let x = part.phrase(0, 0, dots)
      let nodes = scene.nodes.filter { $0.location == location && $0.state == .up }
      let hosts = (nodes.isEmpty ? own.filter { $0.state == .up } : nodes).map(\.id)
      if hosts.isEmpty, !own.isEmpty { part.phrase(x, 0, .soft("no voter is up")) }
      let counts = hosts.map(votes.reached).uniqued.sorted(by: >)
      for (y, count) in counts.enumerated() {
        // A partition that splits the frame gives each side a row.
        let names = Self.names(of: hosts.filter { votes.reached(by: $0) == count }, scene)
        let subjects = counts.count == 1 ? [.soft("reaches")] : names
        let wordings = subjects.flatMap { subject in
          [noun, ""].map {
            subject + .strong(" \(count)") + .soft(" of \(voters.count)\($0)  ")
              + verdict(count, votes)
          }
        }
        let bare = .strong("\(count)") + .soft(" of \(voters.count) ") + verdict(count, votes)
        part.phrase(x, y, .longest(wordings + [bare], within: part.width - x))
      }
    }
  }

  /// A gray node still votes, but acknowledges no write.
  private static func countedVotes(_ scene: Scene) -> GroupVotes {
    if case .majority = scene.rules.write { scene.votes.withoutGray } else { scene.votes }
  }

  /// What the voters are called, if none of them is a node.
  private static func voterNoun(_ scene: Scene) -> String? {
    scene.votes.voters.contains { scene.simulation.host($0).kind == .storage }
      ? nil : Product(named: scene.status.product, scene.settings)?.voters?.name ?? "voter"
  }

  /// Who votes, unless that is just the nodes.
  private static func voters(_ scene: Scene) -> [String] {
    let voters = scene.votes.voters
    let outsiders = voters.count { scene.simulation.host($0).kind != .storage }
    let noun = Product(named: scene.status.product, scene.settings)?.voters?.name ?? "voter"
    guard !voters.isEmpty else { return [] }
    if scene.settings.storage.engine == .raft
      || [.members, .replicas].contains(scene.settings.replication.decider)
    {
      let members = counted(voters.count - outsiders, "node")
      guard outsiders > 0 else {
        return voters.count < scene.present ? ["of \(members) that vote"] : []
      }
      return ["of \(members) and \(counted(outsiders, noun))", "with \(counted(outsiders, noun))"]
    }
    return ["of the \(counted(voters.count, noun))", "of \(counted(voters.count, noun))"]
  }

  /// A row for each side, or else one for the voters that are up or that the leader reaches.
  private static func counts(_ scene: Scene, rows: Int, width: Int) -> [Phrase] {
    let votes = countedVotes(scene)
    var counts: [(names: [Phrase], votes: Int)]
    if let sides = votes.sides, sides.count == 1 {
      let fraction = Phrase.strong("\(votes.running)") + Phrase(" of \(votes.voters.count)")
      let noun = voterNoun(scene).map { " " + plural(votes.voters.count, $0) } ?? ""
      let verbs = votes.idle.isEmpty ? (" is up", " are up") : (" works", " work")
      let wordings = [noun + " up", votes.running == 1 ? verbs.0 : verbs.1].dropFirst(
        noun.isEmpty ? 1 : 0)
      return [
        .longest(
          wordings.map { fraction + Phrase($0 + "  ") + verdict(votes.running, votes) },
          within: width)
      ]
    } else if let sides = votes.sides, sides.count <= rows {
      counts = sides.map { (Self.names(of: $0.hosts, scene), $0.votes) }
    } else {
      let leader = scene.simulation.latestLeadership(ofGroup: scene.followedGroup)?.host
      counts = leader.map { [([scene.label($0) + " reaches"], votes.reached(by: $0))] } ?? []
    }
    let fraction = " of \(votes.voters.count)  "
    let room = width - fraction.columns - "✗ just half".columns - 1
    let names = counts.map { side in side.names.first { $0.columns <= room } ?? side.names.last! }
    let column = names.map(\.columns).max() ?? 0
    return zip(names, counts).map { name, side in
      name.leftAligned(column + 1) + .strong("\(side.votes)") + Phrase(fraction)
        + verdict(side.votes, votes)
    }
  }

  private static func verdict(_ count: Int, _ votes: GroupVotes) -> Phrase {
    guard count < votes.needed else { return Phrase("✓ majority", Style(.fresh)) }
    return .bold(2 * count == votes.voters.count ? "✗ just half" : "✗ minority", .failed)
  }

  /// Names a side by its data centers if it has all of their hosts, and else by the nodes that count. From long to short.
  private static func names(of side: [NodeID], _ scene: Scene) -> [Phrase] {
    let hosts = side.map(scene.simulation.host)
    let places = hosts.map(\.location).uniqued.sorted()
    let others = (scene.votes.sides ?? []).flatMap(\.hosts).filter { !side.contains($0) }
    let idle = countedVotes(scene).idle
    let nodes = hosts.filter { $0.kind == .storage && $0.state == .up && !idle.contains($0.id) }
    let isWhole = !others.contains { places.contains(scene.simulation.host($0).location) }
    let names =
      isWhole
      ? places.map { Phrase.bold(scene.simulation.shortLocationNames[$0], .location($0)) }
      : (nodes.isEmpty ? hosts : nodes).map { scene.label($0) }
    let verb = Phrase(names.count > 1 ? " have" : " has")
    let first = Phrase(scene.short(names[0].text, 9), names[0].parts[0].style)
    let more = Phrase(names.count > 1 ? " +\(names.count - 1)" : "")
    return [names.joined(" ") + verb, first + more + verb, first + more]
  }

  /// Clauses that follow "A write", from long to short.
  private static func writeWait(_ scene: Scene) -> [String] {
    switch scene.rules.write {
    case .nobody, .quorum: ["waits for no replica"]
    case .majority(let size): ["waits for \(size) of the \(scene.rules.replicas) nodes"]
    case .replicas(let count, let fallsBack):
      (fallsBack ? [", until a timeout", ", for a while"] : [""]).map {
        "waits for \(counted(count, "replica"))" + $0
      } + ["waits for \(counted(count, "replica"))"]
    case .allReplicas: ["waits for every replica"]
    case .inSyncSet: ["waits for the in-sync replicas", "waits for those in sync"]
    }
  }
}
