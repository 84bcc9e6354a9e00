import ClusterSim
import Consistency
import Formatting
import Studies

extension VariantTable {
  /// What one run has in one row.
  struct Cell: Sendable {
    /// When a cell earns its row a place in the table.
    enum Interest: Comparable { case never, ifDifferent, always }

    let label: String
    let text: String
    var interest = Interest.always
    /// Explains the text below the table.
    var legend: String?
  }
}

extension VariantTable.Cell {
  /// A figure that says nothing if it is unknown or `usual`, unless another column differs.
  private init(_ label: String, _ value: Double?, _ unit: MetricUnit, usual: Double? = nil) {
    self.init(
      label: label, text: unit.text(value),
      interest: value == nil
        ? .never : unit.text(value) == unit.text(usual) ? .ifDifferent : .always)
  }

  private init(_ label: String, _ count: Int, usual: Double? = 0, isExact: Bool = true) {
    self.init(
      label: label, text: (isExact ? "" : "at least ") + NumberFormat.count(count),
      interest: isExact && Double(count) == usual ? .ifDifferent : .always)
  }

  private func shown(_ limit: Interest) -> Self {
    var cell = self
    cell.interest = min(interest, limit)
    return cell
  }

  /// With more phases, such as before and during a fault, their rows would crowd out the others.
  private static let maxPhases = 4

  static func all(of run: ScenarioRun) -> [Self] {
    let simulation = run.simulation
    let total = simulation.metrics.total
    let messages = Double(simulation.messageCounts.sent) / Double(max(1, total.operations))
    let parts: [[Self]] = [
      availability(simulation), cache(run),
      latencies("read", total.readLatency), latencies("write", total.writeLatency),
      latenciesByLocation(simulation), consistency(run), detection(simulation), tiers(simulation),
      [
        Self(
          label: "messages/operation",
          text: total.operations > 0 ? NumberFormat.fixed(messages, 1) : "-", interest: .ifDifferent
        )
      ],
    ]
    return parts.flatMap { $0 }
  }

  private static func latencies(_ kind: String, _ histogram: LatencyHistogram) -> [Self] {
    [("p50", 0.5), ("p99", 0.99)].map {
      Self("\(kind) \($0)", histogram.milliseconds($1), .milliseconds)
    }
  }

  /// The means, which get their rows if the data centers or the runs differ.
  private static func latenciesByLocation(_ simulation: Simulation) -> [Self] {
    guard simulation.locationNames.count > 1 else { return [] }
    return RequestKind.allCases.flatMap { kind in
      let means = simulation.metrics.locations.map {
        (kind == .read ? $0.readLatency : $0.writeLatency).mean.map { $0 / 1e6 }
      }
      let known = means.compactMap { $0 }
      let areUnlike = known.max() ?? 0 > 1.2 * (known.min() ?? 0)
      return zip(simulation.locationNames, means).map {
        Self("mean \(kind) in \($0)", $1, .milliseconds).shown(areUnlike ? .always : .ifDifferent)
      }
    }
  }

  private static func availability(_ simulation: Simulation) -> [Self] {
    var cells: [Self] = []
    if let queries = simulation.queryOutcomes?.total {
      cells = [
        Self("query availability", queries.availability, .share),
        Self("queries waiting", queries.stalled),
      ]
      cells[0].legend = "Except in the rows about queries, each key of a query counts as a request."
      cells += latencies("query", simulation.queryMetrics.latency)
    }
    let (total, outcomes) = (simulation.metrics.total, simulation.metrics.outcomes.total)
    cells.append(Self("availability", total.availability, .share))
    let shares = RequestKind.allCases.compactMap { outcomes[$0].availability }
    let kindsDiffer = shares.count == 2 && abs(shares[0] - shares[1]) > 0.05
    cells += RequestKind.allCases.map {
      Self("\($0) availability", outcomes[$0].availability, .share).shown(
        kindsDiffer ? .always : .never)
    }
    // Availability counts only finished requests, and those that were very slow as successes.
    cells.append(Self("waiting at the end", total.stalled))
    cells.append(Self("waited over \(Outcomes.stallAfter)", outcomes.late))
    let phases = simulation.metrics.phases
    guard (2...maxPhases).contains(phases.count) else { return cells }
    for (location, name) in simulation.locationNames.enumerated() {
      cells += phases.map {
        Self(
          "served in \(name), \($0.label)", $0.locations[location].availability, .share, usual: 1)
      }
    }
    return cells
  }

  private static func cache(_ run: ScenarioRun) -> [Self] {
    let measured = run.simulation.metrics.total.hitRatio
    var longRun = Self("long-run hit ratio", run.longRun?.hitRatio, .share)
    if run.unknownLongRunNote != nil { longRun = Self(label: longRun.label, text: "unknown") }
    let simulation = run.simulation
    let fetches = simulation.cacheServers.indices.map(simulation.cache).reduce(0) {
      $0 + $1.misses - $1.coalesced
    }
    // Without a cache, all reads reach the database, unless a tier before it answers some.
    let reads =
      measured != nil ? fetches : simulation.hasWebTier ? nil : simulation.metrics.total.reads
    return [
      Self("hit ratio", measured, .share), longRun,
      Self(
        label: "database reads", text: reads.map(NumberFormat.count) ?? "-",
        interest: measured == nil ? .never : .ifDifferent),
    ]
  }

