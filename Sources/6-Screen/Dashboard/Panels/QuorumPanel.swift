import CellUI
import ClusterSim
import Formatting
import Studies

/// Shows the followed key's latest requests as a `LiveQuorum`. Where that can't be, and while it has
/// the focus, it shows the controls for N, R and W, what they guarantee, and whether each location
/// can reach a quorum.
enum QuorumPanel: Panel {
  static let id = PanelID.quorum

  static func detail(_ scene: Scene) -> Overlay {
    .details(group(scene).map { .group($0) } ?? .key(scene.state.followedKey))
  }

  static func move(_ move: Move, _ state: inout AppState, _ scene: Scene) {
    if state.isZoomed {
      guard let row = scene.replicas.firstIndex(where: { $0 == scene.selectedHost?.id }) else {
        return
      }
      state.selectedHost = scene.replicas[moved(row, move, count: scene.replicas.count)]
      return
    }
    let count = QuorumField.allCases.count
    let next =
      switch move {
      case .left, .up: (state.quorumField.rawValue + count - 1) % count
      case .right, .down: (state.quorumField.rawValue + 1) % count
      case .first, .pageUp: 0
      case .last, .pageDown: count - 1
      }
    state.quorumField = QuorumField(rawValue: next)!
  }

  /// Returns the replica group for the database key that the user is tracking, or nil if the engine
  /// has no replica groups.
  static func group(_ scene: Scene) -> Int? {
    scene.simulation.group(ofKey: scene.state.followedKey)
  }

  private static func body(_ size: Size) -> Rect {
    Rect(size).inset(left: 1, top: size.height >= 14 ? 2 : 1)
  }

  static func dials(_ simulation: Simulation) -> [Dial] { QuorumDials.all(simulation) }

  static func draw(_ scene: Scene, _ canvas: inout Canvas) {
    if scene.isInSpotlight(id), scene.state.isZoomed || canvas.width >= 60 {
      return QuorumZoom.draw(scene, &canvas)
    }
    let (area, room) = (body(canvas.bounds.size), canvas.width - 14)
    let sizes = Phrase.strong(PromiseText.sizes(scene.promises, scene.settings))
    guard scene.state.focus != id, sizes.columns <= room,
      let live = LiveQuorum(scene, height: area.height),
      let columns = live.columns(within: area.width - 1)
    else {
      drawTitle("Quorum", note: note(scene, width: room - 1), scene, &canvas)
      return canvas.inside(area) { drawBody(scene, &$0) }
    }
    let hint = note(scene, width: room - sizes.columns - 4)
    drawTitle("Quorum", note: hint.isEmpty ? sizes : sizes + "   " + hint, scene, &canvas)
    canvas.inside(area) { part in
      let width = part.width - 1
      part.inside(part.bounds.inset(left: 1)) { live.draw(columns, &$0) }
      let legend = Phrase.longest(LiveQuorum.legend, within: width)
      draw(
        [[guarantee(scene, width: width)], [legend], overlap(scene), tolerance(scene)],
        from: live.height, &part)
    }
  }

  /// Returns a hint that names the keyboard shortcuts for changing N, R and W.
  private static func note(_ scene: Scene, width: Int) -> Phrase {
    // Hide the hint while a lesson waits for an answer, because the shortcuts don't work then: the
    // digit keys choose an answer, and the cluster can't be changed. A step with a control of its own
    // refuses them too.
    guard scene.settings.storage.usesNumericQuorum, scene.lesson?.isPaused != true,
      scene.lesson?.step?.control == nil
    else {
      return ""
    }
    let toggle = Phrase.key("a") + .soft(" " + PanelKeys.tradeoff.label)
    guard scene.state.focus == id else {
      return .longest([toggle], within: width)
    }
    let (select, change) = (Phrase.key("↑") + " " + .key("↓"), Phrase.key("-") + " " + .key("+"))
    let full = select + .soft(" N, R or W  ") + change + .soft(" change")
    return .longest([full + "  " + toggle, full, select + "  " + change], within: width)
  }

  private static func drawBody(_ scene: Scene, _ canvas: inout Canvas) {
    let width = canvas.width - 1
    var sections = [reachability(scene, width: width), overlap(scene), tolerance(scene)]
    let end: Int
    if let engine = scene.settings.storage.engine.record {
      end = canvas.lines(1, 0, rule(engine, scene, width: width, rows: canvas.height))
      sections.insert(votes(scene, width: width), at: 0)
    } else {
      QuorumControls(scene, width: canvas.width).draw(&canvas)
      end = canvas.lines(1, QuorumField.allCases.count, [guarantee(scene, width: width)])
    }
    draw(sections, from: end, &canvas)
  }

