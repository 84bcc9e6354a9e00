import CellUI
import ClusterSim
import Formatting
import Studies

/// Two bars that compare the same two seconds of two runs: this one, and one without the latest
/// fault, or without an earlier one that does the harm. If the latest fault is a partition,
/// the other run makes the opposite CAP trade-off instead.
struct ChoiceBars {
  let now: Diagnosis
  let currentLabel: String
  /// The other run. Nil until it has been measured.
  let alternative: Diagnosis?
  let alternativeLabel: String
  /// The other run's requests as `w` has them. The fork behind `alternative` can lag by half a second.
  private var quoted: Outcomes?
  /// Whether the alternative settings can be measured in a fork. False if the cluster is too large
  /// to fork.
  let isMeasured: Bool
  private let tooLarge: String
  /// Whether a packet loss that both runs have causes much of the harm in either.
  private var sharesPacketLoss = false
  /// The key that makes the opposite CAP trade-off, if that is what the other run does.
  let key: Character?
  /// The label of the second bar, which shows either alternative settings or the run without the
  /// latest fault ("Without kill n1"). In the second case, the label is nil if the fault has ended
  /// or only repeats an earlier fault.
  private var alternativeName: Phrase?
  /// Whether the partition began so recently that a failover may still happen.
  private let isEarly: Bool
  /// Whether requests will be served without overlapping quorums once the nodes have detected the partition.
  private let waivesQuorum: Bool
  /// Whether acknowledged writes were destroyed, a second primary or a skewed clock can discard some,
  /// reads are fresh only by luck, or all requests fail even without the partition.
  private let isNeverCP: Bool
  /// Whether the diagnosed requests began before the latest action, and time has passed since.
  private let isOutdated: Bool
  /// The writes that the other run has destroyed, and this run has not. A bar can't show them.
  private var extraLosses = 0
  /// Whether this run has lost some too.
  private let hasLosses: Bool
  /// Whether a failover has destroyed the extra ones.
  private var failsOver = false
  /// Whether the other run allows a split brain, so that it is not CP even while it rejects requests.
  private var isAlternativeUnfenced = false
  /// What else than the opposite trade-off makes more of the other run's requests fail.
  private var aggravation: String?
  /// When the opposite trade-off was made in the other run.
  private let forkTime: Instant?

