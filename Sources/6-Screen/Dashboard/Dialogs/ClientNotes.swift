import ClusterSim
import Formatting
import Studies

/// The facts about the clients that `WhyDialog` lists below its causes, because the shares would be
/// puzzling without them.
struct ClientNotes {
  private let scene: Scene

  init(_ scene: Scene) { self.scene = scene }

  var sentences: [String] {
    let diagnosis = scene.diagnosis
    guard !scene.hidesCause,
      diagnosis.isStale || diagnosis.hasBacklog || !diagnosis.failures.isEmpty
    else { return [] }
    return [skippedWrites, fanOut, staticFiles].compactMap { $0 }
  }

  private var fanOut: String? {
    let workload = scene.settings.workload
    guard workload.queryShare > 0 else { return nil }
    let keys = workload.queryAllGroups ? "from every shard" : counted(workload.fanOut, "key")
    return "A query reads \(keys) at once, and each such subquery counts as a request."
  }

  private var staticFiles: String? {
    let share = scene.settings.staticFileShare
    guard share > 0 else { return nil }
    return
      "\(NumberFormat.percent(share)) of the requests are for static files, and count as reads."
  }

  private var skippedWrites: String? {
    scene.settings.workload.readModifyWrite && scene.diagnosis.worseKind == .read
      ? "Each write follows a read, and is not sent if that fails." : nil
  }
}
