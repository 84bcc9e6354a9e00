import CellUI
import ClusterSim
import Formatting

/// Shows a write quorum and a read quorum of the followed key that overlap as little as the present
/// faults allow, and which of its replicas each location reaches. It follows the value that the dial
/// previews. Above them stands the `LiveQuorum`, if there is one.
struct OverlapPicture: ReplicationPicture {
  private let scene: Scene
  private let storage: Settings.Storage
  private let promises: Promises
  private let replicas: [HostView]
  private var write = Quorum()
  private var read = Quorum()

  /// The replicas that a request waits for, as indices into `replicas`.
  private struct Quorum {
    var answering: [Int] = []
    /// The replicas that it waits for in vain, because too few others can answer.
    var missing: [Int] = []

    var count: Int { answering.count + missing.count }
    func shared(with other: Quorum) -> [Int] { answering.filter(other.answering.contains) }
  }

  /// The rows of the worst case, with its heading.
  private static let worstCaseRows = 3

  var rows: Int { LiveQuorum(scene, height: .max).map { $0.height + Self.worstCaseRows } ?? 5 }

  init(_ scene: Scene) {
    let settings = scene.dial?.dial.grid == nil ? scene.settings : scene.previewedSettings
    (self.scene, storage) = (scene, settings.storage)
    promises = scene.simulation.promises(with: settings)
    replicas = scene.replicasByLocation
    let reads = quorums(storage.readLevel, storage.r, from: replicas.indices.reversed())
    let pairs = quorums(storage.writeLevel, storage.w, from: Array(replicas.indices))
      .flatMap { write in reads.map { (write, $0) } }
    let worst = pairs.min { $0.0.shared(with: $0.1).count < $1.0.shared(with: $1.1).count }
    (write, read) = worst ?? (write, read)
  }

  /// For each location whose clients come closest to a quorum, the first replicas in `order` that
  /// would give them one.
  private func quorums(_ level: Settings.Level, _ count: Int, from order: [Int]) -> [Quorum] {
    let locations = scene.simulation.locationNames.indices
    let all = locations.map { origin in
      func quorum(of size: Int, among indices: [Int]) -> Quorum {
        let answering = indices.filter { answers($0, to: origin) }.prefix(size)
        let missing = indices.filter { !answers($0, to: origin) }.prefix(size - answering.count)
        return Quorum(answering: Array(answering), missing: Array(missing))
      }
      if let size = level.requiredReplies(n: storage.n, count: count) {
        return quorum(of: size, among: order)
      }
      let parts = (level == .eachQuorum ? Array(locations) : [origin]).map { location in
        let local = order.filter { replicas[$0].location == location }
        return quorum(of: level == .localOne ? 1 : local.count / 2 + 1, among: local)
      }
      return Quorum(answering: parts.flatMap(\.answering), missing: parts.flatMap(\.missing))
    }.filter { $0.count > 0 }
    return all.filter { $0.missing.count == all.map(\.missing.count).min() }
  }

  /// Whether a replica answers a location's clients, as far as the learner may know.
  private func answers(_ index: Int, to location: Int) -> Bool {
    scene.hidesCause ? replicas[index].state == .up : scene.answers(replicas[index], to: location)
  }

  var sentences: [Phrase] {
    guard !scene.hidesFigures else {
      return [.strong("A request waits for some of its key's replicas.")]
    }
    let hazards = promises.database.freshReads.hazards
    let sentence: String
    if !promises.isQuorumPossible {
      sentence = "A request waits for more replicas than there are."
    } else if !promises.quorumsOverlap {
      sentence = "a read can miss every replica that has the last acknowledged write."
    } else if let hazard = hazards.first(where: isPresent) {
      sentence = hazard.reason
    } else if mayMissEarlierWrites {
      sentence = "every read will meet a replica that has the writes from now on."
    } else {
      sentence = "every read meets a replica that has the last acknowledged write."
    }
    guard storage != scene.settings.storage else { return [.strong(sentence.capitalizedFirst)] }
    return [.soft("Preview: ") + .strong(sentence.capitalizedFirst)]
  }

  /// Whether a hazard can make reads stale as things are, rather than after some further event.
  private func isPresent(_ hazard: Hazard) -> Bool {
    let needsEvent: [Hazard] = [.crash, .powerFailure, .droppedHints, .retriedWrite]
    return !needsEvent.contains(hazard) && !(scene.hidesCause && hazard == .skewedClock)
  }

  /// Whether a fault may have kept writes that were made under other settings from some replicas.
  private var mayMissEarlierWrites: Bool {
    let hazards = scene.simulation.promisesOfRun.database.freshReads.hazards
    return !scene.simulation.lastingFaults.isEmpty
      && (storage != scene.settings.storage || hazards.contains(.changedSetting))
  }

