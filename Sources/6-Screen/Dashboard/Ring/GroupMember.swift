import CellUI
import ClusterSim
import Formatting
import Platform

/// A server of a replica group, with its role and its lag, on any engine that has groups.
struct GroupMember {
  enum Lag: Equatable {
    case unknown, none
    case entries(Int)
    /// The age of the oldest entry that the server lacks.
    case time(SimDuration)
  }

  let host: NodeID
  let mark: Mark
  /// Whether the server acts as the leader. In a split brain, several do.
  let leads: Bool
  /// Whether the server is a running primary, even one that doesn't serve.
  private(set) var isPrimary = false
  /// How many log entries the server lacks, or nil if that is unknown.
  private let entries: Int?
  private var age: SimDuration?
  private var waitsForBackoff = false
  private(set) var lag = Lag.unknown

  static func all(in group: GroupID, _ scene: Scene, _ glyphs: Glyphs) -> [GroupMember] {
    func mark(_ role: Mark, of host: NodeID) -> Mark {
      scene.facts(of: host).trueState == .frozen
        ? Mark(glyph: role.glyph, word: "frozen", style: role.style) : role
    }
    let raft = scene.raftGroups.dropFirst(group.index).first?.servers.map {
      GroupMember(
        host: $0.host, mark: mark(Words.server($0, glyphs), of: $0.host),
        leads: $0.state == .leader, entries: $0.lag.map { Int($0) })
    }
    let members =
      raft
      ?? (scene.simulation.replicaGroups.dropFirst(group.index).first ?? []).map {
        let isPrimary = $0.isRunning && $0.role == .primary
        // A fenced primary holds writes that it can't commit, which is not lag.
        let isFenced = isPrimary && $0.isReady && !$0.isServing
        return GroupMember(
          host: $0.host,
          mark: mark(Words.server($0, glyphs, scene.settings), of: $0.host),
          leads: isPrimary && $0.isServing, isPrimary: isPrimary,
          entries: isFenced || $0.isBlank ? nil : $0.lagEntries, age: isFenced ? nil : $0.lag,
          waitsForBackoff: $0.waitsForBackoff)
      }
    // Without a leader, nothing is written, so the age of what a member lacks is only that outage's.
    // The same goes for the last writes of one of several primaries that has stopped.
    let isWritten =
      scene.settings.storage.engine == .multiPrimary
      ? members.allSatisfy { scene.simulation.host($0.host).state == .up }
      : members.contains(where: \.leads)
    return members.map { member in
      var member = member
      member.lag = member.lag(whileWritten: isWritten, scene.simulation)
      return member
    }
  }

  private func lag(whileWritten isWritten: Bool, _ simulation: Simulation) -> Lag {
    guard let entries, simulation.host(host).state == .up else { return .unknown }
    // Without a leader, there is no log to count against: a crash may have emptied it.
    guard entries > 0 else { return isWritten ? .none : .unknown }
    guard isWritten else { return .entries(entries) }
    guard let age, age >= .microseconds(50) else { return .entries(entries) }
    return .time(age)
  }

  var isLagging: Bool { age.map { $0 > .seconds(1) } ?? (entries ?? 0 > 100) }

  /// Such as `472 writes behind`, from long to short. Empty if the lag is unknown.
  var lagWords: [Phrase] {
    let texts: [String] =
      switch lag {
      case .unknown: []
      case .none: ["caught up"]
      case .entries(let count):
        [
          counted(count, "write") + " behind", NumberFormat.compact(count) + " behind",
          "lag " + NumberFormat.compact(count),
        ]
      case .time(let age) where waitsForBackoff:
        [" behind: TCP backoff", ": TCP backoff", " behind"].map { NumberFormat.duration(age) + $0 }
      case .time(let age):
        [NumberFormat.duration(age) + " behind", "lag " + NumberFormat.duration(age)]
      }
    return texts.map { Phrase($0, isLagging ? Style(.stale, .bold) : .soft) }
  }

  /// The bar is logarithmic: every quarter of it stands for ten times as many entries.
  func drawLagBar(_ canvas: inout Canvas, _ x: Int, _ y: Int, width: Int) {
    let share = log10(Double(1 + max(0, entries ?? 0))) / 4
    ShareBar.draw(share, isLagging ? .staleArea : .freshArea, &canvas, x, y, width: width)
  }
}