  /// Draws those of the sections that fit completely, with a blank row above each if there is room.
  private static func draw(_ sections: [[Phrase]], from top: Int, _ canvas: inout Canvas) {
    var y = top
    for lines in sections where !lines.isEmpty && y + lines.count <= canvas.height {
      y = canvas.lines(1, y + (y + lines.count < canvas.height ? 1 : 0), lines)
    }
  }

  private static func squares(_ filled: Range<Int>, of count: Int) -> Phrase {
    (0..<count).reduce("") { $0 + (filled.contains($1) ? Phrase("■ ") : .soft("□ ")) }
  }

  // MARK: Engines with groups

  private static func rule(_ engine: EngineRecord, _ scene: Scene, width: Int, rows: Int)
    -> [Phrase]
  {
    // A shard can have more replicas than the others.
    let n = max(scene.settings.storage.n, scene.simulation.isChanging ? 0 : scene.replicas.count)
    let text = summary(of: engine, scene).capitalizedFirst + "."
    let lines = TextWrap.lines(text, width: width).prefix(max(1, rows - 2)).map { Phrase($0) }
    let isChanging = scene.simulation.isChanging && scene.replicas.count != n
    let size = Phrase.strong(isChanging ? "N=\(scene.replicas.count) → \(n) " : "N=\(n) ")
    return [
      size + squares(0..<n, of: 2 * n + 8 + size.columns <= width ? n : 0)
        + Phrase(plural(n, "replica", "replicas"))
    ]
      + lines
      + [guarantee(scene, width: width)]
  }

  /// A clause such as "2 of 3 nodes must agree".
  private static func summary(of engine: EngineRecord, _ scene: Scene) -> String {
    let word = scene.leaders.word
    if scene.settings.storage.engine == .primaryReplica, scene.leaders.isSplit {
      if case let deposed = scene.leaders.nodes(claims: true), deposed.count == 1 {
        return "the deposed \(scene.name(deposed[0])) still acts as \(word)"
      }
      let most = scene.simulation.replicaGroups.map {
        $0.count { $0.role == .primary && $0.isServing }
      }.max()!
      return "\(most) nodes act as a key's \(word)"
    }
    return engine.who(of: scene.rules.voters).replacing("primary", with: word) + " " + engine.does
  }

  /// Returns one line for each node that claims to be the leader, showing how many group members it
  /// can reach. Returns no lines unless the cluster is a single Raft group.
  private static func votes(_ scene: Scene, width: Int) -> [Phrase] {
    guard scene.leaders.groups == 1, scene.settings.storage.engine == .raft else { return [] }
    let (simulation, members) = (scene.simulation, scene.rules.votingMembers)
    let leaders = scene.leaders.nodes(claims: false) + scene.leaders.nodes(claims: true)
    guard !leaders.isEmpty else { return [.bold("✗ no leader", .failed)] }
    return leaders.map { leader in
      // A gray follower stores no writes.
      let reached = members.map(simulation.host).count {
        $0.state == .up && (!$0.gray || $0.id == leader) && simulation.reachable(leader, $0.id)
      }
      let name = scene.label(leader)
      let verdict: Phrase =
        if reached < scene.rules.votesNeeded {
          .bold("✗ can't commit", .failed)
        } else if simulation.host(leader).gray {
          .bold("✗ no response", .failed)
        } else {
          "✓ majority"
        }
      return .longest(
        [
          name + .soft(" reaches ") + squares(0..<reached, of: members.count) + verdict,
          name + " \(reached)/\(members.count) " + verdict,
        ], within: width)
    }
  }

  // MARK: What the sizes imply

  /// Returns one line that states the quorum rule and what the rule guarantees.
  static func summary(_ scene: Scene) -> Phrase {
    let storage = scene.settings.storage
    let rule =
      storage.engine.record.map { summary(of: $0, scene) }
      ?? PromiseText.sizes(scene.promises, scene.settings)
    return .strong(rule) + ", " + guarantee(scene, width: .max)
  }

  /// The number of replies that reads and writes wait for, if any of the key's replicas may give
  /// them. Nil if they are counted per data center, or if the engine uses replica groups.
  private static func quorumSizes(_ scene: Scene) -> (reads: Int, writes: Int)? {
    let storage = scene.settings.storage
    guard let reads = scene.promises.r, let writes = scene.promises.w,
      scene.simulation.locationNames.count == 1
        || !storage.readLevel.isLocationAware && !storage.writeLevel.isLocationAware
    else { return nil }
    return (reads, writes)
  }

