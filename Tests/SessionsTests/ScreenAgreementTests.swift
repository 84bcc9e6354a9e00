import CellUI
import ClusterSim
import Formatting
import ScenarioFiles
import Studies
import TestSupport
import Testing

@testable import Dashboard
@testable import Sessions

/// All places of a screen, and all sizes of it, say the same about one run, and what the run's history and
/// network say.
@Suite struct ScreenAgreementTests {
  private static let engines = [
    "storage: {n: 3, r: 2, w: 2}", "storage: {n: 3, r: 1, w: 3}\ncache: {enabled: false}",
    "storage: {engine: raft, shards: 1, n: 6}", "storage: {engine: raft, n: 3}",
    "storage: {engine: primary-replica, shards: 1, n: 6}\nreplication: {reads: any}\ncache: {enabled: false}",
    "storage: {engine: primary-replica, n: 3}", "storage: {engine: multi-primary, n: 3}",
  ]
  private static let layouts = [
    "{a: 6}", "{a: 4, b: 2}", "{a: 2, b: 2, c: 2}", "{a: 2, b: 1, c: 2, d: 1}",
  ]
  private static let shapes = [
    "halves", "majority-minority", "isolate n5", "peers n1", "bridge n3", "majorities-ring",
    "one-way", "data-center a", "nodes n2 n6",
  ]
  /// The last has the map.
  private static let sizes = [(80, 24), (120, 36), (180, 48)].map { Size(width: $0, height: $1) }

  /// The three counts have no common factor, so 252 seeds have every engine with every shape and layout.
  /// In 205 a data center's few writes all fail. In 214 failures outnumber stale reads only if both kinds count.
  @Test(arguments: Set(0..<Depth.seeds(quick: 18, thorough: 252)).union([205, 214]).sorted())
  func placesAndSizes_agree(seed: Int) throws {
    var random = RandomStream(seed: UInt64(seed), purpose: 225)
    let yaml = """
      seed: \(seed + 1)
      cluster: {nodes: \(Self.layouts[seed % 4])}
      workload: {rate: 300, read_share: \(random.pick([50, 95]))%}
      \(Self.engines[seed % 7])
      """
    var dashboard = try HeadlessDashboard(
      Scenario.read(Array(yaml.utf8), file: "test.yaml"), size: Self.sizes[0])
    let shape = seed % 4 == 0 && seed % 9 == 7 ? "halves" : Self.shapes[seed % 9]
    let other =
      random.pick(["kill", "freeze", "gray", "slow", "lossy"]) + " n\(1 + random.below(6))"
    var moments: [(simulation: Simulation, screens: [Shot])] = []
    dashboard.advance(.seconds(3))
    for fault in random.below(2) == 0
      ? ["partition " + shape, other] : [other, "partition " + shape]
    {
      for key in [.character(":"), .paste(fault), Key.enter] { dashboard.press(key) }
      for wait in [1.0, 1, 1, 3] {
        dashboard.advance(.seconds(wait))
        let screens = Self.sizes.map { size in
          dashboard.resize(size)
          return Shot(dashboard.draw(), dashboard.regions, yaml)
        }
        moments.append((dashboard.simulation, screens))
      }
    }
    let end = dashboard.simulation
    try #require(end.actionLog.count == 2, "\(moments[4].screens[0].note)")
    let history = try ExportedHistory(end.configuration, end.actionLog, until: end.now)
    for (simulation, screens) in moments {
      for screen in screens {
        checkHarms(screen, simulation, history)
        checkLinks(screen, simulation)
      }
      checkNodes(screens, simulation)
    }
  }

  private struct Shot {
    let grid: CellGrid
    let regions: [Region]
    let note: Comment

    init(_ grid: CellGrid, _ regions: [Region], _ yaml: String) {
      (self.grid, self.regions, note) = (grid, regions, "\(yaml)\n\(grid.text)")
    }

    func places(of target: ClickTarget) -> [Rect] {
      regions.filter { $0.meaning as? ClickTarget == target }.map(\.frame)
    }

    func rows(_ rect: Rect) -> [String] {
      (rect.y..<rect.maxY).map { y in
        String(String.UnicodeScalarView((rect.x..<rect.maxX).map { grid[$0, y].scalar }))
      }
    }

