import TestSupport
import Testing

@testable import ClusterSim
@testable import Products
@testable import Reports
@testable import ScenarioFiles
@testable import Studies

/// A verdict claims no more than a recorded trial or a source supports.
@Suite struct EvidenceTests {
  /// A row of `RealSystems/failover/observed.txt`.
  struct SingleTrial {
    let scenario: Scenario
    let agrees: Bool

    init(_ row: String) throws {
      let cells = row.split(separator: " | ").map(String.init)
      let source = cells[0].split(separator: " < ").map(String.init)
      let paste = try source.dropFirst().first.map {
        try PastedClusterTests.text(String($0.dropLast(".txt".count)))
      }
      let steps = cells[2].split(separator: ", ").filter { $0 != "-" }.map { step in
        "{at: \(step.words[0])s, do: \(step.words.dropFirst().joined(separator: " "))}"
      }
      let text =
        try ProductFailure.cluster(source[0], pasting: paste).file
        + "for: \(cells[3])s\nactions: [\(steps.joined(separator: ", "))]\n"
        + "objectives: [\"\(cells[5])\"]\n"
      let settings = cells[1][...].words.filter { $0 != "-" }.map(String.init)
      scenario = try Scenario.read(Array(text.utf8), file: "trial")
        .applying(overrides: ["workload.rate=40", "workload.keys=100"] + settings)
      agrees = cells[6] == "yes"
    }
  }

  private static func start(_ scenario: Scenario) throws -> Simulation {
    var configuration = scenario.configuration
    (configuration.actions, configuration.settings.workload.rate) = ([], 0)
    configuration.settings.workload.keys = 100
    return try Simulation(configuration)
  }

  private static func evidence(_ options: String, _ actions: String, _ overrides: [String] = [])
    throws -> Evidence
  {
    let scenario = try ProductFailure.cluster(options).scenario().applying(overrides: overrides)
    let (actions, simulation) = (try ProductFailure.actions(actions), try start(scenario))
    return try #require(Evidence(for: actions, in: simulation, product: scenario.product))
  }

  @Test(arguments: [
    ("one", "kill n1", true), ("quorum", "kill n1", false), ("quorum", "kill n1,kill n2", true),
    ("quorum", "partition peers n1", true), ("all", "kill n1,kill n2", false),
  ])
  func riaksNotFound_isNamedWhereFallbacksCanBeAQuorum(
    level: String, actions: String, isNamed: Bool
  ) throws {
    let evidence = try Self.evidence("--kind riak --nodes 5 --read \(level)", actions)
    #expect((evidence.difference?.contains("not found") == true) == isNamed)
  }

  @Test(arguments: [
    ("etcd --nodes 3", "kill n2", Basis.measured),
    ("etcd --nodes 3 --read majority", "kill n2", .measured),
    ("etcd --nodes 3 --read serializable", "kill n1", .generic),
    ("etcd --nodes a=2,b=1 --read serializable", "partition data-center b", .generic),
    ("consul --nodes 3 --read stale", "kill n1", .documented),
    ("cockroachdb --nodes 3", "kill n1", .documented),
    ("cockroachdb --nodes 3 --read stale", "kill n1", .generic),
  ])
  func readsFromAnyMember_needAnEntryOfTheirOwn(options: String, action: String, basis: Basis)
    throws
  {
    #expect(try Self.evidence("--kind " + options, action).basis == basis)
  }

  @Test(arguments: Product.all.map(\.id), ["a=1,b=2", "a=2,b=1", "a=3,b=3"])
  func partitionOfTwoDataCenters_hasOneMark_whicheverIsNamed(id: String, nodes: String) throws {
    let marks = try ["a", "b"].map {
      try Self.evidence("--kind \(id) --nodes \(nodes)", "partition data-center \($0)")
    }
    #expect(marks[0] == marks[1])
  }

  @Test func riaksStrictQuorum_isNoLack() throws {
    let evidence = try Self.evidence("--kind riak --nodes 3", "kill n1", ["storage.quorum=strict"])
    #expect(evidence.basis == .documented && evidence.difference == nil)
  }

  @Test(arguments: try RealFailoverTests.rows(of: "observed"))
  func singleTrial_agrees_orItsVerdictNamesTheDifference(_ row: String) throws {
    let trial = try SingleTrial(row)
    var run = try ScenarioRun(trial.scenario)
    run.finish()
    #expect(run.holds == trial.agrees, "\(run.objectives[0].status.clauses.map(\.measured))")
    guard !trial.agrees, !trial.scenario.configuration.actions.isEmpty else { return }
    let evidence = Evidence.ofPastEvents(in: run.simulation, product: trial.scenario.product)
    #expect(evidence.last?.difference != nil)
  }

