import ClusterSim
import Formatting
import ScenarioFiles

/// Answers "What would help most?" by trying each possible change in a fork of the run. The forks
/// skip the scenario's planned actions.
public struct ImprovementStudy: Sendable {
  /// The maximum number of forks that a trial keeps at once.
  private static let maxForks = 5
  /// The safety margin for choosing machine counts and sizes, as a multiple of the demand. Without
  /// it, a system might meet its goal only by luck.
  private static let headroom = 1.05
  /// If the system already meets the demand, the study aims for this multiple of the current
  /// capacity when it chooses machine counts and sizes.
  private static let growth = 1.25
  /// The share of reads from which replicas and caches are preferred to shards.
  private static let readHeavy = 0.8

  /// A system with this multiple of the capacity that it needs is offered savings.
  private static let oversize = 3.0

  /// The study would need more memory than there is.
  public struct TooLarge: Error, Equatable { public let message: String }

  /// The request rate that the system should carry.
  public let demand: Double
  public let goal: LoadGoal
  /// What limits the system at the required request rate, or nil if nothing does. In a retry storm
  /// it is nil too, because no tier lacks capacity.
  public private(set) var bottleneck: Bottleneck?
  /// The key that overloads a few database nodes, if one does.
  public private(set) var hotKey: String?
  /// The measurements of the unchanged system, which is tested first.
  @Indirect public private(set) var baseline: Improvement?
  /// The changes measured so far. Those that can handle the required request rate come first,
  /// starting with the cheapest. The others follow, ordered by capacity.
  public private(set) var changes: [Improvement] = []

  /// The share of the work that is done.
  public private(set) var progress = 0.0

  private let system: Simulation
  private let budget: Int?
  @Indirect private(set) var baselineOutcome: ChangeTrial.Outcome?
  private let actions: [Action]?

  /// - Parameters:
  ///   - goals: What it means to carry a load.
  ///   - demand: The request rate to carry. The default is the present rate, including a burst, or
  ///     the rate that a ramp is heading for.
  ///   - burst: A recurring burst that the system must get through at that request rate.
  ///   - budget: The most that the whole system may cost, in dollars per month. With a budget,
  ///     only machines are tried, because a lesson that sets one locks the settings.
  ///   - actions: The changes to try; nil for every possible one.
  init(
    _ simulation: Simulation, goals: [Condition] = [], demand: Double? = nil,
    burst: RecurringBurst? = nil, budget: Int? = nil, actions: [Action]? = nil
  ) throws(TooLarge) {
    guard simulation.hasRoom(forForks: Self.maxForks, isRequested: true) else {
      let needed = (Self.maxForks + 1) * simulation.approximateBytes
      throw TooLarge(
        message:
          "trying the changes would need too much memory: about \(NumberFormat.count(needed >> 20)) MB, with "
          + "\(NumberFormat.count(ForkMemory.limit >> 20)) MB to spare; lower workload.keys")
    }
    var fork = Fork(simulation, isObserved: true)
    var rate = simulation.rampTarget ?? simulation.settings.workload.rate
    // Replace each active burst with steady traffic at the burst's rate. Otherwise the burst could
    // end in the middle of a measurement.
    for fault in simulation.faults where fault.isActive {
      guard case .burst(let factor, _) = fault.action else { continue }
      try? fork.apply(.heal(fault: fault.number))
      rate = min(CapacitySearch.maxRate, rate * factor)
      fork.setRate(rate)
    }
    if let demand, demand != rate { fork.setRate(demand) }
    // If the load has recurring bursts, end the current one, so that the change is applied between
    // bursts. Each load test then starts a new burst.
    for action in burst?.ending ?? [] { try? fork.apply(action) }
    (system, self.demand, self.budget) = (fork.simulation, demand ?? rate, budget)
    goal = LoadGoal(goals, locations: simulation.locationNames, burst: burst)
    bottleneck = demand == nil ? simulation.bottleneck : nil
    self.actions = actions
  }

  /// Creates a study whose goals are those of a scenario's objectives that describe a healthy system.
  public init(_ simulation: Simulation, objectives: [Condition]) throws(TooLarge) {
    try self.init(simulation, goals: objectives.goals(for: simulation))
  }

  /// Creates a study that searches for changes that would meet the goals of `step`, a lesson step
  /// about scaling.
  public init(_ simulation: Simulation, for step: Lesson.Step) throws(TooLarge) {
    try self.init(
      simulation, goals: step.goals.map(\.condition), burst: step.growth?.burst,
      budget: step.growth?.budget)
  }

