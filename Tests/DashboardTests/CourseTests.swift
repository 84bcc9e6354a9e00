import CellUI
import Formatting
import ScenarioFiles
import Testing
import TextSearch

@testable import Dashboard

/// Searching for the field's standard terms finds the right lessons.
@Suite struct CourseTests {
  private static let lessons = LessonEntry.all(try! Catalog.lessons())
  private static var course: Course { Course(lessons) }

  private func first(_ word: String) -> String? { Self.course.find(word).lessons.first?.id }

  /// The words that engineers use for what these lessons teach.
  @Test(arguments: [
    ("quorum", "nobody-noticed"), ("stampede", "one-page-expires"),
    ("split brain", "acknowledged-and-lost"),
    ("tail latency", "one-in-a-hundred"), ("raft", "three-of-five"), ("idempotent", "paid-twice"),
    ("hot key", "the-star"), ("consistent hashing", "one-server-more"),
    ("circuit", "three-tries-each"), ("p99", "one-in-a-hundred"), ("fsync", "pull-the-plug"),
    ("lost update", "last-ticket"), ("hinted", "any-three"), ("head-of-line", "the-lost-letter"),
    ("thundering", "one-page-expires"), ("R + W > N", "why-quorums-overlap"),
    ("eventual consistency", "my-comment-is-gone"),
    // These are partial terms, abbreviations and synonyms.
    ("lru", "a-tenth-of-the-goods"), ("ttl", "old-prices"), ("durability", "pull-the-plug"),
    ("cp", "two-coasts"), ("vnodes", "the-wrong-neighbour"), ("edge server", "the-paper-in-sydney"),
    ("long polling", "are-we-there-yet"), ("linearizable", "quorum-is-not-enough"),
    ("stateless", "who-are-you"), ("SPOF", "one-big-server"), ("udp", "the-lost-letter"),
  ])
  func word_findsItsLesson(_ word: String, _ lesson: String) { #expect(first(word) == lesson) }

  /// Each review heading is paired with the topic that it should find.
  @Test(arguments: [
    ("System Design Framework", "Design framework"),
    ("Vertical vs Horizontal Scaling", "Vertical vs horizontal"),
    ("Latency vs Throughput", "Latency, throughput"), ("Load Balancer", "Load balancer"),
    ("Vert vs Horz scaling", "Vertical vs horizontal"),
    ("Databases", "SQL, ACID"), ("SQL", "SQL, ACID"), ("ACID", "SQL, ACID"), ("NoSQL", "NoSQL"),
    ("DB Vertical Scaling", "Vertical vs horizontal"),
    ("DB Horizontal Scaling", "Vertical vs horizontal"), ("Partitioning", "Sharding"),
    ("Federation", "Federation"), ("Sharding", "Sharding"),
    ("DB-Partitioning-Replication Consistency-Availability", "Sharding"),
    ("Techniques for scaling RDBMS", "Sharding"), ("Asynchronism Message Queue", "Message queue"),
    ("Web Tier; stateless vs stateful", "Web tier"), ("Patterns", "Consistent hashing"),
    ("Consistent Hashing", "Consistent hashing"), ("Denormalizing", "Denormalizing"),
    ("SQL Tuning", "SQL tuning"), ("Replication", "Replication"),
    ("Master Slave Replication", "Replication"), ("Master-Master Replication", "Replication"),
    ("Consistency", "Consistency"), ("Consistency models", "Consistency"),
    ("Availability", "Availability"), ("CAP Theorem", "CAP theorem"), ("Cache", "Cache"),
    ("CDN", "CDN"), ("DNS", "DNS"), ("Reverse Proxy", "Reverse proxy"),
    ("Application Layer", "Application layer"), ("Data Centers", "Data centers"),
    ("Message Queue", "Message queue"), ("Web Tier", "Web tier"),
    ("Networking / HTTP / Web Sockets", "Networking, WebSockets"),
    ("Logging / Metrics / Automation", "Logging, metrics"),
  ])
  func heading_findsItsTopic(_ heading: String, _ topic: String) {
    let found = Self.course.find(heading).lessons
    let listed = Self.lessons.filter { $0.topic == topic }
    #expect(!listed.isEmpty && listed.allSatisfy(found.contains), "\(found.map(\.id))")
    #expect(found.first?.topic == topic)
  }

  @Test func term_findsItsLesson_andADrillComesLast() throws {
    for entry in Self.lessons {
      let found = Self.course.find(entry.term).lessons
      if entry.isDrill {
        #expect(entry.shownTerm == "On call")
        #expect(found.drop { !$0.isDrill }.contains(entry), "\(entry.term)")
      } else {
        #expect(found.first == entry, "\(entry.term): \(found.first?.term ?? "nothing")")
      }
    }
  }

  @Test func drill_solved_showsItsTerm() throws {
    var drill = try #require(Self.course.lesson("all-lights-green"))
    drill.stepsDone = drill.steps
    #expect(drill.shownTerm == "Gray failure")
  }

  // MARK: The glossary

  @Test(arguments: [
    ("PACELC", "PACELC"), ("idempotency", "Idempotency"), ("leader election", "Leader election"),
    ("Merkle trees", "Merkle tree"), ("thundering herd", "Thundering herd"),
    ("read your writes", "Read your writes"),
    ("sloppy quorum", "Sloppy quorum"), ("gossip", "Gossip"),
    ("write-ahead log", "Write-ahead log"),
    ("B-tree", "B-tree"), ("serializable", "Serializable"), ("exactly once", "Exactly once"),
    ("dead letter queue", "Dead letter queue"), ("load shedding", "Load shedding"),
    ("consistent hashing", "Consistent hashing"), ("fan-out", "Fan-out"),
    ("vector clock", "Vector clock"),
    ("backpressure", "Backpressure"), ("Paxos", "Paxos"), ("Kafka", "Kafka"),
    ("Cassandra", "Cassandra"),
    ("cache aside", "Cache-aside"), ("SLO", "SLO"), ("write skew", "Write skew"),
    ("linearizability", "Linearizability"), ("causal consistency", "Causal consistency"),
    ("rate limiting", "Rate limiting"), ("exponential backoff", "Exponential backoff"),
    ("fencing token", "Fencing token"), ("CRDT", "CRDT"), ("two-phase commit", "Two-phase commit"),
    ("saga", "Saga"),
    ("bloom filter", "Bloom filter"), ("LSM tree", "LSM tree"), ("MVCC", "MVCC"),
    ("distributed lock", "Distributed lock"), ("token bucket", "Token bucket"),
    ("change data capture", "Change data capture"), ("Lamport clock", "Lamport clock"),
    ("API gateway", "API gateway"),
    ("what is a bloom filter", "Bloom filter"), ("fail-over", "Failover"), ("ketama", "Ketama"),
    ("normalization", "Normalization"), ("Sentinel", "Sentinel"), ("arbiter", "Arbiter"),
    ("KRaft", "KRaft"), ("ISR", "ISR"), ("active-active", "Active-active"), ("layer 7", "Layer 7"),
    ("stale", "Stale read"), ("HTTPS", "HTTPS"), ("HTTP", "HTTP"), ("ARC", "ARC"),
    ("retries", "Retry"),
  ])
  func query_findsItsDefinition(_ query: String, _ term: String) {
    #expect(Self.course.find(query).definitions.first?.name == term)
  }

  @Test(arguments: [
    ("Raft algorithm", "Raft"), ("LRU cache", "LRU"), ("write-back cache", "Write-back"),
    ("eventually consistent", "Eventual consistency"), ("gossiping", "Gossip"),
    ("circuit breaker pattern", "Circuit breaker"), ("Kafka consumers", "Consumer"),
    ("two phase commit protocol", "Two-phase commit"), ("how does Paxos work?", "Paxos"),
    ("Master Slave Replication", "Primary-replica"), ("Master-Master Replication", "Multi-leader"),
    ("DB Vertical Scaling", "Vertical scaling"), ("scale horizontally", "Horizontal scaling"),
    ("Vertical vs Horizontal Scaling", "Vertical scaling, Horizontal scaling"),
    ("Latency-vs-throughput", "Latency, Throughput"), ("TCP or UDP", "TCP, UDP"),
    ("Networking-HTTP-Web Sockets", "Networking, HTTP, WebSocket"),
    ("Logging Metrics and Automation", "Logging, Metric, Automation"),
    ("commit protocol", ""), ("master theorem", ""), ("snapshot algorithm", ""), ("case", ""),
    ("serialization", ""), ("cache key", ""), ("ring buffer", ""),
    ("Raft and friends", ""), ("tail latencies", "Tail latency"),
    ("consistent hashing ring", "Consistent hashing"), ("redis cache", "Redis"),
  ])
  func rewording_findsWhatItMeans_orNothing(_ query: String, _ terms: String) {
    #expect(Self.course.find(query).definitions.map(\.name).joined(separator: ", ") == terms)
  }

  @Test func lesson_countsItsPlaceOnItsPath() throws {
    let place = try #require(Self.course.place(of: "lying-cache", on: "break-it"))
    #expect(place.index == 1 && place.section.lessons.count == 6)
  }

  /// A prefix, a related word and a phrase that merely contains a term are not that term.
  @Test(arguments: [
    ("lineariz", "Linearizability"), ("keepalived", "Virtual IP"),
    ("cuckoo hash ring", "Hash ring"),
    ("token ring network", "Token"), ("read", "Read your writes"), ("Neo4j", "Graph store"),
  ])
  func otherWord_getsNoDefinition_onlyWhatIsRelated(_ query: String, _ related: String) {
    let found = Self.course.find(query)
    #expect(found.isUndefined && found.definitions.isEmpty)
    #expect(found.relatedTerms.contains { $0.name == related })
  }

  @Test func everyTerm_getsOnlyItsOwnDefinition() {
    let (course, terms) = (Self.course, Catalog.review.flatMap(\.terms))
    #expect(course.find("Hint").definitions.map(\.name) == ["Hint"])
    for term in terms {
      let search = ReviewSearch(term.name)
      #expect(terms.filter { search.isExactName([$0.names]) }.map(\.name) == [term.name])
    }
    let sharing = Dictionary(grouping: terms, by: \.definition).values.filter { $0.count > 1 }
    #expect(sharing.map { $0.map(\.name) } == [])
  }

  @Test func mark_survivesRewording() throws {
    let statement = try #require(
      Catalog.review.flatMap(\.statements).first { $0.id == "cache/cache-lowers-latency" })
    let values = StatementValues(first: "3ms", last: "1ms")
    for (seen, shown) in [
      ([statement.id: values], values), ([statement.id: .unmeasured], nil),
      ([statement.id: .unmeasured, "A cache lowers latency.": values], values),
    ] {
      var state = LearnState()
      state.seen = seen
      #expect(state.mark(of: statement) != nil && state.values(statement) == shown, "\(seen)")
    }
    #expect(LearnState().mark(of: statement) == nil)
  }

