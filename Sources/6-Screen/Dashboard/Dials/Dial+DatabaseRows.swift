import ClusterSim
import Formatting
import Studies

// The rows about the database alone, which leave out what a cache adds or hides.
extension Dial.Row {
  static var meanRead: Dial.Row { latency("read", \.databaseReads) }
  static var meanWrite: Dial.Row { latency("write", \.databaseWrites) }
  static var readP99: Dial.Row { latency("read p99", \.databaseReads, at: .detail) }
  static var writeP99: Dial.Row { latency("write p99", \.databaseWrites, at: .detail) }

  /// A grid has means in its titles, and p99s in its cells.
  static func latency(
    _ word: String, _ histogram: KeyPath<ForkProbe, LatencyHistogram>, at place: Place = .cell
  ) -> Dial.Row {
    Dial.Row(
      place == .detail ? word : "mean " + word, place == .detail ? .tail : .duration, at: place
    ) { run in
      guard let latencies = run.end.metrics.probe?[keyPath: histogram] else { return .unknown }
      let figure: Figure = place == .detail ? .p99(latencies) : .meanLatency(latencies)
      return figure.captioned { "\(word) \($0)" }
    }
  }

  /// The share of requests that failed or are still waiting, with the bar of a grid's cell.
  static var databaseFailures: Dial.Row {
    Dial.Row("failed", .share) { run in
      let (outcomes, clients) = (run.databaseOutcomes, run.clients)
      guard outcomes.total > 0 else { return .unknown }
      let word = outcomes.stalled > outcomes.failed ? "waiting" : "failed"
      var figure = Figure.unserved(outcomes)
      if figure.role != nil { figure.caption = "\(figure.text) \(word)" }
      figure.outcomes = outcomes
      if clients.readLatency.count * 10 > clients.reads * 9,
        clients.writeLatency.count * 2 < clients.writes
      {
        figure.remark = "Reads succeed, but most writes don't."
      }
      return figure
    }
  }

  private static let earlierWrites =
    "New writes would be seen, but reads miss those made under earlier settings."

  static var databaseStaleReads: Dial.Row {
    Dial.Row("stale reads", .share) { run in
      var figure = Figure.stale(run.databaseOutcomes.staleShare)
      if run.missesLostWrites {
        figure.remark = "These reads miss acknowledged writes that were lost."
      } else if run.missesEarlierWrites {
        figure.remark = earlierWrites
      }
      return figure
    }
  }

  /// What the settings promise about reads, under the present faults. In the cell of a grid, a
  /// measured share of stale reads takes its place.
  static var freshness: Dial.Row {
    Dial.Row("reads", .outcome) { run in
      let promise = run.end.promises.database.freshReads
      let missesPastWrites = run.missesEarlierWrites || run.missesLostWrites
      var figure = Figure("can be stale", rank: 2, role: .stale)
      let text: String? =
        switch promise.hazards.first {
        case _ where promise.unmodeled == .consumerOffsets: "offsets not modeled"
        case nil where missesPastWrites: "fresh for new writes"
        case nil: promise.holds == true ? "always fresh" : "fresh in this model"
        case .failover?, .unacknowledgedVoter?, .uncleanElection?, .splitBrain?, .lateFencing?,
          .forcedPromotion?:
          "fresh until failover"
        case .crash?: "fresh until a crash"
        case .powerFailure?: "fresh until outage"
        case .retriedWrite?: "fresh until a retry"
        default: nil
        }
      if let text { figure = Figure(text, rank: promise.holdsInModel ? 0 : 1) }
      figure.caption = figure.text
      // Writes that were lost earlier are missed with every value, so they say nothing about this one.
      if let share = run.databaseOutcomes.staleShare, share > 0, !run.missesLostWrites {
        figure.caption = NumberFormat.percent(share) + " stale"
        figure.role = .stale
        figure.rank = 2
        if run.missesEarlierWrites {
          figure.footnote = earlierWrites
        } else if run.settings.storage.engine == .leaderless, run.end.promises.quorumsOverlap {
          figure.footnote = promise.hazards.first?.reason
        }
      }
      return figure
    }
  }
}

extension Experiment.Run {
  fileprivate var databaseOutcomes: Outcomes {
    end.metrics.outcomes.recentInDatabase(end.now - start.now)
  }

  /// Whether reads were stale after writes were destroyed, although the settings promise fresh ones.
  fileprivate var missesLostWrites: Bool {
    databaseOutcomes.stale > 0 && end.promises.database.freshReads.holdsInModel
      && end.lostWrites.destroyed > 0
  }

  /// Whether reads were stale although the present settings promise that they aren't.
  fileprivate var missesEarlierWrites: Bool {
    databaseOutcomes.stale > 0 && end.promises.database.freshReads.holdsInModel
      && end.promisesOfRun.database.freshReads.hazards.contains(.changedSetting)
  }
}
