import ClusterSim
import ScenarioFiles
import Studies
import TestSupport
import Testing

@testable import Dashboard
@testable import Products
@testable import Sessions

/// The table of databases in `O`, and the ways between it, the databases and the lessons.
@Suite struct DatabaseTableTests {
  private static let lesson = "acknowledged-and-lost"

  /// A history doesn't say where a request came from. But requests arrive at the same times in every run,
  /// and if the sides never meet, each is served by a multi-primary node of its own side.
  private static let isFromEast: [Double: Bool] = {
    var cluster = DatabaseComparison.configuration(of: .init(Product.find("multi-primary")!))!
    cluster.actions = [TimedAction(at: .zero, action: .partition(.dataCenter(location: "east")))]
    let history = try! ExportedHistory(cluster, [], until: .zero + .seconds(46), withPaths: true)
    return history.requests("requests", in: 5..<45).reduce(into: [:]) {
      $0[$1.began] = $1.hasFailed ? nil : $1.path?.coordinator == "n1"
    }
  }()

  /// The history of a separate run says what each client had after a second, but not what was lost.
  @Test(arguments: Depth.sample(Product.listed.filter(\.fitsComparison).map(\.id), quick: 3))
  func eachStrip_equalsTheHistoryOfItsRun(id: String) throws {
    let product = try #require(Product.find(id))
    for run in [false, true].map({ DatabaseComparison.Run(product, isSwitched: $0) }) {
      guard let cluster = DatabaseComparison.configuration(of: run) else { continue }
      #expect(cluster.nodes.map(\.location) == ["east", "west", "west"])
      let result = try #require(try DatabaseComparison.measure(run, Work()))
      let history = try ExportedHistory(cluster, [], until: .zero + .seconds(47))
      var lostInEast = 0
      for (isEast, seconds) in zip([true, false], result.sides) {
        for (second, shown) in zip(5..., seconds) {
          let sent = history.requests("writes", in: Double(second)..<Double(second + 1))
            .filter { Self.isFromEast[$0.began] == isEast }
          let answered = sent.filter { $0.latency ?? .infinity <= 1.000_000_1 }
          let failed = answered.count(where: \.hasFailed)
          let note: Comment = "\(isEast ? "east" : "west") at \(second)s: \(shown)"
          #expect(shown.total == sent.count && shown.failed == failed, note)
          #expect((shown.kept...shown.kept + shown.lost).contains(answered.count - failed), note)
          if isEast { lostInEast += shown.lost }
        }
      }
      let (east, west) = (result.sides[0].reduce(.init(), +), result.sides[1].reduce(.init(), +))
      #expect(east.lost + west.lost <= result.lostWrites)
      guard [.raft, .primaryReplica].contains(cluster.settings.storage.engine) else { continue }
      // After a failover, nothing that the east acknowledged during the partition is left.
      let early = result.sides.map { $0.dropLast().reduce(.init(), +) }
      #expect(west.lost == 0 && (early[1].kept == 0 ? lostInEast : early[0].kept) == 0)
    }
  }

  @Test func strip_hasTheHeightOfTheAcknowledgedWrites_andTheShareOfTheLost() {
    func strip(kept: Int = 0, lost: Int = 0, failed: Int = 0, unanswered: Int = 0) -> Phrase {
      var writes = DatabaseComparison.Writes()
      (writes.kept, writes.lost, writes.failed, writes.unanswered) = (
        kept, lost, failed, unanswered
      )
      return DatabaseRow.strip(Array(repeating: writes, count: 40))
    }
    #expect(Set(strip(kept: 20, unanswered: 10).text) == ["▅"])
    #expect(Set(strip(failed: 1, unanswered: 30).text) == ["╱"])
    #expect(strip(failed: 30, unanswered: 1).parts.allSatisfy { $0.style.role == .failedArea })
    let yellow = strip(kept: 24, lost: 6).parts.filter { $0.style.role == .staleArea }
    #expect(yellow.map(\.text.count).reduce(0, +) == 3)
  }

