import CellUI
import ClusterSim
import Dials
import Formatting

/// Says for each location whether the followed key can be read and written. In a lesson, it
/// begins with N, R and W, and what they guarantee.
enum QuorumPanel: Panel {
  static let id = PanelID.quorum

  static func detail(_ scene: Scene) -> Overlay {
    .details(group(scene).map { .group($0) } ?? .key(scene.state.followedKey))
  }

  static func move(_ move: Move, _ state: inout AppState, _ scene: Scene) {
    guard !scene.replicas.isEmpty else { return }
    let row = scene.replicas.firstIndex { $0 == scene.selectedHost?.id }
    state.selectedHost =
      scene.replicas[row.map { moved($0, move, count: scene.replicas.count) } ?? 0]
  }

  /// Returns the replica group for the database key that the user is tracking, or nil if the engine
  /// has no replica groups.
  static func group(_ scene: Scene) -> GroupID? {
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
    let area = body(canvas.bounds.size)
    let width = area.width - 1
    let isLeaderless = scene.settings.storage.engine == .leaderless
    guard !isLeaderless || scene.lesson == nil else {
      return drawControls(scene, in: area, &canvas)
    }
    drawTitleWithKey(notes: notes(scene), scene, &canvas)
    canvas.inside(area) { part in
      let rule = rule(scene, width: width)
      let verdicts = QuorumVerdicts(scene, height: part.height - rule.count).lines(width: width)
      let behind = isLeaderless ? writesBehind(scene, width: width) : []
      var end = part.lines(1, 0, rule + verdicts)
      if end < part.height { end = part.lines(1, end, behind) }
      draw([[guarantee(scene, width: width)]], from: end, &part)
    }
  }

  /// What follows the verdicts on the map: who accepts writes or who is behind, and what reads can see.
  static func remarks(_ scene: Scene, width: Int) -> [Phrase] {
    let isLeaderless = scene.settings.storage.engine == .leaderless
    return (isLeaderless ? writesBehind(scene, width: width) : rule(scene, width: width))
      + [guarantee(scene, width: width)]
  }

  /// Such as `Quorum of the key ◆ user:1`, with the settings as its note. The key comes first, unless
  /// all keys fare alike.
  static func drawTitleWithKey(
    _ name: String = "Quorum", notes: [Phrase], _ scene: Scene, _ canvas: inout Canvas
  ) {
    let (key, room) = (scene.followedLabel, canvas.width - 9)
    let keyed = scene.leaders.groups == 1 ? [] : ["\(name) of the key \(key)", "\(name) \(key)"]
    let title =
      keyed.first { $0.columns + notes.last!.columns <= room }
      ?? keyed.first { $0.columns <= room + 3 } ?? name
    drawTitle(title, note: .longest(notes, within: room - title.columns), scene, &canvas)
  }

  /// The settings that decide the verdicts, in wordings from long to short.
  static func notes(_ scene: Scene) -> [Phrase] {
    let storage = scene.settings.storage
    // A shard can have more replicas than the others.
    let n = "N=\(max(storage.n, scene.replicas.count))"
    switch storage.engine {
    case .raft: return [.strong("Raft, " + n)]
    case .primaryReplica:
      let mode = scene.settings.replication.mode.rawValue
      return ["\(mode), \(n)", mode].map(Phrase.strong)
    case .leaderless:
      let sizes = PromiseText.sizes(scene.promises, scene.settings)
      guard storage.readLevel == storage.writeLevel, storage.readLevel.isLocationAware else {
        return [.strong((storage.quorum == .sloppy ? "sloppy, " : "") + sizes)]
      }
      return [.strong(storage.readLevel.rawValue.uppercased())]
    default: return [.strong(n)]
    }
  }

  /// A row such as `n1 is 14 writes behind n7 and n8`, if that can be counted and fits.
  private static func writesBehind(_ scene: Scene, width: Int) -> [Phrase] {
    let replicas = scene.replicas.sorted().map(scene.simulation.host)
    guard let counts = scene.writesBehind(on: replicas), let most = counts.max(), most > 0 else {
      return []
    }
    func names(_ isIncluded: (Int) -> Bool) -> [Phrase] {
      zip(replicas, counts).filter { isIncluded($1) }.map { scene.coloredName($0.0.id, width: 8) }
    }
    func listed(_ names: [Phrase]) -> Phrase {
      names.count > 1
        ? names.dropLast().joined(", ") + .soft(" and ") + names.last! : names.joined("")
    }
    let (behind, current) = (names { $0 > 0 }, names { $0 == 0 })
    let verb =
      behind.count == 1
      ? " is " : counts.contains { (1..<most).contains($0) } ? " are up to " : " are "
    // One write is often just on its way.
    let distance =
      Phrase.soft(verb) + .bold(counted(most, "write") + " behind", most > 1 ? .stale : .text)
    var wordings = [listed(behind) + distance, Phrase(counted(behind.count, "replica")) + distance]
    if !current.isEmpty { wordings.insert(wordings[0] + " " + listed(current), at: 0) }
    return wordings.first { $0.columns <= width }.map { [$0] } ?? []
  }

  /// Returns a hint that names the key which switches R and W.
  private static func note(_ scene: Scene, width: Int) -> Phrase {
    // The cluster can't be changed while a lesson waits for an answer, or has a control of its own.
    guard scene.settings.storage.usesNumericQuorum, scene.lesson?.isPaused != true,
      scene.lesson?.step?.control == nil
    else {
      return ""
    }
    return .longest([.key("a") + .soft(" " + PanelKeys.tradeoff.label)], within: width)
  }

  private static func drawControls(_ scene: Scene, in area: Rect, _ canvas: inout Canvas) {
    let (width, room, rows) = (area.width - 1, canvas.width - 15, QuorumField.allCases.count)
    // The footer has the keys too, so the guarantee takes their place if it has no row.
    let note = area.height > rows ? note(scene, width: room) : guarantee(scene, width: room)
    drawTitle("Quorum", note: note, scene, &canvas)
    canvas.inside(area) { part in
      QuorumControls(scene, width: part.width).draw(&part)
      let end = part.lines(1, rows, [guarantee(scene, width: width)])
      draw(
        [verdictsWithKey(scene, width: width), overlap(scene), tolerance(scene)], from: end, &part)
    }
  }

  /// The verdicts, below a row that names the key.
  static func verdictsWithKey(_ scene: Scene, width: Int) -> [Phrase] {
    [.strong(scene.followedLabel)] + QuorumVerdicts(scene).lines(width: width)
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

  /// Who accepts writes, such as `2 of 3 nodes must agree`. Empty for the leaderless engine.
  private static func rule(_ scene: Scene, width: Int) -> [Phrase] {
    guard let engine = scene.settings.storage.engine.record else { return [] }
    let text = summary(of: engine, scene)
    let brief = text.replacing("accepts", with: "takes").replacing(" a key's", with: "")
      .replacing(" nodes must", with: " must")
    return Phrase.wrapped(text.columns < width ? text : brief, width: width)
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
    PromiseText.reads(scene.promises, scene.settings, width: width, unnamed: scene.unnamedHazards)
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
      !scene.hidesFigures, scene.simulation.hasAllReplicas,
      let reads = rules.readTolerance, let writes = rules.writeTolerance
    else { return [] }
    return [("reads", reads), ("writes", writes)].map { name, count in
      Phrase(name) + .soft(" tolerate ") + counted(count, "failed replica")
    }
  }
}
