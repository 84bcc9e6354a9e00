import CellUI
import ClusterSim
import Formatting
import Plots

/// The caption that describes what the diagram of the hash ring currently shows.
struct RingCaption {
  /// The caption as short lines that fit in the middle of the ring diagram, most important first.
  let lines: [Phrase]
  /// The ring's caption written as full sentences, most important first.
  let sentences: [Phrase]
  /// The progress of the data transfer in a rebalance, or nil if no data is being transferred.
  let progress: Double?
  /// What the ring itself marks in place of its owners. `lines` name its colors.
  private(set) var marking: RingCircle.Band?
  /// What the marked keys have in common, in wordings from long to short. One that fits replaces `lines`.
  private(set) var traits: [[Phrase]] = []
  /// How many keys are marked, in wordings from long to short.
  private var shares: [Phrase] = []

  enum Subject { case selectedNode, followedKey }
  /// What `lines` are about, which the ring may then show.
  private(set) var subject: Subject?

  /// The columns that the middle of the ring needs. A progress bar takes all that there are.
  var width: Int {
    progress == nil ? (lines + (traits.last ?? [])).map(\.columns).max() ?? 0 : .max
  }

  /// Without `sentences`, the lines are read as one: `n9 joins: 2 of 5 steps.`
  private init(_ lines: [Phrase], _ sentences: [Phrase]? = nil, progress: Double? = nil) {
    (self.lines, self.progress) = (lines, progress)
    self.sentences = sentences ?? [lines[0] + ":", lines.dropFirst().joined(", ") + "."]
  }

  /// Whether the ring diagram is in its partition view, which shows the keys available to each side
  /// of a network partition.
  static func showsSides(_ scene: Scene) -> Bool {
    // A gray node looks alive, so no node stands in for it, and no client leaves its data center
    // because of it. Reachability says little then.
    let running = scene.nodes.filter { $0.state == .up }
    let isMisleading = running.contains { node in
      node.gray
        && (scene.settings.storage.quorum == .sloppy
          || running.allSatisfy { $0.gray || $0.location != node.location })
    }
    return scene.situation.isPartitioned && scene.ringPreview == nil && !isMisleading
  }