  /// Returns a phrase that says whether reads see the last write. Uses the longest wording that
  /// fits in `width`.
  static func guarantee(_ scene: Scene, width: Int) -> Phrase {
    PromiseText.reads(scene.promises, scene.settings, width: width, hidesFaults: scene.hidesCause)
  }

  /// Shows the smallest possible overlap between a write quorum and a read quorum. In this worst
  /// case, the write uses the first W replicas and the read uses the last R.
  private static func overlap(_ scene: Scene) -> [Phrase] {
    let n = scene.replicationFactor
    guard let (reads, writes) = quorumSizes(scene), max(reads, writes) <= n, n <= 7,
      scene.settings.storage.quorum == .strict, !scene.settings.storage.partialQuorum
    else { return [] }
    let common = max(0, reads + writes - n)
    return [
      .soft("worst case: ") + Phrase(common == 0 ? "no replica" : counted(common, "replica"))
        + .soft(" in common"),
      "write  " + squares(0..<writes, of: n), "read   " + squares(n - reads..<n, of: n),
    ]
  }

  private static func tolerance(_ scene: Scene) -> [Phrase] {
    let (storage, rules) = (scene.settings.storage, scene.rules)
    guard storage.engine == .leaderless, storage.quorum == .strict, !storage.partialQuorum,
      !scene.hidesFigures,
      let reads = rules.readTolerance, let writes = rules.writeTolerance
    else { return [] }
    return [("reads", reads), ("writes", writes)].map { name, count in
      Phrase(name) + .soft(" tolerate ") + counted(count, "failed replica")
    }
  }

  /// The share of a location's requests that the followed key's replicas serve, such as `50%
  /// served`. It is red if many are not. Nil if there are no such requests.
  static func served(in location: Int, _ scene: Scene) -> (phrase: Phrase, isLow: Bool)? {
    // A request that a cache answers or a dead server drops says nothing about the replicas.
    let simulation = scene.simulation
    let front = simulation.otherServers.map(simulation.host).filter { $0.kind != .voter }
    guard !scene.settings.cache.enabled, !scene.isMeasuring,
      front.allSatisfy({ $0.state == .left || Situation.hostFault($0) == nil })
    else {
      return nil
    }
    let key = scene.state.followedKey
    return scene.diagnosis.servedShare(ofKey: key, in: location, scene.simulation).map { share in
      let style = ClientsPanel.style(availability: share)
      let word = scene.diagnosis.byLocation[location].waited > 0 ? "in time" : "served"
      return (Phrase("\(NumberFormat.percent(share)) \(word)", style ?? .text), style != nil)
    }
  }

  /// What clients lack who can neither read nor write the key from this location.
  private static func missing(reached: Int, from location: Int, _ scene: Scene) -> String {
    let engine = scene.settings.storage.engine
    let client = scene.simulation.clientHosts[location]
    let isGray = scene.replicas.map(scene.simulation.host).contains {
      $0.gray && $0.state == .up && scene.simulation.reachable(client, $0.id)
    }
    if reached == 0, isGray { return "response" }
    guard engine != .leaderless else {
      let needsOne = scene.needsOneReplica || scene.settings.storage.partialQuorum && reached == 0
      return !needsOne ? "quorum" : reached == 0 ? "replica" : "local one"
    }
    let leader = scene.leaders.leader(ofKey: scene.state.followedKey, scene.simulation)
    let isThere = leader.map { scene.simulation.reachable(client, $0) } ?? false
    // A gray leader is not among the reached replicas, but it has its own vote.
    let votes = reached + (isThere && scene.simulation.host(leader!).gray ? 1 : 0)
    guard votes >= (engine == .raft ? scene.rules.votesNeeded : 1) else {
      return engine == .raft ? "quorum" : engine == .multiPrimary ? "replica" : scene.leaders.word
    }
    return isThere ? "response" : scene.leaders.word
  }

