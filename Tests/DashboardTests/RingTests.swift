import ClusterSim
import Formatting
import Testing

@testable import CellUI
@testable import Dashboard
@testable import Dials
@testable import Plots

/// The picture of the ring agrees with the placement that serves requests.
@Suite struct RingTests {
  private static func cluster(
    _ scheme: PlacementScheme = .ring, tokens: Int = 3, seconds: Double = 1,
    _ actions: [(Double, Action)] = [], _ change: (inout Settings) -> Void = { _ in }
  ) throws -> Simulation {
    try Fixture.cluster(seconds: seconds, actions: actions) {
      ($0.ring.scheme, $0.ring.vnodes, $0.ring.moveRate) = (scheme, tokens, 1000)
      ($0.workload.keys, $0.workload.rate) = (500, 20)
      change(&$0)
    }
  }

  private static let join = Action.join(node: "n9", location: "east", weight: 1)

  /// What `clustertop ring` computes for these nodes.
  private static func placement(
    _ scheme: PlacementScheme, _ numbers: some Sequence<Int>, tokens: Int = 3
  ) throws -> Placement {
    try Placement(scheme, nodes: numbers.map { PlacementNode("n\($0)") }, virtualNodes: tokens)
  }

  private static func screen(
    _ cluster: Simulation, _ state: AppState = AppState(), _ width: Int = 120, _ height: Int = 40
  ) -> CellGrid {
    Fixture.draw(cluster, state, width: width, height: height).grid
  }

  private static var zoomed: AppState {
    var state = AppState()
    state.focus = .ring
    return state
  }

  @Test(arguments: [(PlacementScheme.ring, 1), (.ring, 3), (.ring, 64), (.ketama, 3)])
  func shares_equalThoseOfTheRingCommand(_ scheme: PlacementScheme, _ tokens: Int) throws {
    let cluster = try Self.cluster(scheme, tokens: tokens, seconds: 0)
    let model = RingModel(cluster)
    let expected = try Self.placement(scheme, 1...8, tokens: tokens).shares
    for (node, share) in zip(cluster.storageNodes, expected) {
      #expect(abs(try #require(model.shares[node]) - share) < 1e-8)
    }
  }

  @Test(arguments: PlacementScheme.allCases)
  func ranges_haveTheReplicasOfTheirKeys(_ scheme: PlacementScheme) throws {
    let cluster = try Self.cluster(scheme, seconds: 0) { $0.ring.spread = .location }
    let space = RingModel(cluster).current
    let sampled = space.ranges.filter { $0.key != nil }.prefix(scheme == .maglev ? 2 : 20)
    #expect(!sampled.isEmpty)
    for range in sampled {
      let key = cluster.keyName(UInt32(range.key!))
      #expect(range.replicas == cluster.replicas(ofKey: key), "\(key)")
    }
  }

