import CellUI
import ClusterSim
import Formatting
import Products

/// Words what the failure detector sees now, and the rule by which it decides.
struct DetectorText {
  struct Threshold {
    let name: String
    let value: String
    let at: SimDuration
    let role: Role
  }

  private let scene: Scene
  /// The nodes whose silence has passed a threshold, and the node that is closest to the next one.
  private let overdue: [Int]
  private let subject: Int?
  private var membership: Settings.Membership { scene.settings.membership }
  private var canFailOver: Bool {
    scene.settings.replication.failsOverByItself && scene.settings.storage.n > 1
  }

  init(_ scene: Scene) {
    self.scene = scene
    let silences = scene.nodes.indices.compactMap { index in
      scene.silence(index).map { (index, $0) }
    }
    overdue = silences.filter { $1.passed > 0 }.map(\.0)
    let undecided = silences.filter { $1.passed < $1.thresholds.count }
    subject = undecided.max { ($0.1.passed, $0.1.progress) < ($1.1.passed, $1.1.progress) }?.0
  }

  static func time(_ span: SimDuration) -> String {
    span < .seconds(1) ? NumberFormat.duration(span) : NumberFormat.trimmed(span.seconds, 1) + "s"
  }

  var thresholds: [Threshold] {
    func threshold(_ name: String, _ at: SimDuration, _ role: Role) -> Threshold {
      Threshold(name: name, value: Self.time(at), at: at, role: role)
    }
    let (raft, replication) = (scene.settings.raft, scene.settings.replication)
    switch scene.detection {
    case .none: return []
    case .heartbeats where scene.settings.storage.engine == .raft:
      return [
        threshold("min timeout", raft.electionMin, .stale),
        threshold("max timeout", raft.electionMax, .failed),
      ]
    case .heartbeats:
      let last = threshold("marked failed", replication.lease, .failed)
      return replication.fencing && replication.stepDown < replication.lease
        ? [threshold("steps down", replication.stepDown, .stale), last] : [last]
    case .gossip:
      // Phi and Lifeguard give each node its own thresholds. The labels stay with one node.
      let index =
        overdue.first { $0 == subject } ?? scene.nodes.indices.first { scene.silence($0) != nil }
      guard let own = index.flatMap(scene.silence)?.thresholds else { return [] }
      let both = [threshold("suspected", own[0], .stale), threshold("dead", own[1], .failed)]
      guard membership.detector == .phi else { return both }
      let phis = [min(membership.phiSuspect, membership.phiThreshold), membership.phiThreshold]
      return zip(both, phis).map {
        Threshold(
          name: $0.name, value: "phi " + NumberFormat.trimmed($1, 1), at: $0.at, role: $0.role)
      }
    }
  }

  /// A product's timer, if the silence before a failover differs from it. Such a timer starts at a
  /// heartbeat or between two.
  private var meanTimer: ClusterTimer? {
    ClusterTimer(scene.settings).flatMap { $0.value == scene.settings.replication.lease ? nil : $0 }
  }

  /// The only primary, if it has kept its lease through a partition that has outlasted a threshold.
  /// The screen doesn't show on which side the lease store is.
  private var leaseHolderDespitePartition: String? {
    guard scene.settings.replication.decider == .leaseStore, scene.leaders.groups == 1,
      let partition = scene.disruptions.last(where: \.action.isPartition),
      let leadership = scene.simulation.leaderships.last, leadership.from < partition.at,
      scene.now - partition.at > scene.settings.replication.lease / 2,
      scene.contacts[leadership.host.index]?.isSilent == false
    else { return nil }
    return scene.name(leadership.host)
  }

  /// Names the bars and the marks of their thresholds, in wordings from long to short.
  var legend: [Phrase] {
    let all = thresholds
    guard !all.isEmpty, !Heartbeats.hasTraces(scene) else { return [] }
    guard !scene.votersLackMajority || !canFailOver else {
      let state = "no node reaches a majority of the voters"
      return [state + ", so no failover", "no majority of voters, so no failover"].map(Phrase.soft)
    }
    guard scene.settings.storage.engine != .raft else {
      let range = "\(all[0].value) to \(all[1].value)"
      let timeout = "  ┊ election timeout, " + range
      guard scene.leaders.groups > 1 else {
        let bar = "━ its leader's silence"
        return [bar + timeout, bar + "  ┊ timeout " + range, "┊ timeout " + range].map(Phrase.soft)
      }
      // A node that works has a full bar if any one of the leaders that it follows is silent.
      let bar = "━ each node's longest wait as a follower"
      return [bar + timeout, bar + "  ┊ timeout " + range, bar, "━ wait for a leader"].map(
        Phrase.soft)
    }
    if let holder = leaseHolderDespitePartition {
      return [.soft("\(holder) still renews its lease, so no failover")]
    }
    // "Marked failed at 10s" would read like an event.
    let word = scene.settings.actsOnGossip ? "at" : "after"
    let marks = all.map { "\($0.name) \(word) \($0.value)" }
    let full = "━ silence  ┊ " + marks.joined(separator: "  ┊ ")
    let short = marks.joined(separator: ", ")
    let means = meanTimer == nil ? [] : [full + " on average", short + " (mean)"]
    let timer = means.last ?? short
    // Masters that hear each other have a long bar too, if they are too few.
    let ofMinority =
      scene.settings.replication.decider == .masters && scene.situation.isPartitioned
      ? ["━ time without a majority of masters  ┊ " + timer] : []
    return (ofMinority + means + [full, short]).map(Phrase.soft)
  }

