import ClusterSim
import Consistency
import FileFormats
import Formatting
import ScenarioFiles
import Studies

extension RunReport {
  /// A text summary of the client outcomes per location and phase, and the timing of every fault.
  public static func text(_ run: ScenarioRun, build: String) -> String {
    let simulation = run.simulation
    let scenario = run.scenario
    var lines = [
      "\(scenario.name): seed \(scenario.configuration.seed), "
        + "\(simulation.now) of virtual time, "
        + "\(counted(simulation.eventsProcessed, "event")), state \(simulation.stateHash), \(build)"
    ]
    if !scenario.about.isEmpty { lines.append(Sanitized.line(scenario.about)) }
    let verdict = run.verdict
    lines += ["", "Verdict"] + summary(run, linearizable: verdict.linearizable)
    lines += run.reservations.map { "  \($0)" }
    lines += Assumption.lines(run.assumptions)
    lines += ["", "Clients"] + clients(simulation) + cacheText(run)
    lines += [
      "", "Results by location and phase (answerable = a quorum for the key is reachable)",
    ]
    lines += phases(run)
    lines +=
      ["", "Nodes (owns = the share of keys for which the node is a replica)"] + nodes(simulation)
    if simulation.keysMoved > 0 {
      lines.append(
        "  Moved between nodes: \(counted(simulation.keysMoved, "key replica")), "
          + "\(counted(simulation.bytesMoved, "byte")).")
    }
    lines += pathText(simulation)
    lines += tiersText(simulation)
    lines += shardingText(simulation)
    if !simulation.faults.isEmpty { lines += ["", "Faults"] + faults(simulation) }
    if !simulation.refusedActions.isEmpty || !run.notReached.isEmpty { lines.append("") }
    lines += run.refusals.map { Sanitized.line($0) }
    lines += run.notReached.map {
      "action planned for \($0.at) did not run: \(Sanitized.line($0.action.text)): "
        + "the run ended at \(run.end)"
    }
    lines += ["", audits(simulation), "", "Consistency, as `clustertop check` reports it"]
    lines += consistency(verdict, simulation)
    lines += run.objectives.map(\.text)
    lines += run.warnings.map { "WARNING: \(Sanitized.line($0))" }
    return lines.joined(separator: "\n") + "\n"
  }

  private static func consistency(_ verdict: Verdict, _ simulation: Simulation) -> [String] {
    if let rule = simulation.promisesOfRun.database.freshReads.unmodeled {
      return ["  Not judged. \(rule.reason)"]
    }
    let keys = verdict.keysChecked + verdict.keysUnknown.count
    return VerdictText.text(verdict, keys: keys, violationLimit: 1)
      .split(separator: "\n", omittingEmptySubsequences: false).dropLast()
      .map { $0.isEmpty ? "" : "  \($0)" }
  }

