import Testing

@testable import ClusterSim

@Suite struct MomentsTests {
  @Test(arguments: 0..<20) func slots_areThoseOfAPlainList(seed: Int) {
    var random = RandomStream(seed: UInt64(seed), purpose: 228)
    var (moments, all) = (Moments(), [Int]())
    for _ in 0..<200 {
      let slot = (all.last ?? 0) + random.below(random.pick([2, 20, 700]))
      moments.mark(slot)
      if all.last != slot { all.append(slot) }
      #expect(moments.slots == Array(all.suffix(1 + all.count { $0 > slot - 512 })))
    }
  }
}
