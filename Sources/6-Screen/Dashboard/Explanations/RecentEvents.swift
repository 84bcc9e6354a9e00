import CellUI
import ClusterSim
import Formatting

/// The latest changes in membership: who was suspected, marked down or seen again.
enum RecentEvents {
  /// Returns the latest events that fit in `rows` whole, oldest first. Long events are wrapped.
  static func lines(_ scene: Scene, width: Int, rows: Int) -> [Phrase] {
    // The log names faults, which a learner may have to find.
    guard !scene.hidesCause else { return [] }
    var lines: [Phrase] = []
    for event in latest(scene.simulation, limit: rows).reversed() {
      let time = NumberFormat.clock(wholeSeconds: event.at) + "  "
      let wrapped = Phrase.wrapped(event.text, width: width - time.columns, after: .soft(time))
      if lines.count + wrapped.count <= rows { lines = wrapped + lines }
    }
    return lines
  }

  /// Returns up to `limit` recent events, oldest first. If the same thing happened to several hosts
  /// in less than a second, that is one event.
  static func latest(_ simulation: Simulation, limit: Int) -> [(at: Instant, text: String)] {
    let log = simulation.log
    var found: [LogEntry] = []
    for age in 0..<log.count where found.count <= limit {
      let entry = log.latest(age)
      guard isShown(entry, simulation) else { continue }
      if let last = found.last, let later = last.hostEvent, let event = entry.hostEvent,
        event.kind == later.kind, last.at - entry.at < .seconds(1)
      {
        found[found.count - 1].hostEvent?.hosts = (event.hosts + later.hosts).uniqued.sorted {
          ($0.count, $0) < ($1.count, $1)
        }
      } else if found.last.map({
        $0.at.second != entry.at.second || text($0, simulation) != text(entry, simulation)
      }) != false {
        found.append(entry)
      }
    }
    return found.prefix(max(0, limit)).reversed().map { ($0.at, text($0, simulation)) }
  }

  /// What gossip says is left out for a cluster that doesn't act on it.
  private static func isShown(_ entry: LogEntry, _ simulation: Simulation) -> Bool {
    if case .recovered? = entry.milestone {
      // Recovery is judged among the nodes that are up and reachable, so another fault can fake it.
      return !simulation.faults.contains {
        $0.at <= entry.at && $0.endedAt ?? simulation.now > entry.at
      }
    }
    if case .detected(let fault, let time)? = entry.milestone {
      let start = entry.at - time
      let isRepeated = simulation.faults.contains {
        $0.at == start && $0.action == fault && simulation.fault(repeatedBy: $0) != nil
      }
      if isRepeated
        || !fault.isPartition && !fault.isCrash
          && simulation.isDetectionSkewed(from: start, to: entry.at)
      {
        return false
      }
    }
    // A planned action that was refused has no row in panel 6.
    return entry.milestone == .refused || [.ring, .storage].contains(entry.kind)
      || entry.kind == .membership && simulation.settings.actsOnGossip
  }

  /// The entry's text for the screen. The log names a fault in command syntax, whereas the screen
  /// uses the label from the list of actions.
  private static func text(_ entry: LogEntry, _ simulation: Simulation) -> String {
    switch entry.milestone {
    case .detected(let fault, let time)?
    where simulation.isDetectionSkewed(from: entry.at - time, to: entry.at):
      "detected: \(fault.label(simulation))"
    case .detected(let fault, let time)?:
      "detected in \(NumberFormat.duration(time)): \(fault.label(simulation))"
    // TCP can hold up clients for seconds longer, and a node that was removed never came back.
    // Another fault may be what has held up the recovery.
    case .recovered(let fault, let time)?
    where fault.degradation == .lossy
      || simulation.faults.compactMap(\.endedAt).contains(where: {
        $0 > entry.at - time && $0 <= entry.at
      })
      || fault.host.flatMap(simulation.host(named:))?.state == .left:
      "the replicas are in sync"
    case .recovered(let fault, let time)? where fault.isPartition:
      "replicas in sync \(NumberFormat.duration(time)) after the heal"
    case .recovered(let fault, let time)?:
      "recovered from \(fault.noun(simulation)), "
        + "\(NumberFormat.duration(time)) after the fault ended"
    case .refused?, nil: entry.hostEvent?.text ?? entry.text
    }
  }
}

extension Simulation {
  /// Whether other faults have made a detection time say nothing about the detector. A partition or
  /// packet loss may have silenced nodes before, and a node that restarts meanwhile starts over.
  func isDetectionSkewed(from start: Instant, to end: Instant) -> Bool {
    let hasRestart = faults.contains {
      $0.action.isCrash && $0.endedAt.map { start < $0 && $0 < end } == true
    }
    return hasRestart && (settings.actsOnGossip || settings.storage.engine == .raft)
      || faults.contains {
        ($0.action.isPartition || $0.action.degradation == .lossy) && $0.at < start
          && $0.endedAt ?? now > start
      }
  }
}