  /// Summarizes the client outcomes, and the causes of any failures and stale reads.
  private static func summary(_ run: ScenarioRun, linearizable: Answer) -> [String] {
    let simulation = run.simulation
    let diagnosis = Diagnosis(wholeRun: simulation)
    let outcomes = diagnosis.outcomes
    func causes(_ findings: [Diagnosis.Finding]) -> [String] {
      findings.filter { $0.share >= 0.01 }.map { finding in
        let faults = finding.blamedActions(simulation).map(\.text).joined(separator: ", ")
        return NumberFormat.percent(finding.share).rightAligned(8)
          + "  \(finding.title(simulation))"
          + (faults.isEmpty
            ? "" : " (\(finding.hasOtherFaults ? "mostly " : "")\(Sanitized.line(faults)))")
          + ": \(finding.summary(simulation))\(finding.sideEffect)"
      }
    }
    func part(_ count: Int, of all: Int, _ noun: String, _ nouns: String? = nil) -> String {
      let whole = counted(all, noun, nouns)
      guard count > 0 else { return "None of \(whole)" }
      let share = Double(count) / Double(all)
      return "\(NumberFormat.count(count)) of \(whole) "
        + "(\(share < 0.001 ? "under " : "")\(NumberFormat.percent(share)))"
    }
    let lost = simulation.lostWrites
    let caveat = simulation.promisesOfRun.database.freshReads.unmodeled?.reason
    let linearizable =
      switch run.linearizability(given: linearizable) {
      case .notModeled: "not modeled"
      case .noReads: "no reads to check"
      case .notGuaranteed: "yes, but the settings don't guarantee it"
      case .judged(let answer): answer.rawValue
      }
    let staleLater = run.longRun?.leastStaleText.map { "; at least \($0) in the long run" }
    let items = simulation.items
    let (areWritesSettled, areItemsSettled) = (
      simulation.areLostWritesSettled, simulation.areLostItemsSettled
    )
    let itemCount = part(items.lost, of: items.acknowledged, "acknowledged item")
    let lostItems =
      (items.isExact && areItemsSettled
        ? "  \(itemCount) lost."
        : "  At least \(items.lost == 0 ? "0 of " + counted(items.acknowledged, "acknowledged item") : itemCount) lost.")
      + (simulation.lostItemText.last.map { " The latest: " + $0.lowercasedFirst } ?? "")
    let missed = run.objectives.count { $0.isMet == false }
    let waiting = simulation.longestStall.map {
      " \(part(outcomes.stalled, of: outcomes.total, "request")) \(plural(outcomes.stalled, "was", "were")) still waiting at the end, "
        + "for up to \(NumberFormat.duration(seconds: $0.seconds))."
    }
    let kinds = outcomes.worseKind.map { [$0, $0.other] } ?? []
    let failed =
      kinds.isEmpty
      ? ["  \(part(outcomes.failed, of: outcomes.total, "request")) failed." + (waiting ?? "")]
      : kinds.map { kind in
        let own = outcomes[kind]
        let waiting =
          " \(NumberFormat.count(own.stalled)) \(plural(own.stalled, "was", "were")) still waiting "
          + "at the end, for up to \(NumberFormat.duration(seconds: simulation.longestStall?.seconds))."
        return "  \(part(own.failed, of: own.total, "\(kind)")) failed."
          + (own.stalled > 0 ? waiting : "")
      }
    let late =
      "  \(part(outcomes.late, of: outcomes.total, "request")) succeeded only after waiting over \(Outcomes.stallAfter)."
    let queries = simulation.queryOutcomes.map(\.total).map { whole in
      let waiting =
        whole.stalled > 0 ? ", and \(NumberFormat.count(whole.stalled)) still waited" : ""
      return [
        "  \(part(whole.failed, of: whole.total, "query", "queries")) failed\(waiting). "
          + "Below, each key of a query counts as a request."
      ]
    }
    let failures: [String] = (queries ?? []) + failed + causes(diagnosis.failures)
    return failures + (outcomes.late > 0 ? [late] : [])
      + [
        outcomes.reads == 0
          ? "  No read succeeded."
          : "  \(part(outcomes.stale, of: outcomes.reads, "read")) returned a stale value\(staleLater ?? "")."
            + (caveat.map { " \($0)" } ?? "")
      ]
      + causes(diagnosis.staleReads)
      + [
        (lost.isExact && areWritesSettled ? "  " : lost.count == 0 ? "  So far, " : "  At least ")
          + "\(lost.text). "
          + "Linearizable: \(linearizable)."
          + (missed == 0
            ? "" : " \(missed) of \(counted(run.objectives.count, "objective")) missed.")
      ] + lossCauses(simulation) + (items.isEmpty ? [] : [lostItems])
      + simulation.workLostInTiers.map { "  \(NumberFormat.count($0.count)) \($0.text)." }
      + (areWritesSettled && areItemsSettled ? [] : ["  " + simulation.unsettledLossText])
  }

  private static func lossCauses(_ simulation: Simulation) -> [String] {
    let lost = simulation.lostWrites
    let causes = lost.causes.flatMap { cause in
      let line = NumberFormat.count(lost.count(cause)).rightAligned(8) + "  " + cause.summary
      let caveat = "".rightAligned(10) + LostWrite.Cause.conflictCaveat
      return cause == .conflict ? [line, caveat] : [line]
    }
    return causes + (simulation.strandedWritesText.map { ["  " + $0] } ?? [])
  }