  /// What a mark depends on.
  private struct Situation {
    let product: Product
    let events: [ClusterEvent]
    var cluster: ClusterConfiguration

    init(_ simulation: Simulation, of id: String?, refused: [TimedAction] = []) {
      var reader = EventReader(simulation)
      for step in refused { reader.read(step.action, at: step.at) }
      (product, events, cluster) = (Product.find(id!)!, reader.events, simulation.tested)
    }

    var basis: Basis {
      Evidence(events, from: events.count - 1, in: cluster, of: product).basis
    }

    func isLike(_ other: Situation) -> Bool {
      product == other.product && events.map(\.outline) == other.events.map(\.outline)
        && cluster.nodes.count == other.cluster.nodes.count
        && cluster.voters.isEmpty == other.cluster.voters.isEmpty
        && cluster.settings.replication.mode == other.cluster.settings.replication.mode
    }
  }

  /// Other tests check that these trials agree.
  private static let agreeingTrials = Result {
    try RealFailoverTests.rows().map { row in
      let cells = row.split(separator: " | ").map(String.init)
      let scenario = try ProductFailure.cluster(cells[0]).scenario()
      var simulation = try start(scenario)
      for action in try ProductFailure.actions(RealFailoverTests.actions(of: cells[1])) {
        try simulation.inject(action)
      }
      return Situation(simulation, of: scenario.product)
    }
      + StripCase.all.get().filter(\.agrees).flatMap { trial in
        let scenario = try ProductFailure.cluster(trial.options).scenario()
        var simulation = try start(scenario)
        return try trial.actions.map { action in
          try simulation.inject(action)
          return Situation(simulation, of: scenario.product)
        }
      }
      + RealFailoverTests.rows(of: "observed").map { row in
        // Some rows turn retries off only so that the failed requests measure a pause.
        try SingleTrial(row.replacing("client.retries=0 client.discovery=reconnect", with: "-"))
      }.filter(\.agrees).map { trial in
        // An action that is refused, as it was by the real servers, is an event all the same.
        var simulation = try start(trial.scenario)
        var refused: [TimedAction] = []
        for step in trial.scenario.configuration.actions {
          simulation.run(until: step.at)
          if (try? simulation.inject(step.action)) == nil { refused.append(step) }
        }
        return Situation(simulation, of: trial.scenario.product, refused: refused)
      }
  }

  @Test func everyEntry_hasATrialThatAgrees_orASource() throws {
    let tried = try Self.agreeingTrials.get()
    for product in Product.all {
      for entry in product.knowledge {
        switch entry.source {
        case .trial:
          for events in entry.series {
            let isTried = tried.contains {
              $0.product == product && $0.events.map(\.outline) == events
                && entry.scope.contains($0.cluster, of: product)
                && product.untriedSetting(of: $0.cluster, trial: entry.scope) == nil
            }
            #expect(isTried, "\(product.id), \(entry.scope): \(events)")
          }
          #expect(entry.scope.levels.values.allSatisfy { $0.count == 1 })
        case .document(let address):
          #expect(address.hasPrefix("https://") && !address.contains(" "), "\(product.id)")
        case nil: #expect(entry.difference != nil || !entry.needs.isEmpty, "\(product.id)")
        }
        for (access, ids) in entry.scope.levels {
          #expect(ids.allSatisfy(product.levels(access).map(\.id).contains), "\(ids)")
        }
      }
      #expect(product.tunable.allSatisfy { SettingCatalog.find($0)?.path == $0 })
    }
  }

  /// Other values for a setting: every word, or the ends of its range.
  private static func values(of kind: SettingKind) -> [String] {
    switch kind {
    case .flag: ["true", "false"]
    case .choice(let words): words
    case .integer(let range), .bytes(let range): ["\(range.lowerBound)", "\(range.upperBound)"]
    case .number(let range): ["\(range.lowerBound)", "\(range.upperBound)"]
    case .span(let range): ["\(range.upperBound)"]
    case .share: ["0%", "100%"]
    case .distribution: ["constant 1s"]
    case .byLocation(let kind): values(of: kind)
    }
  }

