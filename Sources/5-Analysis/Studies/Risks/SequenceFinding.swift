import ClusterSim
import Formatting
import ScenarioFiles

/// What a `SequenceSearch` found out about one kind of harm.
public struct SequenceFinding: Equatable, Sendable {
  public enum Harm: String, CaseIterable, Sendable {
    /// Counts only destroyed writes. A cluster that overwrites some does so without any fault.
    case lostWrites = "lost-writes"
    /// Counts only reads that missed a write by more than `Outcomes.grace`. Most clusters that
    /// allow stale reads have a few shorter ones, at random, without any fault.
    case staleReads = "stale-reads"

    public var title: String { self == .lostWrites ? "Lost writes" : "Stale reads" }

    func count(in simulation: Simulation) -> Int {
      switch self {
      case .lostWrites: simulation.lostWrites.destroyed
      case .staleReads: simulation.metrics.outcomes.total.staleBeyondGrace
      }
    }
  }

  /// The most destructive kind of fault in a sequence.
  public enum Need: String, CaseIterable, Sendable {
    case nothing
    case crashesOrPartitions = "crashes-or-partitions"
    case wipe
    case powerFailure = "power-failure"

    init(_ actions: [Action]) {
      let verbs = actions.map(\.verb)
      self =
        if verbs.contains(.outage) {
          .powerFailure
        } else if verbs.contains(.wipe) {
          .wipe
        } else {
          verbs.isEmpty ? .nothing : .crashesOrPartitions
        }
    }

    public var text: String {
      switch self {
      case .nothing: "without any fault"
      case .crashesOrPartitions: "with disks intact"
      case .wipe: "with a wiped disk"
      case .powerFailure: "with a power failure"
      }
    }
  }

  /// A sequence that did the harm with every seed.
  public struct Example: Equatable, Sendable {
    public let actions: [TimedAction]
    /// The run that shows the harm. It has `actions` planned, after the scenario's own.
    public let configuration: ClusterConfiguration
    public let end: Instant
    /// How much harm each seed showed, the first being that of `configuration`.
    public let counts: [Int]

    public var need: Need { Need(actions.map(\.action)) }

    /// The first `count` actions in one line, such as `kill n2, kill n3; 20s later, wipe n1`.
    public func story(_ count: Int) -> String {
      let told = actions.indices.prefix(count).map { index in
        let gap = index == 0 ? .zero : actions[index].at - actions[index - 1].at
        return (index == 0 ? "" : gap == .zero ? ", " : "; \(gap) later, ")
          + actions[index].action.text
      }
      return told.joined() + (count < actions.count ? " and \(actions.count - count) more" : "")
    }
  }

  public let harm: Harm
  /// How many sequences were tried, up to the one that did the harm.
  public var tries: Int { triesByNeed.values.reduce(0, +) }
  var triesByNeed: [Need: Int] = [:]
  public internal(set) var example: Example?

  public init(harm: Harm) { self.harm = harm }

  /// The result in one line, such as `with a wiped disk: kill n2; 20s later, wipe n1`. The last
  /// actions are only counted if the line would have more than `width` characters.
  public func summary(width: Int = .max) -> String {
    guard let example else { return "none found in \(counted(tries, "try", "tries"))" }
    let lines = example.actions.indices.map { "\(example.need.text): \(example.story($0 + 1))" }
    return lines.last { $0.count <= width } ?? example.need.text
  }

  /// Says what was tried in vain before an example that needs a wiped disk or a power failure.
  public var milderTriesText: String? {
    guard let need = example?.need, need == .wipe || need == .powerFailure else { return nil }
    let count = Need.allCases.prefix { $0 != need }.reduce(0) { $0 + triesByNeed[$1, default: 0] }
    let kinds = need == .wipe ? "crashes and partitions" : "crashes, partitions and one wiped disk"
    return "With only \(kinds), none found in \(counted(count, "try", "tries"))."
  }

  /// How much harm the example did, such as `120 to 150 acknowledged writes lost in 60s`.
  public var measurement: String? {
    guard let example, let least = example.counts.min(), let most = example.counts.max() else {
      return nil
    }
    let range = least == most ? "" : "\(NumberFormat.count(least)) to "
    let lost = example.configuration.settings.storage.lastWriteWins ? "destroyed" : "lost"
    let amount =
      harm == .lostWrites
      ? "\(counted(most, "acknowledged write")) \(lost)"
      : "\(counted(most, "read")) stale by over \(Outcomes.grace)"
    return "\(range)\(amount) in \(example.end - Instant.zero), on \(example.counts.count) seeds"
  }

  /// The example as a scenario file.
  public var scenario: String? {
    guard let example, let measurement else { return nil }
    return try? RecordingText.text(
      example.configuration, Recording(), end: example.end, comment: "\(measurement).")
  }
}