  private static func clients(_ simulation: Simulation) -> [String] {
    var table = TextTable([
      "", "operations", "availability", "waiting", "read p50", "p99", "write p50", "p99", "stale",
      "hits",
    ])
    let metrics = simulation.metrics
    let groups = [("all", metrics.total)] + zip(simulation.locationNames, metrics.locations)
    for (name, clientMetrics) in groups {
      table.append([
        name, NumberFormat.count(clientMetrics.operations),
        MetricUnit.share.text(clientMetrics.availability),
        NumberFormat.count(clientMetrics.stalled),
        latency(clientMetrics.readLatency, 0.5), latency(clientMetrics.readLatency, 0.99),
        latency(clientMetrics.writeLatency, 0.5), latency(clientMetrics.writeLatency, 0.99),
        NumberFormat.count(clientMetrics.stale), MetricUnit.share.text(clientMetrics.hitRatio),
      ])
    }
    let reasons = FailureReason.allCases.filter { metrics.total.failures($0) > 0 }
      .map { "\($0.name) \(NumberFormat.count(metrics.total.failures($0)))" }
    return table.lines + [
      "  failures: " + (reasons.isEmpty ? "none" : reasons.joined(separator: ", "))
    ] + retries(metrics.total)
  }

  /// The cache's settings, and what its hit ratio leaves unsaid.
  private static func cacheText(_ run: ScenarioRun) -> [String] {
    let cache = run.simulation.settings.cache
    let notes = [run.unknownLongRunNote, run.repeatedTraceNote, run.cacheWorkersNote].compactMap {
      $0
    }
    guard cache.enabled else { return notes.map { "  " + $0 } }
    var lines = [
      "  cache: \(cache.policy.rawValue), \(counted(cache.capacity, "object")) per server, "
        + "TTL \(cache.ttl)"
    ]
    if let longRun = run.longRun {
      lines += [
        "  hits: \(run.isCacheFilling ? "the cache is still filling: " : "")"
          + "\(NumberFormat.percent(run.simulation.metrics.total.hitRatio)) so far; "
          + "\(NumberFormat.percent(longRun.hitRatio)) in the long run",
        "        (the same workload through the cache alone, over whole TTLs after the first)",
      ]
    }
    return lines + notes.map { "  hits: " + $0 }
  }

  private static func retries(_ clientMetrics: ClientMetrics) -> [String] {
    guard clientMetrics.retries + clientMetrics.retriesRefused > 0 else { return [] }
    return [
      "  retries: \(clientMetrics.retries), and \(clientMetrics.retriesRefused) refused by "
        + "client.retry_budget; \(clientMetrics.attempts) requests for \(clientMetrics.begun) operations"
    ]
  }

  private static func phases(_ run: ScenarioRun) -> [String] {
    var table = TextTable([
      "", "from", "to", "availability", "waiting", "answerable reads", "writes", "stale reads",
      "read p99",
      "main cause",
    ])
    let metrics = run.simulation.metrics
    for (location, name) in run.simulation.locationNames.enumerated() {
      for (number, phase) in metrics.phases.enumerated() {
        let clientMetrics = phase.locations[location]
        let share = run.answerable.share(phase: metrics.droppedPhases + number, location: location)
        table.append([
          "\(name) \(phase.label)", MetricUnit.seconds.text(phase.from.seconds),
          MetricUnit.seconds.text((phase.to ?? run.simulation.now).seconds),
          MetricUnit.share.text(clientMetrics.availability),
          NumberFormat.count(clientMetrics.stalled),
          MetricUnit.share.text(share?.reads),
          MetricUnit.share.text(share?.writes), NumberFormat.count(clientMetrics.stale),
          latency(clientMetrics.readLatency, 0.99), mainCause(clientMetrics),
        ])
      }
    }
    return table.lines
  }

