import CellUI
import ClusterSim
import Products
import Testing

@testable import Dashboard
@testable import Dials
@testable import Sessions

/// What a newcomer types or presses first, with what they meant by it. The meanings are model-labelled.
@Suite struct FirstGuessTests {
  enum Outcome: Equatable {
    /// The actions that were applied, in their canonical form.
    case did([String])
    case dial(String)
    case panel(Int)
    case dialog(String)
    case prompt(String)
    case opened(String)
    case follows(String)
    case observes(String)
    case rewound(seconds: Int)
    case lesson
    /// The help's first row defines this term.
    case defined(String)
    case restarted(String)
    case speed(Double)
    case nothing

    static func did(_ actions: String...) -> Outcome { .did(actions) }
  }

  /// A database with leaders has n1 in the east, and n2 and n3 in the west.
  private static func start(_ name: String) throws -> LiveDashboard {
    guard var cluster = Product.find(name)?.typicalCluster else {
      return try LiveDashboard(name, ["workload.rate=20"], width: 100, height: 30)
    }
    if cluster.product.kind != .leaderless { try cluster.apply(nodes: "east=1,west=2") }
    let scenario = try cluster.scenario().applying(overrides: ["workload.rate=20"])
    return try LiveDashboard(scenario, width: 100, height: 30)
  }

  private static func outcome(of keys: String, from before: LiveDashboard) -> Outcome {
    var live = before
    live.play(keys)
    return change(from: before, to: live)
  }

  private static func change(from before: LiveDashboard, to live: LiveDashboard) -> Outcome {
    let (state, simulation) = (live.state, live.simulation)
    let actions = simulation.pastActions.dropFirst(before.simulation.pastActions.count)
    if live.session.activeLesson != nil { return .lesson }
    if live.session.timeline.product != before.session.timeline.product {
      return .opened(live.session.timeline.product ?? "")
    }
    if live.session.workspace.number != before.session.workspace.number {
      return .restarted(live.session.workspace.label)
    }
    if !actions.isEmpty { return .did(actions.map(\.action.text)) }
    if let line = state.line { return line.error == nil ? .prompt(line.input.text) : .nothing }
    if let top = state.top { return top.kind == .help ? .nothing : .dialog(top.kind.name) }
    if let dial = OpenDial(state, simulation) { return .dial(dial.dial.title) }
    if state.focus != before.state.focus { return .panel(PanelCatalog.digit(state.focus) ?? 0) }
    if state.followedKey != before.state.followedKey { return .follows(state.followedKey) }
    if state.speed != before.state.speed { return .speed(state.speed) }
    if let observer = state.observers.last { return .observes(simulation.host(observer).name) }
    let back = Int((before.simulation.now - simulation.now).seconds)
    return back > 0 ? .rewound(seconds: back) : .nothing
  }

  private static func check(_ name: String, _ phrases: KeyValuePairs<String, Outcome>) throws {
    var live = try start(name)
    live.play("+16")
    for (phrase, meant) in phrases {
      #expect(outcome(ofPhrase: phrase, from: live) == meant, "\(phrase)")
    }
  }

  /// A change that restarts the cluster is confirmed.
  private static func outcome(ofPhrase phrase: String, from before: LiveDashboard) -> Outcome {
    var live = before
    live.play("? '\(phrase)'")
    if let term = live.text.firstMatch(of: /Definitions *│\n.*│ ▶ +(.+?):/)?.1 {
      return .defined(String(term))
    }
    live.play("Enter")
    if live.state.line?.offer != nil { live.play("Enter") }
    return change(from: before, to: live)
  }

  private static let synchronous = Outcome.did(
    "set replication.mode sync", "set replication.max_in_sync 2", "set replication.min_in_sync 1")

  private static let detectsIn1s = Outcome.did(
    "set membership.suspect_after 500ms", "set membership.dead_after 500ms")

  @Test func tasksWithKeys() throws {
    var (ring, postgres) = (try Self.start("default"), try Self.start("postgres"))
    #expect(Self.outcome(of: "Down Down Down K", from: ring) == .did("kill n4"))
    #expect(Self.outcome(of: "Down Down Down K K", from: ring) == .did("kill n4", "restart n4"))
    #expect(Self.outcome(of: "/ 'order:7' Enter", from: ring) == .follows("order:7"))
    #expect(Self.outcome(of: "Right Down o", from: ring) == .observes("n7"))
    #expect(Self.outcome(of: "Right Down Left o", from: ring) == .observes("n2"))
    #expect(Self.outcome(of: "t Enter", from: ring) == .lesson)
    #expect(Self.outcome(of: "O 'mongo' Enter", from: ring) == .opened("mongodb"))
    ring.play("? 'screenshot'")
    #expect(ring.text.contains(/▶ y +Save the screen/), "\(ring.text)")
    postgres.play("+1")
    #expect(Self.outcome(of: "K", from: postgres) == .did("kill n1"))
    #expect(Self.outcome(of: "w", from: postgres) == .dialog(Overlay.Kind.why.name))
    #expect(Self.outcome(of: "P", from: postgres) == .dialog(Overlay.Kind.partition.name))
    #expect(Self.outcome(of: "Right A", from: postgres) == .did("add replica in west"))
  }

