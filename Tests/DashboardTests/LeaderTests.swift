import CellUI
import ClusterSim
import Studies
import Testing

@testable import Dashboard

/// The screen names current and former leaders, and the side of a partition that can make progress.
@Suite struct LeaderTests {
  private static func cluster(
    seconds: Double, groups: Int, _ actions: [(Double, Action)] = []
  ) throws -> Simulation {
    try Fixture.cluster(seconds: seconds, actions: actions) {
      $0.storage.engine = .raft
      $0.storage.shards = groups
    }
  }

  /// The node marked with a star is both a replica of the key and a leader.
  @Test func keyOfEachGroup_isLedByOneOfItsNodes() throws {
    let cluster = try Self.cluster(seconds: 5, groups: 8)
    let leaders = Leaders(cluster)
    var heads: Set<NodeID> = []
    for number in 1...40 {
      let key = "user:\(number)"
      let head = try #require(leaders.leader(ofKey: key, cluster), "\(key)")
      #expect(cluster.replicas(ofKey: key).contains(head), "\(key)")
      #expect(leaders.leads[head]?.groups ?? 0 > 0)
      heads.insert(head)
    }
    #expect(heads.count > 2)
  }

  /// A long location name is shortened to the fewest words that keep it unique.
  @Test func longLocationNames_areShortened() throws {
    func short(_ names: [String]) throws -> [String] {
      var configuration = Fixture.configuration()
      configuration.locations = names.map { .init(name: $0, weight: 1) }
      configuration.nodes = names.enumerated().map { .init(name: "n\($0 + 1)", location: $1) }
      configuration.settings.storage.n = 1
      configuration.settings.storage.r = 1
      configuration.settings.storage.w = 1
      return try Simulation(configuration).shortLocationNames
    }
    #expect(try short(["europe-west-paris", "asia-singapore"]) == ["paris", "singapore"])
    #expect(try short(["europe-west-1", "europe-west-2"]) == ["west-1", "west-2"])
    #expect(try short(["east", "west"]) == ["east", "west"])
  }

  /// In a large node grid, each square maps back to its node, and both halves fit in the area.
  @Test func field_findsEachNodeWhereItIsDrawn() {
    for (width, height) in [(118, 20), (198, 30), (78, 8)] {
      let area = Rect(x: 1, y: 2, width: width, height: height)
      let field = NodeGrid([500, 500], in: area)
      #expect(field.frames.allSatisfy { area.intersection($0) == $0 }, "\(width)")
      let (last, first) = (field.frames[1], field.square(1, 0))
      #expect(first.x == last.x && first.y == last.y)
      #expect(first.maxX <= last.maxX && field.square(1, 1).x == first.maxX)
    }
  }
}
