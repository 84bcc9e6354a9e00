import ClusterSim
import Formatting
import Products
import Studies

/// The dial of who answers a read under Raft, and what it makes sure of first.
public enum RaftDial {
  public static func describe(_ reads: Settings.RaftReads) -> (label: String, about: String) {
    switch reads {
    case .log: ("via the log", "each read is committed to the log, like a write")
    case .index: ("ReadIndex", "the leader first hears from a majority")
    case .lease: ("lease", "the leader trusts its clock until its lease ends")
    case .local: ("unchecked", "the leader answers without any check")
    case .any: ("any member", "any member answers from its own state")
    }
  }

  /// - Parameter product: The product that the cluster stands for. It offers only its own levels.
  public static func make(_ simulation: Simulation, product: Product? = nil) -> Dial {
    let present = simulation.settings.raft.reads
    let values = Settings.RaftReads.allCases.compactMap { reads -> Dial.Value? in
      let (label, about) = describe(reads)
      let own = product?.name(ofReads: reads)
      guard product == nil || own != nil || reads == present else { return nil }
      return Dial.Value(own ?? label, setting: [("raft.reads", reads.rawValue)], about: about)
    }
    let messages = Dial.Row("messages/s", .count) {
      .rate($0.end.messageCounts.sent - $0.start.messageCounts.sent, seconds: $0.seconds)
    }
    let stale = Dial.Row("leader isolated", .incidents(noun: "stale")) { run in
      let count = run.clients.staleFromQuorum
      guard count == 0 else {
        return Figure("\(NumberFormat.count(count)) stale", value: Double(count), role: .stale)
      }
      // A few seconds without a stale read don't prove that there can't be one.
      let promise = run.end.promises.database.freshReads
      return Figure(promise.holds == true ? "always fresh" : "none seen", value: 0)
    }
    let partition = Experiment(
      for: { $0.raft.electionMax * 2 + .seconds(3) }, draws: .times(3, eachOver: .seconds(3)),
      faults: Experiment.on(leader) { [(.zero, .partition(.peers(node: $0)))] }, rows: [stale])
    let withDrift = Dial.Row("with clock drift", .outcome, Dial.Row.freshness.figure)
    let drift = Experiment(
      for: { _ in .milliseconds(1) },
      faults: Experiment.on(leader) { [(.zero, .skew(host: $0, offset: .zero, drift: -0.1))] },
      rows: [withDrift])
    let trade = Trade(
      subject: "A read that skips the check",
      gains: [.init(.meanRead, "answers sooner"), .init(messages, "sends less")],
      costs: [stale, withDrift].map { .init($0, "may miss a write") })
    return Dial(
      title: "Reads", trade: trade, values: values,
      experiments: [
        Experiment(rows: [.meanRead, .readP99, messages, .failed]), partition, drift,
      ], scope: Dial.databaseScope
    ).pointless(if: simulation.promises.n == 1, "A leader without followers can't be deposed.")
  }

  /// Without a leader, any node may be the next one.
  private static func leader(_ cluster: Simulation, _ draw: Int) -> NodeID? {
    cluster.victim(draw)?.host ?? cluster.storageViews.first { $0.state == .up }?.id
  }
}