  private func columns(within width: Int) -> ReplicaColumns {
    let name = min(12, scene.simulation.shortLocationNames.map(\.columns).max() ?? 0)
    let left = min(max(16, 9 + name), width / 3)
    return ReplicaColumns(
      replicas: replicas, left: left,
      width: max(2, min(width >= 100 ? 9 : 7, (width - left) / max(1, replicas.count))))
  }

  func draw(_ canvas: inout Canvas, step: Int) -> Int {
    let columns = columns(within: canvas.width)
    let (left, width) = (columns.left, columns.width)
    var y = 0
    func line(_ label: Phrase, _ words: [Phrase], _ cell: (Int) -> Phrase) {
      guard y < canvas.height else { return }
      columns.drawRow(y, label, words, &canvas, cell: cell)
      y += 1
    }
    let both = scene.hidesFigures ? [] : write.shared(with: read)
    let live = LiveQuorum(scene, height: canvas.height - Self.worstCaseRows)
    if let live {
      // The rows below are a blank one, the worst case, another blank one and the locations.
      let below = Self.worstCaseRows + 2 + scene.simulation.locationNames.count
      y = live.draw(columns, spareRows: max(0, canvas.height - live.height - below), &canvas)
      if y + Self.worstCaseRows < canvas.height { y += 1 }
      canvas.hline(0, y, canvas.width)
      canvas.phrase(0, y, .strong("Worst case "))
      let words = overlap(both.count, worstCase: "").map { " " + $0 + " " }
      canvas.phrase(
        columns.wordsStart - 1, y, .longest(words, within: canvas.width - columns.wordsStart))
      y += 1
    } else {
      let words = scene.hidesFigures ? [] : overlap(both.count, worstCase: "worst case: ")
      line(.strong("◆ " + scene.state.followedKey), words) { columns.name($0, scene) }
      y += step - 1
    }
    let top = y
    let newest = "takes the newest of \(read.count) answers"
    for (label, quorum, words) in [
      ("a write", write, "waits for " + counted(write.count, "acknowledgment")),
      ("a read", read, read.count == 1 ? "takes the first answer" : newest),
    ] {
      line(Phrase(label), [.soft(words), .soft("waits for \(quorum.count)")]) {
        if quorum.missing.contains($0) { return .bold("✗", .failed) }
        return quorum.answering.contains($0)
          ? .strong("■") : .soft(replicas[$0].state == .up ? "□" : "")
      }
    }
    for index in both {
      canvas.restyle(Rect(x: left + index * width + 1, y: top, width: width - 2, height: 2)) {
        $0.on(.chip)
      }
    }
    y += step - 1
    let locations = locations(all: step > 1)
    for (location, name) in y + locations.count <= canvas.height || live == nil ? locations : [] {
      let who = Phrase.bold(scene.short(name, left - 9), .location(location))
      let labels = name == "here" ? ["clients reach"] : [who + " reaches", who]
      line(labels.first { $0.columns < left } ?? who, verdict(location)) {
        answers($0, to: location) ? .soft("✓") : .bold("✗", .failed)
      }
    }
    if step > 1, live == nil { line("stored version", []) { version(of: replicas[$0]) } }
    return y
  }

  /// - Parameter worstCase: The label of an overlap that no fault has increased.
  private func overlap(_ count: Int, worstCase: String) -> [Phrase] {
    guard write.missing.isEmpty, read.missing.isEmpty else { return [] }
    let found: Phrase = count == 0 ? .bold("none", .stale) : .strong(NumberFormat.count(count))
    let isBySizes = count > 0 && count == write.count + read.count - replicas.count
    let sum = Phrase.soft(isBySizes ? "R+W-N = " : "")
    // Fewer reachable replicas leave the quorums less room to differ.
    let label = isBySizes || count == 0 ? worstCase : "with this fault: "
    return [.soft(label) + sum + found, found].map { $0 + .soft(" in common") }
  }

  /// The locations to list. A small screen has only those that are partitioned from a running replica
  /// or lack a quorum.
  private func locations(all: Bool) -> [(offset: Int, element: String)] {
    scene.simulation.shortLocationNames.enumerated().filter { location, _ in
      let can = scene.simulation.availability(key: scene.state.followedKey, location: location)
      let isHarmed =
        can.map { !$0.reads || !$0.writes } == true
        || replicas.contains { $0.state == .up && !scene.answers($0, to: location) }
      return all || isHarmed && !scene.hidesCause
    }
  }

  /// What the location's clients can do with the key, in wordings from long to short. It is known
  /// only for the present settings.
  private func verdict(_ location: Int) -> [Phrase] {
    guard storage == scene.settings.storage else { return [] }
    return scene.availability(in: location).map(QuorumVerdicts.wordings) ?? []
  }

  private func version(of replica: HostView) -> Phrase {
    func time(_ host: HostView) -> Instant? {
      scene.simulation.versionTime(ofKey: scene.state.followedKey, on: host.id)
    }
    guard let newest = replicas.compactMap(time).max() else { return .soft("-") }
    return time(replica) == newest ? .soft("newest") : Phrase("older", Style(.stale))
  }
}