  /// - Parameters:
  ///   - glyphs: Those of a ring that can mark the keys which a fault affects. The zoom has bands for
  ///     that.
  ///   - isGray: Whether the ring has too many tokens to color, so that only lit arcs say something.
  ///   - hasHeadline: Whether one of `headlines` stands above the ring.
  init(
    _ scene: Scene, _ marks: RingMarks, markingWith glyphs: Glyphs? = nil, isGray: Bool = false,
    hasHeadline: Bool = false
  ) {
    let rebalance = RingModel.rebalance(scene.simulation)
    if marks.model.isOneShard {
      let replicas = counted(marks.model.current.ranges[0].replicas.count, "replica")
      self.init([], [.strong("One shard holds every key, on \(replicas).")])
    } else if let step = scene.state.message?.step, let from = step.from {
      self = Self.step(step, from, scene)
    } else if let value = scene.ringPreview {
      let ring = scene.previewedSettings.ring
      let what =
        ring.scheme == scene.settings.ring.scheme ? counted(ring.vnodes, "token") : value.label
      let selection = Self.selection(scene, marks)
      self.init(
        [.soft("with " + what)] + selection.lines,
        [.strong("Preview with \(what):")] + Self.placement(scene, marks, "would be on")
          + selection.sentences)
    } else if Self.showsSides(scene), glyphs == nil {
      self = Self.sides(scene)
    } else if Self.showsSides(scene), let glyphs, let side = AffectedKeys(scene, marks, glyphs) {
      self.init(side.lines)
      (marking, shares, traits) = (.shortages(side.isShort), side.shares, side.traits)
    } else if let rebalance, rebalance.endedAt == nil || marks.down.isEmpty {
      self = Self.rebalance(rebalance, scene, marks)
    } else if let move = marks.shardMove {
      let keys = max(1, scene.simulation.shards[move.shard - 1].keys)
      let isStalled = scene.leaders.groupLeaders.byGroup.contains { group, leader in
        [move.from, move.to].contains(group) && leader == nil
      }
      self.init(
        [
          .strong("s\(move.shard) moves"), Phrase("group \(move.from.number) → \(move.to.number)"),
          isStalled && move.state != .canceling ? .strong("stalled") : .soft(move.state.text),
        ],
        progress: move.state == .copying ? min(1, Double(move.keys) / Double(keys)) : nil)
    } else if let movement = scene.simulation.movement {
      // A cluster with replica groups moves whole replicas of shards, rather than single keys.
      let node = scene.nodes.first { $0.ringRole == .joining || $0.ringRole == .leaving }
      let what = node.map { "\($0.name) \($0.ringRole == .joining ? "joins" : "leaves")" }
      let steps = "\(movement.done) of \(counted(movement.total, "step"))"
      self.init(
        [.strong(what ?? "rebalancing"), .soft(steps)] + (movement.isBlocked ? ["stalled"] : []),
        progress: movement.share)
    } else if marks.marksKey {
      let (key, replicas) = (scene.state.followedKey, RingPanel.replicas(scene, marks))
      let verb = marks.model.current.form == .ring ? " walks clockwise to" : " is stored on"
      let positions = RingPositions(scene, marks)
      let standIns = scene.standIns(ofKey: key).map {
        marks.label($0.node) + " stands in for \(marks.name($0.replica))."
      }
      self.init(
        [.strong("◆ " + (positions?.key ?? key)), replicas],
        [.strong((positions?.key ?? key) + verb), (positions?.replicas ?? replicas) + "."]
          + standIns)
      subject = .followedKey
    } else if !marks.down.isEmpty {
      self = Self.down(scene, marks, glyphs, hasHeadline: hasHeadline)
    } else if Self.showsSides(scene) {
      self = Self.sides(scene)
    } else if glyphs != nil, !isGray, scene.state.focus != .ring, scene.lesson == nil {
      let replicas = RingPanel.replicaLabels(scene, marks)
      let perRow = max(1, 14 / (replicas.reduce(2) { max($0, $1.columns) } + 1))
      let rows = stride(from: 0, to: replicas.count, by: perRow).map {
        replicas.dropFirst($0).prefix(perRow).joined(" ")
      }
      let key = scene.followedLabel.replacing(" (", with: "\n(").split(separator: "\n")
      self.init(key.map { .strong(String($0)) } + [.soft("is on")] + rows)
      subject = .followedKey
    } else {
      let (selection, key) = (Self.selection(scene, marks), Self.placement(scene, marks, "is on"))
      let rule = Self.rule(scene, marks).map { [.strong($0)] + key }
      self.init(selection.lines, (rule ?? []) + selection.sentences)
      subject = .selectedNode
    }
  }

  /// The sentence above the ring, in wordings from long to short: how many keys are marked, or else how
  /// a key finds its place.
  func headlines(_ scene: Scene, _ marks: RingMarks) -> [Phrase] {
    guard shares.isEmpty else { return shares }
    guard marks.model.current.form == .shards else {
      let walks = "A key walks clockwise"
      return Self.replicasByLocation(scene)
        + [walks + " to \(counted(scene.replicas.count, "node")).", walks + "."].map(Phrase.strong)
    }
    let shard = scene.settings.shardWord
    let rule =
      switch scene.settings.storage.sharding {
      case .hash: "A key's hash picks its \(shard)."
      case .range: "A \(shard) is a range of keys."
      case .function: "A key's family picks its \(shard)."
      }
    return [.strong(rule), .strong("A key is in one \(shard).")]
  }

