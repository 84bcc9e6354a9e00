import ClusterSim
import Formatting
import Studies

// The rows about the database alone, which leave out what a cache adds or hides.
extension Dial.Row {
  static var meanRead: Dial.Row { latency(of: .read) }
  static var meanWrite: Dial.Row { latency(of: .write) }
  static var readP99: Dial.Row { latency(of: .read, at: .detail) }
  static var writeP99: Dial.Row { latency(of: .write, at: .detail) }

  /// A grid has p99s in its cells. Its titles have means, or the share that fails if that is notable.
  static func latency(of kind: RequestKind, at place: Place = .cell) -> Dial.Row {
    let word = kind == .read ? "read" : "write"
    return Dial.Row(
      place == .detail ? word + " p99" : "mean " + word, place == .detail ? .tail : .duration,
      at: place
    ) { run in
      guard let probe = run.end.metrics.probe else { return .unknown }
      let latencies = kind == .read ? probe.databaseReads : probe.databaseWrites
      guard place != .detail else { return Figure.p99(latencies).captioned { "\(word) p99 \($0)" } }
      // R and W say which kind of request they are about.
      let isNamed = run.settings.storage.engine == .leaderless
      let mean = Figure.meanLatency(latencies).captioned { "\(isNamed ? "mean" : word) \($0)" }
      let own = run.databaseOutcomes[kind]
      guard place != .cell, case let unserved = Figure.unserved(own), unserved.role != nil else {
        return mean
      }
      let share = unserved.text + " not served"
      return Figure(
        mean.text, value: mean.value, role: unserved.role,
        caption: isNamed ? share : "\(kind.plural) \(share)", brief: "✗ " + unserved.text)
    }
  }

  /// The share of requests that failed or had no answer within a second.
  static var databaseFailures: Dial.Row {
    Dial.Row(OutcomeRow.failed.name, .share) { run in
      let (outcomes, clients) = (run.databaseOutcomes, run.clients)
      guard outcomes.total > 0 else { return .unknown }
      var figure = Figure.unserved(outcomes)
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
  public static var freshness: Dial.Row {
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
      let overlaps = run.settings.storage.engine == .leaderless && run.end.promises.quorumsOverlap
      let needsFault = text != nil && !promise.holdsInModel
      let isOverlap = overlaps && !missesPastWrites && (promise.holds == true || needsFault)
      figure.caption = isOverlap ? "overlap" : figure.text
      // Writes that were lost earlier are missed with every value, so they say nothing about this one.
      if let share = run.databaseOutcomes.staleShare, share > 0, !run.missesLostWrites {
        figure.caption = NumberFormat.percent(share) + " stale"
        figure.role = .stale
        figure.rank = 2
        if run.missesEarlierWrites {
          figure.footnote = earlierWrites
        } else if overlaps, !needsFault {
          figure.footnote = promise.hazards.first?.reason
        }
      }
      return figure
    }
  }
}

extension Experiment.Run {
  fileprivate var databaseOutcomes: Outcomes {
    end.metrics.outcomes.recentInDatabase(end.now - start.now).afterOneSecond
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
