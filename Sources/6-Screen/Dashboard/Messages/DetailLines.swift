import CellUI
import ClusterSim
import Formatting
import MessageDiagrams

/// Words the state that is too large for a lifeline: siblings with their version vectors, or the
/// heartbeat tables of a merge.
enum DetailLines {
  static func lines(_ detail: RowDetail, _ simulation: Simulation, width: Int = .max) -> [Phrase] {
    switch detail {
    case .versions(let replicas):
      lines(replicas, simulation, width: width) + legend(replicas, simulation)
    case .merge(let merge): lines(merge, simulation)
    }
  }

  /// The lines that a detail of this kind usually needs.
  static func maxCount(like detail: RowDetail) -> Int {
    switch detail {
    case .versions(let replicas): min(3, replicas.count) + 1
    case .merge: 4
    }
  }

  /// One line for all replicas that have the same versions. Siblings that don't fit get more lines.
  private static func lines(_ replicas: [ReplicaVersions], _ simulation: Simulation, width: Int)
    -> [Phrase]
  {
    replicas.flatMap { replica -> [Phrase] in
      let alike = replicas.filter { $0.versions == replica.versions }
      guard alike[0].host == replica.host else { return [] }
      let names = alike.map { simulation.host($0.host).name }
      let versions = replica.versions.map {
        Phrase.strong($0.text) + Phrase(" " + text($0.clock, simulation))
      }
      var lines = [
        Phrase.strong(names.joined(separator: " "))
          + .soft(" \(plural(names.count, "has", "have")) ") + (versions.first ?? "nothing")
      ]
      for version in versions.dropFirst() {
        if lines[lines.count - 1].columns + 5 + version.columns > width { lines.append(" ") }
        lines[lines.count - 1] += .soft(" and ") + version
      }
      return lines
    }
  }

  /// For each node in a version vector, the numbers of its writes that the version includes.
  private static func writes(_ clock: VectorClock, _ simulation: Simulation)
    -> [(node: String, numbers: [String])]
  {
    Set(clock.entries.map(\.node) + clock.dots.map(\.node)).sorted().map { node in
      let run = clock.entries.filter { $0.node == node }.map {
        $0.counter == 1 ? "1" : "1-\($0.counter)"
      }
      let later = clock.dots.filter { $0.node == node }.map { "\($0.counter)" }
      return (simulation.host(node).name, run + later)
    }
  }

  /// A version vector, as in `[Sx:1-2 Sy:1]`, or `[n1:1,3,5]` if it has gaps.
  private static func text(_ clock: VectorClock, _ simulation: Simulation) -> String {
    let entries = writes(clock, simulation).map { "\($0):\($1.joined(separator: ","))" }
    return "[\(entries.joined(separator: " "))]"
  }

  /// Reads one entry of a version vector aloud.
  private static func legend(_ replicas: [ReplicaVersions], _ simulation: Simulation) -> [Phrase] {
    guard let clock = replicas.flatMap(\.versions).last?.clock,
      let (node, numbers) = writes(clock, simulation).first
    else { return [] }
    let noun = numbers.count > 1 || numbers[0].contains("-") ? "writes" : "write"
    return [
      .soft(
        "In a version vector, \(node):\(numbers.joined(separator: ",")) means that it includes "
          + "\(node)'s \(noun) \(numbers.map { $0.replacing("-", with: " to ") }.listed).")
    ]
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
