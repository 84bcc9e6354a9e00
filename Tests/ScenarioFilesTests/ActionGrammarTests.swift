import ClusterSim
import Testing

@testable import ScenarioFiles

@Suite struct ActionGrammarTests {
  let names = ActionNames(
    nodes: ["n1", "n2", "n3"], hosts: ["n1", "n2", "n3", "c-east", "c-west"],
    locations: ["east", "west"])

  private func errorMessage(_ text: String) -> String {
    do throws(LineError) {
      return "read as \(try ActionGrammar.parse(text, names: names).text)"
    } catch {
      return "\(error.column): \(error.message)"
    }
  }

  /// Enter in the fault menu does the same as the verb alone at the prompt.
  @Test func menu_proposesTheDefaults() throws {
    for fault in FaultCatalog.all where fault.isHostFault && !fault.choices.isEmpty {
      let chosen = "\(fault.verb) n1 \(fault.choices[fault.defaultChoice])"
      let short = try ActionGrammar.parse("\(fault.verb) n1", names: names)
      #expect(try ActionGrammar.parse(chosen, names: names) == short)
    }
  }

  /// Each text with the action that it should parse to, given the forms and defaults in
  /// `FaultCatalog`.
  static let samples: [(text: String, action: Action)] = [
    ("kill n3", .kill(host: "n3")),
    ("kill c-east", .kill(host: "c-east")),
    ("restart n3", .restart(host: "n3")),
    ("partition halves", .partition(.halves)),
    ("partition isolate n2", .partition(.isolate(node: "n2"))),
    ("partition one-way", .partition(.oneWay)),
    ("partition majority-minority", .partition(.majorityMinority)),
    ("partition bridge n2", .partition(.bridge(node: "n2"))),
    ("partition majorities-ring", .partition(.majoritiesRing)),
    ("partition nodes n1 n3", .partition(.nodes(["n1", "n3"]))),
    ("outage east", .outage(location: "east")),
    ("wipe n2", .wipe(host: "n2")),
    ("skew n2", .skew(host: "n2", offset: .milliseconds(500), drift: 0)),
    ("skew n2 -2s", .skew(host: "n2", offset: .seconds(-2), drift: 0)),
    ("skew n2 0s -50ppm", .skew(host: "n2", offset: .zero, drift: -50e-6)),
    ("delay n2", .delay(host: "n2", by: .milliseconds(200))),
    ("delay c-east 2s", .delay(host: "c-east", by: .seconds(2))),
    ("duplicate n1 50%", .duplicate(host: "n1", share: 0.5)),
    ("reorder n1", .reorder(host: "n1", by: .milliseconds(50))),
    ("heal", .heal(fault: nil)),
    ("heal 12", .heal(fault: 12)),
    ("slow n3", .slow(host: "n3", factor: 10)),
    ("slow n3 x25", .slow(host: "n3", factor: 25)),
    ("slow n3 25", .slow(host: "n3", factor: 25)),
    ("lossy n3", .lossy(host: "n3", share: 0.2)),
    ("lossy n3 7%", .lossy(host: "n3", share: 0.07)),
    ("lossy n3 0.5", .lossy(host: "n3", share: 0.5)),
    ("gray n1", .gray(host: "n1")),
    ("freeze c-west", .freeze(host: "c-west")),
    ("thaw c-west", .thaw(host: "c-west")),
    ("recover n1", .recover(host: "n1")),
    ("cold-cache", .coldCache(location: nil)),
    ("cold-cache west", .coldCache(location: "west")),
    ("burst", .burst(factor: 5, length: .seconds(10))),
    ("burst x2.5 500ms", .burst(factor: 2.5, length: .milliseconds(500))),
    ("ramp 600", .ramp(rate: 600, length: .seconds(10))),
    ("ramp 2.5 30s", .ramp(rate: 2.5, length: .seconds(30))),
    ("hot-key", .hotKey(share: 0.5, length: .seconds(10))),
    ("hot-key 90% 30s", .hotKey(share: 0.9, length: .seconds(30))),
    ("join n9", .join(node: "n9", location: nil, weight: 1)),
    ("join n9 in west weight 2", .join(node: "n9", location: "west", weight: 2)),
    ("decommission n1", .decommission(node: "n1")),
    ("add web", .add(.web)), ("add cache x3 in west", .add(.cache, count: 3, location: "west")),
    ("add data-center in paris", .add(.dataCenter, location: "paris")),
    ("remove c-east", .remove(host: "c-east")), ("remove shard", .remove(host: "shard")),
    ("resize database xlarge", .resize(host: "database", size: .xlarge)),
    ("transfer n3", .transfer(node: "n3", group: nil)),
    ("split-shard", .splitShard(shard: nil)),
    ("split-shard 3", .splitShard(shard: 3)),
    ("move-shard", .moveShard(shard: nil, group: nil)),
    ("move-shard group 2", .moveShard(shard: nil, group: GroupID(number: 2))),
    ("move-shard 12", .moveShard(shard: 12, group: nil)),
    ("move-shard 12 group 2", .moveShard(shard: 12, group: GroupID(number: 2))),
    ("promote n2", .promote(node: "n2", group: nil)),
    ("promote n2 group 3", .promote(node: "n2", group: GroupID(number: 3))),
    ("transfer n3 group 2", .transfer(node: "n3", group: GroupID(number: 2))),
    ("reshard", .reshard), ("release", .release), ("purge-queue", .tier(.purgeQueue)),
    ("release 3", .releaseMessage(3)), ("drop 3", .dropMessage(3)),
    ("burst-queue", .tier(.burstQueue)),
    ("purge-cdn", .tier(.purgeCDN)), ("move-name", .tier(.moveName)),
    ("split user:1", .split(key: "user:1", replicas: 8)),
    ("split user:1 4", .split(key: "user:1", replicas: 4)),
    ("set storage.r 1", .set(path: "storage.r", value: "1")),
    ("set storage.r=1", .set(path: "storage.r", value: "1")),
    ("set storage.r = 1", .set(path: "storage.r", value: "1")),
    (
      "set network.local_jitter uniform 1ms 2ms",
      .set(path: "network.local_jitter", value: "uniform 1ms 2ms")
    ),
    ("read user:42", .read(key: "user:42", via: nil)),
    ("append cart milk via n2", .append(key: "cart", item: "milk", via: "n2")),
    ("read user:42 via n2", .read(key: "user:42", via: "n2")),
    ("write käse via n1", .write(key: "käse", via: "n1")),
    ("  kill\t n3  ", .kill(host: "n3")),
  ]

