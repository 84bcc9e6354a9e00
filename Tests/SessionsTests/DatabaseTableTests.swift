import ClusterSim
import ScenarioFiles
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

  /// What each side got and the writes that were lost, from the history of a separate run.
  private func expected(_ run: DatabaseComparison.Run) throws -> (
    sides: [[String: Double]], lost: Int
  ) {
    let cluster = try #require(DatabaseComparison.configuration(of: run))
    #expect(cluster.nodes.map(\.location) == ["east", "west", "west"])
    let history = try ExportedHistory(cluster, [], until: .zero + .seconds(45))
    let all = history.requests("requests", in: 5..<45).filter {
      $0.latency != nil || $0.began <= 44
    }
    try #require(all.allSatisfy { Self.isFromEast[$0.began] != nil })
    let sides = [true, false].map { isEast in all.filter { Self.isFromEast[$0.began] == isEast } }
    let acknowledged = sides.map { $0.filter { !$0.isRead && !$0.hasFailed && $0.latency != nil } }
    let shares = zip(sides, acknowledged.reversed()).map { own, others in
      // Siblings have no order. A read is stale once the other side has acknowledged a write of its key.
      let firsts = Dictionary(
        others.map { ($0.key, $0.began + $0.latency!) }, uniquingKeysWith: min)
      let reads = own.filter(\.isRead)
      let stale = reads.count {
        cluster.settings.storage.versions != .vector
          ? $0.isStale
          : $0.latency != nil && !$0.hasFailed && firsts[$0.key, default: 99] < $0.began
      }
      return [
        "failed": 100 * Double(own.count { $0.hasFailed || $0.latency == nil }) / Double(own.count),
        "stale": 100 * Double(stale) / Double(reads.count),
      ]
    }
    var whole = try Simulation(cluster)
    whole.run(until: .zero + .seconds(55))
    for _ in 0..<50 where !whole.areLostWritesSettled { whole.run(until: whole.now + .seconds(1)) }
    #expect(whole.areLostWritesSettled)
    if [.raft, .primaryReplica].contains(cluster.settings.storage.engine) {
      // A failover loses what the east acknowledged, and the few writes that were on their way.
      let least = acknowledged[1].isEmpty ? 0 : acknowledged[0].count
      // Sentinel's old master also takes writes for up to 10s after the heal.
      let late = cluster.settings.replication.decider == .sentinels ? least / 4 : 0
      #expect((least...least + late + 15).contains(whole.lostWrites.count))
    }
    return (shares, whole.lostWrites.count)
  }

  private func expect(
    _ text: some StringProtocol, isWhole: Bool, toBe side: [String: Double], _ note: Comment
  ) {
    let shown = String(text).matches(of: /([\d.]+)% (failed|stale)/).map {
      (word: String($0.2), percent: Double($0.1)!)
    }
    for (word, percent) in shown { #expect(abs(percent - side[word]!) <= 1, "\(side) \(note)") }
    // What is left out is too small for a warning, or else smaller than what the cell shows.
    for (word, percent) in side where !shown.contains(where: { $0.word == word }) {
      #expect(percent <= max(4, isWhole ? 0 : 1 + (shown.first?.percent ?? 0)), "\(side) \(note)")
    }
  }

  @Test(arguments: Product.listed.filter(\.fitsComparison).map(\.id))
  func eachRow_equalsTheHistoryOfItsRun(id: String) throws {
    let product = try #require(Product.find(id))
    var screen = try ScriptedScreen(small: "sandbox")
    let downs = Array(repeating: "Down", count: 1 + Product.listed.firstIndex(of: product)!)
    let text = screen.text(after: "O \(downs.joined(separator: " ")) +0")
    let note = Comment(rawValue: text)
    let row = try #require(
      text.firstMatch(of: /▶ [A-Za-z].*? ([\d.]+% \w+|served) +([\d.]+% \w+|served) +([\d,]+)/),
      note)
    let own = try expected(.init(product))
    expect(row.1, isWhole: false, toBe: own.sides[0], note)
    expect(row.2, isWhole: false, toBe: own.sides[1], note)
    #expect(Int(row.3.filter(\.isNumber)) == own.lost, note)

    let words = text.split { "│ \n".contains($0) }.joined(separator: " ")
    let sentences = words.matches(of: /east ([^,:]*), west ([^,]*), ([\d,]+) writes? lost/)
    let runs =
      try [own]
      + (product.comparedOptions == nil ? [] : [expected(.init(product, isSwitched: true))])
    #expect(sentences.count == runs.count, note)
    for (sentence, run) in zip(sentences, runs) {
      expect(sentence.1, isWhole: true, toBe: run.sides[0], note)
      expect(sentence.2, isWhole: true, toBe: run.sides[1], note)
      #expect(Int(sentence.3.filter(\.isNumber)) == run.lost, note)
    }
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

  @Test func course_thatWasFinishedWithoutTheOptionalLesson_staysFinished() throws {
    var lessons = try #require(Course(LessonStore.entries(LessonProgress())).section(ofPath: "cap"))
      .lessons
    #expect(lessons.progress == (0, 12) && lessons[10].id == Self.lesson)
    for index in 0..<10 { lessons[index].stepsDone = lessons[index].steps }
    #expect(!lessons.areDone)
    lessons[11].stepsDone = lessons[11].steps
    #expect(lessons.areDone)
  }

  @Test func lesson_replaysThePartition_andEndsOnTheTable() throws {
    var screen = try ScriptedScreen(lesson: Self.lesson, width: 80)
    screen.expect(
      "3 Enter P Enter +10", says: ["writes are only here", "at risk"], not: ["synchronous_mode"])
    _ = screen.text(after: "+60")
    let (lost, partition) = (screen.simulation.lostWrites.count, screen.simulation.faults[0])
    let sent = try screen.history.requests("writes", in: partition.at.seconds..<1000).count
    let text = screen.text(after: "Enter 3 Enter +0")
    let rows = text.matches(of: /([\d,]+) lost +([\d,]+) not served/).map { match in
      [match.1, match.2].map { Int($0.filter(\.isNumber))! }
    }
    try #require(rows.count == 2, "\(text)")
    #expect(rows[0][0] == lost && lost > 50 && rows[1][0] == 0, "\(text)")
    #expect(rows[1][1] > rows[0][1] + lost / 2 && rows[1][1] <= sent + sent / 10, "\(text)")
    screen.expect(
      "Enter 1 Enter P Enter +30 Enter +0", says: [DatabaseRow.heading, "linearizable reads"],
      not: ["…"])
  }
}