  @Test func menu_measuresTheSelectedRowFirst_andNoOtherRowsSecondSetting() throws {
    var live = try LiveDashboard("sandbox")
    live.play("O Down Down Down Down")
    let runs = Scene(live.simulation, live.state).wantedDatabaseRuns
    let mongo = try #require(Product.find("mongodb"))
    #expect(runs.prefix(2) == [.init(mongo), .init(mongo, isSwitched: true)])
    #expect(
      runs.dropFirst(2) == DatabaseRow.products.filter(\.fitsComparison).map { .init($0) }[...])
  }

  @Test(arguments: Product.listed.filter(\.fitsComparison).map(\.id))
  func eachRun_hasTheOptionThatNamesIt_andItsLeaderInTheEast(id: String) throws {
    let product = try #require(Product.find(id))
    let own = try #require(DatabaseComparison.configuration(of: .init(product)))
    let other = DatabaseComparison.configuration(of: .init(product, isSwitched: true))
    if let options = product.comparedOptions {
      #expect(options.own.holds(in: own.settings) && !options.other.holds(in: own.settings))
      #expect(options.other.holds(in: try #require(other).settings))
    }
    guard [.raft, .primaryReplica].contains(product.engine) else { return }
    var run = try Simulation(own)
    run.run(until: DatabaseComparison.partitionTime)
    #expect(try run.resolvingLeader(in: .kill(host: "leader")) == .kill(host: "n1"))
  }

  @Test(arguments: [
    ("postgres", lesson), ("etcd", "etcd-2014"), ("redis", "redis-2013"), ("consul", "prove-cap"),
  ])
  func t_offersTheLessonAboutTheDatabase(name: String, id: String) throws {
    var live = try LiveDashboard("sandbox")
    live.command("open " + name)
    live.play("t Enter")
    #expect(live.session.activeLesson?.id == id, "\(live.text)")
  }

  @Test func glossary_namesTheCommandThatOpensEachDatabase() throws {
    let terms = Catalog.review.flatMap(\.terms).filter { Product.find($0.name)?.name == $0.name }
    #expect(terms.count >= 10)
    for term in terms {
      let name = try #require(term.scenario, "\(term.name)")
      #expect(term.command == "clustertop " + name && Product.find(name)?.name == term.name)
    }
  }

  @Test func lesson_replaysThePartition_andEndsOnTheTable() throws {
    var screen = try ScriptedScreen(lesson: Self.lesson, width: 80)
    screen.expect(
      "3 Enter P Enter +10", says: ["writes are only here", "at risk"], not: ["synchronous_mode"])
    _ = screen.text(after: "+60")
    let (lost, partition) = (screen.simulation.lostWrites.count, screen.simulation.faults[0])
    let sent = try screen.history.requests("writes", in: partition.at.seconds..<1000).count
    let text = screen.text(after: "Enter 3 Enter +0")
    let rows = text.matches(of: /([\d,]+) lost +([\d,]+) no answer/).map { match in
      [match.1, match.2].map { Int($0.filter(\.isNumber))! }
    }
    try #require(rows.count == 2, "\(text)")
    #expect(rows[0][0] == lost && lost > 50 && rows[1][0] == 0, "\(text)")
    // The panels above the two rows are those of the replay.
    #expect(!text.contains(/[1-9][\d,]*\+? writes lost/), "\(text)")
    #expect(
      text.contains("Replayed with synchronous_mode") && !text.contains("only here"), "\(text)")
    #expect(rows[1][1] > rows[0][1] + lost / 2 && rows[1][1] <= sent + sent / 10, "\(text)")
    screen.expect(
      "Enter 1 Enter P Enter +30 Enter n Enter +0",
      says: [DatabaseRow.title, "linearizable reads"],
      not: ["…"])
  }
}