  var needsNoChange: Bool { baseline.map { $0.meetsDemand && $0.missedObjectives == 0 } ?? false }

  /// Whether the system could serve its demand with far less. A lesson's stage sets its own budget.
  private var isOversized: Bool {
    needsNoChange && budget == nil && actions == nil
      && Double(baseline!.capacity) >= Self.oversize * demand
  }

  /// Whether only the background jobs are a problem.
  public var isJudgedByJobs: Bool { baseline?.isJudgedByJobs == true }
  /// What the demand and the capacities that are shown count.
  public var unit: String { isJudgedByJobs ? "jobs" : "req" }
  public var shownDemand: Double { isJudgedByJobs ? jobDemand! : demand }
  /// The background jobs that arrive per second, if there are any.
  public var jobDemand: Double? { baselineOutcome?.jobs?.demand }

  /// Whether the system has the capacity, but its clients' retries keep it overloaded.
  var isRetryStorm: Bool {
    guard let baselineOutcome, baselineOutcome.staysOverloaded else { return false }
    let clients = baselineOutcome.atDemand.window.clients
    return clients.retries * 2 > clients.begun
  }

  /// All changes and the baseline (no change), ranked best first. The baseline ranks first if it
  /// already meets the demand and the objectives, because it is the cheapest. Otherwise it ranks
  /// after the useful changes, and before those that don't help or are over budget.
  public var ranking: [Improvement] {
    guard let baseline else { return [] }
    var changes = changes
    // If no single change meets the demand, the user must save some budget for a second change. So
    // among the changes whose capacity is close to the best, rank the cheapest first.
    if budget != nil, let largest = changes.first, !largest.meetsDemand,
      let cheapest = changes.indices.filter({
        changes[$0].isUseful && !largest.carriesMore(than: changes[$0])
      }).min(by: { changes[$0].price < changes[$1].price })
    {
      changes.insert(changes.remove(at: cheapest), at: 0)
    }
    // No saving is worth a long outage if another fix needs none.
    if let safe = changes.firstIndex(where: { $0.isFix && !$0.needsLongOutage }),
      changes[0].needsLongOutage
    {
      changes.insert(changes.remove(at: safe), at: 0)
    }
    // Shards divide the writes, and are hard to undo. If there are few writes, a fix that only
    // copies the data comes first, even at a higher price.
    if system.settings.workload.readShare >= Self.readHeavy,
      let shard = changes.firstIndex(where: \.addsShards),
      let copy = changes.lastIndex(where: { $0.isFix && $0.addsCopies && !$0.addsShards }),
      shard < copy
    {
      changes.insert(changes.remove(at: shard), at: copy)
    }
    if needsNoChange { return [baseline] + changes }
    let useful = changes.filter(\.isUseful)
    return useful + [baseline] + changes.filter { !$0.isUseful }
  }

  /// Measures the unchanged system, then single changes, and then pairs if none of them is a fix.
  ///
  /// - Parameter show: Gets the study after each of them.
  public mutating func measure(_ work: Work, show: (ImprovementStudy) -> Void = { _ in }) throws {
    work.makeRoom(forForks: Self.maxForks, of: system)
    var trial = try ChangeTrial(system, nil, demand: demand, goal: goal, baseline: nil)
    let outcome = try trial.outcome(work)
    let result = Improvement(nil, outcome, against: outcome, demand: demand, budget: budget)
    (baseline, baselineOutcome) = (result, outcome)
    bottleneck = bottleneck ?? (result.meetsDemand ? nil : result.limit?.bottleneck)
    if outcome.isLimitedByJobs { bottleneck = .tier(.queue) }
    let singles = plan(outliers: outcome.atDemand.window.outliers)
    if isRetryStorm { bottleneck = nil }
    show(self)

    func run(_ searches: [AmountSearch], as share: Double, arePairs: Bool) throws {
      try work.part(share).forEach(searches) { [self] search, work in
        try best(of: search, work)
      } each: { _, best in
        // A pair is only worth a row if it is a fix, and if the same pair has none in the other order.
        if let best, !arePairs || best.isFix && !changes.contains(where: best.hasSameActions) {
          changes.insert(best, at: changes.firstIndex(where: best.ranks(before:)) ?? changes.count)
        }
        progress = min(0.99, work.progress)
        show(self)
      }
    }
    try run(singles, as: 0.9, arePairs: false)
    let (pairs, largerPairs) = planPairs(of: singles)
    try run(pairs, as: 0.05, arePairs: true)
    if !changes.contains(where: { $0.isFix && $0.change!.actions.count > 1 }) {
      try run(largerPairs, as: 0.05, arePairs: true)
    }
    progress = 1
    show(self)
  }

