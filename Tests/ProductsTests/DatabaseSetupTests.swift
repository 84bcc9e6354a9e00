import ClusterSim
import Products
import ScenarioFiles
import TestSupport
import Testing

/// `setup: NAME` in a lesson.
@Suite struct DatabaseSetupTests {
  /// After a change to a product, record the file again with `CLUSTERTOP_RECORD=1`.
  @Test func setups_areGeneratedFromTheProducts() {
    var text =
      "# The clusters that `setup: NAME` starts. Don't edit: they are generated from products.yaml by\n"
      + "# CLUSTERTOP_RECORD=1 check --filter DatabaseSetupTests\n"
    for product in Product.all {
      let names = ([product.id] + product.aliases).joined(separator: ", ")
      text += "\(product.id):\n  names: [\(names)]\n  setup:\n"
      let lines = product.typicalCluster.file.split(separator: "\n")
        .drop { $0 != "cluster:" }.prefix { !$0.hasPrefix("assumptions:") }
      for line in lines { text += "    \(line.replacing(/\s+# .*/, with: ""))\n" }
    }
    #expect(RecordedFile("Sources/Library/Products/setups.yaml").holds(text))
  }

  /// A file whose own cluster has other nodes and settings than any database.
  private func read(_ steps: String...) throws(ScenarioError) -> Scenario {
    let rest = "say: a, hint: b, conclude: c, goal: {d: nodes.up = 2}, act: [{kill: n1}]"
    let text =
      "nodes: {shop: 7}\nworkload: {keys: 7}\nlesson:\n  title: T\n  topic: T\n  steps:\n"
      + steps.map { "    - {\($0), \(rest)}\n" }.joined()
    return try Scenario.read(Array(text.utf8), file: "test.yaml")
  }

  @Test(arguments: Product.all.flatMap { [$0.id] + $0.aliases })
  func setup_isTheClusterThatTheNameOpens(name: String) throws {
    let named = try #require(try NamedCluster.generated(name))
    var expected = named.configuration
    expected.name = "test"
    let first = try read("setup: \(name)")
    #expect(first.configuration == expected && first.product == named.product)
    let later = try #require(try read("for: 1s", "setup: \(name)").lesson?.steps[1])
    #expect(later.cluster == expected && later.database == named.product)
  }

  @Test func database_lastsUntilTheNextSetup_andIsWhatAReplayChanges() throws {
    let replay = "replay: {slow: {workload: {rate: 5}}}"
    let steps = try #require(
      try read("setup: etcd", replay, "setup: {storage: {r: 1}}, " + replay).lesson?.steps)
    #expect(steps.map(\.database) == ["etcd", "etcd", nil])
    let replays = steps.flatMap(\.replays).map(\.cluster)
    #expect(replays.map(\.settings.storage.engine) == [.raft, .leaderless])
    #expect(replays.map(\.nodes.count) == [3, 7] && steps[2].cluster?.nodes.count == 7)
  }

  @Test func unknownDatabase_isOneMistake_atItsPosition() {
    let error = #expect(throws: ScenarioError.self) { try read("setup: mongodv") }
    #expect(error?.line == 7 && error?.column == 15 && error?.others.isEmpty == true)
    #expect(error?.message.contains("mongodb") == true)
  }

  @Test func kindWithoutAProduct_isDescribedByItsKind() throws {
    let scenario = try NamedCluster.find("multi-primary", folder: nil)
    #expect(scenario.about == "Multi-primary, 2 in east, 1 in west.")
  }
}