  /// The most frequent cause of failure.
  private static func mainCause(_ clientMetrics: ClientMetrics) -> String {
    let counts = Cause.Kind.allCases.filter { !$0.isStale }.map {
      ($0, clientMetrics.count(of: $0))
    }
    guard let (kind, count) = counts.max(by: { $0.1 < $1.1 }), count > 0 else {
      return clientMetrics.stalled > 0 ? "-" : "none"
    }
    return "\(kind.rawValue) \(NumberFormat.count(count))"
  }

  private static func nodes(_ simulation: Simulation) -> [String] {
    var table = TextTable(["", "location", "state", "owns", "keys", "hints held", "in", "out"])
    for (host, share) in zip(simulation.storageNodes.map(simulation.host), simulation.replicaShares)
    {
      table.append([
        host.name, simulation.locationNames[host.location], state(host),
        MetricUnit.share.text(share), NumberFormat.count(host.keys),
        NumberFormat.count(host.hintsHeld),
        NumberFormat.count(host.messagesIn), NumberFormat.count(host.messagesOut),
      ])
    }
    return table.lines
  }

  /// Lists the faults of a database that doesn't gossip, with the times at which it detected them.
  private static func detectedFaults(_ simulation: Simulation) -> [String] {
    var table = TextTable(["", "at", "detected after", "ended at"])
    for timeline in simulation.faults {
      let times = [
        timeline.at.seconds, simulation.detectionTime(of: timeline)?.seconds,
        timeline.endedAt?.seconds,
      ]
      table.append(
        ["\(timeline.number) \(timeline.action.text)"] + times.map { MetricUnit.seconds.text($0) })
    }
    return table.lines
  }

  private static func faults(_ simulation: Simulation) -> [String] {
    guard simulation.settings.actsOnGossip else { return detectedFaults(simulation) }
    var table = TextTable([
      "", "at", "suspected after", "agreed after", "ended at", "converged after",
      "false suspicions",
    ])
    func seconds(_ moment: Instant?, since start: Instant?) -> String {
      guard let moment, let start else { return "-" }
      return MetricUnit.seconds.text((moment - start).seconds)
    }
    for timeline in simulation.faults {
      table.append([
        "\(timeline.number) \(timeline.action.text)", MetricUnit.seconds.text(timeline.at.seconds),
        seconds(timeline.firstSuspicion, since: timeline.at),
        seconds(timeline.agreement, since: timeline.at),
        MetricUnit.seconds.text(timeline.endedAt?.seconds),
        // Convergence is about the replicas and the failure detector, which load doesn't affect.
        timeline.action.record.group == .load
          ? "-" : seconds(timeline.recovered, since: timeline.endedAt),
        "\(timeline.falseSuspicions)",
      ])
    }
    let total = simulation.falseSuspicions
    return table.lines
      + (total > 0 ? ["  \(counted(total, "false suspicion")) in the whole run"] : [])
  }

  private static func audits(_ simulation: Simulation) -> String {
    let unknown = simulation.untrackedWrites
    let isFinal = simulation.lostWrites.isExact && simulation.areLostWritesSettled
    return "replicas \(simulation.replicasConverged ? "equal" : "differ"), "
      + "\(isFinal ? "" : "at least ")\(simulation.lostWrites.text), "
      + (simulation.overwrittenWrites > 0
        ? "keys that lost a write at a heal: \(NumberFormat.count(simulation.overwrittenWrites)), "
        : "")
      + (unknown > 0 ? "\(NumberFormat.count(unknown)) writes no longer tracked, " : "")
      + (simulation.settings.storage.engine == .leaderless
        ? "writes already overwritten when acknowledged" : "conflicts")
      + ": \(NumberFormat.count(simulation.metrics.total.conflicts)), "
      + "messages sent \(NumberFormat.count(simulation.messageCounts.sent)), delivered \(NumberFormat.count(simulation.messageCounts.delivered)), "
      + "lost \(NumberFormat.count(simulation.messageCounts.lost)), in flight \(NumberFormat.count(simulation.messageCounts.inFlight))"
  }

  static func latency(_ histogram: LatencyHistogram, _ quantile: Double) -> String {
    MetricUnit.milliseconds.text(histogram.milliseconds(quantile))
  }
}
