import CellUI
import ClusterSim
import Formatting

/// Shows a write quorum and a read quorum of the followed key that overlap as little as they can,
/// and which of its replicas each location reaches. It follows the value that the dial previews.
struct OverlapPicture: ReplicationPicture {
  private let scene: Scene
  private let storage: Settings.Storage
  private let promises: Promises
  private let replicas: [HostView]
  /// The replicas that the write and the read wait for, as indices into `replicas`.
  private var written: [Int] = []
  private var read: [Int] = []

  let rows = 5

  private static let replicaWidth = 9
  private static let wordsWidth = 36

  /// The most columns that the picture uses: its labels, its replicas and the words after them.
  static func columns(_ scene: Scene) -> Int {
    labelWidth(scene) + replicaWidth * scene.replicas.count + wordsWidth
  }

  private static func labelWidth(_ scene: Scene) -> Int {
    max(16, 9 + min(12, scene.simulation.shortLocationNames.map(\.columns).max() ?? 0))
  }

  init(_ scene: Scene) {
    let settings = scene.dial?.dial.grid == nil ? scene.settings : scene.previewedSettings
    (self.scene, storage) = (scene, settings.storage)
    promises = scene.simulation.promises(with: settings)
    replicas = scene.replicas.map(scene.simulation.host).enumerated()
      .sorted { ($0.element.location, $0.offset) < ($1.element.location, $1.offset) }.map(\.element)
    written = quorum(storage.writeLevel, storage.w, from: Array(replicas.indices))
    read = quorum(storage.readLevel, storage.r, from: replicas.indices.reversed())
  }

  /// The first replicas in `order` that satisfy a level. A local level counts those in the location
  /// of the first one.
  private func quorum(_ level: Settings.Level, _ count: Int, from order: [Int]) -> [Int] {
    if let size = level.requiredReplies(n: storage.n, count: count) {
      return Array(order.prefix(size))
    }
    let locations = level == .eachQuorum ? order : Array(order.prefix(1))
    return Set(locations.map { replicas[$0].location }).sorted().flatMap { location in
      let local = order.filter { replicas[$0].location == location }
      return local.prefix(level == .localOne ? 1 : local.count / 2 + 1)
    }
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

  func draw(_ canvas: inout Canvas, step: Int) -> Int {
    let left = min(Self.labelWidth(scene), canvas.width / 3)
    let width = max(
      2,
      min(
        canvas.width >= 100 ? Self.replicaWidth : 7, (canvas.width - left) / max(1, replicas.count))
    )
    let wordsStart = left + width * replicas.count + 1
    var y = 0
    func line(_ label: Phrase, _ words: [Phrase], _ cell: (Int) -> Phrase) {
      guard y < canvas.height else { return }
      canvas.phrase(0, y, label, end: left - 1)
      for index in replicas.indices {
        let (phrase, x) = (cell(index), left + index * width)
        canvas.phrase(x + max(0, (width - 1 - phrase.columns + 1) / 2), y, phrase, end: x + width)
      }
      canvas.phrase(wordsStart, y, .longest(words, within: canvas.width - wordsStart))
      y += 1
    }
    let both = scene.hidesFigures ? [] : written.filter(read.contains)
    line(.strong("◆ " + scene.state.followedKey), scene.hidesFigures ? [] : overlap(both.count)) {
      scene.coloredName(replicas[$0].id, width: width - 1)
    }
    y += step - 1
    let top = y
    let (acks, answers) = (counted(written.count, "acknowledgment"), counted(read.count, "answer"))
    line("a write", [.soft("waits for \(acks)"), .soft("waits for \(written.count)")]) {
      written.contains($0) ? .strong("■") : .soft("□")
    }
    let reading = read.count == 1 ? "takes the first answer" : "takes the newest of \(answers)"
    line("a read", [.soft(reading), .soft("waits for \(read.count)")]) {
      read.contains($0) ? .strong("■") : .soft("□")
    }
    for index in both {
      canvas.restyle(Rect(x: left + index * width + 1, y: top, width: width - 2, height: 2)) {
        $0.on(.chip)
      }
    }
    y += step - 1
    for (location, name) in locations(all: step > 1) {
      let who = Phrase.bold(scene.short(name, left - 9), .location(location))
      let labels = name == "here" ? ["clients reach"] : [who + " reaches", who]
      line(labels.first { $0.columns < left } ?? who, verdict(location)) {
        scene.answers(replicas[$0], to: location) || scene.hidesCause
          ? .soft("✓") : .bold("✗", .failed)
      }
    }
    if step > 1 { line("its version", []) { version(of: replicas[$0]) } }
    return y
  }

  private func overlap(_ count: Int) -> [Phrase] {
    let found: Phrase = count == 0 ? .bold("none in both", .stale) : .strong("\(count) in both")
    let isPlainCount = !storage.readLevel.isLocationAware && !storage.writeLevel.isLocationAware
    let sum: Phrase = isPlainCount ? .soft(count == 0 ? "R+W ≤ N: " : "R+W-N = ") : ""
    return [.soft("worst case, ") + sum + found, found]
  }

  /// The locations to list. On a small screen, they are listed only if one lacks a replica.
  private func locations(all: Bool) -> [(offset: Int, element: String)] {
    let locations = Array(scene.simulation.shortLocationNames.enumerated())
    let isWhole = locations.allSatisfy { location, _ in
      replicas.allSatisfy { scene.answers($0, to: location) }
    }
    return all || !isWhole && !scene.hidesCause ? locations : []
  }

  /// What the location's clients can do with the key, in wordings from long to short. It is known
  /// only for the present settings.
  private func verdict(_ location: Int) -> [Phrase] {
    guard storage == scene.settings.storage,
      let can = scene.simulation.availability(key: scene.state.followedKey, location: location)
    else { return [] }
    switch can {
    case (true, true):
      return QuorumPanel.served(in: location, scene).map { [$0.phrase] }
        ?? [.soft("can read and write"), .soft("quorum")]
    case (true, false):
      return [.bold("no quorum for writes", .failed), .bold("no writes", .failed)]
    case (false, true): return [.bold("no quorum for reads", .failed), .bold("no reads", .failed)]
    case (false, false): return [.bold("no quorum", .failed)]
    }
  }

  private func version(of replica: HostView) -> Phrase {
    func time(_ host: HostView) -> Instant? {
      scene.simulation.versionTime(ofKey: scene.state.followedKey, on: host.id)
    }
    guard let newest = replicas.compactMap(time).max() else { return .soft("-") }
    return time(replica) == newest ? .soft("newest") : Phrase("older", Style(.stale))
  }
}