  @Test(arguments: [PlacementScheme.ring, .modulo], [true, false])
  func movedRanges_equalThoseOfTheRingCommandAndTheRun(_ scheme: PlacementScheme, isJoin: Bool)
    throws
  {
    var cluster = try Self.cluster(
      scheme, seconds: 1.1, [(1, isJoin ? Self.join : .decommission(node: "n5"))])
    let streaming = RingModel(cluster)
    #expect(cluster.rebalance?.endedAt == nil)
    cluster.run(until: .zero + .seconds(4))
    let model = RingModel(cluster)
    #expect(model.movedShare == streaming.movedShare && model.shares == streaming.shares)

    let before = try Self.placement(scheme, 1...8)
    let after = try Self.placement(scheme, isJoin ? Array(1...9) : [1, 2, 3, 4, 6, 7, 8])
    var moves = PlacementMoves(from: before, to: after)
    for number in 0..<500 {
      let key = cluster.keyName(UInt32(number))
      let (old, new) = (before.owners(of: key, count: 3), after.owners(of: key, count: 3))
      moves.record(old, new)
      let arc = model.arcs[
        cluster.position(ofKey: key, in: model.target).map(model.index) ?? number]
      let (from, to) = (before.nodes[old[0]].name, after.nodes[new[0]].name)
      #expect(arc.owner.map { cluster.host($0).name } == to, "\(key)")
      #expect(
        arc.previousOwner.map { cluster.host($0).name } == (from == to ? nil : from), "\(key)")
    }
    let exact =
      scheme == .modulo ? Double(moves.moved) / 500 : isJoin ? after.shares[8] : before.shares[4]
    #expect(abs(model.movedShare - exact) < 1e-9)
    // `keysMoved` is the `keys_moved` of the run's report.
    #expect(cluster.keysMoved == moves.replicasMoved)
    let text = Self.screen(cluster, Self.zoomed).text
    #expect(text.contains("\(NumberFormat.percent(exact)) of the keys changed owner."))
    #expect(text.contains("of \(counted(cluster.keysMoved, "replica"))"))
  }

  @Test func walk_findsTheReplicasInOrder_andSkipsRepeatedNodes() throws {
    let cluster = try Self.cluster(seconds: 0)
    let model = RingModel(cluster)
    let walk = model.walk(from: try #require(cluster.position(ofKey: "user:1", in: model.current)))
    #expect(walk.map { cluster.host($0.node).name } == ["n1", "n1", "n7", "n8"])
    #expect(walk.map(\.rank) == [1, nil, 2, 3])
  }

  @Test func kill_marksTheRing_andCountsTheKeysThatAreDownAReplica() throws {
    #expect(Self.litCells(try Self.cluster(), AppState()).isEmpty)
    let cluster = try Self.cluster(.ring, [(0.5, .kill(host: "n4"))])
    let grid = Self.screen(cluster, AppState(), 80, 24)
    #expect(Self.litCells(cluster, AppState()).count > 10)
    #expect(grid.text.contains("✗n4") && grid.text.contains("lost a replica"))
    let dead = try #require(cluster.hostID(named: "n4"))
    let counted = Double(cluster.keyReplicas(on: dead).count(where: \.isKept)) / 500
    #expect(abs(RingModel(cluster).shares(replicatedOn: [dead]).some - counted) < 0.05)
  }

  /// The keys that have lost a replica are counted by asking the cluster for the replicas of each.
  @Test(arguments: [1, 3, 256, 0], [["n1"], ["n3", "n7"]])
  func band_coversTheKeysThatLostAReplica(_ tokens: Int, dead: [String]) throws {
    let cluster = try Self.cluster(tokens: max(1, tokens), dead.map { (0.5, .kill(host: $0)) }) {
      if tokens == 0 { ($0.storage.engine, $0.storage.shards) = (.raft, 8) }
    }
    let scene = Scene(cluster, AppState(), cache: DrawCache())
    let (marks, size) = (RingMarks(scene), Size(width: 120, height: 42))
    var canvas = Canvas(width: size.width, height: size.height)
    try #require(
      RingFigure(scene, marks, size, bands: RingFigure.bands(scene, marks), hasKeyLegend: false)
    ).draw(&canvas)
    let circle = try #require(RingCircle(marks, size, margin: 8, bands: [.lostReplicas([])]))
    func dots(_ cell: Point) -> Int {
      let drawn = canvas.grid[cell.x, cell.y]
      let isInside = PolarGrid(size: size).radius(of: cell) < circle.inner - 1
      let isBand = isInside && drawn.style.role == .failed && drawn.code > 0x2800
      return isBand ? (drawn.code & 255).nonzeroBitCount : 0
    }
    let keys = (0..<4000).map { "key \($0)" }
    let lost = keys.map { cluster.replicas(ofKey: $0).contains { dead.contains(scene.name($0)) } }
    let share = Double(lost.count { $0 }) / 4000
    let drawn = (0..<size.width * size.height).map { dots(Point($0 % size.width, $0 / size.width)) }
    // A whole band is 1.8 dots thick, and dots are 5% closer together in a row than in a column.
    let whole = 2 * .pi * circle.innermost * 1.8 * 1.05
    #expect(abs(Double(drawn.reduce(0, +)) / whole - share) < 0.03)
    let caption = try #require(Self.screen(cluster).text.firstMatch(of: /(\d+)% of (?:the )?keys/))
    #expect(abs(Double(caption.1)! / 100 - share) < 0.03)
    guard !circle.isDense else { return }
    // A cell at the end of a range also lies on keys beyond it.
    let misplaced = try zip(keys, lost).count { key, isLost in
      let position = try #require(cluster.position(ofKey: key, in: marks.model.current))
      return (dots(circle.cell(position, circle.innermost)) > 0) != isLost
    }
    #expect(misplaced < 200)
  }

  @Test func keyGrid_marksTheKeysThatLostAReplica() throws {
    let cluster = try Self.cluster(.modulo, [(0.5, .kill(host: "n4"))])
    var canvas = Canvas(width: 50, height: 20)
    KeyGrid(RingMarks(Scene(cluster, AppState(), cache: DrawCache())), canvas.bounds.size).draw(
      &canvas)
    let dead = try #require(cluster.hostID(named: "n4"))
    for key in 0..<500 {
      let isMarked = canvas.grid[key % 25 * 2, key / 25].style.role == .failed
      #expect(isMarked == cluster.replicas(ofKey: cluster.keyName(UInt32(key))).contains(dead))
    }
  }

  @Test func click_onALabel_selectsItsNode() throws {
    var bench = ReducerBench(try Self.cluster())
    let grid = Self.screen(bench.simulation)
    let ring = try #require(Layout(grid.size, bench.state, bench.simulation, nil).tile(of: .ring))
      .frame
    let points = (ring.y..<ring.maxY - 1).flatMap { y in (0..<ring.maxX - 1).map { Point($0, y) } }
    let label = try #require(
      points.first { grid[$0.x, $0.y].scalar == "n" && grid[$0.x + 1, $0.y].scalar == "6" })
    bench.press(.mouse(MouseEvent(.click, x: label.x, y: label.y)))
    #expect(bench.state.selectedHost == bench.simulation.hostID(named: "n6"))
    bench.press("2")
    #expect(Self.screen(bench.simulation, bench.state).text.contains("n6 owns 12%"))
  }

  @Test(arguments: [(80, 24), (100, 30), (120, 40)])
  func labels_touchAnArcOfTheirNode(_ width: Int, _ height: Int) throws {
    let cluster = try Self.cluster()
    let canvas = Fixture.draw(cluster, AppState(), width: width, height: height)
    let ring = try #require(Layout(canvas.grid.size, AppState(), cluster, nil).tile(of: .ring))
      .frame
    let hosts = canvas.regions.filter { ring.contains(Point($0.frame.x, $0.frame.y)) }
      .compactMap { region -> (frame: Rect, host: NodeID)? in
        if case .host(let host)? = region.meaning as? ClickTarget {
          (region.frame, host)
        } else {
          nil
        }
      }
    let labels = hosts.filter { $0.frame.width > 1 }
    #expect(Set(labels.map(\.host)).count == 8)
    // A replica's arc can be too short for a label, which then follows that of the replica before it.
    let replicas = cluster.replicas(ofKey: AppState().followedKey)
    for label in labels {
      let around = [label.frame.inset(x: -1, y: 0), label.frame.inset(x: 0, y: -1)]
      let before = zip(replicas, replicas.dropFirst()).first { $1 == label.host }?.0
      #expect(
        hosts.contains { cell in
          cell.host == (cell.frame.width == 1 ? label.host : before)
            && around.contains { !$0.intersection(cell.frame).isEmpty }
        }, "\(cluster.host(label.host).name) at \(label.frame)\n\(canvas.grid.text)")
    }
  }

  @Test(arguments: [3, 16, 256], [(80, 24), (120, 40)])
  func followedKeysReplicas_allHaveALabel(tokens: Int, size: (Int, Int)) throws {
    let cluster = try Self.cluster(tokens: tokens)
    for key in (0..<UInt32(12)).map(cluster.keyName) {
      var state = AppState()
      state.followedKey = key
      let canvas = Fixture.draw(cluster, state, width: size.0, height: size.1)
      let ring = try #require(Layout(canvas.grid.size, state, cluster, nil).tile(of: .ring)).frame
      let labels = canvas.regions.filter {
        $0.frame.width > 1 && ring.contains(Point($0.frame.x, $0.frame.y))
      }
      for replica in cluster.replicas(ofKey: key) {
        #expect(labels.contains { $0.meaning as? ClickTarget == .host(replica) }, "\(key)")
      }
    }
  }

  @Test func hundredsOfTokens_showEachNodesShare_andTheWalk() throws {
    let text = Self.screen(try Self.cluster(tokens: 64), Self.zoomed, 80, 24).text
    for (index, share) in try Self.placement(.ring, 1...8, tokens: 64).shares.enumerated() {
      let row = try Regex("n\(index + 1) ■+ +\(NumberFormat.percent(share))")
      #expect(text.contains(row), "n\(index + 1)")
    }
    #expect(text.contains("◆ user:1") && text.contains("3rd"))
  }

  private static func litCells(_ cluster: Simulation, _ state: AppState) -> [Int] {
    let cells = screen(cluster, state, 80, 24).cells
    return cells.indices.filter {
      (0x2801...0x28FF).contains(cells[$0].code) && cells[$0].style.role == .strong
    }
  }

  @Test(arguments: [3, 64, 256])
  func anyDensity_marksOneNodeOrOneKey(_ tokens: Int) throws {
    let cluster = try Self.cluster(tokens: tokens, seconds: 0)
    var state = AppState()
    state.focus = .ring
    let first = Self.litCells(cluster, state)
    state.selectedHost = cluster.storageNodes[1]
    let second = Self.litCells(cluster, state)
    state.followedKey = "user:2"
    let key = Self.litCells(cluster, state)
    #expect(
      !first.isEmpty && !second.isEmpty && !key.isEmpty && Set([first, second, key]).count == 3)
  }

  @Test func ticks_coverTheShareOfTheirNode_onlyWhereItHasArcs() throws {
    let cluster = try Self.cluster(tokens: 16, seconds: 0)
    let (model, owners) = (RingModel(cluster), NodeSet(cluster.storageNodes.prefix(3)))
    let marks: [RingMarks.Mark] = model.arcs.map { owners.contains($0.owner!) ? .down : .plain }
    let ticks = RingTicks(model.arcs, marks, slots: 100)
    let lit = (0..<100).filter { ticks.mark(at: (Double($0) + 0.5) / 100) == .down }
    #expect(abs(Double(lit.count) - 100 * owners.reduce(0) { $0 + model.shares[$1]! }) <= 0.5)
    for slot in lit {
      #expect((0..<50).contains { marks[model.index(at: Double(slot * 50 + $0) / 5000)] == .down })
    }
  }

  @Test func ticks_ofATinyShare_areOneSlot() throws {
    let model = RingModel(try Self.cluster(tokens: 256, seconds: 0))
    let marks: [RingMarks.Mark] = model.arcs.indices.map { $0 % 300 == 0 ? .down : .selected }
    let ticks = RingTicks(model.arcs, marks, slots: 100)
    let slots = (0..<100).map { ticks.mark(at: (Double($0) + 0.5) / 100) }
    #expect(slots.filter { $0 != .plain } == [.down])
  }

  /// Eight nodes, which are dealt to the data centers in turn.
  private static func cluster(locations: Int) throws -> Simulation {
    var configuration = Fixture.configuration { $0.ring.vnodes = 3 }
    configuration.locations = (0..<locations).map { .init(name: "dc\($0)") }
    configuration.nodes = (0..<8).map { .init(name: "n\($0 + 1)", location: "dc\($0 % locations)") }
    return try Simulation(configuration)
  }

  @Test(arguments: 2...4)
  func arcs_haveTheColorOfTheirDataCenter(_ locations: Int) throws {
    let cluster = try Self.cluster(locations: locations)
    let canvas = Self.panel(cluster)
    var colors: [Int: Set<RGB>] = [:]
    for region in canvas.regions where region.frame.width == 1 {
      guard case .host(let host)? = region.meaning as? ClickTarget else { continue }
      let style = canvas.grid[region.frame.x, region.frame.y].style
      colors[cluster.host(host).location, default: []].insert(Palette.standard.ink(style))
    }
    #expect(colors.values.allSatisfy { $0.count == 1 } && Set(colors.values).count == locations)
    for location in 0..<min(3, locations) {
      #expect(colors[location] == [Palette.standard.ink(Style(.location(location)))])
    }
  }

  @Test func nodeColors_inOneDataCenter_differFromEachOther_andFromTheOutcomes() throws {
    let (cluster, palette) = (try Self.cluster(locations: 1), Palette.standard)
    let marks = RingMarks(Scene(cluster, AppState(), cache: DrawCache()))
    let nodes = cluster.storageNodes.map { palette.ink(marks.style($0)) }
    let reserved = [Role.fresh, .stale, .failed, .strong].map { palette.ink(Style($0)) }
    for (index, color) in nodes.enumerated() {
      // Thin shapes in colors that are closer than this run together.
      let distances = (nodes[..<index] + reserved).map { $0.lab.distance(to: color.lab) }
      #expect(distances.allSatisfy { $0 >= 0.07 * 0.07 }, "n\(index + 1)")
      #expect(color.contrast(with: palette.theme[.page]) >= 4.5)
    }
  }

  @Test func aNode_hasOneColor_onEveryPanel() throws {
    let cluster = try Self.cluster()
    var colors: [Int: Set<RGB>] = [:]
    for panel in [nil, PanelID.ring, .nodes, .quorum, .path] {
      var state = AppState()
      if let panel { state.focus = panel }
      let cells = Self.screen(cluster, state, 200, 50).cells
      for (letter, digit) in zip(cells, cells.dropFirst())
      where letter.scalar == "n" && (0..<3).map(Role.location).contains(letter.style.role) {
        guard let number = Int(String(digit.scalar)) else { continue }
        colors[number, default: []].insert(Palette.standard.ink(letter.style))
      }
    }
    #expect(colors.count == 8 && colors.values.allSatisfy { $0.count == 1 }, "\(colors)")
  }

  @Test func gaps_lieAtTheTokens() throws {
    let marks = RingMarks(Scene(try Self.cluster(), AppState(), cache: DrawCache()))
    let size = Size(width: 100, height: 46)
    let circle = try #require(RingCircle(marks, size, margin: 4, bands: []))
    var (ring, whole) = (Canvas(width: 100, height: 46), Canvas(width: 100, height: 46))
    _ = circle.draw(walk: [], from: 0, &ring)
    let cells = PolarGrid(size: size).draw(circle.inner...circle.outer, &whole) { _, _ in
      PolarGrid.Ink(style: .text, ascii: "o")
    }
    let gaps = cells.keys.filter { ring.grid[$0.x, $0.y].code != whole.grid[$0.x, $0.y].code }
      .map { PolarGrid.turns(Double($0.x * 2 + 1 - 100) / 1.05, Double($0.y * 4 + 2 - 92)) }
    func isNear(_ gap: Double, _ arc: RingModel.Arc) -> Bool {
      abs((gap - arc.end).remainder(dividingBy: 1)) < 0.009
    }
    #expect(gaps.allSatisfy { gap in marks.model.arcs.contains { isNear(gap, $0) } })
    let long = marks.model.arcs.filter { $0.share > 0.01 }
    #expect(long.count > 15 && long.allSatisfy { arc in gaps.contains { isNear($0, arc) } })
  }

  /// Panel 2 alone, by default as tall as it is beside the frames of the data centers.
  private static func panel(
    _ cluster: Simulation, _ state: AppState = AppState(), _ width: Int = 52, _ height: Int = 32
  ) -> Canvas {
    var canvas = Canvas(width: width, height: height)
    RingPanel.draw(Scene(cluster, state, cache: DrawCache()), &canvas)
    return canvas
  }

  @Test(arguments: [(34, 22), (40, 27), (52, 32), (76, 46)], [3, 256])
  func tallPanel_hasTheRule_theLitReplicas_andTheWalk(size: (Int, Int), tokens: Int) throws {
    let cluster = try Self.cluster(tokens: tokens)
    let canvas = Self.panel(cluster, AppState(), size.0, size.1)
    let lit = canvas.regions.filter {
      canvas.grid[$0.frame.x, $0.frame.y].style.attributes.contains(.selected)
    }
    let replicas = cluster.replicas(ofKey: "user:1")
    #expect(lit.map { $0.meaning as? ClickTarget } == replicas.map { .host($0) })
    let rows = canvas.grid.text.split(separator: "\n", omittingEmptySubsequences: false)
    #expect(rows[1].contains("A key walks clockwise to 3 nodes."), "\(canvas.grid.text)")
    let stops = zip(rows[size.1 - 3].split(separator: " "), rows[size.1 - 1].split(separator: " "))
    let expected = zip(replicas, ["1st", "2nd", "3rd"]).map { cluster.host($0).name + $1 }
    #expect(stops.filter { $1 != "skip" }.map { "\($0)\($1)" } == expected)
  }

  @Test func walk_hasItsHeadAtTheLastReplica_andPointsClockwise() throws {
    let cluster = try Self.cluster(tokens: 1)
    let model = RingModel(cluster)
    var heads: Set<Unicode.Scalar> = []
    for key in (0..<UInt32(30)).map(cluster.keyName) {
      var state = AppState()
      state.followedKey = key
      let scene = Scene(cluster, state, cache: DrawCache())
      let size = Size(width: 60, height: 26)
      let figure = try #require(RingFigure(scene, RingMarks(scene), size, hasKeyLegend: true))
      let head = try #require(figure.keyMarks.last)
      let (x, y) = (Double(head.cell.x * 2 + 1 - 60) / 1.05, Double(head.cell.y * 4 + 2 - 52))
      let token = try #require(model.arcs.first { $0.owner == cluster.replicas(ofKey: key).last })
      #expect(abs((PolarGrid.turns(x, y) - token.end).remainder(dividingBy: 1)) < 0.015, "\(key)")
      // Clockwise is to the right at the top, and down on the right.
      let along: [Unicode.Scalar: Double] = ["▶": -y, "▼": x, "◀": y, "▲": -x]
      #expect(try #require(along[head.glyph]) > 0.6 * (x * x + y * y).squareRoot(), "\(key)")
      heads.insert(head.glyph)
    }
    #expect(heads.count >= 3)
  }

  /// The words in the middle of the ring, and the sentence above it.
  private static func words(_ cluster: Simulation, selecting host: String = "n1") -> String {
    var state = AppState()
    state.selectedHost = cluster.hostID(named: host)
    return panel(cluster, state).grid.text.replacing(/[\u{2800}-\u{28FF}]/, with: " ")
  }

  /// Each key's replicas are counted one by one, without the ring's ranges.
  @Test(arguments: [(3, 2), (3, 1), (3, 3), (5, 3), (4, 2), (1, 1)], ["n1", "n6"])
  func partition_saysHowManyKeysLackReplicas_andWhatTheyHaveInCommon(
    replication: (n: Int, quorum: Int), selected: String
  ) throws {
    let (n, quorum) = replication
    let cluster = try Self.cluster(.ring, [(0.5, .partition(.dataCenter(location: "west")))]) {
      ($0.storage.n, $0.storage.r, $0.storage.w) = (n, quorum, quorum)
    }
    let (own, other) = selected == "n1" ? (0, 1) : (1, 0)
    let beyond = (0..<UInt32(500)).map { key in
      cluster.replicas(ofKey: cluster.keyName(key)).count { cluster.host($0).location == other }
    }
    let failing = beyond.filter { n - $0 < quorum }
    let text = Self.words(cluster, selecting: selected)
    let said = text.matches(of: /(\d+)(?: (?:or|to) (\d+))? replicas?/).map {
      Int($0.1)!...Int($0.2 ?? $0.1)!
    }
    let kinds = [failing].filter { !$0.isEmpty }
    #expect(said == kinds.map { $0.min()!...$0.max()! }, "\(text)")
    let names = cluster.locationNames
    #expect(
      text.matches(of: /(?:is|are) in (\w+)/).map { String($0.1) }
        == kinds.map { _ in names[other] })
    let headline = text.split(separator: "\n")[1]
    let shares = headline.matches(of: /([\d.]+)%/).map { Double($0.1)! }
    #expect(shares.count == kinds.count && headline.contains(names[own]), "\(text)")
    for (share, keys) in zip(shares, kinds) { #expect(abs(share - Double(keys.count) / 5) <= 0.5) }
  }

  @Test func partition_withADeadNode_blamesNoDataCenter() throws {
    let cluster = try Self.cluster(
      .ring, [(0.5, .partition(.dataCenter(location: "west"))), (0.5, .kill(host: "n4"))])
    let text = Self.words(cluster)
    #expect(text.contains("2 or 3 replicas") && text.contains("are unreachable"), "\(text)")
  }

  @Test func partition_withASloppyQuorum_marksNoKey() throws {
    let cluster = try Self.cluster(.ring, [(0.5, .partition(.dataCenter(location: "west")))]) {
      $0.storage.quorum = .sloppy
    }
    let text = Self.words(cluster)
    #expect(text.contains("keys with a sloppy quorum:") && !text.contains("replica"), "\(text)")
  }

  @Test(arguments: [["n4"], ["n1", "n7"], ["n1", "n7", "n8"]])
  func kill_saysHowManyReplicasOfTheMarkedKeysAreDown(_ dead: [String]) throws {
    let cluster = try Self.cluster(.ring, dead.map { (0.5, .kill(host: $0)) })
    let down = (0..<4000).map { key in
      cluster.replicas(ofKey: "key \(key)").count { dead.contains(cluster.host($0).name) }
    }.filter { $0 > 0 }
    let text = Self.words(cluster)
    let said = try #require(text.firstMatch(of: /(\d)(?: (?:or|to) (\d))? replica/), "\(text)")
    #expect(Int(said.1) == down.min() && Int(said.2 ?? said.1) == down.max())
    #expect(text.contains(dead.count == 1 ? "is on ✗n4" : "are down"))
    let share = try #require(text.firstMatch(of: /(\d+)% of the keys lost a replica/))
    #expect(abs(Double(share.1)! - Double(down.count) / 40) < 3)
  }

  @Test func cachedPicture_equalsAFreshOne_afterEachChange() throws {
    var (cluster, state, cache) = (try Self.cluster(), Self.zoomed, DrawCache())
    func check() {
      let grids = [cache, DrawCache()].map { cache in
        var canvas = Canvas(width: 80, height: 22)
        RingPanel.draw(Scene(cluster, state, cache: cache), &canvas)
        return canvas.grid
      }
      #expect(grids[0] == grids[1])
    }
    check()
    state.selectedHost = cluster.storageNodes[2]
    check()
    state.followedKey = "user:2"
    check()
    for action in [.kill(host: "n4"), Self.join, .partition(.dataCenter(location: "west"))] {
      try cluster.inject(action)
      cluster.run(until: cluster.now + .seconds(1))
      check()
    }
  }

  @Test func withoutTraffic_keysAreListed_withTheStandInThatAWriteThenUses() throws {
    var cluster = try Self.cluster { ($0.workload.rate, $0.storage.quorum) = (0, .sloppy) }
    for key in ["a", "b"] { try cluster.inject(.write(key: key, via: nil)) }
    let replicas = cluster.replicas(ofKey: "a").map { cluster.host($0).name }
    try cluster.inject(.kill(host: replicas[1]))
    cluster.run(until: cluster.now + .seconds(12))
    try cluster.inject(.write(key: "a", via: replicas[0]))
    cluster.run(until: cluster.now + .seconds(1))
    let targets = try #require(cluster.traces.trace(cluster.traces.count)).targets
    let standIn = try #require(targets.first { $0.node != $0.intendedReplica }).node
    let text = Self.screen(cluster, Self.zoomed).text
    let row = "\(replicas[0]) ✗\(replicas[1]) \(replicas[2])  \(cluster.host(standIn).name) for"
    #expect(text.contains(row) && text.contains("○ b") && !text.contains("Replica load"), "\(text)")
  }

  @Test func oneShard_showsThePrimaryAndTheLagOfItsReplicas() throws {
    var cluster = try Self.cluster(seconds: 2) {
      ($0.storage.engine, $0.storage.shards) = (.primaryReplica, 1)
    }
    let replica = try #require(cluster.replicaGroups[0].last).host
    try cluster.inject(.kill(host: cluster.host(replica).name))
    cluster.run(until: .zero + .seconds(6))

    let text = Self.screen(cluster, AppState(), 80, 24).text
    #expect(text.contains("n1 ★ primary") && text.contains("✗ down"))
    #expect(text.contains("caught up") && !text.contains(/lag \d/))
  }

  @Test(arguments: [(80, 24), (120, 40)], [false, true])
  func innerBands_appearOnlyInTheZoom_withTheirLegend(_ size: (Int, Int), isZoomed: Bool) throws {
    let cluster = try Self.cluster(.ring, [(0.5, .partition(.dataCenter(location: "west")))])
    var state = AppState()
    state.focus = isZoomed ? .ring : .clients
    let grid = Self.screen(cluster, state, size.0, size.1)
    // Without bands, the ring itself has the marks, and no arc has its owner's color.
    let roles = Set(grid.cells.filter { (0x2801...0x28FF).contains($0.code) }.map(\.style.role))
    let hasBands = roles.isSuperset(of: [.failed, .location1])
    #expect(hasBands == isZoomed && grid.text.contains("band") == isZoomed, "\(grid.text)")
  }

  @Test func tokenPreview_changesOnlyThePicture_untilEnter() throws {
    var bench = ReducerBench(try Self.cluster())
    #expect(bench.press("2", .right).isEmpty)
    let shares = try Self.placement(.ring, 1...8, tokens: 16).shares
    let largest = NumberFormat.fixed(shares.max()! * 8, 1)
    let owned = NumberFormat.percent(shares[0])
    let text = Self.screen(bench.simulation, bench.state).text
    #expect(text.contains("Preview with 16 tokens:") && text.contains("n1 owns \(owned)"))
    let dial = RingDials.all(bench.simulation)[0]
    let settings = dial.values[2].applied(to: bench.simulation.settings)
    let firstDraw = Experiment.Run(
      start: bench.simulation, end: bench.simulation, settings: settings)
    #expect(dial.rows[0].figure(firstDraw).text == largest + "x")
    #expect(bench.press(.enter) == [.openWith(["ring.vnodes=16"])])
  }

  @Test func placementDial_promisesWhatAJoinThenMoves() throws {
    let cluster = try Self.cluster(seconds: 0)
    let dial = RingDials.all(cluster)[1]
    for value in dial.values {
      let settings = value.applied(to: cluster.settings)
      let firstDraw = dial.rows[1].figure(.init(start: cluster, end: cluster, settings: settings))
      var real = cluster
      for action in value.actions(from: real.settings) { try real.inject(action) }
      real.run(until: real.now + .seconds(4))
      func owners() -> [NodeID] { (0..<500).map { real.replicas(ofKey: real.keyName($0))[0] } }
      let before = owners()
      try real.inject(Self.join)
      real.run(until: real.now + .seconds(4))
      let moved = Double(zip(before, owners()).count { $0 != $1 }) / 500
      // A ring's figure is its share of all possible keys, of which these 500 are a sample.
      #expect(abs(try #require(firstDraw.value) - moved) < 0.04, "\(value.label)")
    }
  }

  @Test func shards_carryTheirLeadersNames() throws {
    let cluster = try Self.cluster(seconds: 5) {
      ($0.storage.engine, $0.storage.shards) = (.raft, 4)
    }
    let text = Self.screen(cluster, Self.zoomed).text
    for group in cluster.raftGroups {
      #expect(text.contains("s\(group.number) ★\(cluster.host(try #require(group.leader)).name)"))
    }
  }

  @Test func manyNodes_showTheSpreadOfTheirShares() throws {
    var configuration = Fixture.configuration { $0.ring.vnodes = 8 }
    configuration.nodes = (1...80).map {
      .init(name: "n\($0)", location: $0 <= 40 ? "east" : "west")
    }
    let cluster = try Simulation(configuration)
    let shares = cluster.storageViews.map { $0.ringShare * 80 }
    let text = Self.screen(cluster, Self.zoomed, 80, 24).text
    let axis = try #require(text.split(separator: "\n").first { $0.contains("▲ even") }, "\(text)")
    for end in [shares.min(), shares.max()] {
      #expect(axis.contains(NumberFormat.fixed(try #require(end), 1) + "x"))
    }
  }

  @Test func oneShard_withTwoPrimaries_saysSplitBrain() throws {
    let partition = Action.partition(.dataCenter(location: "west"))
    var configuration = Fixture.configuration {
      ($0.storage.engine, $0.storage.shards, $0.workload.rate) = (.primaryReplica, 1, 20)
    }
    try configuration.settings.set("replication.fencing", to: "false")
    configuration.nodes = (1...3).map { .init(name: "n\($0)", location: $0 == 1 ? "west" : "east") }
    var cluster = try Simulation(configuration)
    try cluster.inject(partition)
    cluster.run(until: .zero + .seconds(10))
    let text = Self.screen(cluster).text
    #expect(text.contains("✗ split brain") && !text.contains("✗ no primary"), "\(text)")
  }
}
