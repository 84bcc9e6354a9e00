import ClusterSim
import FileFormats
import Predictions

/// The report of a run, as text and as JSON. A metric that has no value is `null` or `-`, never 0.
public enum RunReport {
  /// The object that `run --format json` prints, on one line. `build` identifies the build of the
  /// program.
  public static func json(_ run: ScenarioRun, build: String) -> String {
    value(run, build: build).text
  }

  public static func value(_ run: ScenarioRun, build: String) -> JSONValue {
    let simulation = run.simulation
    let total = clients(
      simulation.metrics.total, lost: simulation.lostWrites.count,
      overwritten: simulation.overwrittenWrites)
    let counters = Simulation.metricDefinitions.filter(\.isCounter)
    let gauges = Simulation.metricDefinitions.filter { !$0.isCounter }
    let fields: [(String, JSONValue)] = [
      ("scenario", .string(run.scenario.name)),
      ("seed", .unsigned(run.scenario.configuration.seed)),
      ("build", .string(build)),
      ("virtual_seconds", .number(simulation.now.seconds)),
      ("events", .integer(simulation.eventsProcessed)),
      ("state_hash", .string(simulation.stateHash)),
      ("settings", settings(simulation.settings)),
      ("clients", .object(total)),
      ("locations", .array(simulation.locationNames.indices.map { location(run, $0) })),
      ("verdict", .object(VerdictJSON.fields(run.verdict))),
      ("promises", promises(simulation)),
      ("cache", cache(run)),
      ("path", path(simulation)),
      ("tiers", tiers(simulation)),
      ("nodes", servers(.nodes, simulation)),
      ("faults", .array(simulation.faults.map(fault))),
      ("messages", messages(simulation.messageCounts)),
      ("keys_moved", .integer(simulation.keysMoved)),
      ("bytes_moved", .integer(simulation.bytesMoved)),
      ("repair", repair(simulation)),
      ("lost_writes", lostWrites(simulation)),
      (
        "items",
        .object([
          ("acknowledged", .integer(simulation.items.acknowledged)),
          ("lost", .integer(simulation.items.lost)),
          ("exact", .bool(simulation.items.isExact)),
          ("settled", .bool(simulation.areLostItemsSettled)),
        ])
      ),
      ("siblings", siblings(simulation)),
      ("replicas_converged", .bool(simulation.replicasConverged)),
      ("membership", membership(simulation)),
      ("predictions", PredictionCatalog.json(simulation)),
      ("pacelc", pacelc(simulation)),
      ("counters", .object(counters.json(simulation))),
      ("gauges", .object(gauges.json(simulation))),
      ("actions", .array(simulation.actionLog.map(action))),
      ("actions_not_done", .array(simulation.refusedActions.map(notDone) + notReached(run))),
      ("objectives", .array(run.objectives.map(objective))),
      ("assumptions", .strings(run.caveats + run.assumptions.map(\.note))),
      ("depends_on", .strings(run.review?.reversals ?? [])),
      ("warnings", .strings(run.warnings)),
    ]
    // These are present only if the run uses the engine or the feature.
    let sections: [(String, JSONValue?)] = [
      ("raft", raft(simulation)), ("replication", replication(simulation)),
      ("multi_primary", multiPrimary(simulation)), ("sharding", shards(simulation)),
      ("families", families(simulation)), ("queries", queries(simulation)),
      ("history", history(simulation)),
    ]
    return .object(fields + sections.compactMap { name, value in value.map { (name, $0) } })
  }

  /// Returns the report's `history` field, or nil if the run doesn't export its history.
  /// The field counts the hints and repairs that are missing from the export. The report's `repair`
  /// field counts all hints and repairs, exported or not.
  private static func history(_ simulation: Simulation) -> JSONValue? {
    guard let untold = simulation.unrecordedRepairs else { return nil }
    return .object([
      ("untold_hints", .integer(untold.hints)), ("untold_repairs", .integer(untold.repairs)),
    ])
  }

  /// A host's name, or null if there is no host.
  static func name(_ host: NodeID?, _ simulation: Simulation) -> JSONValue {
    .string(host.map { simulation.host($0).name })
  }

  private static func notDone(_ planned: RefusedAction) -> JSONValue {
    .object([
      ("at", .number(planned.at.seconds)), ("action", .string(planned.action)),
      ("reason", .string(planned.reason)),
    ])
  }

  private static func notReached(_ run: ScenarioRun) -> [JSONValue] {
    run.notReached.map {
      notDone(
        RefusedAction(
          at: $0.at, action: $0.action.text, reason: "not reached: the run ended at \(run.end)"))
    }
  }

  private static func settings(_ settings: Settings) -> JSONValue {
    .object(
      SettingCatalog.all.map { setting in
        switch setting.get(settings) {
        case .integer(let value): (setting.path, .integer(value))
        case .number(let value): (setting.path, .number(value))
        case .flag(let value): (setting.path, .bool(value))
        case .span, .word, .distribution, .byLocation:
          (setting.path, .string(setting.text(in: settings)))
        }
      })
  }

  /// Returns the client metrics as JSON fields. `lost` and `overwritten` are counted only for the
  /// whole run, so they are null for a single location or phase.
  private static func clients(
    _ clientMetrics: ClientMetrics, lost: Int? = nil, overwritten: Int? = nil
  ) -> [(String, JSONValue)] {
    var fields = ClientMetrics.definitions.json(clientMetrics)
    let index = fields.firstIndex { $0.0 == "conflicts" }!
    let versions = clientMetrics.staleByVersions.map { JSONValue.integer($0) }
    fields.insert(
      contentsOf: [
        ("stale_by_versions", .array(versions)), ("overwritten_writes", .integer(overwritten)),
        ("lost_acknowledged_writes", .integer(lost)),
      ],
      at: index)
    func causes(stale: Bool) -> JSONValue {
      .object(
        Cause.Kind.allCases.filter { $0.isStale == stale }
          .map { ($0.rawValue, .integer(clientMetrics.count(of: $0))) })
    }
    return fields
      + [("causes", .object([("failed", causes(stale: false)), ("stale", causes(stale: true))]))]
  }

  private static func location(_ run: ScenarioRun, _ index: Int) -> JSONValue {
    let metrics = run.simulation.metrics
    let phases = metrics.phases.enumerated().map { number, phase -> JSONValue in
      let share = run.answerable.share(phase: metrics.droppedPhases + number, location: index)
      return .object(
        [
          ("from", .number(phase.from.seconds)),
          ("to", .number((phase.to ?? run.simulation.now).seconds)),
          ("label", .string(phase.label)),
          ("answerable_reads", .number(share?.reads)),
          ("answerable_writes", .number(share?.writes)),
          ("consistency_cost_ms", cost(phase.costs[index])),
        ] + clients(phase.locations[index]))
    }
    return .object(
      [("name", .string(run.simulation.locationNames[index]))]
        + clients(metrics.clientMetrics(of: index)) + [("phases", .array(phases))])
  }
}
