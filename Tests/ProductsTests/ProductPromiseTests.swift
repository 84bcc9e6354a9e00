import ClusterSim
import Consistency
import TestSupport
import Testing

@testable import Products
@testable import Studies

/// Checks what `Promises` says about every product at every level, in both directions.
@Suite struct ProductPromiseTests {
  /// The options of `clustertop new` for each product and pair of levels. Levels that count by data
  /// center are also tried on two of them.
  private static let rows: [(options: String, promises: Promises)] = Product.all.flatMap {
    product in
    product.reads.flatMap { read in
      product.writes.flatMap { write in
        let isLocal = [read, write].contains { $0.id.contains("_") }
        let nodes = [product.decider == .masters ? "6" : "3"] + (isLocal ? ["a=2,b=2"] : [])
        return nodes.map { nodes in
          let options =
            "--kind \(product.id) --nodes \(nodes) --read \(read.id) --write \(write.id)"
          return (options, Promises(try! ProductFailure.cluster(options).scenario().configuration))
        }
      }
    }
  }

  /// The harms that crashes and partitions must not do.
  private static func ruledOut(by promises: Promises) -> [SequenceFinding.Harm] {
    let (writes, reads) = (promises.clients.durability, promises.clients.freshReads)
    return
      (writes.hazards.allSatisfy { $0.onlyOverwrites || $0 == .powerFailure } ? [.lostWrites] : [])
      + (reads.hazards.allSatisfy { $0 == .powerFailure } ? [.staleReads] : [])
  }

  /// One row for each way of being safe. Levels that come to the same sizes behave alike.
  private static let safeRows: [String] = {
    var seen: Set<String> = []
    return rows.filter { options, promises in
      let words = options.split(separator: " ")
      let sizes =
        promises.r.flatMap { r in promises.w.map { "\(r) \($0)" } } ?? "\(words[5]) \(words[7])"
      let harms = ruledOut(by: promises)
      // Where only writes are safe, the level of reads makes no difference.
      let kind = harms.contains(.staleReads) ? sizes : "\(words[7])"
      return promises.isQuorumPossible && !harms.isEmpty
        && seen.insert("\(words[1]) \(words[3]) \(kind)").inserted
    }.map(\.options)
  }()

  @Test(arguments: Depth.sample(safeRows, quick: 8))
  func whatIsCalledSafe_survivesTheSearchForSequences(_ options: String) throws {
    let start = try ProductFailure.simulation(options)
    let maxTries = Depth.seeds(quick: 21, thorough: Int.max)
    // The sequences with a wiped disk or a power failure come last.
    var findings: [SequenceFinding] = []
    let work = Work()
    _ = try? SequenceSearch(start).findings(work) {
      guard $0.allSatisfy({ $0.triesByNeed[.wipe] == nil }) else { return work.cancel() }
      findings = $0
      if $0.contains(where: { $0.tries >= maxTries }) { work.cancel() }
    }
    #expect(!findings.isEmpty)
    for finding in findings where Self.ruledOut(by: start.promises).contains(finding.harm) {
      #expect(finding.example == nil, "\(finding.harm.title), \(finding.summary())")
      #expect(finding.tries > 20)
    }
  }

  /// A run in which one hazard breaks a guarantee. Each step is actions and the seconds after them.
  struct Case: Sendable, CustomTestStringConvertible {
    let hazard: Hazard
    let broken: Guarantee
    let options: String
    var overrides: [String] = []
    let steps: [(String, Double)]

    var testDescription: String { "\(hazard): \(options)" }
  }

  private static let quorum = "--nodes 3 --read quorum --write quorum"
  private static let split: [(String, Double)] = [("partition data-center a", 15), ("heal", 15)]
  /// Outlasts Erlang's `net_ticktime`.
  private static let longSplit: [(String, Double)] = [
    ("partition data-center a", 80), ("heal", 15),
  ]
  private static let deposed: [(String, Double)] = [("partition peers n1", 40), ("heal", 5)]