  /// Such as `Each key has 2 replicas in east, and 1 in west.`, from long to short. Empty unless the replicas are
  /// counted for each data center, and each has the nodes for them.
  private static func replicasByLocation(_ scene: Scene) -> [Phrase] {
    let (simulation, wanted) = (scene.simulation, scene.settings.storage.replicasPerLocation)
    let counts = simulation.locationNames.indices.map { location in
      (location: location, count: scene.replicas.count { simulation.host($0).location == location })
    }.filter { $0.count > 0 }
    guard counts.count > 1, counts.map(\.count).sorted() == wanted.map(\.value).sorted(),
      simulation.movement == nil
    else { return [] }
    let places: [Phrase] = counts.map {
      Phrase.strong(" in ")
        + .bold(simulation.shortLocationNames[$0.location], .location($0.location))
    }
    let parts: [Phrase] = zip(counts, places).map { Phrase.strong("\($0.count)") + $1 }
    var long = parts
    long[0] = .strong("Each key has " + counted(counts[0].count, "replica")) + places[0]
    long[long.count - 1] = .strong("and ") + long[long.count - 1]
    let comma = Phrase.strong(", ")
    return [long.joined(comma), .strong("Replicas: ") + parts.joined(comma)].map {
      $0 + .strong(".")
    }
  }

  /// How a leaderless cluster finds a key's replicas.
  private static func rule(_ scene: Scene, _ marks: RingMarks) -> String? {
    guard marks.model.current.form != .shards else { return nil }
    return switch scene.simulation.placement.scheme {
    case .ring, .ketama: "A key walks clockwise to its \(counted(scene.replicas.count, "replica"))."
    case .modulo: "A key's hash mod the number of nodes picks its owner."
    case .range: "Each node owns a range of the sorted keys."
    case .jump: "A key's hash jumps along the numbered nodes."
    case .rendezvous: "A key goes to the nodes that score highest for it."
    case .maglev: "A key's hash picks a slot in a table of nodes."
    }
  }

  /// A sentence such as `◆ user:1 is on n1 n7 n8.`, unless the key is hidden.
  private static func placement(_ scene: Scene, _ marks: RingMarks, _ verb: String) -> [Phrase] {
    guard !scene.hidesFollowedKey else { return [] }
    return [.strong(scene.followedLabel) + " \(verb) " + RingPanel.replicas(scene, marks) + "."]
  }

  private static func percent(_ share: Double) -> String { NumberFormat.percent(min(1, share)) }

  private static func step(_ step: StepView, _ from: NodeID, _ scene: Scene) -> RingCaption {
    func name(_ id: NodeID) -> Phrase {
      let host = scene.simulation.host(id)
      // Leave the location out of the host's name, because the color already shows it.
      let name = host.kind == .cache ? "cache" : host.kind == .clients ? "clients" : host.name
      return Phrase(name, scene.colors[host].with(.bold))
    }
    let hosts = name(from) + (step.to.map { .soft(" → ") + name($0) } ?? "")
    return RingCaption(
      [hosts] + TextWrap.lines(step.text, width: 14).map(Phrase.strong),
      [hosts, .strong(step.text)])
  }

  private static func selection(_ scene: Scene, _ marks: RingMarks) -> RingCaption {
    guard let node = marks.selected else {
      let nodes = Phrase.strong(counted(scene.present, "node"))
      return RingCaption([nodes], [nodes + "."])
    }
    let model = marks.model
    let name = Phrase.strong(scene.short(marks.name(node), 8))
    let held = percent(model.shares(replicatedOn: [node]).some)
    let replica = Phrase("It is a replica for \(held) of the keys.")
    var does = " owns " + percent(model.shares[node] ?? 0)
    var what = model.current.form == .ring ? "of the ring" : "of the keys"
    if model.current.form == .shards {
      does = marks.hasLeaders ? " leads" : " is in"
      what =
        "\(model.arcs.count(where: marks.isSelected)) of \(counted(model.arcs.count, scene.settings.shardWord))"
    }
    return RingCaption([name + does, .soft(what)], [name + .strong("\(does) \(what)."), replica])
  }