  /// Tries amounts of one change until no other promises more.
  private func best(of search: AmountSearch, _ work: Work) throws -> Improvement? {
    var search = search
    let baseline = baseline!
    let target =
      baseline.meetsDemand ? Double(baseline.capacity) * Self.growth : demand * Self.headroom
    // A change may not apply to this cluster. For example, one without primaries can't add a shard.
    while let change = search.next(target: target, baseline: baseline),
      var trial = try? ChangeTrial(
        system, change, demand: demand, goal: goal, baseline: baselineOutcome)
    {
      search.record(
        Improvement(
          change, try trial.outcome(work), against: baselineOutcome!, demand: demand, budget: budget
        ))
    }
    return search.best(target: target)
  }

  /// Lists the changes to try, once the unchanged system has been measured. The free ones come
  /// first, then those that relieve the bottleneck, so that the most promising results appear early.
  private mutating func plan(outliers: [MachineView]) -> [AmountSearch] {
    if let actions { return actions.map { .only(Change($0, in: system)) } }
    if isJudgedByJobs {
      return (budget == nil ? Change.repairs(of: system) : []).map(AmountSearch.only) + consumers
    }
    if isOversized {
      let savings = Change.savings(in: system, baselineOutcome!.atDemand.window)
      // Growth is not worth a trial if a tier is idle, or if no test has found a limit.
      if !savings.isEmpty || baseline!.isLowerBound {
        let free = Change.repairs(of: system) + Change.workarounds(in: system)
        return (free + savings).map(AmountSearch.only)
      }
    }
    let limit = bottleneck ?? baseline?.limit?.bottleneck
    let busiest = outliers.filter { limit == .tier($0.tier) }
    if bottleneck == .tier(.database), !busiest.isEmpty,
      system.storageNodes.count > system.settings.storage.n
    {
      hotKey = system.dominantKey
    }
    let machines = AmountSearch.all(for: system, bottleneck: limit, busiest: busiest)
    if system.lacksStaticFiles, let fork = try? Fork(system, applying: [.add(.edge)]) {
      let price = fork.simulation.monthlyPrice - system.monthlyPrice
      changes = [baseline!.withIdleCDN(Change(.add(.edge), in: system), price: price)]
    }
    return withoutGrowing(against: limit) + machines.filter { $0.relieves(limit) }
      + machines.filter { !$0.relieves(limit) }
  }

  /// The repairs and the free settings. A lesson with a budget allows neither a restart nor a
  /// setting, so there a dead machine is replaced.
  private func withoutGrowing(against limit: Bottleneck?) -> [AmountSearch] {
    guard budget == nil else { return Change.replacements(in: system).map(AmountSearch.only) }
    let free =
      Change.repairs(of: system) + Change.workarounds(in: system)
      + Change.settings(against: limit, in: system)
    return free.map(AmountSearch.only)
  }

  /// The consumers that the background jobs lack, if they lack any.
  private var consumers: [AmountSearch] {
    guard let jobs = baselineOutcome?.jobs, !jobs.keepsUp else { return [] }
    return [.only(Change(.add(.consumer, count: min(64, jobs.missingConsumers)), in: system))]
  }