  @Test func wholeWord_doesNotFindLongerWords() {
    #expect(Self.course.find("SLO").lessons.isEmpty)
    #expect(Self.course.find("write skew").lessons.isEmpty)
    #expect(!Self.course.find("cap").lessons.contains { $0.id == "a-million-people" })
    #expect(
      Self.course.find("rate limiting").questions.contains { $0.text == "Design a rate limiter." })
    #expect(Self.course.find("slop").lessons.first?.id == "any-three")
  }

  @Test func everyLabelOnScreen_hasADefinition() {
    for label in Definitions.all.flatMap({ $0.term.split(separator: ",") }) {
      #expect(!Self.course.find(String(label)).definitions.isEmpty, "\(label)")
    }
  }

  @Test func everyTermAndQuestion_pointsSomewhere() {
    let commands = [
      "isolation", "risks", "review", "ring", "compare", "new", "check", "cache", "predict",
    ]
    for term in Catalog.review.flatMap(\.terms) where term.lesson == nil && term.scenario == nil {
      let command = term.see.map { String($0.prefix { $0 != " " }) }
      #expect(command.map(commands.contains) ?? !term.isSimulated, "\(term.name)")
    }
    for question in Catalog.review.flatMap(\.questions) {
      #expect(
        question.answer != nil && Self.course.lesson(question.lesson) != nil, "\(question.text)")
    }
  }

  // MARK: Paths

  @Test func everyLesson_leadsOn() throws {
    for entry in Self.lessons.dropLast() {
      if case .lesson(let next, let why) = try #require(Self.course.next(after: entry.id)) {
        #expect(next != entry && !why.isEmpty, "\(entry.id)")
      }
    }
  }

  @Test(arguments: ["cap", "instruments", "interview", "on-call"])
  func path_leadsThroughItsLessons_toItsResults(_ id: String) throws {
    let course = Course(Self.lessons + [.onCallShift])
    let path = try #require(Catalog.review.first { $0.path == id })
    var played = [try #require(course.lesson(onPath: id)).id]
    while case .lesson(let next, _)? = course.next(after: played[played.count - 1], on: id),
      played.count < 30
    {
      played.append(next.id)
    }
    #expect(played == path.lessonIDs)
    #expect(course.next(after: played[played.count - 1], on: id) == .results(path))
  }

  @Test func path_thatWasFinishedBeforeItGrew_staysFinished_butNoOtherDoes() throws {
    var lessons = Self.lessons
    for index in lessons.indices where !["old-prices", "empty-shelf"].contains(lessons[index].id) {
      lessons[index].stepsDone = lessons[index].steps
    }
    let course = Course(lessons)
    let instruments = try #require(course.section(ofPath: "instruments")).lessons
    #expect(instruments.count == 12 && instruments.areDone)
    #expect(course.section(ofPath: "interview")?.lessons.areDone == false)
  }

  @Test func twoKeys_startTheFirstCAPLesson() {
    var bench = ReducerBench()
    bench.context = ReducerContext(size: Size(width: 80, height: 24), lessons: Self.lessons)
    #expect(bench.press(.character("t"), .enter) == [.lesson(.start(id: "prove-cap"))])
    #expect(bench.state.learn.path == "cap")
  }

  @Test func modelAnswer_isShownOnRequest_andLeadsToItsLesson() throws {
    var bench = ReducerBench()
    bench.context = ReducerContext(size: Size(width: 80, height: 24), lessons: Self.lessons)
    let row = try #require(
      (0..<Self.course.count).first {
        if case .question? = Self.course.row($0) { true } else { false }
      })
    bench.state.overlays = [Overlay(.lessons, row: row)]
    func screen() -> String {
      Fixture.draw(bench.simulation, bench.state, width: 80, height: 24, lessons: Self.lessons).grid
        .text
    }
    #expect(screen().contains("State the CAP theorem") && !screen().contains("a replicated store"))
    bench.press(.enter)
    #expect(screen().contains("a replicated store"))
    #expect(bench.press(.enter) == [.lesson(.start(id: "two-coasts"))])
  }

  @Test func search_startsNoMeasurement() {
    var bench = ReducerBench()
    bench.context = ReducerContext(size: Size(width: 120, height: 40), lessons: Self.lessons)
    bench.type("tcache")
    #expect(bench.state.top?.filter.text == "cache")
    #expect(LearnQuestion(bench.state) { Self.lessons } == nil)
  }

  // MARK: The menu

  /// The menu row at the first occurrence of `text` on the page.
  private func row(_ text: String, from row: Int = 0, height: Int = 40) throws -> Int? {
    var canvas = Canvas(width: height < 30 ? 80 : 120, height: height, glyphs: .braille)
    LearnMenu(Overlay(.lessons, row: row), LearnState(), Self.lessons).show(&canvas)
    let lines = (0..<height).map(canvas.grid.line)
    let y = try #require(lines.dropFirst().firstIndex { $0.contains(text) }, "no '\(text)'")
    let x = try #require(lines[y].firstRange(of: text)).lowerBound
    let target = canvas.regions.targets(at: Point(lines[y][..<x].columns, y)).first
    return if case .row(let row)? = target { row } else { nil }
  }

  /// Clicks must also work on a small screen, where the topics have scrolled.
  @Test(arguments: [40, 24]) func aClick_findsWhatItPointsAt(_ height: Int) throws {
    let course = Self.course
    let cache = try #require(course.sections.first { $0.topic.name == "Cache" })
    let more = try #require(try row("More", height: height))
    #expect(try row("My own cluster", from: more, height: height).map(course.row) == .userCluster)
    let near = try #require(course.sections.first { $0.topic.name == "Availability" })
    let found = try #require(try row("DNS  ", from: near.first, height: height))
    #expect(course.sections[course.sectionIndex(of: found)].topic.name == "DNS")
    let stampede = try #require(cache.lessons.firstIndex { $0.id == "one-page-expires" })
    #expect(
      try row("hot key expires?  ", from: cache.first, height: height) == cache.first + stampede)
    // A heading is not a selectable row.
    #expect(try row("Pros, cons", from: cache.first, height: height) == nil)
  }

  @Test func userCluster_asksItsQuestions() throws {
    var bench = ReducerBench()
    bench.context = ReducerContext(size: Size(width: 120, height: 40), lessons: Self.lessons)
    let own = try #require((0..<Self.course.count).first { Self.course.row($0) == .userCluster })
    bench.state.overlays = [Overlay(.lessons, row: own)]
    bench.press(.enter)
    #expect(bench.commands == [.showMyClusterForm])
  }
}