  /// A change may also lead to the settings of another trial.
  @Test func anyOtherSetting_endsAMeasuredMark_unlessItIsListed() throws {
    let listed = """
      observe. workload.keys workload.distribution workload.zipf_theta workload.read_share workload.rate ring.spread
      replication.ship_delay replication.connection_timeout replication.voters network.between network.between_jitter
      """.split(whereSeparator: \.isWhitespace).map(String.init)
    let bounded = ["workload.rate", "replication.ship_delay", "network.between_jitter"]
    let measured = try Self.agreeingTrials.get().filter {
      !$0.events.isEmpty && $0.basis == .measured
    }
    #expect(measured.count >= 65)
    for trial in Depth.sample(measured, quick: 15) {
      for setting in SettingCatalog.all
      where setting.ignored(in: trial.cluster.settings) == nil
        && (trial.cluster.settings.actsOnGossip || !setting.path.hasPrefix("membership."))
      {
        for value in Self.values(of: setting.kind) {
          var changed = trial
          guard (try? changed.cluster.settings.set(setting.path, to: value)) != nil,
            changed.cluster != trial.cluster, changed.basis == .measured
          else { continue }
          let isLarge = value != "0.0" && bounded.contains(setting.path)
          let isDistant = setting.path == "network.between" && trial.cluster.locations.count > 1
          let isTried = measured.contains {
            $0.isLike(changed)
              && setting.get($0.cluster.settings) == setting.get(changed.cluster.settings)
          }
          // With three replicas, `two` and a `count` of 2 are other names for `quorum`.
          #expect(
            setting.isAmong(listed) && !isLarge && !isDistant || isTried
              || ["two", "count"].contains(value)
              || !changed.cluster.isValid,
            "\(trial.product.id): \(setting.path)=\(value)")
        }
      }
    }
  }

  @Test(arguments: Product.all.map(\.id))
  func drawnSeries_isMeasuredOnlyIfATrialHadIt(_ id: String) throws {
    let tried = try Self.agreeingTrials.get()
    let verbs = [
      "kill", "kill", "wipe", "freeze", "restart", "restart", "thaw", "partition peers", "remove",
    ]
    var stream = SplitMix64(seed: 7)
    func draw(_ count: Int) -> Int { Int(stream.next() % UInt64(count)) }
    var judged = 0
    for nodes in [2, 3, 6] {
      let scenario = try ProductFailure.cluster("--kind \(id) --nodes \(nodes)").scenario()
      let start = try Self.start(scenario)
      for _ in 0..<12 {
        var simulation = start
        let length = 2 + draw(2)
        while simulation.pastActions.count < length {
          let text = draw(10) == 0 ? "heal" : "\(verbs[draw(verbs.count)]) n\(1 + draw(2))"
          let action = try ActionGrammar.parse(text)
          let evidence = Evidence(for: [action], in: simulation, product: id)
          guard (try? simulation.inject(action)) != nil else { continue }
          let isTried = tried.contains(where: Situation(simulation, of: id).isLike)
          #expect(
            evidence?.basis != .measured || isTried, "\(simulation.pastActions.map(\.action))")
          judged += 1
          simulation.run(until: simulation.now + .milliseconds(Int64(draw(3)) * 200))
        }
      }
    }
    #expect(judged >= 72)
  }

  @Test(arguments: Product.all.map(\.id))
  func newFile_hasEverySettingThatAnEntryNeeds(_ id: String) throws {
    let cluster = try ProductFailure.cluster("--kind \(id)")
    let (simulation, product) = (try Self.start(cluster.scenario()), cluster.product)
    for entry in product.knowledge {
      let evidence = Evidence(entry.series[0], from: 0, in: simulation.tested, of: product)
      #expect(evidence.difference?.contains("clustertop new") != true)
      guard entry.scope.contains(simulation.tested, of: product) else { continue }
      #expect(entry.difference.map(evidence.differences.contains) != false)
    }
    for kind in ClusterEvent.Kind.allCases {
      let evidence = Evidence([ClusterEvent(kind)], from: 0, in: simulation.tested, of: product)
      #expect(evidence.basis != .generic || evidence.sentence.count <= 78, "\(evidence.sentence)")
    }
  }

  @Test(arguments: [
    ("--kind etcd --nodes 3", "kill n2", Basis.measured),
    ("--kind etcd --nodes 3", "kill n1", .documented),
    ("--kind etcd --nodes 7", "kill n1", .documented),
    ("--kind etcd --nodes 3", "freeze n1", .documented),
    ("--kind etcd --nodes 3", "partition peers n2", .measured),
    ("--kind etcd --nodes 3", "partition bridge n2", .generic),
    ("--kind etcd --nodes 3", "partition one-way", .generic),
    ("--kind etcd --nodes 3", "partition majorities-ring", .generic),
    ("--kind etcd --nodes 5", "kill n5,remove n2", .generic),
    ("--kind consul --nodes 3", "kill n2,restart n2", .generic),
    ("--kind postgresql --nodes 2", "freeze n1", .measured),
    ("--kind postgresql --nodes 2", "freeze n2", .generic),
    ("--kind postgresql --nodes a=1,b=2", "partition data-center b", .measured),
    ("--kind postgresql --nodes a=2,b=1", "partition data-center b", .documented),
    ("--kind postgresql --nodes 2 --voters 0", "kill n1", .documented),
    ("--kind redis-cluster --nodes 6", "outage here", .documented),
    ("--kind postgresql --nodes 3", "outage here", .documented),
    ("--kind postgresql --nodes 3", "kill v1", .documented),
    ("--kind postgresql --nodes 2", "kill v1,kill v2", .measured),
    ("--kind postgresql --nodes 2 --voters 5", "kill v1,kill v2", .documented),
    ("--kind postgresql --nodes 2 --write strict", "kill n1", .documented),
    ("--kind postgresql --nodes 2 --write strict", "kill n2", .measured),
    ("--kind mongodb --nodes 2 --voters 1 --write majority", "kill n1", .documented),
    ("--kind mongodb --nodes 3 --write sync", "kill n1", .generic),
    ("--kind redis --nodes 3 --min-replicas 2", "kill n1", .documented),
    ("--kind redis --nodes 2 --voters 3", "kill n1,kill v1", .measured),
    ("--kind redis --nodes 2 --voters 3", "kill n1,kill v1,kill v2", .documented),
    ("--kind etcd --nodes nyc=2,lon=1 --between 100ms", "kill n3", .measured),
    ("--kind etcd --nodes a=1,b=1,c=1 --between 1500ms", "kill n2", .documented),
    ("--kind couchdb --nodes 3 --read 2 --write 2", "kill n3", .measured),
    ("--kind couchdb --nodes 3 --read all --write all", "kill n3", .generic),
    ("--kind scylladb --nodes a=3,b=3 --write local_quorum", "kill n4", .documented),
    ("--kind etcd --nodes 1", "add replica", .generic),
    ("--kind redis-cluster --nodes 6", "kill n1,restart n1", .generic),
    ("--kind etcd --nodes 3", "kill n2,gray n1", .generic),
    ("--kind etcd --nodes 3", "wipe n2,restart n2", .measured),
    ("--kind etcd --nodes 3", "wipe n1,restart n1", .generic),
    ("--kind mysql --nodes 2", "kill n1", .measured),
    ("--kind mysql --nodes 3", "kill n1,kill n2", .documented),
    ("--kind mongodb --nodes 3", "lossy n1 100%", .measured),
    ("--kind mongodb --nodes 3", "lossy n1 20%", .generic),
    ("--kind cassandra --nodes 6", "set storage.n 5", .documented),
    ("--kind kafka --nodes 3", "move-shard", .generic),
    ("--kind multi-primary --nodes 3", "kill n1", .generic),
  ])
  func failure_hasTheBasisOfItsSeriesAndShape(_ options: String, _ actions: String, _ basis: Basis)
    throws
  {
    #expect(try Self.evidence(options, actions).basis == basis)
  }

  @Test(arguments: [
    ("--kind etcd --nodes 1", "add replica", "learner"),
    ("--kind etcd --nodes 3", "partition peers n3,remove n2", "refuses a removal"),
    ("--kind mongodb --nodes 2 --voters 1", "kill n2", "flow control"),
    ("--kind postgresql --nodes 3 --voters 0", "kill n2,kill n3", "without etcd"),
    ("--kind redis --nodes 3", "promote n2", "and then loses them"),
    ("--kind scylladb --nodes 3", "partition bridge n2", "pings each peer"),
  ])
  func verdict_namesAKnownDifference(_ options: String, _ actions: String, _ words: String) throws {
    #expect(try Self.evidence(options, actions).difference?.contains(words) == true)
  }

  @Test(arguments: [
    ("postgresql --nodes 2", "replication.fencing=false", Basis.generic),
    ("postgresql --nodes 2", "replication.step_down=60s", .generic),
    ("mysql --nodes 2 --write semi-sync", "replication.semi_sync_timeout=600s", .documented),
    ("etcd --nodes 3", "storage.fsync=false", .generic),
    ("etcd --nodes 3", "client.timeout=100ms", .documented),
  ])
  func document_coversOnlyWhatTheProductCanBeSetTo(
    _ options: String, _ setting: String, _ basis: Basis
  ) throws {
    let evidence = try Self.evidence("--kind \(options)", "kill n2", [setting])
    let isNamed = evidence.difference?.contains(setting.replacing("=", with: " ")) == true
    #expect(evidence.basis == basis && isNamed == (basis == .generic))
  }

  @Test func failoverBesideADeadReplica_isDocumented() throws {
    let start = try Self.start(ProductFailure.cluster("--kind postgresql --nodes 3").scenario())
    let later = try start.fork(applying: [.kill(host: "n3")], for: .seconds(1))
    let evidence = Evidence(for: [.kill(host: "n1")], in: later, product: "postgresql")
    #expect(evidence?.basis == .documented)
  }

  @Test func fileWithoutARule_isGeneric_andIsToldToRunNew() throws {
    let old = try Self.evidence(
      "--kind etcd --nodes 3", "partition bridge n2", ["raft.forwarding=false"])
    #expect(old.basis == .generic && old.difference?.contains("clustertop new") == true)
    let other = try Self.evidence("--kind cassandra", "kill n1", ["storage.engine=raft"])
    #expect(other.basis == .generic)
  }

  @Test(arguments: ["client.routing=round-robin", "client.discovery=fixed"])
  func otherClients_areGeneric(_ setting: String) throws {
    #expect(try Self.evidence("--kind mongodb --nodes 3", "kill n1", [setting]).basis == .generic)
  }

  @Test func earlierEvents_countEvenOnceTheyAreOver() throws {
    var simulation = try Self.start(ProductFailure.cluster("--kind mongodb --nodes 3").scenario())
    func basis() -> Basis? {
      Evidence(for: [.kill(host: "n1")], in: simulation, product: "mongodb")?.basis
    }
    #expect(basis() == .measured)
    try simulation.inject(.slow(host: "n2", factor: 2))
    #expect(basis() == .generic)
    try simulation.inject(.recover(host: "n2"))
    #expect(basis() == .generic)
    #expect(Evidence.caveats(in: simulation, product: "mongodb").count == 2)
    #expect(Evidence(for: [.kill(host: "n1")], in: simulation, product: nil) == nil)
  }

  @Test func nodeThatStaysDead_isALongOutage() throws {
    let scenario = try ProductFailure.cluster("--kind cockroachdb --nodes 3 --shards 1").scenario()
    let later = try Self.start(scenario).fork(applying: [.kill(host: "n1")], for: .seconds(301))
    let evidence = Evidence(for: [.kill(host: "n2")], in: later, product: scenario.product)
    #expect(evidence?.basis == .generic && evidence?.difference?.contains("stays dead") == true)
  }

  @Test func hintsBeyondTheLimit_areReported() throws {
    let later = try ProductFailure.simulation(
      "--kind cassandra --nodes 3", overrides: ["storage.hint_limit=5"]
    ).fork(applying: [.kill(host: "n3")], for: .seconds(10))
    let caveats = Evidence.caveats(in: later, product: "cassandra")
    #expect(caveats.count == 1 && caveats[0].contains("\(later.hintsDropped) hints"))
  }

  @Test(arguments: [
    ("--kind cockroachdb --nodes 9", "kill n2,kill n5", true),
    ("--kind cockroachdb --nodes 9", "kill n2", false),
    ("--kind cockroachdb --nodes 3", "kill n1,kill n2", false),
    ("--kind cockroachdb --nodes a=3,b=3,c=3", "outage a", false),
    ("--kind kafka --nodes 6", "kill n1,kill n2", true),
    ("--kind kafka --nodes 6 --shards n1+n2+n3,n4+n5+n6", "kill n1,kill n2", false),
    ("--kind redis-cluster --nodes 6", "kill n1,kill n2", true),
    ("--kind cassandra --nodes 6", "kill n1,kill n2", true),
    ("--kind cassandra --nodes 6 --racks 3", "outage rack1", false),
  ])
  func lossOfSeveralNodes_isGeneric_ifItsOutcomeIsInvented(
    _ options: String, _ failure: String, _ isInvented: Bool
  ) throws {
    let scenario = try ProductFailure.scenario(options)
    let evidence = try #require(
      Evidence(for: ProductFailure.actions(failure), in: Self.start(scenario), of: scenario))
    #expect((evidence.basis == .generic) == isInvented)
    let risk = Risk(target: "", action: try ProductFailure.actions(failure)[0])
    #expect((evidence.placementCaveat(for: risk) != nil) == isInvented)
    #expect(scenario.currentAssumptions.contains { $0.note.contains("invented") } || !isInvented)
  }
}
