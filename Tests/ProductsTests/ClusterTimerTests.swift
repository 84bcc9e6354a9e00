import ClusterSim
import Testing

@testable import Products

/// A cluster's timeouts are recognized as its product's timer, and change together.
@Suite struct ClusterTimerTests {
  private static let products = Product.all.filter { $0.timeout != nil }.map(\.id)
  private static let values = [2, 5, 10, 30, 60].map { SimDuration.seconds(Double($0)) }

  private static func settings(_ id: String, timeout: SimDuration? = nil) throws -> Settings {
    var cluster = UserCluster()
    cluster.product = try #require(Product.find(id))
    cluster.chosenTimeout = timeout
    return try cluster.scenario().configuration.settings
  }

  @Test(arguments: products)
  func everyValue_givesTheTimeoutsThatNewWouldWrite(_ id: String) throws {
    var settings = try Self.settings(id)
    let timer = try #require(ClusterTimer(settings))
    #expect(timer.value == Product.find(id)?.timeout?.defaultValue)
    for value in Self.values {
      for (path, text) in timer.settings(at: value) { try settings.set(path, to: text) }
      let written = try Self.settings(id, timeout: value)
      #expect(settings.replication == written.replication && settings.raft == written.raft)
      #expect(
        ClusterTimer(settings)?.value == (id == "postgresql" ? max(value, .seconds(20)) : value))
      #expect(
        !settings.replication.fencing || settings.replication.stepDown <= settings.replication.lease
      )
    }
  }

  @Test func ownTimeouts_changeInProportion_andTheFenceComesFirst() throws {
    var settings = try Self.settings("postgresql")
    (settings.replication.lease, settings.replication.stepDown) = (.seconds(8), .seconds(12))
    let timer = try #require(ClusterTimer(settings))
    #expect(timer.name == "lease" && timer.value == .seconds(8))
    #expect(timer.settings(at: .seconds(2)).map(\.value) == ["2s", "2s"])
  }
}
