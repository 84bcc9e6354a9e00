/// The slots of time in which something has happened: the latest 512, and the last one before those. It has a fixed
/// size, is only for display, and is no part of the state hash.
struct Moments: Sendable {
  /// In a larger cluster, nothing is recorded for each pair of nodes.
  static let maxPairedNodes = 64
  private static let capacity = 512
  private var bits = SIMD8<UInt64>.zero
  private var latest: Int32 = -1
  private var earlier: Int32 = -1

  var isEmpty: Bool { latest < 0 }

  /// Slots must not be marked out of order.
  mutating func mark(_ slot: Int) {
    guard slot > latest else { return }
    for reused in Int(latest) + 1...min(slot, Int(latest) + Self.capacity) where self[reused] {
      (self[reused], earlier) = (false, Int32(reused - Self.capacity))
    }
    (self[slot], latest) = (true, Int32(clamping: slot))
  }

  /// Oldest first.
  var slots: [Int] {
    let recent = (max(0, Int(latest) + 1 - Self.capacity)..<Int(latest) + 1).filter { self[$0] }
    return (earlier < 0 ? [] : [Int(earlier)]) + recent
  }

  private subscript(slot: Int) -> Bool {
    get { bits[slot >> 6 & 7] >> UInt64(slot & 63) & 1 == 1 }
    set {
      let bit: UInt64 = 1 << UInt64(slot & 63)
      bits[slot >> 6 & 7] = newValue ? bits[slot >> 6 & 7] | bit : bits[slot >> 6 & 7] & ~bit
    }
  }
}
