import Reports
import Testing

@testable import ClusterSim

/// Compares the placements of products with the real ones, on 5,000 keys with and without hash tags.
@Suite struct ProductPlacementTests {
  private static let keys = (0..<5000).map { number in
    [
      "user:\(number)", "{cart\(number % 97)}:\(number)", "a{}{\(number)}", "é\(number){",
      "x{{\(number)}}",
    ][number % 5]
  }

  /// The Redis owners come from `CLUSTER KEYSLOT` and `redis-cli --cluster create` of Redis 7.0, and
  /// the partitions from kafka-python 3.0. `checksum` covers the owners of all keys.
  @Test(arguments: [
    (ProductPlacement.redisSlots, 7, [6, 1, 5, 2, 3, 4, 6, 1, 0, 5], 16_076_174_721_561_442_060),
    (.kafka, 12, [3, 2, 5, 10, 7, 6, 4, 2, 8, 11], 14_964_807_117_053_617_843 as UInt64),
  ])
  func owners_areThoseOfTheProduct(
    _ product: ProductPlacement, _ count: Int, _ first: [Int], _ checksum: UInt64
  ) throws {
    let placement = try Placement(
      product.scheme, nodes: (0..<count).map { PlacementNode("n\($0)") }, hash: product.hash)
    let owners = Self.keys.map { placement.owners(of: $0, count: 1)[0] }
    #expect(Array(owners.prefix(first.count)) == first)
    #expect(owners.reduce(0) { $0 &* 31 &+ UInt64($1) } == checksum)
  }

  /// These are the slots of a fourth master after `redis-cli --cluster rebalance` of Redis 7.0.
  @Test func redisSlots_afterAJoin_areThoseOfRebalance() throws {
    let (nodes, hash) = ((0..<4).map { PlacementNode("n\($0)") }, ProductPlacement.redisSlots.hash)
    let before = try Placement(.range, nodes: nodes.dropLast(), hash: hash)
    let after = try Placement(.range, nodes: nodes, hash: hash, previous: before)
    #expect(after.shares == [0.25, 0.25, 0.25, 0.25])
    for var key in Self.keys {
      let slot = key.withUTF8 { Int(hash.value(of: KeyBytes($0))) } % 16_384
      let moves = [0...1364, 5461...6826, 10923...12287].contains { $0.contains(slot) }
      #expect(after.owners(of: key, count: 1) == (moves ? [3] : before.owners(of: key, count: 1)))
    }
  }

  /// ketama recomputes every node's points when a weight changes, so more keys move than on a ring.
  @Test func ketama_movesTheExpectedShareWhenAWeightChanges() throws {
    let nodes = (0..<20).map { PlacementNode("n\($0)") }
    let before = try Placement(.ketama, nodes: nodes)
    let after = try Placement(.ketama, nodes: nodes.dropLast() + [PlacementNode("n19", weight: 11)])
    var moves = PlacementMoves(from: before, to: after)
    for key in Self.keys {
      moves.record(before.owners(of: key, count: 1), after.owners(of: key, count: 1))
    }
    let expected = PlacementMoves.expectedShare(from: before, to: after)
    #expect(abs(Double(moves.moved) / 5000 - expected) < 0.04, "\(moves.moved) \(expected)")
    #expect((1..<moves.betweenExistingNodes).contains(moves.withReweightedNodes))
  }
}
