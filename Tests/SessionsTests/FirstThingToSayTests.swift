import ClusterSim
import Testing

/// The screen names what an engineer would look for first, and its parts agree with each other.
@Suite struct FirstThingToSayTests {
  private static func cluster(_ lines: String...) throws -> ScriptedScreen {
    try ScriptedScreen(yaml: (lines + ["cache: {enabled: false}"]).joined(separator: "\n"))
  }

  private static let slowDisks = """
    cluster: {nodes: {a: 2}}
    storage: {engine: primary-replica, shards: 1, n: 2, timeout: 15s}
    replication: {mode: majority, replay_on_workers: true, fencing: false}
    """

  /// The primary syncs 17 writes a second at most, and so can its replica.
  @Test func heartbeats_takeNoneOfAReplicasSyncs() throws {
    var screen = try Self.cluster(
      Self.slowDisks, "workload: {rate: 20, read_share: 10%}",
      "host: {workers: 1, sync_service: 60ms}")
    _ = screen.text(after: "+20")
    #expect(try #require(screen.simulation.replicaGroups[0][1].lag) < .seconds(1))
  }

  @Test func replicaWithSeveralWorkers_storesTheLogInOrder() throws {
    var screen = try Self.cluster(
      Self.slowDisks, "workload: {rate: 40, read_share: 10%}",
      "host: {workers: 4, sync_service: exponential 50ms}")
    screen.expect(
      "+20", says: [" 0% fail"],
      not: ["are failing", "no answer", "waiting"])
    let shipping = try #require(screen.simulation.replicationMetrics)
    #expect(shipping.entriesShipped <= screen.simulation.metrics.total.begun)
  }

  // MARK: Agreement between the parts

  @Test(arguments: ["kafka", "etcd", "mysql"])
  func productWithoutGossip_showsNoneInPanel7OrTheNodeDialog(product: String) throws {
    var screen = try ScriptedScreen(product: product, nodes: "a=2,b=1")
    let gossip = ["Gossip", "observer", "declared dead", "seen as alive", "suspect"]
    screen.expect(
      "+1 ':partition data-center b' Enter +1 d",
      says: ["Links to other nodes", "n2    connected", "n3    partitioned"],
      not: gossip)
    let matrix = screen.text(after: "Esc 7")
    #expect(matrix.contains("Reachability") && !gossip.contains(where: matrix.contains))
    // n3 is partitioned from two nodes in both directions, and the legend has one more mark.
    #expect(matrix.ranges(of: " ·· ").count == 5, "\(matrix)")
  }

  @Test func quorumGrid_leavesOutStaleReadsFromTheCache() throws {
    var screen = try ScriptedScreen(builtIn: "default", "workload.rate=150", "workload.keys=5")
    let text = screen.text(after: "+1 4 +1")
    #expect(screen.simulation.metrics.total.staleFromCache > 0)
    #expect(text.contains("the database alone"))
    // R+W > N holds for six of the nine settings.
    #expect(text.ranges(of: "overlap").count == 6, "\(text)")
  }

  @Test func replicationFactor_stopsAtTheNumberOfNodes() throws {
    var screen = try Self.cluster(
      "cluster: {nodes: {a: 4}}", "workload: {rate: 0}", "opens: {screen: messages, sandbox: true}")
    screen.expect("+1 S-Tab + +", says: ["N can't exceed the number of nodes, 4"])
    #expect(screen.simulation.settings.storage.n == 4)
  }

  @Test func replicasMoved_areKeyReplicas_andAreCountedPastTheNextAction() throws {
    var screen = try ScriptedScreen(builtIn: "add-replica")
    screen.expect("+7 B +6 6", says: ["400 key replicas moved"])
    #expect(screen.simulation.keysMoved == 400)
  }

  @Test func partitionFromADeadNode_isNotDetectedWithItsDeath() throws {
    var screen = try ScriptedScreen(builtIn: "multi-primary-conflict")
    screen.leaveMap()
    screen.expect("+7 Down K +10", says: ["detected in 3.2s"], not: ["detected in 215ms"])
    let partition = try #require(screen.simulation.faults.first { $0.action.isPartition })
    #expect(screen.simulation.detectionTime(of: partition) == nil)
  }
}