  private static func down(_ scene: Scene, _ marks: RingMarks, _ glyphs: Glyphs?, hasHeadline: Bool)
    -> RingCaption
  {
    let nodes = scene.nodes.filter { marks.down.contains($0.id) }
    let who =
      nodes.count == 1
      ? "\(nodes[0].name) is \(nodes[0].state == .killed ? "dead" : "frozen")"
      : "\(nodes.count) nodes down"
    let (some, all) = marks.model.shares(replicatedOn: marks.down)
    let isSparse = marks.model.current.form == .ring && scene.hasFewKeys
    let whole = isSparse ? "ring" : "keys"
    let swatch = glyphs.map(KeyMark.lostReplica.legend) ?? ""
    var lines = [.bold(who, .failed), swatch + .strong("\(percent(some)) of \(whole)")]
    var sentences: [Phrase] = [.bold(who + ".", .failed)]
    if all < some || some == 0 {
      lines.append(.soft("lost a replica"))
      let band = marks.model.current.form == .keys ? "" : " (inner band)"
      sentences.append(Phrase("\(percent(some)) of the \(whole) lost a replica\(band)."))
    }
    let summaryRows = lines.count
    let storage = scene.settings.storage
    let isStrict = storage.usesNumericQuorum && storage.quorum == .strict && !storage.partialQuorum
    // A key counts as soon as it lacks the larger of its two quorums.
    let quorum =
      storage.engine == .raft ? scene.rules.votesNeeded : isStrict ? max(storage.r, storage.w) : 1
    // A gray node takes quorums away too.
    let gray = scene.nodes.filter { $0.gray && $0.state == .up }.map(\.id)
    let unusable = marks.model.share(
      withFewerThan: quorum, besides: marks.down.union(NodeSet(gray)))
    if quorum > 1, unusable > all {
      let larger =
        !isStrict || storage.r == storage.w ? nil : storage.w > storage.r ? "write" : "read"
      // In Raft, a gray node still votes and confirms reads.
      let isDueToGray = unusable > marks.model.share(withFewerThan: quorum, besides: marks.down)
      let verb =
        storage.engine == .raft && isDueToGray && scene.diagnosis.onlyAffected == .write
        ? "write" : larger
      // This comes first, because one death must not seem to break a quorum.
      if isDueToGray {
        lines.append(
          .soft(gray.count == 1 ? scene.name(gray[0]) + " is gray" : "\(gray.count) gray nodes"))
      }
      lines.append(
        .bold("\(percent(unusable)) " + (verb.map { "no \($0)s" } ?? "no quorum"), .failed))
      let lacking = verb.map { $0 + " quorum" } ?? "quorum"
      sentences.append(.bold("\(percent(unusable)) of the keys have no \(lacking).", .failed))
    } else if all > 0 {
      lines.append(.bold(all < some ? "\(percent(all)) have none" : "no live replica", .failed))
      sentences.append(.bold("\(percent(all)) of the keys have no live replica.", .failed))
    }
    var caption = RingCaption(lines, sentences)
    caption.marking = glyphs == nil ? nil : marks.lostReplicas
    guard hasHeadline, let counts = marks.model.counts(on: marks.down) else { return caption }
    caption.shares = ["the ", ""].map {
      .strong("\(percent(some)) of \($0)\(whole) lost a replica.")
    }
    let place = nodes.count == 1 ? .soft("on ") + marks.label(nodes[0].id) : .bold("down", .failed)
    caption.traits = [AffectedKeys.replicas(counts, place, after: swatch) + lines[summaryRows...]]
    return caption
  }

  private static func sides(_ scene: Scene) -> RingCaption {
    let storage = scene.settings.storage
    let keys = scene.settings.workload.keys
    let isCounted = scene.hasFewKeys && keys > 1 && storage.engine == .leaderless
    let shares = scene.usable.map {
      isCounted ? "\(Int(($0 * Double(keys)).rounded()))/\(keys) keys" : percent($0)
    }
    // With three locations or more, those with the most common share are named together.
    let common = shares.max { a, b in shares.count { $0 == a } < shares.count { $0 == b } }
    let isGrouped = shares.count > 2 && shares.count(where: { $0 == common }) > 1
    var sides = shares.indices.filter { !isGrouped || shares[$0] != common }.map {
      Phrase.bold(scene.short(scene.simulation.shortLocationNames[$0], 8), .location($0))
        + " " + shares[$0]
    }
    if shares.count == 1 { sides = [Phrase(shares[0])] }
    if isGrouped, let common {
      sides.append(Phrase((sides.isEmpty ? "all " : "others ") + common))
    }
    // A key counts only if it has both quorums, so name the larger one if they differ.
    let isUneven = storage.usesNumericQuorum && storage.r != storage.w
    let need =
      switch storage.engine {
      case .leaderless where storage.quorum == .sloppy: "sloppy quorum"
      case .leaderless where storage.partialQuorum: "replica"
      case .leaderless where scene.needsOneReplica:
        scene.simulation.movement == nil ? "replica" : "write quorum"
      case .leaderless where isUneven: storage.w > storage.r ? "write quorum" : "read quorum"
      case .leaderless where scene.simulation.movement != nil: "write quorum"
      case .leaderless, .raft: "quorum"
      case .multiPrimary: "replica"
      default: scene.leaders.word
      }
    let adjective = need.hasSuffix("quorum") ? "" : "reachable "
    return RingCaption(
      [.soft("keys with a \(adjective)\(need):")] + sides,
      [.strong("Keys with a \(adjective)\(need):"), sides.joined(", ") + "."])
  }