  /// Shows how many replicas of the tracked database key each location can reach, and whether that
  /// is enough for a quorum.
  static func reachability(_ scene: Scene, width: Int) -> [Phrase] {
    let (key, storage) = (scene.state.followedKey, scene.settings.storage)
    let names = scene.simulation.shortLocationNames
    let widest = names.map(\.columns).max() ?? 0
    let isQuorum = storage.engine == .leaderless || storage.engine == .raft
    // At local levels, the replicas of other data centers don't help.
    let isLocal =
      names.count > 1 && storage.engine == .leaderless && storage.readLevel.isLocal
      && storage.writeLevel.isLocal && width >= 40
    let label = scene.followedLabel + "  "
    let leader = scene.leaders.leader(ofKey: key, scene.simulation)
    let hasNoPrimary = storage.engine == .primaryReplica && leader == nil && !scene.leaders.isSplit
    let isLeaderGray = !scene.hidesCause && leader.map(scene.simulation.host)?.gray == true
    return names.enumerated().map { location, name in
      let side = scene.simulation.side(ofLocation: location)
      let reached = scene.replicas.count { side.contains($0) }
      let needed =
        storage.engine == .raft ? scene.rules.votesNeeded : quorumSizes(scene).map(max) ?? 0
      // Of a key that no request has used, only the replicas are known.
      let isEnough = reached >= needed || storage.engine == .leaderless && storage.quorum == .sloppy
      let can =
        scene.simulation.availability(key: key, location: location)
        ?? (reads: isEnough, writes: isEnough)
      let means =
        switch storage.engine {
        case .leaderless where scene.usesRemoteNodes(in: location): "remotely"
        case _ where storage.countsLocalReplicas && !isLocal && 2 * reached <= scene.replicas.count:
          width < 40 || scene.needsOneReplica ? "locally" : "local quorum"
        case _ where reached >= needed: isQuorum && !scene.needsOneReplica ? "quorum" : "enough"
        case .leaderless where storage.quorum == .sloppy: "sloppy"
        case .leaderless where storage.partialQuorum: "partial"
        default: isQuorum ? "via peers" : "enough"
        }
      var share: Double {
        scene.diagnosis.servedShare(ofKey: key, in: location, scene.simulation) ?? 0
      }
      let served = served(in: location, scene)
      let isFailing = scene.diagnosis.byLocation.contains {
        $0.share(\.unserved) >= Diagnosis.failingThreshold
      }
      let verdict: Phrase =
        switch (can.reads, can.writes) {
        case (true, true) where hasNoPrimary: .bold("✗ no \(scene.leaders.word)", .failed)
        case (true, true) where served == nil && isFailing && isLeaderGray:
          .bold("≈ gray \(scene.leaders.word)", .failed)
        // Where requests fail, a check mark needs a measurement of this key's.
        case (true, true) where served == nil && isFailing:
          .soft(
            isQuorum && needed > 0 && !isLocal
              ? "(\(reached < needed || scene.usesRemoteNodes(in: location) ? means : "needs \(needed)"))"
              : "")
        case (true, true):
          served.flatMap { $0.isLow || !isQuorum ? $0.phrase : nil } ?? Phrase("✓ " + means)
        case (true, false): .bold("✗ no writes", .failed)
        case (false, true): .bold("✗ no reads", .failed)
        // A primary without its peers goes on serving until it notices that.
        case (false, false) where !isQuorum && !scene.isMeasuring && share > 0.5:
          served?.phrase ?? "✓ enough"
        case (false, false):
          .bold("✗ no " + missing(reached: reached, from: location, scene), .failed)
        }
      let who = Phrase.bold(name.leftAligned(widest), .location(location))
      let local = scene.replicas.filter { scene.simulation.host($0).location == location }
      let fraction =
        isLocal
        ? "\(local.count(where: side.contains))/\(local.count) local"
        : "\(reached)/\(scene.replicas.count)"
      let isShare = verdict == served?.phrase
      let count = Phrase(fraction + (isShare ? ", " : " ")) + verdict
      // Choose the long or short wording by the available width alone, so that every location's row
      // uses the same wording. `spare` is the width left over beside the longest possible status.
      let prefix = Phrase.strong(location == 0 ? label : "".leftAligned(label.columns))
      let spare = width - widest - (isLocal ? 23 : 17)
      let subject = names == ["here"] ? .soft("clients reach ") : who + .soft(" reaches ")
      let start =
        spare >= label.columns + subject.columns - widest - 1
        ? prefix + subject : (spare >= label.columns ? prefix : "") + who + " "
      let line = start + count
      let isHeldUp =
        can.reads && !can.writes && reached >= needed && scene.simulation.movement != nil
        && storage.engine == .leaderless
      let lacksLocalOnes = can.reads && !can.writes && storage.writeLevel.isLocal && !isLocal
      let reason = isHeldUp ? " while it moves" : lacksLocalOnes ? " (too few local)" : ""
      // Enough replicas beside "no writes" would be a contradiction.
      let short = ["✗ no writes while it moves", "✗ moving: no writes", "✗ no writes"].map {
        isHeldUp ? (spare >= label.columns ? prefix : "") + who + " " + .bold($0, .failed) : line
      }
      return .longest([line + .soft(reason)] + short, within: width)
    }
  }
}