    func isRed(_ glyphs: String, _ x: Int, _ y: Int) -> Bool {
      glyphs.unicodeScalars.contains(grid[x, y].scalar) && grid[x, y].style.role == .failed
    }
  }

  // MARK: What clients get

  private struct Claim {
    let outcome: RequestOutcome
    /// `reads`, `writes` or `requests`.
    let noun: String
    let percent: Double

    /// Reads words such as `100% of writes and 27% of reads fail, 17% stale`. A harm without a figure is NaN.
    static func all(in text: some StringProtocol) -> [Claim] {
      let token =
        /(?:([\d.]+)%|(\d+)(?:\/| of )(\d+))(?: of)?(?: (writes|reads|requests))?|(fail|no answer|stale|fresh|take over)/
      var (claims, figures): ([Claim], [(percent: Double, noun: Substring?)]) = ([], [])
      for match in String(text).matches(of: token) {
        guard let word = match.5 else {
          figures.append(
            (match.1.flatMap { Double($0) } ?? 100 * Double(match.2!)! / Double(match.3!)!, match.4)
          )
          continue
        }
        if let outcome = ["fail": RequestOutcome.failed, "no answer": .noAnswer, "stale": .stale][
          word]
        {
          claims += (figures.isEmpty ? [(.nan, nil)] : figures).map {
            Claim(
              outcome: outcome, noun: outcome == .stale ? "reads" : String($0.noun ?? "requests"),
              percent: $0.percent)
          }
        }
        figures = []
      }
      return claims
    }

    func requests(of outcomes: Outcomes) -> Outcomes {
      noun == "requests" ? outcomes : outcomes[noun == "reads" ? .read : .write]
    }

    func percent(of outcomes: Outcomes) -> Double {
      100 * Double(requests(of: outcomes).count(outcome)) / Double(requests(of: outcomes).total)
    }
  }