  init?(_ scene: Scene) {
    let simulation = scene.simulation
    guard let fault = simulation.activeFaultTimelines.last, !scene.hidesCause,
      !simulation.isQuiet || scene.diagnosis.outcomes.total > 0
    else { return nil }
    let settings = simulation.settings
    now = scene.diagnosis
    hasLosses = simulation.lostWrites.destroyed > 0
    let partition = simulation.activeFaultTimelines.last(where: \.action.isPartition)
    isEarly = partition.map { simulation.now - $0.at < .seconds(8) } ?? false
    let storage = settings.storage
    waivesQuorum =
      storage.engine == .leaderless
      && (storage.quorum == .sloppy || storage.partialQuorum
        || scene.needsOneReplica && now.tradeoff == .cp)
    let hazards = scene.promises.database.freshReads.hazards
    let inconsistent: Set<Hazard> = [.disjointQuorums, .sloppyQuorum, .localReads, .skewedClock]
    let blame = scene.diagnosis.blame
    let failsAnyway = partition.flatMap(blame.omission).map {
      $0.run.outcomes.share(\.unserved) > 0.99
        && scene.disruptions.count(where: \.action.isPartition) == 1
    }
    isNeverCP =
      failsAnyway == true || !inconsistent.isDisjoint(with: hazards)
      || simulation.lostWrites.destroyed > 0
      || settings.replication.failsOverByItself
        && (hazards.contains(.splitBrain) || Self.hasDoomedPrimary(scene))
    let action = simulation.pastActions.last { !$0.action.isOperation }
    forkTime = scene.counterfactuals.costs.last?.at
    isOutdated =
      scene.isMeasuring
      || action.map { scene.diagnosis.end <= $0.at && $0.at < simulation.now } == true
    var changed = settings
    if fault.action.isPartition {
      for case .set(let path, let value) in settings.oppositeCAPSettings {
        try? changed.set(path, to: value)
      }
    }
    let costs = scene.counterfactuals.costs
    let latest = changed == settings ? costs.last { !$0.actions[0].isSetting } : costs.last
    tooLarge = ActionRows.tooLarge(settings)
    isMeasured = latest?.isCompared != false
    let fork: Simulation?
    var omitted: FaultTimeline?
    if changed == settings {
      let baseline = scene.counterfactuals.latestFaultBaseline
      (key, currentLabel, alternativeLabel) = (nil, "", "")
      let actions = baseline?.cost.actions ?? [fault.action]
      omitted = simulation.activeFaultTimelines.last { actions.contains($0.action) }
      let isActive = omitted.map { simulation.fault(repeatedBy: $0) == nil } ?? false
      var name = "Without " + ActionRows.combined(actions).noun(simulation)
      if let condition = omitted.flatMap(simulation.conditionWithout) {
        name = condition.capitalizedFirst
      } else if let omitted, let planned = simulation.plannedTime(of: omitted) {
        name = "With the kill at " + NumberFormat.clock(wholeSeconds: planned)
      } else if let omitted,
        let planned = simulation.plannedAction(preventedBy: omitted.action, at: omitted.at)
      {
        let fault =
          planned.action.degradation.map { "\(omitted.host!) \($0)" } ?? "the "
          + planned.action.verb
        name = "With \(fault) at " + NumberFormat.clock(wholeSeconds: planned.at)
      } else if let omitted, let earlier = simulation.load(replacedBy: omitted),
        earlier.at + earlier.action.loadLength > scene.diagnosis.start
      {
        name = "With the earlier " + (omitted.action.record?.name ?? "load")
      } else if let omitted,
        omitted.at != action?.at || blame.omission(of: omitted)?.faults.count ?? 1 > actions.count
      {
        // A small panel lists only the latest action, and the run in `w` lacks its earlier repeats too.
        name += " at " + NumberFormat.clock(wholeSeconds: omitted.at)
      }
      alternativeName = isActive && (baseline != nil || !isMeasured) ? .strong(name) : nil
      fork = baseline?.fork.simulation
      // A kill can end a split brain, whose successes were lost writes.
      if partition != nil, alternativeName != nil, let lost = fork?.lostWrites.destroyed,
        4 * lost > 5 * simulation.lostWrites.destroyed
      {
        extraLosses = lost - simulation.lostWrites.destroyed
      }
    } else {
      (key, currentLabel, alternativeLabel) = ("a", Self.label(settings), Self.label(changed))
      alternativeName = .strong("Key ") + .key("a")
      isAlternativeUnfenced = settings.replication.fencing && !changed.replication.fencing
      fork = scene.counterfactuals.oppositeCAPRun(simulation)
      extraLosses = fork.map { $0.lostWrites.destroyed - simulation.lostWrites.destroyed } ?? 0
      failsOver = fork?.lostWrites.count(.failover) ?? 0 >= max(1, extraLosses)
    }
    // Only the opposite trade-off is labeled CP or AP, for which its faults must be known.
    let faults = changed == settings ? [] : fork?.faultsAndRestarts ?? []
    let divergence = max(fault.at, omitted.flatMap(simulation.plannedTime) ?? .zero)
    alternative = (fork?.metrics.outcomes).flatMap { record in
      scene.diagnosis.window(in: record, after: divergence).map {
        Diagnosis(record, slices: $0, faults: faults)
      }
    }
    if key != nil, let alternative, failsMore, !isOutdated {
      let others = scene.disruptions.filter { $0.action.degradation != nil || $0.action.stopsHost }
      if alternative.mainFailures.contains(where: \.fillsQueues) {
        aggravation = "queues full"
      } else if others.count == 1 {
        aggravation = "with " + FaultText.brief(others)
      }
    }
    if key == nil, !isOutdated, let runs = WhatIfRuns(scene) {
      if let cure = runs.cure(insteadOfOmitting: omitted) {
        alternativeName = .strong(cure.name.capitalizedFirst)
        quoted = cure.run.outcomes
        extraLosses = 0
        return
      }
      if let omitted, let omission = runs.blame.omission(of: omitted), omission.faults.count == 1,
        simulation.plannedTime(of: omitted) == nil
      {
        quoted = omission.run.outcomes
      }
    }
    guard let fork, let alternative, now.outcomes.isWithinNoise(of: alternative.outcomes)
    else { return }
    sharesPacketLoss =
      alternative.isDisrupted && fork.isNoisy(in: alternative.window)
      || simulation.isNoisy(in: now.window, besides: omitted.map { [$0] } ?? [])
  }

