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
    guard let pair,
      let failed = [pair.write, pair.read].compactMap({ $0 }).first(where: \.hasFailed)
    else { return [promise] }
    let (who, count) = (failed.isRead ? "The read" : "The write", pair.replies(to: failed))
    let shortfall =
      failed.needed <= count || failed.coordinator == nil
      ? "\(who) fails."
      : failed.targetCount == 0
        ? "\(who) reaches \(counted(count, "replica")), and needs \(failed.needed)."
        : "\(who) gets \(counted(count, "reply", "replies")), and needs \(failed.needed)."
    let keepers = pair.nodes.filter(\.hasWrite).map { scene.name($0.id) }
    guard !failed.isRead, !keepers.isEmpty else { return [.bold(shortfall, .failed)] }
    let keep = keepers.count == 1 ? "keeps" : "keep"
    return [.bold(shortfall, .failed), Phrase("Yet \(keepers.listed) \(keep) it.")]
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
    return !needsEvent.contains(hazard) && !(scene.hidesCause && hazard == .skewedClock)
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

  /// What stands on the band of the replicas that counted for a request, from long to short.
  static func bandLabels(of request: OperationTrace, replies: Int) -> [String] {
    guard request.coordinator != nil else { return request.hasFailed ? ["no reply"] : [] }
    guard request.outcome == .ok else {
      return replies < request.needed
        ? ["\(replies) of \(request.needed)", "\(replies)/\(request.needed)"] : []
    }
    let size = "\(request.isRead ? "R" : "W")=\(request.needed)"
    guard request.needed > 1 else { return [size] }
    return [size + (request.isRead ? ": the newest wins" : " acknowledge"), size]
  }
}

extension OperationTrace {
  var hasFailed: Bool { outcome == .fail || outcome == .info }
}

extension WriteAndRead {
  /// How many nodes were there for one of the two requests.
  func replies(to request: OperationTrace) -> Int {
    nodes.count { (request.isRead ? $0.read : $0.write).isInQuorum }
  }
}

extension WriteAndRead.Part {
  var isInQuorum: Bool { self == .counted || self == .usable }
}
