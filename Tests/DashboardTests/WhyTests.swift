import CellUI
import ClusterSim
import Formatting
import Testing

@testable import Dashboard

/// "Why?" names the injected cause, and shows which replicas were queried and how they responded.
@Suite struct WhyTests {
  /// The most recent matching operation, and the text of its details dialog.
  private func why(
    _ cluster: Simulation, _ isWanted: (OperationTrace) -> Bool
  ) throws -> (trace: OperationTrace, text: String) {
    var number = cluster.traces.count
    while number > 0 {
      if let trace = cluster.traces.trace(number), isWanted(trace) {
        var cache = DrawCache()
        let scene = Scene(cluster, AppState(), cache: &cache)
        let lines = DetailText.lines(.why(number), scene, width: 92)
        return (trace, lines.map(\.text).joined(separator: "\n"))
      }
      number -= 1
    }
    throw Missing()
  }

  private struct Missing: Error {}

  private func plain(_ settings: inout Settings) {
    settings.cache.enabled = false
    settings.workload.rate = 200
  }

  @Test func partition_refusalAndTimeout() throws {
    let cluster = try Fixture.cluster(seconds: 9, actions: [(3, .partition(.halves))], plain)
    let (refused, refusal) = try why(cluster) { $0.failure == .notEnoughReplicas }
    let name = cluster.host(try #require(refused.coordinator)).name
    let quorum = refused.isRead ? "R=2" : "W=2"
    #expect(refusal.hasPrefix("\(name) could not reach enough replicas for \(quorum)"))
    #expect(refusal.contains("the request had no effect"))
    let (late, timeout) = try why(cluster) { $0.failure == .timeout && !$0.isRead }
    let answers = late.targets.count { $0.reply == .acknowledged }
    #expect(timeout.contains(" needed 2 replica responses but got \(answers) in time"))
    #expect(timeout.contains("the request may still be applied"))
    #expect(
      timeout.split(separator: "\n").count { $0.contains("no response") }
        == late.targets.count - answers)
    #expect(timeout.contains("\(3 - answers), for replicas that missed the write"))
  }

  @Test func allNodesDown_noResponseThenNoCoordinator() throws {
    let cluster = try Fixture.cluster(
      seconds: 7, actions: [(3, .outage(location: "east")), (3, .outage(location: "west"))], plain)
    let (_, silence) = try why(cluster) { $0.failure == .noAnswer && $0.coordinator == nil }
    #expect(silence.hasPrefix("the server never responded to the request"))
    #expect(silence.contains("the client times out"))
    let (nobody, alone) = try why(cluster) { $0.failure == .noCoordinator }
    #expect(nobody.server == nil && alone.hasPrefix("no server answered the client's pings"))
    #expect(!alone.contains("Replicas asked"))
  }

  @Test func fullQueue_andSlowNode() throws {
    let full = try Fixture.cluster(seconds: 2) {
      plain(&$0)
      $0.host.workers = 1
      $0.host.queue = 1
      $0.host.readService = .constant(.milliseconds(60))
      $0.host.writeService = .constant(.milliseconds(60))
    }
    let (_, refused) = try why(full) { $0.failure == .overloaded }
    #expect(refused.hasPrefix("the server's queue was full"))
    #expect(refused.contains("rejected at +") && refused.contains("its queue was full"))
    let slow = try Fixture.cluster(seconds: 4, actions: [(1, .slow(host: "n3", factor: 500))]) {
      plain(&$0)
      $0.storage.r = 3
    }
    let (waited, text) = try why(slow) {
      $0.isRead && $0.outcome == .ok && $0.ended - $0.invoked > 150_000_000
    }
    let node = slow.host(try #require(waited.coordinator)).name
    #expect(text.hasPrefix("\(node) waited ") && text.contains("s for R=3"))
    #expect(text.contains("\nn3 "))
  }

  @Test func staleReads_fromQuorumAndCache_andReadRepair() throws {
    let loose = try Fixture.cluster(seconds: 8) {
      plain(&$0)
      $0.storage.r = 1
      $0.storage.w = 1
      $0.workload.keys = 5
      $0.workload.readShare = 0.5
    }
    let (stale, text) = try why(loose) { $0.isStale }
    #expect(
      text.hasPrefix("no replica in the read quorum (R=1) had the latest write")
        || text.hasPrefix("the read quorum (R=1) returned a stale value"))
    #expect(text.contains("stale by") && text.contains("\(stale.versionsBehind) version"))
    let (repaired, repair) = try why(loose) { $0.repairs > 0 }
    #expect(repair.contains("\(counted(Int(repaired.repairs), "stale replica")) repaired"))
    #expect(repair.contains("ms: a stale version") && repair.contains("updated by read repair"))
    let (_, cached) = try why(Fixture.running) { $0.isStale && $0.isCacheHit }
    #expect(cached.hasPrefix("a cache served a stale value"))
    #expect(cached.contains(": cache hit") && !cached.contains("Replicas asked"))
  }

  @Test func sloppyQuorum_showsTheFallback() throws {
    let cluster = try Fixture.cluster(seconds: 8, actions: [(1, .kill(host: "n3"))]) {
      plain(&$0)
      $0.storage.quorum = .sloppy
    }
    let dead = try #require(cluster.hostID(named: "n3"))
    let (trace, text) = try why(cluster) { trace in
      !trace.isRead && trace.targets.contains { $0.intendedReplica == dead && $0.node != dead }
    }
    #expect(text.contains("fallback for n3, storing a hint"))
    #expect(trace.outcome == .ok && trace.targets.count == 3)
    #expect(!text.contains("\nn3 "), "n3 itself was not asked")
  }
}
