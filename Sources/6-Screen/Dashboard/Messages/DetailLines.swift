import CellUI
import ClusterSim
import Formatting
import MessageDiagrams

/// Words the state that is too large for a lifeline: siblings with their version vectors, or the
/// heartbeat tables of a merge.
enum DetailLines {
  static func lines(_ detail: RowDetail, _ simulation: Simulation) -> [Phrase] {
    switch detail {
    case .versions(let replicas): lines(replicas, simulation)
    case .merge(let merge): lines(merge, simulation)
    }
  }

  /// The most lines that a detail of this kind has.
  static func maxCount(like detail: RowDetail) -> Int {
    switch detail {
    case .versions(let replicas): min(3, replicas.count)
    case .merge: 4
    }
  }

  /// One line for all replicas that have the same versions.
  private static func lines(_ replicas: [ReplicaVersions], _ simulation: Simulation) -> [Phrase] {
    replicas.compactMap { replica in
      let alike = replicas.filter { $0.versions == replica.versions }
      guard alike[0].host == replica.host else { return nil }
      let names = alike.map { simulation.host($0.host).name }
      let versions = replica.versions.map {
        Phrase.strong($0.text) + Phrase(" (\(text($0.clock, simulation)))")
      }
      let list = versions.dropFirst().reduce(versions.first ?? "nothing") {
        $0 + .soft(" and ") + $1
      }
      return .bold(names.joined(separator: " "), .location(simulation.host(replica.host).location))
        + .soft(" \(plural(names.count, "has", "have")) ") + list
    }
  }

  /// A version vector, as in `Sx 2, Sy 1`. A write that follows a gap is listed by itself, as `Sx #4`.
  private static func text(_ clock: VectorClock, _ simulation: Simulation) -> String {
    let entries = clock.entries.map { "\(simulation.host($0.node).name) \($0.counter)" }
    let dots = clock.dots.map { "\(simulation.host($0.node).name) #\($0.counter)" }
    return (entries + dots).joined(separator: ", ")
  }

  private static func lines(_ merge: HeartbeatMerge, _ simulation: Simulation) -> [Phrase] {
    let names = merge.entries.map { String(simulation.host($0.node).name.suffix(5)) }
    let (sender, receiver) = (
      simulation.host(merge.sender).name, simulation.host(merge.receiver).name
    )
    let labels = ["heartbeats of", "\(receiver) had", "\(sender) sent", "\(receiver) keeps"]
    let width = labels.map(\.columns).max() ?? 0
    let cells: [[Phrase]] = [
      names.map { .soft($0.rightAligned(6)) },
      merge.entries.map { Phrase("\($0.had)".rightAligned(6)) },
      merge.entries.map { Phrase(($0.got.map { "\($0)" } ?? "-").rightAligned(6)) },
      merge.entries.map {
        let text = "\($0.keeps > $0.had ? "↑" : "")\($0.keeps)".rightAligned(6)
        return $0.keeps > $0.had ? .strong(text) : Phrase(text)
      },
    ]
    return zip(labels, cells).map { $1.reduce(Phrase.soft($0.leftAligned(width)), +) }
  }
}
