import ClusterSim
import Testing

@testable import ScenarioFiles

@Suite struct ScenarioReaderTests {
  private func read(_ text: String) throws(ScenarioError) -> Scenario {
    try Scenario.read(Array(text.utf8), file: "s.yaml")
  }

  private func errorMessage(_ text: String) -> String {
    do throws(ScenarioError) {
      return "read as \(try read(text).name)"
    } catch {
      return error.description
    }
  }

  @Test func aHostThatIsAdded_canBeNamedAfterwards() throws {
    let add = "actions:\n  - {at: 5s, add: web x2}\n"
    #expect(try read(add + "  - {at: 9s, kill: web2}").configuration.actions.count == 2)
    #expect(errorMessage(add + "  - {at: 1s, remove: web2}").contains("unknown host 'web2'"))
    #expect(errorMessage(add + "  - {at: 9s, kill: edge1}").contains("unknown host 'edge1'"))
  }

  /// Nodes given as counts are assigned to zones round-robin, and a joining node may name a zone.
  /// Errors are reported with their position.
  @Test func zones_ofCountedNodes_areAssignedRoundRobin() throws {
    let scenario = try read(
      """
      cluster:
        nodes: {east: 5, west: 1}
        zones: {east: [e1, e2]}
      actions:
        - {at: 1s, join: n9 in e2}
      """)
    let zones = scenario.configuration.nodes.map { $0.zone ?? "-" }
    #expect(zones == ["e1", "e2", "e1", "e2", "e1", "-"])
    var simulation = try Simulation(scenario.configuration)
    simulation.run(until: .zero + .seconds(2))
    let host = simulation.host(simulation.hostID(named: "n9")!)
    #expect(host.zone.map { simulation.zoneNames[$0] } == "e2" && host.location == 0)
    #expect(
      errorMessage("cluster: {nodes: {east: 2}, zones: {wset: [a]}}")
        == "s.yaml:1:37: unknown location 'wset'; known: east")
    #expect(
      errorMessage("cluster: {nodes: {east: 2, west: 1}, zones: {east: [a], west: [a]}}")
        == "s.yaml:1:64: zone 'a' is already in east; a zone belongs to one location")
    #expect(
      errorMessage("cluster: {nodes: {east: 2}, zones: {east: [a, a]}}")
        == "s.yaml:1:47: zone 'a' is listed twice")
    #expect(
      errorMessage("cluster: {nodes: [{name: a, location: e}], zones: {e: [a]}}")
        == "s.yaml:1:51: `zones` can't be used when `nodes` is a list; set `zone` on each node instead"
    )
  }

  /// `step` is also a window in conditions, but remains a valid location name.
  @Test(arguments: ["[step]", "[{name: step}]"])
  func location_namedStep_isAccepted(_ locations: String) throws {
    let text = "name: x\ncluster: {locations: \(locations), nodes: {step: 3}}\n"
    #expect(try read(text).configuration.locations.map(\.name) == ["step"])
  }

  @Test func everyField_isRead() throws {
    let scenario = try read(
      """
      name: mine
      about: >
        Two
        lines.
      seed: 42
      for: 90s
      cluster:
        locations: [{name: north, weight: 3}, south]
        nodes:
          - {name: a, location: south, weight: 2}
          - {name: b, location: north}
      storage: {n: 2, r: 1, quorum: sloppy, timeout: 250ms}
      network: {loss: 5%, local_jitter: uniform 1ms 2ms}
      workload: {value_size: 64KiB}
      actions:
        - {at: 30s, heal: }
        - {at: 20s, partition: isolate a}
        - {at: 5s, do: "kill c-north"}
        - {at: 10s, join: c in north}
        - {at: 12s, slow: c x3}
        - {at: 10s, set: storage.r 2}
      objectives:
        - availability(north) > 99%
        - "stale_reads = 0 for 2s"
      """)
    #expect(scenario.name == "mine")
    #expect(scenario.about == "Two lines.")
    #expect(scenario.duration == .seconds(90))
    #expect(scenario.configuration.seed == 42)
    #expect(
      scenario.configuration.locations == [
        .init(name: "north", weight: 3), .init(name: "south", weight: 1),
      ])
    #expect(
      scenario.configuration.nodes == [
        .init(name: "a", location: "south", weight: 2), .init(name: "b", location: "north"),
      ])
    let settings = scenario.configuration.settings
    #expect(settings.storage.n == 2 && settings.storage.r == 1)
    #expect(settings.storage.quorum == .sloppy && settings.storage.timeout == .milliseconds(250))
    #expect(settings.network.loss == 0.05 && settings.workload.valueSize == 65_536)
    #expect(settings.network.localJitter == .uniform(.milliseconds(1), .milliseconds(2)))
    #expect(
      scenario.configuration.actions.map { "\($0.at) \($0.action.text)" } == [
        "5s kill c-north", "10s join c in north", "10s set storage.r 2", "12s slow c x3",
        "20s partition isolate a", "30s heal",
      ])
    #expect(scenario.objectives.map(\.holdDuration) == [.zero, .seconds(2)])
    #expect(scenario.lesson == nil)
  }

  @Test func missingFields_haveTheirDefaults() throws {
    let scenario = try Scenario.read(Array("seed: 3".utf8), file: "/tmp/my-file.yaml")
    #expect(scenario.name == "my-file")
    #expect(scenario.duration == .seconds(60))
    #expect(scenario.configuration.settings == Settings())
    #expect(scenario.configuration.nodes.map(\.name) == (1...8).map { "n\($0)" })
    #expect(
      scenario.configuration.nodes.map(\.location)
        == Array(repeating: "east", count: 5) + Array(repeating: "west", count: 3))
  }

  @Test func invalidFields_reportPositionAndExpectation() {
    let cases: [(String, String)] = [
      ("- a", "s.yaml:1:1: a scenario must be a mapping such as `name: …`, not a list"),
      (
        "hello",
        "s.yaml:1:1: a scenario must be a mapping such as `name: …`, not a single value"
      ),
      ("nmae: x", "s.yaml:1:1: unknown field of a scenario 'nmae'; did you mean 'name'?"),
      ("name:", "s.yaml:1:6: name must be a single value, not nothing"),
      ("seed: -1", "s.yaml:1:7: seed must be a whole number from 0 to 18446744073709551615"),
      (
        "for: 90",
        "s.yaml:1:6: for must be a duration from 1ms to 86400s, such as 20s, not '90'"
      ),
      (
        "storage:\n  n: 3\n  rr: 2",
        "s.yaml:3:3: unknown field of `storage` 'rr'; did you mean 'r'?"
      ),
      (
        "storage:\n  r:   99",
        "s.yaml:2:8: storage.r: '99' is not valid; expected 1 to 16, or a consistency level such as quorum"
      ),
      ("storage: {r: [1]}", "s.yaml:1:14: storage.r must be a single value, not a list"),
      (
        "storage:\n  r:\u{A0}3",
        "s.yaml:2:3: `storage` must be a mapping such as `engine: …`, not text with a no-break space"
      ),
      (
        "storage: 3",
        "s.yaml:1:10: `storage` must be a mapping such as `engine: …`, not a single value"
      ),
      (
        "cache: {policy: lfo}",
        "s.yaml:1:17: cache.policy: 'lfo' is not valid; expected lru, fifo, lfu, clock, sieve, "
          + "s3fifo, s3fifo-lib, arc"
      ),
      (
        "cluster: {}",
        "s.yaml:1:10: the required field `nodes` is missing: how many nodes are in each location, such as `nodes: {east: 3}`"
      ),
      (
        "cluster: {nodes: a}",
        "s.yaml:1:18: `nodes` must be a node count per location, such as `{east: 3}`, or a list of nodes"
      ),
      (
        "cluster: {nodes: {east: x}}",
        "s.yaml:1:25: nodes in east must be a whole number from 0 to 10000, not 'x'"
      ),
      ("cluster: {nodes: {east: 0}}", "s.yaml:1:18: 0 nodes; expected 1 to 10000"),
      (
        "cluster: {nodes: {east: 10000, west: 1}}",
        "s.yaml:1:18: 10001 nodes; expected 1 to 10000"
      ),
      (
        "cluster: {locations: [east], nodes: {esat: 1}}",
        "s.yaml:1:38: unknown location 'esat'; did you mean 'east'?"
      ),
      (
        "cluster: {nodes: {\"a\\e[b\": 1}}",
        "s.yaml:1:19: 'a␛[b' is not a valid name for a location; a name has 1 to 24 ASCII letters, "
          + "digits, '-', '_' or '.', and starts with a letter"
      ),
      (
        "cluster: {locations: [phase], nodes: {phase: 1}}",
        "s.yaml:1:23: 'phase' is a reserved word in conditions; rename the location"
      ),
      (
        "cluster:\n  nodes:\n    - {name: a, location: x}\n    - {name: a, location: x}",
        "s.yaml:4:14: there is already a node named 'a'"
      ),
      (
        "cluster:\n  nodes:\n    - {name: a}\n    - {name: b, location: east}",
        "s.yaml:3:7: the required field `location` is missing: the node's data center; needed if "
          + "there are several"
      ),
      (
        "actions: {at: 1s}",
        "s.yaml:1:10: actions must be a list, not a mapping of fields; "
          + "start each entry with `- `"
      ),
      (
        "actions:\n  - {kill: n1}",
        "s.yaml:2:5: the required field `at` is missing: when the action runs, such as `at: 20s`"
      ),
      (
        "actions:\n  - {at: 1s}",
        "s.yaml:2:5: this entry has no action; add one, such as `kill: n3`"
      ),
      (
        "actions:\n  - {at: 1s, kill: n1, restart: n1}",
        "s.yaml:2:24: an entry can have only one action, and this one already has 'kill'"
      ),
      (
        "actions:\n  - {at: 1s, kil: n1}",
        "s.yaml:2:14: unknown field of an action 'kil'; did you mean 'kill'?"
      ),
      (
        "actions:\n  - {at: 1s, kill: n9}",
        "s.yaml:2:20: unknown host 'n9'; known: n1, n2, n3, n4, n5, n6, n7, n8, c-east, c-west"
      ),
      (
        "actions:\n  - {at: 1s, kill: }",
        "s.yaml:2:20: the name of a host is missing; write: kill HOST"
      ),
      (
        "actions:\n  - {at: 1s, slow: n1 y7}",
        "s.yaml:2:23: 'y7' is not a slowdown factor from x2 to x1000"
      ),
      (
        "actions:\n  - {at: 1s, do: \"slow n1 y7\"}",
        "s.yaml:2:27: 'y7' is not a slowdown factor from x2 to x1000"
      ),
      (
        "actions:\n  - {at: 9s, kill: n9}\n  - {at: 10s, join: n9}",
        "s.yaml:2:20: unknown host 'n9'; known: n1, n2, n3, n4, n5, n6, n7, n8, c-east, c-west"
      ),
      (
        "objectives:\n  - stale_reads > 0 fro 3s",
        "s.yaml:2:21: 'fro' can't follow a clause; expected 'and', 'or', 'for DURATION' or the end of the condition"
      ),
      (
        "lesson: {title: t}",
        "s.yaml:1:9: the required field `topic` is missing: the lesson's section heading in the menu"
      ),
    ]
    for (text, expected) in cases { #expect(errorMessage(text) == expected) }
  }

  @Test func settingSections_coverTheCatalog() {
    for setting in SettingCatalog.all {
      let section = String(setting.path.prefix { $0 != "." })
      #expect(ScenarioReader.fields[section] != nil)
    }
    let names = ScenarioReader.fields.fields.map(\.name)
    #expect(Set(names).count == names.count)
  }

  @Test func overrides_changeSettingsAndNameTheOption() throws {
    let scenario = try read("storage: {r: 2}")
    let changed = try scenario.applying(overrides: ["storage.r=1", "cache.enabled=false"])
    #expect(changed.configuration.settings.storage.r == 1)
    #expect(!changed.configuration.settings.cache.enabled)
    for (override, expected) in [
      (
        "storage.rr=1",
        "--set storage.rr=1: unknown setting 'storage.rr'; did you mean 'storage.r'?"
      ),
      (
        "storage.r=99",
        "--set storage.r=99: storage.r: '99' is not valid; expected 1 to 16, or a consistency level such as quorum"
      ),
      ("storage.r", "--set storage.r: expected PATH=VALUE, such as storage.r=1"),
    ] {
      #expect(throws: ScenarioError.self) { try scenario.applying(overrides: [override]) }
      do throws(ScenarioError) {
        _ = try scenario.applying(overrides: [override])
      } catch { #expect(error.description == expected) }
    }
  }

  /// Without `membership.suspect_after` a scenario gets the default for its size. If it is set,
  /// that value is used, even if it is the default of a small cluster.
  @Test func suspectAfter_scalesWithClusterSize_unlessSet() throws {
    func suspectAfter(_ text: String, _ overrides: [String] = []) throws -> Double {
      try read(text).applying(overrides: overrides)
        .configuration.settings.membership.suspectAfter.seconds
    }
    let many = "cluster: {nodes: {east: 500, west: 500}}"
    let said = many + "\nmembership: {suspect_after: 1500ms}"
    #expect(try suspectAfter("cluster: {nodes: {east: 20}}") == 1.5)
    #expect(try suspectAfter(many) == 2.2)
    #expect(try suspectAfter(many + "\nmembership: {fanout: 1}") == 6.5)
    #expect(try suspectAfter(said) == 1.5)
    // Overrides change only the named setting. If the timeout is then too short, a warning says so.
    #expect(try suspectAfter(many, ["membership.fanout=1"]) == 2.2)
    #expect(try suspectAfter(said, ["membership.fanout=1"]) == 1.5)
    #expect(try suspectAfter(many, ["membership.suspect_after=1s", "membership.fanout=1"]) == 1)
    // A recording contains the setting only if it differs from the default for this size.
    for text in [many, said, many + "\nmembership: {fanout: 1}"] {
      let scenario = try read(text)
      let written = try RecordingText.text(scenario.configuration, Recording(), end: .zero)
      #expect(written.contains("suspect_after") == (text == said))
      let back = try Scenario.read(Array(written.utf8), file: "r.yaml")
      #expect(back.configuration.settings == scenario.configuration.settings)
    }
  }

  /// Every built-in file with random bytes changed, removed or inserted still gives either a
  /// scenario or a one-line error.
  @Test func damagedFiles_neverCrash() throws {
    let seed: UInt64 = 0xda_4a6e
    var stream = TestStream(seed: seed)
    var refused = 0
    for name in Catalog.names {
      let whole = try #require(Catalog.bytes(of: name))
      for _ in 0..<150 {
        var bytes = whole
        for _ in 0...(stream.next() % 3) {
          let offset = Int(stream.next() % UInt64(bytes.count))
          switch stream.next() % 4 {
          case 0: bytes[offset] = UInt8(truncatingIfNeeded: stream.next())
          case 1: bytes.remove(at: offset)
          case 2: bytes.insert(Array("{}[]:-,#&*'\"\n ".utf8)[Int(stream.next() % 14)], at: offset)
          default: bytes.removeSubrange(offset..<min(bytes.count, offset + 40))
          }
        }
        do throws(ScenarioError) {
          _ = try Scenario.read(bytes, file: name)
        } catch {
          refused += 1
          #expect(error.line > 0, "seed \(seed), \(name): \(error)")
          #expect(!error.description.utf8.contains { $0 < 0x20 }, "seed \(seed), \(name)")
        }
      }
    }
    #expect(refused > 100, "seed \(seed): damage is detected")
  }
}
