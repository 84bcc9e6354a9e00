import CellUI
import ClusterSim
import Formatting
import MessageDiagrams
import ScenarioFiles
import Testing

@testable import Dashboard
@testable import Sessions

/// A figure's last screen agrees with its cluster, in both runs.
@Suite struct FigureEndTests {
  private func play(_ name: String, _ keys: String) throws -> LiveDashboard {
    var live = try LiveDashboard("sandbox")
    live.command("open " + name)
    live.play(keys)
    live.settle()
    return live
  }

  /// The lowest state of this run that is drawn in each column, by the column's name.
  private func lastValues(_ live: LiveDashboard) throws -> [String: String] {
    let grid = live.session.shown
    let lines = (0..<grid.height).map(grid.line)
    let top = try #require(lines.firstIndex { $0.contains(/^(value was| believed)/) })
    let original = lines.firstIndex { $0.hasPrefix("original≠") }
    let bottom = try #require(original ?? lines.lastIndex { $0.hasPrefix("─") })
    var values: [String: String] = [:]
    for name in lines[top - 1].matches(of: /[\w-]+/) {
      let x = lines[top - 1][..<name.range.lowerBound].columns + name.output.count / 2
      func isState(_ x: Int, _ y: Int) -> Bool {
        (0..<grid.width).contains(x) && grid[x, y].style.background == .chip
      }
      guard let y = (top..<bottom).last(where: { isState(x, $0) }) else { continue }
      let start = (0...x).last { !isState($0 - 1, y) }!
      let cells = (start..<grid.width).prefix { isState($0, y) }.map { grid[$0, y].scalar }
      values[String(name.output)] = String(String.UnicodeScalarView(cells)).trimmed
    }
    return values
  }

  /// The ways to write what a host has, taken from its disk, its cache or its table of members.
  private func held(by host: NodeID, _ subject: MessageSubject, _ run: Simulation) -> [String] {
    if case .gossip(let node) = subject, let view = run.belief(of: host, about: node) {
      return switch view.belief {
      case .alive: ["alive", "\(view.counter)"]
      case .suspect: ["suspect", "\(view.counter) ?"]
      case .dead, .left: ["dead"]
      }
    }
    guard case .key(let name) = subject, let key = run.world.keys.number(of: name) else {
      return []
    }
    let machine = run.world.hosts[host.index]
    if machine.kind == .cache {
      return [
        run.caches.servers[machine.cacheIndex].store.peek(key).map { "\($0.entry.value)" }
          ?? "empty"
      ]
    }
    let entry = machine.store.get(key)
    guard entry.version > .initial else { return ["none"] }
    let writes = run.world.values(in: entry).sorted()
    let names = writes.map { run.items.name(of: $0) ?? "\($0)" }.joined(separator: "+")
    return [names] + (run.world.itemsText(entry, key: key).map { [$0, "…" + names] } ?? [])
  }

  @Test(arguments: Catalog.figureNames, ["Space +10", "Space +10 s +10"])
  func lastValueOfEachColumn_isWhatItsHostHolds(name: String, keys: String) throws {
    let live = try play(name, keys)
    let (run, staged) = (live.simulation, try #require(live.state.home.story))
    #expect(staged.run.describes(run) && run.refusedActions.isEmpty)
    // A ring or a cache's table is drawn from the cluster itself, and has no columns.
    guard let subject = live.state.messageView?.query.subject else { return }
    let values = try lastValues(live)
    #expect(values.count >= 2, "\(live.text)")
    for (name, value) in values {
      let host = try #require(
        name == "cache" ? run.cacheServers.first : run.hostID(named: name), "\(name)\n\(live.text)")
      // A dead node believes nothing.
      guard run.host(host).state == .up else { continue }
      let value = value.replacing(/\ t=.*/, with: "")
      #expect(held(by: host, subject, run).contains(value), "\(name): \(value)\n\(live.text)")
    }
  }

  @Test(arguments: Catalog.figureNames, ["Space +10", "Space +10 s +10"])
  func replyBetweenNodes_followsAnArrivedRequest(name: String, keys: String) throws {
    let live = try play(name, keys)
    let rows = live.state.messageView?.content?.diagram.rows ?? []
    for (index, reply) in rows.enumerated() where reply.label.hasPrefix("has ") {
      let hasRequest = rows[..<index].contains {
        $0.sender == reply.receiver && $0.receiver == reply.sender && $0.fate == .delivered
          && $0.operations == reply.operations
      }
      #expect(hasRequest, "\(reply.label)\n\(live.text)")
    }
  }

  @Test func lostRead_thatTCPDeliversAfterAll_isDrawnArriving_evenUnderTraffic() throws {
    let text = """
      nodes: 3
      cache: {enabled: false}
      workload: {rate: 5, keys: 1, read_share: 100%}
      actions: [{at: 1s, partition: peers n3}, {at: 2s, read: "user:1 via n3"}, {at: 3s, heal: }]
      """
    var run = try Simulation(Scenario.read(Array(text.utf8), file: "test.yaml").configuration)
    run.run(until: .zero + .seconds(6))
    let query = MessageQuery(.key("user:1"), from: .zero)
    let rows = try #require(MessageDiagram(query, ofWholeRun: run)).rows
    let (n1, n3) = (run.hostID(named: "n1"), run.hostID(named: "n3"))
    let requests = rows.filter { $0.sender == n3 && $0.receiver == n1 }
    #expect(requests.map(\.fate) == [.blocked, .delivered])
  }

  @Test(arguments: [
    ("ddia-9-1", ["alice", "bob", "referee"]), ("ddia-5-4", ["author", "reader", "reader"]),
    ("ddia-9-6", ["alice", "bob", "writer"]), ("ddia-5-3", ["author", "author"]),
  ])
  func marks_areOnTheRequestsOfTheArgument(name: String, clients: [String]) throws {
    let diagram = try #require(try play(name, "Space +10").state.messageView?.content).diagram
    let marked = diagram.rows.filter { diagram.provingRows.contains($0.id) }
    #expect(marked.compactMap { diagram.clients[$0.operations[0]]?.name }.sorted() == clients)
  }
}