  /// If no single change is a fix, lists second changes to try on top of the most promising ones.
  /// A change that only moves the limit to another tier is promising too, although it doesn't help
  /// by itself.
  ///
  /// The larger pairs are for when no other is a fix. Each has a larger amount of its first change.
  private func planPairs(of searches: [AmountSearch]) -> (
    pairs: [AmountSearch], larger: [AmountSearch]
  ) {
    var (pairs, largerPairs) = ([AmountSearch](), [AmountSearch]())
    // A new data center doubles every tier, so it hides that only two of them need to grow.
    let singles = changes.filter {
      bottleneck == .distance || $0.change?.additions != [.dataCenter]
    }
    guard let baseline, actions == nil, !needsNoChange, !singles.contains(where: \.isFix) else {
      return ([], [])
    }
    let promising = singles.filter {
      !$0.isOverBudget && !$0.isUnfinished && !$0.catches.contains(.needsStaticFiles)
        && ($0.helps || $0.catches.contains(.staysOverloaded) || $0.limit != baseline.limit)
    }
    func cost(_ change: Improvement) -> Double {
      Double(change.price)
        / max(1, min(demand, Double(change.capacity)) - Double(baseline.capacity))
    }
    let largest = promising.filter { one in !promising.contains { $0.carriesMore(than: one) } }
    var firsts = [largest.min { $0.price < $1.price }, promising.min { cost($0) < cost($1) }]
      .compactMap { $0 }
    if firsts.first == firsts.last { firsts = Array(firsts.prefix(1)) }
    for first in firsts {
      let limit = first.limit?.bottleneck
      let machines = AmountSearch.all(for: system, bottleneck: limit, busiest: [])
      let seconds =
        first.limit == .queueBacklog && !consumers.isEmpty
        ? consumers : withoutGrowing(against: limit) + machines.filter { $0.mayHelp(limit) }
      pairs += seconds.compactMap { $0.following(first) }
      // The first change's search stopped growing its tier when the next one became the limit. So
      // its amount may be too small for the demand, whatever is done about the next tier.
      let larger = searches.lazy.compactMap { [demand] in
        $0.unhindered(beyond: first, target: demand * Self.headroom, baseline: baseline)
      }
      if first.limit != baseline.limit || bottleneck != limit, let larger = larger.first {
        largerPairs += seconds.compactMap { $0.following(first, as: larger) }
      }
    }
    return (pairs, largerPairs)
  }
}

extension Simulation {
  /// The key of at least a fifth of the latest requests that reached the database, if there is one.
  fileprivate var dominantKey: String? {
    let keys = (traces.count - min(traces.count, 1000)..<traces.count)
      .compactMap { traces.trace($0 + 1) }.filter { !$0.isCacheHit }.map(\.key)
    let counts = Dictionary(keys.map { ($0, 1) }, uniquingKeysWith: +)
    return keys.max { counts[$0]! < counts[$1]! }.flatMap {
      counts[$0]! * 5 >= keys.count ? keyName($0) : nil
    }
  }
}

extension Improvement {
  private var sacrifice: Double { catches.reduce(0) { $0 + $1.sacrifice } }

  /// Removing a faulty machine saves money, but that is no reason to prefer it to a repair.
  private var rankedPrice: Int { change?.kind == .saving ? price : max(0, price) }

  var needsLongOutage: Bool {
    catches.contains { if case .downtime(let seconds, _) = $0 { seconds > 30 } else { false } }
  }

  var addsShards: Bool { change?.additions.contains(.shard) == true }
  fileprivate var addsCopies: Bool {
    change?.additions.contains { $0 == .replica || $0 == .cache } == true
  }

  fileprivate func hasSameActions(as other: Improvement) -> Bool {
    change?.actions.map(\.text).sorted() == other.change?.actions.map(\.text).sorted()
  }

  fileprivate func ranks(before other: Improvement) -> Bool {
    if other.catches.contains(.needsStaticFiles) { return true }
    if helps != other.helps, !isOverBudget, !other.isOverBudget { return helps }
    if isOverBudget != other.isOverBudget { return other.isOverBudget }
    let (isCure, otherIsCure) = (meetsDemand && helps, other.meetsDemand && other.helps)
    if isCure != otherIsCure { return isCure }
    guard isCure else {
      // If both changes have a capacity of zero, prefer the one that comes closer to the goal.
      if capacity == 0, other.capacity == 0 { return strain < other.strain }
      return (other.capacity, price) < (capacity, other.price)
    }
    if (missedObjectives, rankedPrice) != (other.missedObjectives, other.rankedPrice) {
      return (missedObjectives, rankedPrice) < (other.missedObjectives, other.rankedPrice)
    }
    if (change?.kind == .repair) != (other.change?.kind == .repair) {
      return change?.kind == .repair
    }
    if sacrifice != other.sacrifice { return sacrifice < other.sacrifice }
    // If two changes have the same price and about the same capacity, prefer the one that better
    // tolerates the loss of a machine that it added, as measured by failed requests.
    if !carriesMore(than: other), !other.carriesMore(than: self), dependence != other.dependence {
      return dependence < other.dependence
    }
    return capacity > other.capacity
  }
}
