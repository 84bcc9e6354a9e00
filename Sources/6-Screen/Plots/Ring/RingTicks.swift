/// The marks on a ring whose arcs are too short to draw. The circle is divided into slots of about
/// a dot, and a mark takes the slots in which it has most of the keys. It takes as many as make up
/// its share of the ring or, if that is more, one for each of a few tokens.
struct RingTicks {
  private var slots: [RingMarks.Mark]

  /// - Parameter marks: The mark of each arc.
  init(_ arcs: [RingModel.Arc], _ marks: [RingMarks.Mark], slots count: Int) {
    slots = Array(repeating: .plain, count: count)
    for mark in [RingMarks.Mark.selected, .moved, .down] {
      var shares = Array(repeating: 0.0, count: count)
      var tokens = 0
      for (arc, own) in zip(arcs, marks) where own == mark {
        tokens += 1
        // Positions are in slots, and a turn later, because the first arc begins before zero.
        let (start, end) = (
          (arc.end - arc.share + 1) * Double(count), (arc.end + 1) * Double(count)
        )
        for slot in Int(start)...Int(end) {
          shares[slot % count] += min(end, Double(slot + 1)) - max(start, Double(slot))
        }
      }
      let wanted = max(Int(shares.reduce(0, +).rounded()), min(tokens, count / 6))
      let fullest = shares.indices.filter { shares[$0] > 0 }
        .sorted { (shares[$1], $0) < (shares[$0], $1) }
      for slot in fullest.prefix(wanted) { slots[slot] = mark }
    }
  }

  func mark(at turns: Double) -> RingMarks.Mark {
    slots[min(slots.count - 1, Int(turns * Double(slots.count)))]
  }
}