  private func checkHarms(_ screen: Shot, _ simulation: Simulation, _ history: ExportedHistory) {
    let (diagnosis, note) = (Diagnosis(simulation), screen.note)
    let rows = screen.rows(screen.places(of: .panel(.clients))[0]).filter { !$0.contains("╰─") }
    // With the map, the title has a legend and the last row the figures. Otherwise each figure has a row.
    let hasMap = screen.grid.width > 150
    let above =
      hasMap ? Array(rows.dropFirst().dropLast()) : Array(rows.prefix { !$0.contains(" failed ") })
    let headline = above.joined(separator: " ").replacing("│", with: "").replacing(
      #/ +/#, with: " ")
    guard !headline.contains("Measuring") else { return }
    let calm =
      /[\d,]+ (requests? )?(failed|got no answer)|No requests are failing|gray failure|\d+% of its/
    let saysWho = checkServices(headline, screen, diagnosis)
    let figures =
      hasMap
      ? rows.last!
      : rows.dropFirst(above.count).map {
        $0.prefix(33).replacing(
          /(failed|no answer|stale) +([\d.]+%(?: of)?(?: reads| writes| requests)?)/
        ) { "\($0.2) \($0.1)" }
      }.joined()
    let claims = Claim.all(in: saysWho ? figures : headline.replacing(calm, with: "")).filter {
      $0.percent != 0
    }
    let period = diagnosis.start.seconds..<diagnosis.end.seconds
    for claim in claims {
      let requests = history.requests(claim.noun, in: period).filter {
        $0.hasOutcome(at: simulation.now)
      }
      let share = Double(requests.count { $0.outcome == claim.outcome }) / Double(requests.count)
      #expect(abs(claim.percent - 100 * share) <= 1 + 100 / Double(requests.count), note)
    }
    checkLargest(
      claims, of: diagnosis.outcomes, isOptional: headline.contains(/writes? (lost|at risk)/), note)

    let heading =
      /(?:clients:? |[a-d]: )((?:[\d.]+%|\d+\/|\d+ of \d|fail|no answer|stale|ok)[^│┊✂─╮]*?)(?:  |[│┊✂─╮]|$)/
    let own =
      screen.grid.text.split(separator: "\n").map { $0.matches(of: heading) }
      .first { $0.count == diagnosis.byLocation.count }?.map { Claim.all(in: $0.1) } ?? []
    for (said, outcomes) in zip(own, diagnosis.byLocation) {
      for claim in said { #expect(abs(claim.percent - claim.percent(of: outcomes)) <= 1, note) }
      checkLargest(said, of: outcomes, isOptional: false, note)
    }
    // A heading that lacks a harm counts with its true share, so a heading with other words is caught too.
    for claim in claims where !own.isEmpty {
      let sum = zip(own, diagnosis.byLocation).reduce(0.0) { sum, frame in
        let alike = frame.0.filter { $0.outcome == claim.outcome }
        #expect(alike.allSatisfy { ($0.noun == "requests") == (claim.noun == "requests") }, note)
        let weight = Double(claim.requests(of: frame.1).total)
        let percent = alike.first { $0.noun == claim.noun }?.percent ?? claim.percent(of: frame.1)
        return weight > 0 ? sum + weight * percent : sum
      }
      #expect(
        abs(sum / Double(claim.requests(of: diagnosis.outcomes).total) - claim.percent) <= 1.5, note
      )
    }
  }

  /// Returns whether the headline says who is served. Its words must fit each data center's counts.
  private func checkServices(_ headline: String, _ screen: Shot, _ diagnosis: Diagnosis) -> Bool {
    let clauses = headline.matches(
      of: /((?:\b[a-d](?:, | and )?)+) (?:is|are|gets?) (served|refused|no answer)/)
    var named = 0
    for clause in clauses {
      for name in clause.1.matches(of: /\b[a-d]\b/) {
        let outcomes = diagnosis.byLocation[Int(name.0.utf8.first!) - 97]
        let count =
          clause.2 == "served"
          ? outcomes.succeeded : outcomes.count(clause.2 == "refused" ? .failed : .noAnswer)
        #expect(count * 100 >= outcomes.total * 99, screen.note)
        named += 1
      }
    }
    #expect(clauses.isEmpty || named == diagnosis.byLocation.count, screen.note)
    return !clauses.isEmpty
  }

  /// No harm that is left out is larger than all that are named. If all writes fail, that is said.
  private func checkLargest(
    _ claims: [Claim], of outcomes: Outcomes, isOptional: Bool, _ note: Comment
  ) {
    guard !isOptional || !claims.isEmpty else { return }
    let order = claims.map { [.failed, .noAnswer, .stale].firstIndex(of: $0.outcome)! }
    #expect(order == order.sorted(), note)
    let (writes, reads) = (outcomes[.write], outcomes[.read])
    if writes.total >= 10, writes.unserved == writes.total, reads.share(\.unserved) < 0.6 {
      #expect(claims.contains { $0.noun == "writes" }, note)
      return
    }
    for (outcome, noun) in [
      (RequestOutcome.failed, "requests"), (.noAnswer, "requests"), (.stale, "reads"),
    ] {
      let percent = Claim(outcome: outcome, noun: noun, percent: 0).percent(of: outcomes)
      guard percent >= 3 else { continue }
      #expect(claims.contains { $0.outcome == outcome || $0.percent >= percent - 1 }, note)
    }
  }

  // MARK: Links and nodes

  /// The pairs of a node and another node or the clients, of which each is in one of two data centers.
  private func pairs(_ one: Int, _ other: Int, _ simulation: Simulation) -> [(NodeID, NodeID)] {
    let (first, second) = (simulation.nodes(in: one), simulation.nodes(in: other))
    return first.flatMap { node in (second + [simulation.clientHosts[other]]).map { (node, $0) } }
      + second.map { (simulation.clientHosts[one], $0) }
  }

  private func isCut(_ one: Int, _ other: Int, _ simulation: Simulation) -> Bool {
    one != other
      && pairs(one, other, simulation).allSatisfy {
        simulation.isBlocked(from: $0, to: $1) && simulation.isBlocked(from: $1, to: $0)
      }
  }

  private func checkLinks(_ screen: Shot, _ simulation: Simulation) {
    var (cuts, dashed) = (0, 0)
    for x in 0..<screen.grid.width {
      // The top row names the partition.
      let rows = 2..<screen.grid.height - 1
      func isOnLine(_ y: Int, _ glyph: String) -> Bool {
        screen.isRed(glyph, x, y - 1) || screen.isRed(glyph, x, y + 1)
      }
      if rows.contains(where: { screen.isRed("✂", x, $0) && isOnLine($0, "│") }) { cuts += 1 }
      if rows.contains(where: { screen.isRed("┊→←", x, $0) && isOnLine($0, "┊") }) { dashed += 1 }
    }
    let gaps = simulation.locationNames.indices.dropLast()
    let crossed = gaps.filter {
      pairs($0, $0 + 1, simulation).contains { !simulation.reachable($0, $1) }
    }
    let whole = crossed.count { isCut($0, $0 + 1, simulation) }
    // Data centers that stand one above the other have the mark before their names.
    let prefixes = screen.grid.text.split(separator: "\n").dropFirst().compactMap {
      $0.firstMatch(of: #/(?:╭─ |│ )([✂┊→←]) [b-d] /#)?.1
    }
    cuts = max(cuts, prefixes.count { $0 == "✂" })
    dashed = max(dashed, prefixes.count { $0 != "✂" })
    #expect(cuts == whole && dashed >= crossed.count - whole, screen.note)
    #expect(
      dashed == 0 || simulation.activeFaultTimelines.contains(where: \.action.isPartition),
      screen.note)
  }

  private enum Sign { case none, fault, unnoticed, doubted, down }

  /// What a screen says of a node in its list or its picture of the nodes. Nil if the node has no room there.
  private func words(for node: HostView, _ screen: Shot) -> String? {
    let panel = screen.grid.text.contains(/3 (Failover|Election)/) ? PanelID.ring : .nodes
    let areas = screen.places(of: .panel(panel))
    return screen.places(of: .host(node.id)).first { place in
      place.width > 4 && areas.contains { $0.intersection(place) == place }
    }
    .map { screen.rows($0).joined(separator: " ") }
  }

  private func checkNodes(_ screens: [Shot], _ simulation: Simulation) {
    let (nodes, note) = (
      simulation.storageViews,
      Comment(rawValue: screens.map(\.note.rawValue).joined(separator: "\n"))
    )
    var apart: [NodeID: Bool] = [:]
    for node in nodes {
      let texts = screens.compactMap { words(for: node, $0) }
      let signs = texts.map { text -> Sign in
        if text.contains(/◐|looks alive/) { return .unnoticed }
        if text.contains(#/looks dead|unreachable|\? /#) { return .doubted }
        if text.contains(/✗|frozen/) { return .down }
        return text.contains(/≈|slow|gray|lossy/) ? .fault : .none
      }
      // Each frame of the map has its own observer, whose beliefs may differ from another's.
      let observers = screens.map { $0.grid.text.matches(of: /as (n\d) sees it/).map(\.1) }
      let own =
        observers.last!.count == simulation.locationNames.count
        ? observers.last![node.location] : nil
      let isComparable = observers.last!.isEmpty || own == observers[0].first
      let alike =
        isComparable ? signs : signs.dropLast(words(for: node, screens.last!) == nil ? 0 : 1)
      let scissors = Set(texts.map { $0.contains("✂") })
      #expect(Set(alike).count <= 1 && scissors.count == 1, "\(node.name): \(texts)\n\(note)")
      apart[node.id] = scissors.contains(true)
      if simulation.activeFaultTimelines.contains(where: {
        $0.host == node.name && !$0.action.isPartition
      }) {
        #expect(!signs.contains(.none), "\(node.name): \(texts)\n\(note)")
      } else {
        #expect(!signs.contains(.fault) && !signs.contains(.unnoticed), "\(node.name)\n\(note)")
      }
    }
    for node in nodes {
      let hidden = nodes.filter {
        !simulation.reachable(node.id, $0.id) && !isCut(node.location, $0.location, simulation)
      }
      #expect(
        apart[node.id]! ? !hidden.isEmpty : hidden.allSatisfy { apart[$0.id]! },
        "\(node.name)\n\(note)")
    }
  }
}
