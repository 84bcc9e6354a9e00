import ClusterSim
import Testing

@testable import Products
@testable import ScenarioFiles

@Suite struct UserClusterTests {
  private static func simulation(_ cluster: UserCluster) throws -> Simulation {
    try Simulation(try cluster.scenario().configuration)
  }

  /// Every product's defaults give a cluster that serves requests and has the expected replication
  /// factor.
  @Test(arguments: Product.all.map(\.id))
  func everyProduct_servesRequests(_ id: String) throws {
    var cluster = UserCluster()
    try cluster.apply(product: id)
    var sim = try Self.simulation(cluster)
    // Cassandra and ScyllaDB have three replicas in each data center.
    let expected = ["cassandra": 6, "scylladb": 6, "redis-cluster": 2][id]
    #expect(sim.settings.storage.n == expected ?? (cluster.product.isFullyReplicated ? 6 : 3))
    #expect(sim.settings.network.between == .milliseconds(7))
    sim.run(until: .zero + .seconds(1))
    let start = sim
    sim.run(until: .zero + .seconds(3))
    let outcomes = sim.outcome(since: start).clients
    #expect((outcomes.availability ?? 0) > 0.99, "\(id): \(outcomes)")
    #expect(Product.find(cluster.product.name)?.id == id)
  }

  /// A quorum is two of three replicas, placed anywhere. Each key therefore depends on exactly one
  /// of the two data centers, and the losses of both add up to all requests.
  @Test func withReplicasAnywhere_lossesOfBothLocationsAddUpToAllKeys() throws {
    let sim = try ProductFailure.simulation(
      "--replicas 3 --read quorum --write quorum", overrides: ["client.remote_failover=true"])
    var lost = 0.0
    for location in ["frankfurt", "london"] {
      lost += try ProductFailure.settled(sim, after: "outage \(location)").settlement.lastingShare
    }
    #expect((0.97...1.07).contains(lost), "\(lost)")
  }

  @Test func aProductsFile_saysWhatIsMissing() {
    func errorMessage(_ text: String) -> String {
      do throws(ScenarioError) {
        _ = try Product.read(Array(text.utf8), file: "products")
        return "accepted"
      } catch { return error.description }
    }
    let start = "x:\n  name: X\n  kind: raft\n  nodes: list\n  differs: Much.\n"
    let rest = "  sources: []\n  settings: {}\n  layout: {nodes: 3}\n"
    #expect(errorMessage(start + rest).contains("`choice` is missing"))
    #expect(errorMessage(start + rest + "  choice: It has none.\n") == "accepted")
    #expect(errorMessage(start).contains("`sources` is missing"))
    #expect(
      errorMessage(start + "  sources: []\n  settings:\n    ring.vnodes: 16\n").hasPrefix(
        "products:8:18: "))
  }

  @Test func answers_areReadAsTyped() throws {
    var cluster = UserCluster()
    try cluster.apply(product: "ScyllaDB")
    try cluster.apply(nodes: "frankfurt=3, paris=2,rome 1")
    try cluster.apply(replicas: "frankfurt=2,paris=1")
    try cluster.apply(read: "LOCAL_ONE")
    try cluster.apply(write: "2")
    try cluster.apply(ping: "frankfurt/paris=12ms,default=40")
    let settings = try cluster.scenario().configuration.settings
    #expect(settings.storage.n == 3 && settings.storage.replicasPerLocation.count == 2)
    #expect(settings.storage.readLevel == .localOne)
    #expect(settings.storage.writeLevel == .count && settings.storage.w == 2)
    #expect(settings.network.between == .milliseconds(20))
    #expect(settings.network.pairs == [.init("frankfurt/paris", .milliseconds(6))])
    #expect(!cluster.file.contains("assumed"))
    #expect(UserCluster().file.contains("assumed"))
  }

  @Test func invalidAnswers_sayWhatIsExpected() {
    func errorMessage(_ change: (inout UserCluster) throws -> Void) -> String {
      var cluster = UserCluster()
      do { try change(&cluster) } catch { return (error as? AnswerError)?.message ?? "\(error)" }
      return cluster.problem ?? "accepted"
    }
    #expect(errorMessage { try $0.apply(product: "casandra") }.contains("did you mean 'cassandra'"))
    #expect(errorMessage { try $0.apply(nodes: "many") }.contains("frankfurt=3,paris=3"))
    #expect(errorMessage { try $0.apply(nodes: "a=0") }.contains("needs at least one node"))
    for (product, answer) in [("kafka", "9 replicas need 9 nodes"), ("cassandra", "accepted")] {
      let message = errorMessage {
        try $0.apply(product: product)
        try $0.apply(replicas: "9")
      }
      #expect(message.contains(answer))
    }
    #expect(errorMessage { try $0.apply(replicas: "londn=1") }.contains("'london'"))
    #expect(errorMessage { try $0.apply(read: "most") }.contains("quorum"))
    #expect(errorMessage { try $0.apply(ping: "far") }.contains("12ms"))
  }
}
