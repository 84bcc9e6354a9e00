import ClusterSim

extension Simulation {
  /// The leader that a draw of an experiment kills, pauses or partitions. It is one that leads now,
  /// in a group that can spare it best, so that an earlier fault elsewhere doesn't decide the result.
  public func victim(_ draw: Int) -> Leadership? {
    let groups =
      settings.storage.engine == .raft
      ? raftGroups.map { $0.servers.filter(\.isRunning).map(\.host) }
      : replicaGroups.map { $0.filter(\.isRunning).map(\.host) }
    let leading = groups.groupIDs.compactMap(latestLeadership(ofGroup:)).filter {
      $0.until == nil && host($0.host).state == .up
    }
    let spares = leading.map { leadership in
      let others = groups[leadership.group].filter { $0 != leadership.host }
      return others.map { one in others.count { $0 == one || reachable(one, $0) } }.max() ?? 0
    }
    return zip(leading, spares).filter { $0.1 == spares.max() }.map(\.0).drawn(draw)
  }

  /// The active faults, except a flushed cache, which refills by itself.
  var lastingFaults: [FaultTimeline] {
    activeFaultTimelines.filter { if case .coldCache = $0.action { false } else { true } }
  }

  /// The active faults of hosts and links.
  public var failures: [FaultTimeline] {
    activeFaultTimelines.filter { $0.action.record.group != .load }
  }

  /// What a row calls the crash of an experiment.
  var aCrash: String { failures.isEmpty ? "a crash" : "another crash" }
}

extension Array {
  /// The element for a draw of an experiment. The draws take the elements in turn.
  func drawn(_ draw: Int) -> Element? { isEmpty ? nil : self[draw % count] }
}

extension Experiment.Run {
  var victim: Leadership? { start.victim(draw) }

  /// When another node took over from a leader.
  func takeover(from old: Leadership?) -> Instant? {
    end.leaderships.first { $0.group == old?.group && $0.from > start.now && $0.host != old?.host }?
      .from
  }
}