  private static let cases: [Case] = [
    Case(
      hazard: .disjointQuorums, broken: .freshReads, options: "cassandra --nodes a=2,b=2",
      steps: split),
    Case(
      hazard: .conflicts, broken: .durability, options: "cassandra --nodes a=2,b=2", steps: split),
    Case(
      hazard: .sloppyQuorum, broken: .freshReads, options: "riak --nodes a=3,b=3", steps: longSplit),
    Case(
      hazard: .droppedHints, broken: .durability, options: "riak --nodes a=3,b=3",
      overrides: ["storage.hint_window=2s", "storage.versions=vector"], steps: longSplit),
    Case(
      hazard: .partialQuorum, broken: .freshReads, options: "couchdb --nodes a=1,b=2",
      steps: [("partition data-center a", 75)]),
    Case(
      hazard: .siblings, broken: .linearizability, options: "couchdb --nodes a=1,b=2", steps: split),
    Case(
      hazard: .multiPrimary, broken: .freshReads, options: "multi-primary --nodes a=1,b=1",
      steps: split),
    Case(
      hazard: .replicaReads, broken: .freshReads, options: "mysql --nodes 3 --read any",
      steps: [("delay n2 1s", 10)]),
    Case(
      hazard: .highWatermark, broken: .freshReads,
      options: "kafka --nodes 3 --shards n1+n2+n3 --write 1", steps: [("delay n2 1s", 10)]),
    Case(hazard: .failover, broken: .durability, options: "postgresql --nodes 3", steps: deposed),
    Case(
      hazard: .splitBrain, broken: .durability, options: "redis --nodes a=1,b=2",
      steps: [("partition data-center a", 40), ("heal", 5)]),
    Case(
      hazard: .lateFencing, broken: .freshReads, options: "postgresql --nodes a=1,b=2 --write sync",
      overrides: ["replication.lease=2s", "replication.voters=0", "client.discovery=monitor"],
      steps: split),
    Case(
      hazard: .forcedPromotion, broken: .durability, options: "mongodb --nodes 3",
      steps: [("partition isolate n3", 15), ("kill n1,heal", 1), ("promote n3", 30)]),
    Case(
      hazard: .crash, broken: .durability, options: "scylladb \(quorum)",
      steps: [("kill n1,kill n2,kill n3", 1), ("restart n1,restart n2,restart n3", 5)]),
    Case(
      hazard: .powerFailure, broken: .durability, options: "cassandra \(quorum)",
      steps: [("outage here", 1), ("heal", 5)]),
    Case(
      hazard: .retriedWrite, broken: .linearizability, options: "postgresql --nodes 3 --write sync",
      overrides: [
        "workload.keys=1", "client.retries=10", "client.attempt_timeout=200ms",
        "client.discovery=fixed",
      ],
      steps: [("delay n2 150ms,delay n3 150ms", 10)]),
    Case(
      hazard: .noWriteBack, broken: .linearizability, options: "cassandra \(quorum)",
      overrides: [
        "workload.rate=1500", "workload.keys=1", "host.workers=200",
        "host.write_service=exponential 2ms", "storage.blocking_read_repair=false",
      ], steps: []),
  ]

  @Test func whatIsCalledUnsafe_hasACase() {
    for (options, promises) in Self.rows {
      for hazard in Guarantee.allCases.flatMap({ promises.clients[$0].hazards }) {
        #expect(Self.cases.contains { $0.hazard == hazard }, "\(options): \(hazard)")
      }
    }
    #expect(Set(Self.rows.map { $0.options.split(separator: " ")[1] }).count == Product.all.count)
  }

  @Test(arguments: cases)
  func hazard_breaksItsGuarantee(_ example: Case) throws {
    var simulation = try ProductFailure.simulation(
      "--kind \(example.options)", overrides: ["workload.read_share=50%"] + example.overrides)
    for (actions, seconds) in example.steps {
      for action in try ProductFailure.actions(actions) { try simulation.inject(action) }
      simulation.run(until: simulation.now + .seconds(seconds))
    }
    #expect(simulation.promisesOfRun.clients[example.broken].hazards.contains(example.hazard))
    switch example.broken {
    case .durability: #expect(simulation.lostWrites.count > 0)
    case .freshReads: #expect(simulation.metrics.total.stale > 0)
    case .linearizability:
      #expect(simulation.checker.concluded().verdict(name: simulation.keyName).linearizable != .yes)
    }
  }

  @Test(arguments: ["kafka", "mongodb", "consul"])
  func readsThatAreNotModeled_getNoVerdict(_ product: String) throws {
    let promises = try ProductFailure.simulation("--kind \(product) --nodes 3").promisesOfRun
    #expect(
      promises.clients.linearizability.holds == nil && promises.clients.freshReads.holds == nil)
    #expect(promises.clients.durability.holds == true)
  }
}
