/// The marks on a ring whose arcs are too short to draw. The circle is divided into slots of about
/// a dot. Only the most important mark is shown. It takes as many slots as make up its share of the
/// ring, but at least one, and it takes those in which it has the most keys.
struct RingTicks {
  private var slots: [RingMarks.Mark]

  /// - Parameter marks: The mark of each arc.
  init(_ arcs: [RingModel.Arc], _ marks: [RingMarks.Mark], slots count: Int) {
    slots = Array(repeating: .plain, count: count)
    guard let mark = [.down, .moved, .selected].first(where: marks.contains) else { return }
    var shares = Array(repeating: 0.0, count: count)
    for (arc, own) in zip(arcs, marks) where own == mark {
      // Positions are in slots, and a turn later, because the first arc begins before zero.
      let (start, end) = ((arc.end - arc.share + 1) * Double(count), (arc.end + 1) * Double(count))
      for slot in Int(start)...Int(end) {
        shares[slot % count] += min(end, Double(slot + 1)) - max(start, Double(slot))
      }
    }
    let wanted = max(1, Int(shares.reduce(0, +).rounded()))
    let fullest = shares.indices.filter { shares[$0] > 0 }
      .sorted { (shares[$1], $0) < (shares[$0], $1) }
    for slot in fullest.prefix(wanted) { slots[slot] = mark }
  }

  func mark(at turns: Double) -> RingMarks.Mark {
    slots[min(slots.count - 1, Int(turns * Double(slots.count)))]
  }
}