  // MARK: What it sees now

  private func name(_ index: Int) -> String { scene.nodes[index].name }

  private func names(_ indices: [Int]) -> String {
    indices.count == 1 ? name(indices[0]) : counted(indices.count, "node")
  }

  private func age(_ index: Int) -> String {
    guard let duration = scene.silence(index)?.duration else { return "a while" }
    return duration < .milliseconds(300) ? Self.time(duration) : NumberFormat.age(duration)
  }

  /// What gossip sees, the most important sentence first.
  var sentences: [Phrase] {
    guard let observer = scene.observer else { return [.strong("No node is running.")] }
    guard scene.present > 1 else { return [.strong("A single node has nobody to watch.")] }
    let who = name(observer)
    let suspects = overdue.filter { scene.belief($0) == .suspect }
    if let subject, !suspects.isEmpty {
      let detail =
        suspects.count > 1
        ? "."
        : membership.detector == .swim
          ? ", which has not refuted that for \(age(subject))."
          : ", whose heartbeat has stood still for \(age(subject))."
      return [.bold("\(who) suspects \(names(suspects))", .stale) + detail, "Dead, or only slow?"]
    }
    guard overdue.isEmpty else {
      let verdict = Phrase.bold("\(who) has declared \(names(overdue)) dead.", .failed)
      guard
        overdue.contains(where: { scene.facts(of: scene.nodes[$0]).trueState ?? .killed != .killed }
        )
      else {
        guard overdue.count == 1 else { return [verdict] }
        let census = scene.simulation.census(of: scene.nodes[overdue[0]].id)
        let all = counted(census.alive + census.suspect + census.dead, "running node")
        return [verdict, Phrase("\(NumberFormat.count(census.dead)) of \(all) say so.")]
      }
      return [verdict, "Silence looks the same as a crash."]
    }
    let calm = Phrase.strong("\(who) suspects nobody.")
    if let node = scene.gossip.subject, case let census = scene.simulation.census(of: node.id),
      census.suspect > 0
    {
      let others = counted(census.suspect, "other node")
      return [
        .strong("\(who) suspects nobody yet."), Phrase("\(node.name) is suspected by \(others)."),
      ]
    }
    let own = scene.simulation.census(of: scene.nodes[observer].id)
    if own.suspect + own.dead > 0, !scene.hidesCause {
      let verb = own.suspect > 0 ? "suspected" : "declared dead"
      return [calm, Phrase("But it is \(verb) by \(counted(own.suspect + own.dead, "node")).")]
    }
    if let probed = scene.probed {
      return [calm, Phrase("In this period it pings \(name(probed)).")]
    }
    guard let subject, let silence = scene.silence(subject)?.duration else { return [calm] }
    return [calm, Phrase("The longest silence is \(NumberFormat.age(silence)).")]
  }

  // MARK: The rule

  /// The rule of a gossip round for a title, in wordings from long to short.
  var roundNotes: [Phrase] {
    let round = "every \(Self.time(membership.gossipInterval)), each node tells "
    let whom = counted(min(membership.fanout, scene.present - 1), "random other")
    return [round + whom + " what it knows", round + whom].map(Phrase.soft)
  }

  var rule: String {
    let round =
      "Every \(Self.time(membership.gossipInterval)), each node raises its heartbeat, gossips all "
      + "that it knows to \(counted(membership.fanout, "peer")), and checks the silences."
    switch membership.detector {
    case .heartbeat: return round
    case .phi: return round + " Phi scales the thresholds to the usual gaps."
    case .swim:
      return "Every \(Self.time(membership.swimPeriod)), each node pings one peer, and after "
        + "\(Self.time(membership.pingTimeout)) asks \(counted(membership.indirect, "other")) to try. "
        + "With no ack, a suspicion spreads, which only the suspect can refute."
        + (membership.lifeguard ? " Each confirmation shortens it." : "")
    }
  }
}