  private static func consistency(_ run: ScenarioRun) -> [Self] {
    let (simulation, verdict) = (run.simulation, run.verdict)
    let (total, lost, items) = (simulation.metrics.total, simulation.lostWrites, simulation.items)
    let outcomes = simulation.metrics.outcomes.total
    let (hasReads, hasWrites) = (outcomes.reads > 0, outcomes[.write].succeeded > 0)
    let staleShare = hasReads ? Double(outcomes.stale) / Double(outcomes.reads) : nil
    let later = run.longRun?.leastStaleText.map { "at least " + $0 }
    let stalest = total.staleness.max.map { Double($0) / 1e9 }
    let isLossFinal = lost.isExact && simulation.areLostWritesSettled
    var cells = [
      Self("stale reads", total.stale, usual: hasReads && hasWrites ? nil : 0),
      Self("stale share", staleShare, .share, usual: 0),
      Self(
        label: "long-run stale share", text: later ?? "-", interest: later == nil ? .never : .always
      ),
      Self(
        label: "stalest read", text: NumberFormat.duration(seconds: stalest),
        interest: stalest == nil ? .never : .always),
      Self("acked writes lost", lost.harmful, usual: hasWrites ? nil : 0, isExact: isLossFinal),
      Self("acked writes overwritten", lost.concurrent, isExact: isLossFinal),
      Self("lost writes destroyed", lost.destroyed, isExact: lost.isExact),
      Self("keys that lost a write", simulation.overwrittenWrites),
    ]
    if !items.isEmpty {
      let isFinal = items.isExact && simulation.areLostItemsSettled
      cells.append(Self("acked items lost", items.lost, usual: nil, isExact: isFinal))
    }
    let label = "linearizable"
    switch run.linearizability(given: verdict.linearizable) {
    case .notModeled: return cells + [Self(label: label, text: "not modeled")]
    case .noReads: return cells + [Self(label: label, text: "no reads", interest: .ifDifferent)]
    case .judged(let answer): cells.append(Self(label: label, text: answer.rawValue))
    case .notGuaranteed:
      let legend = "not guaranteed: no violation was seen, but the settings don't guarantee it."
      cells.append(Self(label: label, text: "not guaranteed", legend: legend))
    }
    let sessions = [
      ("read your writes", verdict.readYourWrites), ("monotonic reads", verdict.monotonicReads),
    ]
    return cells + [Self("keys not linearizable", verdict.keysViolated)]
      + sessions.map { label, answer in
        Self(
          label: label,
          text: answer == .yes ? "held" : answer == .no ? "violated" : answer.rawValue,
          interest: answer == .no ? .always : .ifDifferent)
      }
  }

  /// For each kind of fault, the longest time until one was detected.
  private static func detection(_ simulation: Simulation) -> [Self] {
    let kinds: [(name: String, includes: (Action) -> Bool)] = [
      ("crash", { $0.isCrash || $0.isOutage }), ("freeze", { $0.isFreeze }),
      ("partition", { $0.isPartition }),
    ]
    var cells = kinds.compactMap { kind -> Self? in
      let times = simulation.faults.filter { kind.includes($0.action) }.map(
        simulation.detectionTime)
      guard !times.isEmpty else { return nil }
      let (label, known) = ("\(kind.name) detected after", times.compactMap { $0 })
      guard let longest = known.max() else { return Self(label: label, text: "undetected") }
      let some = known.count < times.count ? " (\(known.count) of \(times.count))" : ""
      return Self(
        label: label, text: MetricUnit.seconds.text(longest.seconds) + some,
        legend: some.isEmpty ? nil : "(1 of 2): only so many of those faults were detected.")
    }
    let (gossip, usual) = (simulation.membership, cells.isEmpty ? 0.0 : nil)
    if simulation.settings.actsOnGossip {
      cells += [
        Self("wrongful deaths", gossip.wrongfulDeaths, usual: usual),
        Self("false suspicions", gossip.falseSuspicions, usual: usual),
        Self("gossip messages", gossip.messages).shown(usual == nil ? .ifDifferent : .never),
      ]
    }
    let elections = simulation.raftMetrics.map {
      Self("elections", $0.elections).shown(.ifDifferent)
    }
    return cells + [elections].compactMap { $0 } + [
      Self("key replicas moved", simulation.keysMoved)
    ]
  }

  private static func tiers(_ simulation: Simulation) -> [Self] {
    let web = Servers(simulation, simulation.webServers)
    let ofWeb = ServerKind.webServers.definitions.filter {
      simulation.hasWebTier && ["unanswered", "refused", "wait_ms.mean"].contains($0.key)
    }
    var cells = ofWeb.map { Self("web: \($0.name)", $0.value(web), $0.unit, usual: 0) }
    for tier in TierCatalog.all {
      cells += tier.definitions.map {
        let label = "\(tier.name): \($0.name.replacing("_", with: " "))"
        return Self(label, $0.value(simulation), $0.unit).shown(.ifDifferent)
      }
    }
    return cells
  }
}