  /// Whether a primary that can't reach a majority still acknowledges writes on its own.
  private static func hasDoomedPrimary(_ scene: Scene) -> Bool {
    scene.simulation.replicaGroups.enumerated().contains { group, servers in
      let rules = scene.promises.rules(ofGroup: group)
      return rules.write == .nobody
        && servers.contains { server in
          server.role == .primary && server.isServing
            && rules.votingMembers.count { scene.simulation.reachable(server.host, $0) }
              < rules.votesNeeded
        }
    }
  }

  private static func label(_ settings: Settings) -> String {
    settings.storage.usesNumericQuorum
      ? "R=\(settings.storage.r) W=\(settings.storage.w)"
      : "fencing \(settings.replication.fencing ? "on" : "off")"
  }

  var height: Int { alternativeName == nil ? 1 : 2 }

  /// Whether there is a second run to compare with.
  var hasFork: Bool { isMeasured && alternativeName != nil }

  /// Whether the alternative settings were measured to make no visible difference.
  var isAlternativeSame: Bool { isAlternative(within: 0.03) }

  /// Whether the other run is so alike that chance plays no part, and loses no more writes.
  var isAlternativeIdentical: Bool { isAlternative(within: 0.005) && extraLosses <= 0 }

  /// Whether the bars show that the database has chosen, or what the other choice would change.
  var showsTradeoff: Bool {
    now.tradeoff != nil && !isUndecided || key != nil && isMeasured && !isAlternativeIdentical
  }

  private func isAlternative(within margin: Double) -> Bool {
    alternative.map {
      abs($0.outcomes.worst.share(\.unserved) - now.outcomes.worst.share(\.unserved)) < margin
        && abs($0.staleShare - now.staleShare) < margin
    } ?? false
  }

  /// Just after a partition begins, every configuration rejects requests and so appears to be CP. The
  /// labels are left out until the nodes have had time to react.
  private var isUndecided: Bool {
    if isEarly, waivesQuorum { return now.tradeoff != .ap }
    return now.tradeoff == .cp
      && (isNeverCP || isEarly && key != nil && alternative?.tradeoff == .cp)
  }

  /// The other run has had the key's settings since the latest fault or change. That is worth saying if
  /// it has lost writes, or fails for another reason than the trade-off, as it might not if the key were
  /// pressed now.
  private var keyTime: String {
    guard key != nil, let alternative, alternative.tradeoff != .ap, let forkTime else { return "" }
    return extraLosses > 0 || failsMore && alternative.tradeoff == nil
      ? " at " + NumberFormat.clock(wholeSeconds: forkTime) : ""
  }

  private var failsMore: Bool {
    alternative?.outcomes.share(\.unserved) ?? 0 > now.outcomes.share(\.unserved) + 0.03
  }

  /// Whether the bars differ, and that may be chance.
  private var isNoisy: Bool {
    hasFork && sharesPacketLoss && !isAlternativeSame && now.tradeoff == nil
  }

  /// One bar has all requests, as the headline does, unless stale reads are a part of the comparison.
  private var kinds: [RequestKind?] {
    let other = alternativeName == nil ? nil : quoted ?? alternative?.outcomes
    let kinds = OutcomeBar.kinds(of: [now.outcomes, other].compactMap { $0 })
    let hasStale = key != nil || now.isStale || other?.staleShare ?? 0 >= Diagnosis.staleThreshold
    return kinds == [.read] && !hasStale ? [nil] : kinds
  }

  /// Whether the bars leave room to say what their labels mean.
  private func isWide(_ width: Int) -> Bool { width >= 70 + 40 * kinds.count }

