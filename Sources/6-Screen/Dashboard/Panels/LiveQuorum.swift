import CellUI
import ClusterSim
import Formatting

/// The part of the quorum panel's zoom that shows the followed key of a leaderless database as it is
/// now: how far each replica is behind, and how each replied to the latest requests.
struct LiveQuorum {
  /// A row keeps its place, and shows the latest request of one location and of these kinds.
  private struct Row {
    let location: Int
    /// Nil stands for both kinds.
    let kind: RequestKind?
  }

  private let scene: Scene
  private let replicas: [HostView]
  private let behind: [Phrase]?
  private let rows: [Row]

  private var headerRows: Int { behind == nil ? 1 : 2 }

  private static let legend: [Phrase] = [
    "■ counted  □ late  ✗ silent  · not asked", "■ counted □ late ✗ silent · not asked",
    "■ counted  □ late  ✗ silent", "■ counted □ late",
  ].map(Phrase.soft)

  /// Returns nil if the database has leaders, in a lesson, or if the rows don't fit in `height`.
  init?(_ scene: Scene, height: Int) {
    let locations = scene.simulation.locationNames.indices
    let rowsEach = (height - 2) / max(1, locations.count)
    guard scene.settings.storage.engine == .leaderless, scene.lesson == nil, rowsEach > 0,
      (1...OperationTrace.maxTargets).contains(scene.replicas.count)
    else { return nil }
    let kinds: [RequestKind?] = rowsEach > 1 ? [.write, .read] : [nil]
    (self.scene, replicas) = (scene, scene.replicasByLocation)
    behind = scene.writesBehind(on: replicas)
    rows = locations.flatMap { location in kinds.map { Row(location: location, kind: $0) } }
  }

  var height: Int { headerRows + rows.count }

  /// Returns the number of rows used.
  ///
  /// - Parameter spareRows: Room for earlier requests, one of each second, below the latest ones.
  func draw(_ columns: ReplicaColumns, spareRows: Int, _ canvas: inout Canvas) -> Int {
    let key = scene.state.followedKey
    let tail = "…" + key.suffix(max(0, columns.left - 2))
    let title = Phrase.longest(
      [scene.followedLabel, key, tail].map(Phrase.strong), within: columns.left - 1)
    columns.drawRow(0, title, Self.legend, &canvas) { columns.name($0, scene) }
    drawBehind(columns, &canvas)
    let step = min(1 + spareRows / rows.count, 5)
    let gap = step > 3 ? 1 : 0
    for age in 0..<step - gap {
      let cutoff = cutoff - .seconds(Double(age))
      let requests = scene.simulation.latestRequests(
        ofKey: key, on: replicas.map(\.id), before: cutoff)
      for (index, row) in rows.enumerated() {
        let request = latest(of: row, among: requests)
        let y = headerRows + index * step + gap + age
        if age == 0 {
          let isBrief = label(row, .write, isBrief: false).columns >= columns.left
          let name = label(row, request?.trace.kind ?? row.kind, isBrief: isBrief)
          draw(request, name, columns, y: y, &canvas)
        } else if let request, request.trace.began(inSecondBefore: cutoff) {
          draw(request, .soft("  \(age)s earlier"), columns, y: y, &canvas)
        }
      }
    }
    return headerRows + rows.count * step
  }

  private var second: Int { scene.wholeSeconds(since: .zero) }

  /// The rows show requests from before this time. It advances once a second, and lags enough for
  /// the replies to have come.
  private var cutoff: Instant {
    .zero + .seconds(Double(second)) - min(scene.settings.storage.timeout, .seconds(1))
  }

  /// A row for both kinds lets them take turns, or it would nearly always show the read that follows
  /// a write.
  private func latest(of row: Row, among requests: [KeyRequest]) -> KeyRequest? {
    let own = requests.filter {
      Int($0.trace.location) == row.location && row.kind ?? $0.trace.kind == $0.trace.kind
    }.sorted { $0.trace.number < $1.trace.number }
    let due = own.filter { $0.trace.invoked < cutoff.nanoseconds }
    let turn: RequestKind = (second + row.location).isMultiple(of: 2) ? .write : .read
    return due.last { $0.trace.kind == turn && $0.trace.began(inSecondBefore: cutoff) } ?? due.last
      ?? own.first
  }

  /// A label such as `east write` or `east w`. The only location of a cluster is not named.
  private func label(_ row: Row, _ kind: RequestKind?, isBrief: Bool) -> Phrase {
    let names = scene.simulation.shortLocationNames
    let word = kind.map { $0 == .read ? "read" : "write" }
    guard names.count > 1 else { return Phrase(word ?? "") }
    let name = Phrase.bold(names[row.location], .location(row.location))
    return word.map { name + " \(isBrief ? String($0.prefix(1)) : $0)" } ?? name
  }

  private func drawBehind(_ columns: ReplicaColumns, _ canvas: inout Canvas) {
    guard let behind else { return }
    let words = ["acknowledged, but missing on this replica", "that this replica lacks"]
    columns.drawRow(1, .soft("newer writes"), words.map(Phrase.soft), &canvas) { behind[$0] }
  }

  private func draw(
    _ request: KeyRequest?, _ label: Phrase, _ columns: ReplicaColumns, y: Int,
    _ canvas: inout Canvas
  ) {
    guard let request, request.trace.targetCount > 0 else {
      let wordings =
        request.map { Self.result($0.trace) }
        ?? ["no recent request", "no request"].map(Phrase.soft)
      let text = Phrase.longest(wordings, within: canvas.width - label.columns - 2)
      canvas.phrase(0, y, label)
      canvas.phrase(min(columns.start(of: "■", in: 0), canvas.width - 1 - text.columns), y, text)
      return
    }
    columns.drawRow(y, label, Self.result(request.trace), &canvas) { column in
      switch request.replies[column] {
      case .counted: .strong("■")
      case .late: .soft("□")
      case .silent: .bold("✗", .failed)
      case .awaited: .soft("…")
      case .notAsked: .soft("·")
      case .standIn(let node): scene.coloredName(node, width: columns.width - 1)
      }
    }
  }

  /// What the client got, in wordings from long to short.
  private static func result(_ trace: OperationTrace) -> [Phrase] {
    switch trace.outcome {
    case .pending: return [.soft("waiting")]
    case .ok where trace.isStale:
      let missed = counted(Int(trace.versionsBehind), "write")
      return [.bold("stale", .stale) + .soft(": missed \(missed)"), .bold("stale", .stale)]
    case .ok: return [Phrase(trace.isRead ? "fresh" : "ok", Style(.fresh))]
    case .fail, .info:
      let reason =
        switch trace.failure {
        case .notEnoughReplicas?: trace.needed == 1 ? "no replica" : "no quorum"
        case .timeout?, .noAnswer?: "timeout"
        case .overloaded?: "overloaded"
        case .noCoordinator?: "no coordinator"
        case .disconnected?: "disconnected"
        case .notLeader?: "not the leader"
        case .noWebServer?: "no web server"
        case nil: "failed"
        }
      return [reason, "failed"].map { .bold($0, .failed) }
    }
  }
}

extension OperationTrace {
  fileprivate var kind: RequestKind { isRead ? .read : .write }

  fileprivate func began(inSecondBefore end: Instant) -> Bool {
    ((end - .seconds(1)).nanoseconds..<end.nanoseconds).contains(invoked)
  }
}