  @Test func samples_parseToTheirActions() throws {
    for sample in Self.samples {
      #expect(try ActionGrammar.parse(sample.text, names: names) == sample.action)
    }
  }

  @Test func everyVerb_roundTrips() throws {
    let seen = Set(Self.samples.map { $0.text.split(separator: " ").first.map(String.init) ?? "" })
    for record in FaultCatalog.all where !record.isHostFault {
      #expect(seen.contains(record.verb.rawValue), "no sample of '\(record.verb)'")
    }
    for sample in Self.samples {
      let text = sample.action.text
      #expect(try ActionGrammar.parse(text, names: names) == sample.action, "\(text)")
      #expect(try ActionGrammar.parse(text, names: names).text == text)
    }
  }

  @Test func percentages_roundTrip() throws {
    for percent in 1...100 {
      let action = try ActionGrammar.parse("lossy n1 \(percent)%")
      #expect(action.text == "lossy n1 \(percent)%")
    }
    #expect(try ActionGrammar.parse("lossy n1 0.25%").text == "lossy n1 0.25%")
  }

  @Test func invalidText_reportsColumnAndExpectation() {
    let cases: [(String, String)] = [
      ("kil n3", "1: unknown action 'kil'; did you mean 'kill'?"),
      ("kill", "5: the name of a host is missing; write: kill HOST"),
      ("kill n33", "6: unknown host 'n33'; known: n1, n2, n3, c-east, c-west"),
      ("kill n3 now", "9: unexpected argument 'now'; write: kill HOST"),
      ("  kill n33", "8: unknown host 'n33'; known: n1, n2, n3, c-east, c-west"),
      ("gray c-east", "6: unknown node 'c-east'; known: n1, n2, n3"),
      ("partition halfs", "11: unknown partition 'halfs'; did you mean 'halves'?"),
      (
        "partition isolate",
        "18: the name of a node is missing; write: partition SHAPE, "
          + "where SHAPE is halves, majority-minority, isolate NODE, peers NODE, bridge NODE, "
          + "majorities-ring, one-way, nodes NODE... or data-center LOCATION"
      ),
      (
        "heal it",
        "6: 'it' is not a fault number (1 or higher); omit the number to heal all links"
      ),
      ("slow n3 x1", "9: 'x1' is not a slowdown factor from x2 to x1000"),
      ("lossy n3 120%", "10: '120%' is not a percentage from 0% to 100%"),
      ("burst x5 10", "10: '10' is not a duration up to 3600s, such as 10s or 500ms"),
      ("burst xinf", "7: 'xinf' is not a traffic multiplier from x0.01 to x1000"),
      ("cold-cache wset", "12: unknown location 'wset'; did you mean 'west'?"),
      ("join n3", "6: there is already a node named 'n3'; choose another name"),
      ("transfer n3 group 0", "19: '0' is not a replica group number from 1 to 64"),
      ("join n9 weight 99", "16: '99' is not a weight from 1 to 64"),
      (
        "join 9n",
        "6: '9n' is not a valid name for a node; a name has 1 to 24 ASCII letters, digits, "
          + "'-', '_' or '.', and starts with a letter"
      ),
      ("set storage.rr 1", "5: unknown setting 'storage.rr'; did you mean 'storage.r'?"),
      ("set storage.r", "14: storage.r needs a value: 1 to 16"),
      (
        "set storage.r 99",
        "15: storage.r: '99' is not valid; expected 1 to 16, or a consistency level such as quorum"
      ),
      (
        "set storage.r=99",
        "15: storage.r: '99' is not valid; expected 1 to 16, or a consistency level such as quorum"
      ),
      (
        "set ring.vnodes 3",
        "5: ring.vnodes can't be changed while the cluster runs; set it in the scenario or with --set"
      ),
      (
        "read",
        "5: a key is missing; write: read KEY [as NAME] [via NODE] [from NODE...] [holding HOST...]"
      ),
      (
        "read k at n1",
        "8: unexpected argument 'at'; write: read KEY [as NAME] [via NODE] [from NODE...] [holding HOST...]"
      ),
      (
        "kill \u{1b}[2J",
        "6: '␛[2J' is not a valid name for a host; a name has 1 to 24 ASCII letters, digits, "
          + "'-', '_' or '.', and starts with a letter"
      ),
    ]
    for (text, expected) in cases { #expect(errorMessage(text) == expected) }
    #expect(errorMessage("").hasPrefix("1: an action is missing; write: kill, freeze, slow"))
    #expect(
      errorMessage(String(repeating: "k", count: 600))
        == "1: an action must be at most 512 bytes long")
  }