  /// Says what the present label means, unless the screen is wide enough to say it beside the bars.
  func meaning(width: Int) -> Phrase {
    guard !isWide(width), !isUndecided, !isOutdated else { return "" }
    return Self.note(now, isWide: true)
  }

  /// Draws the bars in `height` rows from `y` on.
  func draw(_ canvas: inout Canvas, _ y: Int) {
    let isWide = isWide(canvas.width)
    var rows = [
      (Phrase.strong(now.isOutdated && !isOutdated ? "Then" : "Now"), currentLabel, Optional(now))
    ]
    if let alternativeName {
      let noise: Phrase = isNoisy ? .soft(" (noisy)") : ""
      let start: Phrase =
        key != nil && canvas.width >= 100 ? .strong("With key ") + .key("a") : alternativeName
      rows.append((start + .strong(keyTime) + noise, alternativeLabel, alternative))
    }
    var notes = rows.map { isUndecided ? "" : Self.note($0.2, isWide: isWide) }
    if isAlternativeUnfenced, alternative?.tradeoff == .cp { notes[1] = "" }
    if let aggravation { notes[1] = .soft(aggravation) }
    if extraLosses > 0, alternative?.tradeoff != .ap {
      let long = "loses " + counted(extraLosses, hasLosses ? "more write" : "acknowledged write")
      let count = NumberFormat.compact(extraLosses)
      let short =
        failsOver && canvas.width >= 100
        ? "failover loses \(count)" : "\(hasLosses ? "+" : "")\(count) lost"
      notes[1] = .bold(isWide ? long : short, .failed)
    }
    let labels = min(rows.last!.0.columns, canvas.width * 2 / 5) + 3
    let start = labels + (key == nil ? 0 : max(currentLabel.columns, alternativeLabel.columns) + 2)
    // During a partition, there is always room for CP or AP, so that the bars don't jump when it appears.
    let longest = max(isWide ? 38 : 2, notes.map(\.columns).max()!)
    let noteWidth = now.isPartitioned ? longest + 2 : 0
    let width = canvas.width - start - noteWidth - 1
    guard width > 10 else { return }
    for (index, (name, label, diagnosis)) in rows.enumerated() {
      canvas.phrase(1, y + index, name, end: labels - 2)
      canvas.text(labels, y + index, label, .soft)
      let outcomes = (index == 0 ? nil : quoted) ?? diagnosis?.outcomes
      guard let outcomes, outcomes.total > 0, !isOutdated else {
        let text =
          index == 0 ? "measuring" : isMeasured ? "measuring a what-if" : tooLarge
        canvas.text(start + 1, y + index, text, .soft, width: width - 1)
        continue
      }
      OutcomeBar.draw(outcomes, of: kinds, &canvas, start, y + index, width: width)
      canvas.phrase(start + width + 2, y + index, notes[index], end: canvas.width)
    }
  }

  /// Says whether the database gave up consistency or availability. If the database stayed
  /// consistent (CP) but another component served stale reads, the note also mentions those reads.
  private static func note(_ diagnosis: Diagnosis?, isWide: Bool) -> Phrase {
    guard let diagnosis, let tradeoff = diagnosis.tradeoff else { return "" }
    switch tradeoff {
    case .cp:
      if let cached = diagnosis.staleReads.first(where: { !$0.kind.isStaleInDatabase }) {
        if isWide {
          return .strong("CP") + .soft(", but the \(cached.kind.source) serves stale reads")
        }
        return .soft(diagnosis.isStale ? "DB is " : "") + .strong("CP")
      }
      let isWaiting = diagnosis.outcomes.stalled > diagnosis.outcomes.failed
      let refusal =
        diagnosis.onlyAffected == .write
        ? ": rejects writes to stay consistent" : ": DB prefers errors to stale data"
      let meaning = isWaiting ? ": consistent, but not available" : refusal
      return .strong("CP") + .soft(isWide ? meaning : "")
    case .ap:
      return .strong("AP") + .soft(isWide ? ": DB prefers stale data to errors" : "")
    case .neither: return .strong("Neither") + .soft(isWide ? " consistent nor available" : "")
    }
  }
}