  private static func rebalance(
    _ rebalance: Rebalance, _ scene: Scene, _ marks: RingMarks
  ) -> RingCaption {
    let isOver = rebalance.endedAt != nil
    let scheme = scene.simulation.targetPlacement.scheme
    let change =
      rebalance.joining.map { "\(marks.name($0)) \(isOver ? "joined" : "joins")" }
      ?? rebalance.leaving.map {
        "\(marks.name($0)) \(scene.simulation.host($0).state == .left ? "left" : isOver ? "is draining" : "leaves")"
      }
    let general = isOver ? "rebalanced" : "rebalancing"
    var lines = [Phrase.strong(change ?? general)]
    var sentences = [Phrase.strong((change ?? general.capitalizedFirst) + ".")]
    let replicas = counted(rebalance.progress.total, "replica")
    if let range = RingPositions(scene, marks)?.movedRange {
      let (from, to) = (marks.name(range.from), marks.name(range.to))
      lines += [Phrase(range.positions), .soft("\(from) → \(to)")]
      sentences += [
        .strong(
          "The range \(range.positions) \(isOver ? "moved" : "moves") from \(from) to \(to)."),
        Phrase("That is \(percent(marks.model.movedShare)) of the ring."),
      ]
    } else if marks.model.movedShare > 0 {
      let moved = percent(marks.model.movedShare)
      let verb = isOver ? "changed" : "change"
      // A grid has only the keys in use, which can be too few for a share.
      let arcs = marks.model.arcs
      let isCounted = marks.model.current.form == .keys && scene.hasFewKeys
      let count = "\(arcs.count { $0.previousOwner != nil }) of \(counted(arcs.count, "key"))"
      lines += [Phrase(isCounted ? count : "\(moved) of keys"), .soft(verb + " owner")]
      sentences.append(.strong((isCounted ? count : "\(moved) of the keys") + " \(verb) owner."))
      if isCounted,
        let share = rebalance.before.expectedMove(
          to: scene.simulation.targetPlacement, under: scheme)
      {
        sentences.append(Phrase("Of many keys, \(percent(share)) would."))
      }
      let other: PlacementScheme = scheme == .modulo ? .ring : .modulo
      // During a lesson, don't say how many keys another placement scheme would move, because that
      // may be the answer to the next question.
      if !scene.isInLesson, rebalance.joining ?? rebalance.leaving != nil,
        let share = rebalance.before.expectedMove(
          to: scene.simulation.targetPlacement, under: other)
      {
        let name = other == .ring ? "On a hash ring, about" : "With hash mod N,"
        sentences.append(Phrase("\(name) \(percent(share)) would move."))
      }
    } else {
      lines += [Phrase(replicas), .soft(isOver ? "moved" : "move")]
      sentences.append(Phrase("\(replicas) \(isOver ? "moved" : "to move")."))
    }
    return RingCaption(lines, sentences, progress: isOver ? nil : rebalance.progress.share)
  }
}

extension Scene {
  /// Whether the workload has so few keys that they needn't be spread as the ring is.
  var hasFewKeys: Bool { settings.workload.keys < 20 }
}

extension MovementView {
  /// The fraction of the data transfer that is complete, from 0 to 1.
  var share: Double { total == 0 ? 1 : Double(done) / Double(total) }
}