  @Test func completions_goThroughTheWordsInOrder() {
    func words(_ partial: String) -> [String] {
      ActionGrammar.completions(for: partial, names: names).map(\.text)
    }
    #expect(words("") == FaultCatalog.words)
    #expect(
      words("r") == [
        "reshard", "restart", "recover", "reorder", "remove", "resize", "ramp", "read", "release",
      ])
    #expect(words("kill ") == ["n1", "n2", "n3", "c-east", "c-west"])
    #expect(words("kill c-w") == ["c-west"])
    #expect(words("gray ") == ["n1", "n2", "n3"])
    #expect(words("partition ") == PartitionShape.forms().map(\.word))
    #expect(words("partition isolate ") == ["n1", "n2", "n3"])
    #expect(words("partition isolate n1 ") == [])
    #expect(words("partition nodes n1 ") == ["n2", "n3"])
    #expect(words("join ") == ["n4"])
    #expect(words("add s") == ["service", "shard", "session-store"])
    #expect(words("add web x2 in ") == ["east", "west"])
    #expect(words("resize n1 ") == ["small", "medium", "large", "xlarge"])
    #expect(words("join n4 in ") == ["east", "west"])
    #expect(words("set storage.q") == ["storage.quorum"])
    #expect(words("set storage.quorum s") == ["strict", "sloppy"])
    #expect(words("set storage.engin").isEmpty, "cannot change while the cluster runs")
    #expect(words("kill n1 ").isEmpty)
    #expect(words("nonsense ").isEmpty)
    let completion = ActionGrammar.completions(for: "set cache.en", names: names).first
    #expect(completion?.line == "set cache.enabled")
    #expect(completion?.meaning == SettingCatalog.find("cache.enabled")?.meaning)
  }

  /// Following the first completions always leads to a valid action.
  @Test func completions_leadToValidActions() {
    // Keys are not offered: there may be a million.
    for record in FaultCatalog.all where !record.syntax.contains(" KEY") {
      var line = record.verb.rawValue
      for _ in 0..<8 {
        guard let next = ActionGrammar.completions(for: line + " ", names: names).first else {
          break
        }
        line = next.line
      }
      #expect(!errorMessage(line).contains(":"), "'\(line)': \(errorMessage(line))")
    }
  }

  @Test func randomText_neverCrashes() {
    let seed: UInt64 = 0xac71_0e5e
    var stream = TestStream(seed: seed)
    let words =
      FaultCatalog.words + SettingCatalog.all.map(\.path)
      + [
        "n1", "west", "in", "via", "=", "x", "%", "-1", "9999999999999999999", "10s", "é", "\0",
        "nan",
      ]
    var read = 0
    for _ in 0..<5000 {
      let text = (0..<Int(stream.next() % 5)).map { _ in
        words[Int(stream.next() % UInt64(words.count))]
      }.joined(separator: stream.next() % 4 == 0 ? "" : " ")
      if let action = try? ActionGrammar.parse(text) {
        read += 1
        #expect(try! ActionGrammar.parse(action.text) == action, "seed \(seed): \(text)")
      }
      _ = ActionGrammar.completions(for: text, names: names)
    }
    #expect(read > 50, "seed \(seed): some random texts are actions")
  }
}