  @Test func firstTasks_onTheOpeningCluster() throws {
    var live = try Self.start("default")
    live.play("+1")
    let tasks: KeyValuePairs<String, Outcome> = [
      "Down Down Down Down Down Down K": .did("kill n7"), "K U": .did("kill n1", "heal 1"),
      "4 Down Enter": .did("set storage.w 3"),
      "2 Right Right Enter": .restarted("Leaderless, 64 tokens"),
      "Down P Right Right Enter": .did("partition isolate n2"), "A": .did("join n9"),
      "/ 'cart:9' Enter": .follows("cart:9"), "Down Down Down Down Down o": .observes("n6"),
      "5 Left Enter": .did("set cache.ttl 1s"),
      "? 'halve ttl' Enter": .did("set cache.ttl 1.5s"), "5 C": .did("cold-cache"),
      "3 Left Enter": Self.detectsIn1s, "K u": .did("kill n1", "restart n1"), "-": .speed(0.5),
      "t 'quorum' Enter": .lesson, "t 'quorum' Enter X": .nothing,
    ]
    for (keys, meant) in tasks { #expect(Self.outcome(of: keys, from: live) == meant, "\(keys)") }
    #expect(Self.outcome(ofPhrase: "stale", from: live) == .defined("stale"))
  }

  @Test func firstTasks_onRedis() throws {
    var live = try Self.start("redis")
    live.play("+1")
    let tasks: KeyValuePairs<String, Outcome> = [
      "? 'freeze' Enter 'n1' Enter": .did("freeze n1"), "w": .dialog("why"),
      "3 Left Enter": .did("set replication.lease 10.5s"), "A": .did("add replica in east"),
      "O 'etcd' Enter": .opened("etcd"), "O 'kafka' Enter": .opened("kafka"),
    ]
    for (keys, meant) in tasks { #expect(Self.outcome(of: keys, from: live) == meant, "\(keys)") }
    live.play("^S")
    #expect(live.text.contains("R saves the session"))
  }

  @Test func firstPhrases_onTheOpeningCluster() throws {
    try Self.check(
      "default",
      [
        "kill n7": .did("kill n7"), "write quorum 3": .did("set storage.w 3"),
        "consistency level all": .did("set storage.read_level all", "set storage.write_level all"),
        "vnodes 64": .restarted("Leaderless, 64 tokens"),
        "isolate n2": .did("partition isolate n2"), "add node": .did("join n9"),
        "where is cart:9": .follows("cart:9"), "ttl 5s": .did("set cache.ttl 5s"),
        "flush cache": .did("cold-cache"), "slow down": .speed(0.5),
        "double the traffic": .did("set workload.rate 40.0"),
        "decommission n3": .did("decommission n3"), "reset": .restarted("Leaderless (2)"),
        "failure timeout 1s": Self.detectsIn1s,
        "what is a hinted handoff": .defined("Hinted handoff"), "show logs": .panel(6),
        "add 100ms latency": .did("set network.between 108ms"),
        "drop 10% of packets": .did("set network.loss 0.1"),
      ])
    var live = try Self.start("default")
    live.command("kill n7")
    for phrase in ["restart n7", "undo"] {
      #expect(Self.outcome(ofPhrase: phrase, from: live) == .did("restart n7"), "\(phrase)")
    }
  }

  @Test func firstPhrases_onRedis() throws {
    try Self.check(
      "redis",
      [
        "freeze master": .did("freeze n1"), "kill the master": .did("kill n1"),
        "lost writes": .dialog("why"),
        "down-after-milliseconds 5000": .did("set replication.lease 5.5s"),
        "open kafka": .opened("kafka"), "promote n2": .did("promote n2"),
        "split brain": .dialog("partition"),
        "min-replicas-to-write 1": .did(
          "set replication.min_replicas 1", "set replication.in_sync_timeout 10s"),
        "read from replicas": .did("set replication.reads any"), "replication lag": .panel(2),
        "go back 10 seconds": .rewound(seconds: 10), "compare with etcd": .nothing,
        "appendfsync always": .nothing,
        "make replication synchronous": .nothing,
        "who is master": .nothing,
        "take down east": .nothing, "export config": .nothing,
        "faster failover": .dial("down-after-milliseconds"),
        "add replica in west": .did("add replica in west"),
      ])
    // Enter would write a file.
    var live = try Self.start("redis")
    live.play("? 'save'")
    #expect(live.text.contains(/▶ R +Save the session/), "\(live.text)")
  }

  @Test func phrasesOnARing() throws {
    try Self.check(
      "default",
      [
        "R=3 W=1": .did("set storage.r 3", "set storage.w 1"),
        "N=5": .did("set storage.n {east: 3, west: 2}"),
        "isolate n6": .did("partition isolate n6"), "remove n8": .did("remove n8"),
        "cache x4": .did("set cache.capacity 4000"), "back 15": .rewound(seconds: 15),
        "traffic 1800": .did("set workload.rate 1800.0"),
        "writes 50%": .did("set workload.read_share 0.5"),
        "latency +100ms": .did("set network.between 108ms"),
        "double traffic": .did("set workload.rate 40.0"),
        "packet loss 10%": .did("set network.loss 0.1"), "kill west": .did("outage west"),
        "where is user:5": .follows("user:5"), "go back 10 seconds": .rewound(seconds: 10),
        "5 nodes": .nothing, "5 replicas": .did("set storage.n {east: 3, west: 2}"),
        "flush cache": .did("cold-cache"), "disable cache": .did("set cache.enabled false"),
        "quorum": .dial("R and W"), "write ratio": .prompt("set writes "),
        "traffic": .prompt("set traffic "), "replicas": .dial("N"),
        "writes 20%": .did("set workload.read_share 0.8"), "loss 5": .did("set network.loss 0.05"),
        "set traffic to 1,500 req/s": .did("set workload.rate 1500.0"),
        "traffic -25%": .did("set workload.rate 15.0"), "W +1": .did("set storage.w 3"),
        "kill n1 and n2": .did("kill n1", "kill n2"), "crash node 3": .did("kill n3"),
        "cut off west": .did("partition data-center west"), "gossip": .dial("Timeout"),
        "turn off read repair": .did("set storage.read_repair false"),
        "add 2 nodes in west": .did("add replica x2 in west"), "cache stampede": .lesson,
        "consistency one": .did("set storage.read_level one", "set storage.write_level one"),
        "traffic x1e99": .nothing, "latency -1s": .nothing, "failover 5s": .nothing,
      ])
  }

  @Test func phrasesOnPostgreSQL() throws {
    let waits = Outcome.dial("What a request waits for")
    let shortest = Outcome.did(
      "set replication.lease 19.5s", "set replication.step_down 9.5s",
      "set replication.in_sync_timeout 500ms")
    try Self.check(
      "postgres",
      [
        "sync": waits, "sync replication": waits, "failover": .dial("ttl"), "ttl": .dial("ttl"),
        "failover 5s": shortest, "ttl 20": shortest,
        "kill the primary": .did("kill n1"), "switchover": .prompt("promote "),
        "add replica west": .did("add replica in west"), "add replica": .did("add replica in east"),
        "isolate primary": .did("partition isolate n1"), "switch to mysql": .opened("mysql"),
        "mongodb": .opened("mongodb"), "read from replicas": .did("set replication.reads any"),
        "lost writes": .dialog(Overlay.Kind.why.name), "replication lag": .panel(2),
        "sync on": Self.synchronous, "synchronous_mode true": Self.synchronous,
        "5 replicas": .did("add replica x2"), "switchover to n2": .did("promote n2"),
        "lease 20s": .did("set replication.lease 20s"), "hint limit": .nothing,
      ])
  }

  @Test func otherProducts_takeTheirOwnWords() throws {
    try Self.check("kafka", ["min.insync.replicas=2": .did("set replication.min_in_sync 2")])
    try Self.check("mongodb", ["w:1": .did("set replication.mode async"), "acks 1": .nothing])
    try Self.check("cassandra", ["R=1": .did("set storage.r 1", "set storage.read_level count")])
  }

  @Test func phrasesThatMatchOnlyInPart_doNothing() throws {
    let vague = [
      "kill two nodes", "cut n1 n2", "cut link between n1 and n2", "turn off hinted handoff",
      "run repair",
      "restart all nodes", "slow disk on n2", "save as prod", "kill a datacenter",
    ]
    let start = try Self.start("default")
    for phrase in vague {
      var live = start
      live.play("? '\(phrase)' Enter")
      #expect(live.simulation.pastActions.isEmpty && live.state.profile.isMouseOn, "\(phrase)")
      #expect(live.state.focus == .clients && live.state.message == nil, "\(phrase)")
    }
    #expect(Self.outcome(ofPhrase: "where is key user:42", from: start) == .follows("user:42"))
  }

  @Test(arguments: [("p", ":predictions"), ("Q", ":queries"), ("M", ":shards"), ("c", ":topology")])
  func letterWithoutAKey_namesACommandThatOpensAPage(letter: String, command: String) throws {
    var live = try Self.start("shard-move")
    live.play(letter)
    #expect(live.state.top == nil && live.text.contains(command))
    live.command(String(command.dropFirst()))
    #expect(live.state.top != nil)
  }

  @Test func nounOfADescription_changesNothing() throws {
    let live = try Self.start("default")
    for noun in ["disk", "process", "node", "server", "data", "keys", "clients", "hosts", "share"] {
      if case .did(let actions) = Self.outcome(of: "? '\(noun)' Enter", from: live) {
        Issue.record("\(noun): \(actions)")
      }
    }
  }

  @Test(arguments: Product.all.map(\.id)) func eachWordOfAProduct_isExplainedAndSettable(id: String)
    throws
  {
    let product = try #require(Product.find(id))
    let simulation = try Simulation(product.typicalCluster.scenario().configuration)
    let names = SettingName.all(simulation, product: product)
    for (word, name) in zip(product.words, names) {
      #expect(product.explanation(of: word.name)?.hasPrefix(word.name) == true)
      let present = word.paths.isEmpty ? [] : [name.text(in: simulation.settings)]
      for value in word.choices.map(\.value) + present {
        let change = try name.change(to: value, in: simulation.settings)
        #expect(!change.actions.isEmpty, "\(word.name) \(value)")
      }
    }
  }

  @Test(arguments: ["? 'traffic' Enter", ", 'workload.rate' Enter"])
  func typedValue_replacesTheOldOne(opening: String) throws {
    var live = try Self.start("default")
    live.play(opening + " '1800'")
    #expect(live.text.contains(/1800 +now 20/), "\(live.text)")
    live.play("Enter")
    #expect(live.simulation.settings.workload.rate == 1800)
  }

  @Test(arguments: ["?", ",", "O"]) func enter_onNoMatch_keepsTheBoxOpen(key: String) throws {
    var live = try Self.start("default")
    live.play(key + " 'xyzzy' Enter")
    #expect(live.text.contains("Nothing matches 'xyzzy'"), "\(live.text)")
  }

  @Test(arguments: ["postgres", "mongodb", "etcd"])
  func addKey_onAProduct_changesOnlyTheReplicas(name: String) throws {
    var live = try Self.start(name)
    var expected = live.simulation.settings
    live.play("+2 Right A +10 A +10")
    let added = live.simulation.storageViews.dropFirst(3)
    #expect(added.map { live.simulation.locationNames[$0.location] } == ["west", "west"])
    expected.storage.n = 5
    #expect(live.simulation.settings == expected)
  }

  @Test(
    arguments: ["redis", "failover-async"],
    ["A", "':add replica' Enter", "? 'add replica x2' Enter"])
  func newReplica_leavesTheReadsWhereTheyAre(name: String, keys: String) throws {
    var live = try Self.start(name)
    let nodes = live.simulation.storageNodes.count
    live.play("\(keys) +8")
    #expect(live.simulation.storageNodes.count > nodes)
    #expect(live.simulation.settings.replication.reads == .primary)
  }

  @Test(arguments: [
    (": 'R=3' Enter", ":"), ("? 'R=3' Enter", "?"), (", 'storage.r ' Enter 3 Enter Esc", ","),
    ("a", "a"),
  ])
  func action_isLoggedUnderItsKey(keys: String, key: String) throws {
    var live = try Self.start("default")
    live.play("+1 \(keys) +1")
    #expect(live.text.contains("00:01  \(key) R="), "\(live.text)")
  }

  @Test(arguments: ["Left", "Right"]) func arrow_inALesson_goesToTheOtherClients(key: String) throws
  {
    var live = try LiveDashboard()
    live.command("lesson two-tills")
    live.play("+3 1 Enter")
    #expect(live.text.contains("from west"), "\(live.text)")
    live.play(key)
    #expect(live.text.contains("from east"), "\(live.text)")
  }
}
