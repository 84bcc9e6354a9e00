import CellUI
import ClusterSim
import Formatting

/// Words what the settings promise for the write and the read of a `QuorumPicture`, and what became
/// of them.
struct QuorumText {
  private let scene: Scene
  private let pair: WriteAndRead?
  private let settings: Settings
  private let promises: Promises

  init(_ scene: Scene, _ pair: WriteAndRead?, settings: Settings) {
    (self.scene, self.pair, self.settings) = (scene, pair, settings)
    promises = scene.simulation.promises(with: settings)
  }

  var sentences: [Phrase] {
    guard !scene.hidesFigures else {
      return [.strong("A request waits for some of its key's replicas.")]
    }
    guard promises.isQuorumPossible else {
      return [.bold("A request waits for more replicas than there are.", .failed)]
    }
    guard let pair, let failed else { return [promise] }
    let shortfall = shortfalls(of: failed, in: pair)[0]
    let keepers = pair.nodes.filter(\.hasWrite).map { scene.name($0.id) }
    guard !failed.isRead, !keepers.isEmpty else { return [.bold(shortfall, .failed)] }
    let keep = keepers.count == 1 ? "keeps" : "keep"
    return [.bold(shortfall, .failed), Phrase("Yet \(keepers.listed) \(keep) it.")]
  }

  /// The one sentence that the map has room for.
  func line(width: Int) -> Phrase {
    guard let pair, let failed, promises.isQuorumPossible else {
      return PromiseText.reads(promises, settings, width: width, unnamed: scene.unnamedHazards)
    }
    return .longest(shortfalls(of: failed, in: pair).map { .bold($0, .failed) }, within: width)
  }

  private var failed: OperationTrace? { pair?.requests.first(where: \.hasFailed) }

  /// From long to short.
  private func shortfalls(of request: OperationTrace, in pair: WriteAndRead) -> [String] {
    let (who, count) = (request.isRead ? "The read" : "The write", pair.replies(to: request))
    guard request.needed > count, request.coordinator != nil else { return ["\(who) fails."] }
    let (verb, noun) =
      request.targetCount == 0
      ? ("reaches", counted(count, "replica")) : ("gets", counted(count, "reply", "replies"))
    return ["\(noun), and", "\(count), and", "\(count),"].map {
      "\(who) \(verb) \($0) needs \(request.needed)."
    }
  }

  private var promise: Phrase {
    let sum = promises.r.flatMap { r in promises.w.map { r + $0 } }
    let replicas = PromiseText.replicas(promises, settings)
    guard promises.quorumsOverlap else {
      let rule = sum.flatMap {
        $0 > promises.n ? nil : "R+W \($0 < promises.n ? "<" : "=") \(replicas)"
      }
      return .bold(
        "\(rule ?? "The quorums needn't overlap"), so the read can miss the write.", .stale)
    }
    if let hazard = promises.database.freshReads.hazards.first(where: isPresent) {
      return .strong(hazard.reason.capitalizedFirst)
    }
    guard pair?.read?.isStale != true else { return .bold("The read missed the write.", .stale) }
    let rule = sum ?? 0 > promises.n ? "R+W > \(replicas)" : "The quorums overlap"
    return .strong("\(rule), so the read meets a replica that has the write.")
  }

  /// Whether a hazard can make reads stale as things are, rather than after some further event.
  private func isPresent(_ hazard: Hazard) -> Bool {
    let needsEvent: [Hazard] = [.crash, .powerFailure, .droppedHints, .retriedWrite]
    return !(needsEvent + scene.unnamedHazards).contains(hazard)
  }

  /// What the client got.
  static func result(of request: OperationTrace) -> Phrase {
    switch request.outcome {
    case .pending: return .soft("waiting")
    case .ok where request.isStale: return .bold("stale", .stale)
    case .ok where request.isRead: return .bold("✓ fresh", .fresh)
    case .ok: return .bold("✓ in " + NumberFormat.duration(request.latency ?? .zero), .fresh)
    case .fail, .info:
      let word =
        switch request.failure {
        case .notEnoughReplicas?, .overloaded?: "rejected"
        case .timeout?, .noAnswer?: "timed out"
        default: "failed"
        }
      return .bold("✗ " + word, .failed)
    }
  }

  /// Such as `after 5.0s`, if the dashboard would count the request as without an answer.
  static func delay(of request: OperationTrace) -> String? {
    guard let latency = request.latency, latency >= Outcomes.stallAfter,
      request.isRead || request.hasFailed
    else { return nil }
    return "after " + NumberFormat.duration(latency)
  }

  /// What stands on the band of the replicas that counted for a request, from long to short.
  func bandLabels(of request: OperationTrace, replies: Int) -> [String] {
    guard request.coordinator != nil else { return request.hasFailed ? ["no reply"] : [] }
    guard request.outcome == .ok else {
      return replies < request.needed
        ? [
          "has \(replies), needs \(request.needed)", "\(replies) of \(request.needed)",
          "\(replies)/\(request.needed)",
        ] : []
    }
    let setting = (request.isRead ? promises.r : promises.w) ?? Int(request.needed)
    let size = "\(request.isRead ? "R" : "W")=\(setting)"
    guard setting == request.needed else {
      let nodes = counted(Int(request.needed), "node")
      return ["\(nodes) for \(size)", nodes]
    }
    guard request.needed > 1 else { return [size] }
    return [size + (request.isRead ? ": the newest wins" : " acknowledge"), size]
  }
}

extension OperationTrace {
  var hasFailed: Bool { outcome == .fail || outcome == .info }
}
