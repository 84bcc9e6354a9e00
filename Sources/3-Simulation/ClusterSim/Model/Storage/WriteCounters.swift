/// The number of writes that this node has coordinated for each key. The simulator keeps these
/// counters even if the node's disk is wiped, so that no version number is reused. (Riak prevents
/// such reuse with actor epochs.)
struct WriteCounters {
  private var counters: ContiguousArray<UInt32> = []

  func counter(of key: UInt32) -> UInt32 { Int(key) < counters.count ? counters[Int(key)] : 0 }

  mutating func set(_ counter: UInt32, of key: UInt32) {
    counters.grow(toInclude: Int(key), with: 0)
    counters[Int(key)] = counter
  }
}
