/// An operation on a register, reduced to what the linearizability search needs.
struct SearchOperation: Equatable, Sendable {
  enum Kind: UInt8, Sendable {
    /// A read, which requires the register to hold `value`.
    case read
    /// The register must hold any value except `value`. This models a failed compare-and-set, which
    /// proves that the register did not hold the expected value.
    case avoid
    /// The operation sets the register to `value`.
    case write
    /// The operation is a compare-and-set that changes the register from `from` to `value`.
    case cas
    /// The operation appends `value` to the text in the register.
    case append
  }

  var kind: Kind
  /// Whether the operation is known to have taken effect. It is false if the operation never
  /// completed, in which case the search may leave it out.
  var isRequired: Bool
  var value: ValueTable.ID
  var from: ValueTable.ID

  var isObservation: Bool { kind == .read || kind == .avoid }
}

/// Searches for an order of one register's operations that explains what each returned.
///
/// It is Wing and Gong's search with Lowe's cache of (set of linearized operations, state), in the
/// variant Lowe calls just-in-time (Concurrency and Computation 2017). It takes the events in
/// order, keeps every configuration that can still explain all of them, and linearizes an operation
/// only when its completion, or that of an operation ordered after it, requires it.
///
/// Three properties of registers reduce the number of configurations without changing the answer:
/// - An observation that matches the state is linearized at once, as it changes nothing.
/// - A write may be ordered right before another write, where nothing can observe it. So when a
///   write takes effect, every open write that must happen becomes `silent`: it may already have
///   happened unseen. It may also still take effect later, so the search need not branch.
/// - A configuration is dropped if another with the same state can explain every continuation that
///   it can. For example, a write that nothing can observe is never ordered between two others.
struct RegisterSearch: Sendable {
  /// The number of states that the search has tried so far.
  private(set) var tried = 0
  /// The maximum number of states to try.
  let limit: Int
  /// The index in `slots` of the operation that the current search is trying to linearize, or nil
  /// between searches. One search may take several calls to `proceed`.
  private(set) var goal: Int?
  /// The index in `seen` of the next search configuration to expand.
  private var turn = 0
  /// Whether the search has reached its limit on states. If so, later answers are meaningless.
  private(set) var isExhausted = false

  private var frontier: ConfigurationSet
  var next: ConfigurationSet
  private var seen: ConfigurationSet
  private var scratch: ContiguousArray<UInt64>
  private var final: ContiguousArray<UInt64>
  /// Maps each string that append operations can produce to a register state. Nil if the history
  /// has no appends.
  private var texts: JoinedTexts?

  var width = 1
  /// The operations in progress. An operation's index in this array is its slot, which is reused
  /// after the operation completes.
  private var slots: ContiguousArray<SearchOperation> = []
  private var free: ContiguousArray<Int32> = []
  /// For each operation that might never take effect, the index of an identical operation that was
  /// invoked earlier, or -1 if there is none. The two are interchangeable, so the search tries only
  /// orders in which the earlier one comes first.
  private var twins: ContiguousArray<Int32> = []
  // Bit sets of the operations in progress, with one set for each kind of operation.
  var observations: ContiguousArray<UInt64> = [0]
  var writes: ContiguousArray<UInt64> = [0]
  var swaps: ContiguousArray<UInt64> = [0]
  var optional: ContiguousArray<UInt64> = [0]

  init(initial: ValueTable.ID, limit: Int, texts: JoinedTexts? = nil) {
    self.limit = limit
    self.texts = texts
    frontier = ConfigurationSet(width: 1)
    next = frontier
    seen = frontier
    scratch = [UInt64(UInt32(bitPattern: initial)), 0, 0]
    final = scratch
    frontier.insert(scratch)
  }

  /// Begins an operation and returns its index among the operations in progress. That index, called
  /// its slot, identifies the operation until it completes.
  mutating func invoke(_ operation: SearchOperation) -> Int {
    let slot = allocateSlot(operation)
    let word = slot >> 6
    let bit: UInt64 = 1 << (slot & 63)
    if operation.isObservation {
      observations[word] |= bit
      for number in 0..<frontier.count where satisfies(frontier.state(number), operation) {
        frontier.setDone(number, slot)
      }
      return slot
    }
    if operation.kind == .cas { swaps[word] |= bit }
    // Put appends in the `writes` set too. Like a write, an append leaves no trace if another write
    // immediately overwrites it.
    if operation.kind == .write || operation.kind == .append { writes[word] |= bit }
    if !operation.isRequired {
      optional[word] |= bit
      twins[slot] = Int32(
        slots.indices.last {
          $0 != slot && slots[$0] == operation && optional[$0 >> 6] >> ($0 & 63) & 1 == 1
            && !twins.contains(Int32($0))
        } ?? -1)
    }
    return slot
  }

  /// Starts checking whether the operation at index `slot` can be linearized. The operation must be
  /// known to have taken effect.
  ///
  /// Afterward, call `proceed` until it returns an answer. If the answer is false, the history is
  /// not linearizable.
  mutating func begin(completing slot: Int) {
    goal = slot
    turn = 0
    next.removeAll()
    seen.removeAll()
    for number in 0..<frontier.count {
      frontier.copy(number, into: &scratch)
      let isSilent = frontier.isSilent(number, slot)
      if frontier.isDone(number, slot) || isSilent { keepScratch(without: slot) }
      if !frontier.isDone(number, slot) { seen.insert(scratch) }
    }
  }

  /// Continues the check that `begin(completing:)` started. Returns whether that operation can be
  /// linearized, or nil if more work is needed. `credit` is the number of states that this call may
  /// try, and each state tried decrements it.
  mutating func proceed(_ credit: inout Int) -> Bool? {
    let slot = goal!
    let operation = slots[slot]
    while turn < seen.count {
      if credit <= 0 { return nil }
      credit -= 1
      tried += 1
      if tried > limit {
        isExhausted = true
        goal = nil
        return true
      }
      expand(turn, towards: slot, operation)
      turn += 1
      // Give up now if the states that are already queued would take the search past its limit.
      // Trying them all first could exhaust memory. For the same reason, give up if `next` holds
      // more states than the limit.
      if tried + seen.count - turn > limit || next.count > limit {
        isExhausted = true
        goal = nil
        return true
      }
    }
    goal = nil
    release(slot)
    // Subtract the cost of the pairwise comparisons from the search's work budget. A hundred
    // comparisons cost about as much as exploring one configuration.
    if next.count <= Self.compared { credit -= next.count * next.count / 100 }
    if next.count > 1 { dropDominated() }
    swap(&frontier, &next)
    return frontier.count > 0
  }

  @inline(__always)
  private func satisfies(_ state: ValueTable.ID, _ observation: SearchOperation) -> Bool {
    (state == observation.value) == (observation.kind == .read)
  }

  private mutating func keepScratch(without slot: Int) {
    // Copy word by word. Assigning the array would share its storage, and the next write would then
    // allocate a copy.
    for word in scratch.indices { final[word] = scratch[word] }
    final[1 + slot >> 6] &= ~(1 << (slot & 63))
    final[1 + width + slot >> 6] &= ~(1 << (slot & 63))
    next.insert(final)
  }

  /// Generates the successors of one search state, `seen[number]`. Each successor linearizes one
  /// more of the writes or compare-and-sets in progress.
  private mutating func expand(_ number: Int, towards goal: Int, _ wanted: SearchOperation) {
    for word in 0..<width {
      var candidates = (writes[word] | swaps[word]) & ~seen.done(number, word)
      while candidates != 0 {
        let slot = word << 6 + candidates.trailingZeroBitCount
        candidates &= candidates - 1
        linearize(slot, in: number, towards: goal, wanted)
      }
    }
  }

  private mutating func linearize(
    _ slot: Int, in number: Int, towards goal: Int, _ wanted: SearchOperation
  ) {
    let operation = slots[slot]
    if operation.kind == .cas, operation.from != seen.state(number) { return }
    if !operation.isRequired, twins[slot] >= 0, !seen.isDone(number, Int(twins[slot])) { return }
    seen.copy(number, into: &scratch)
    let state =
      operation.kind == .append
      ? texts!.join(seen.state(number), operation.value) : operation.value
    scratch[0] = UInt64(UInt32(bitPattern: state))
    scratch[1 + slot >> 6] |= 1 << (slot & 63)
    scratch[1 + width + slot >> 6] &= ~(1 << (slot & 63))
    if operation.kind == .write {
      for word in 0..<width {
        scratch[1 + width + word] |= writes[word] & ~optional[word] & ~scratch[1 + word]
      }
    }
    let isSeen = observe(state)
    if scratch[1 + goal >> 6] >> (goal & 63) & 1 == 1 {
      keepScratch(without: goal)
    } else if isSeen || canSwap(state) || texts != nil
      || (operation.kind == .cas && operation.isRequired)
    {
      seen.insert(scratch)
    }
  }

  /// Linearizes every pending read-only operation whose result is consistent with the register
  /// holding `state`. Returns whether there was at least one.
  private mutating func observe(_ state: ValueTable.ID) -> Bool {
    var isSeen = false
    for word in 0..<width {
      var open = observations[word] & ~scratch[1 + word]
      while open != 0 {
        let slot = word << 6 + open.trailingZeroBitCount
        if satisfies(state, slots[slot]) {
          scratch[1 + word] |= open & (0 &- open)
          isSeen = true
        }
        open &= open - 1
      }
    }
    return isSeen
  }

  /// Whether any compare-and-set in progress has `state` as its expected value.
  private func canSwap(_ state: ValueTable.ID) -> Bool {
    for word in 0..<width {
      var open = swaps[word] & ~scratch[1 + word]
      while open != 0 {
        if slots[word << 6 + open.trailingZeroBitCount].from == state { return true }
        open &= open - 1
      }
    }
    return false
  }
}

// This extension assigns an index (slot) to each operation in progress.
extension RegisterSearch {
  private mutating func allocateSlot(_ operation: SearchOperation) -> Int {
    if let slot = free.popLast() {
      slots[Int(slot)] = operation
      twins[Int(slot)] = -1
      return Int(slot)
    }
    slots.append(operation)
    twins.append(-1)
    if slots.count > width << 6 { widen() }
    return slots.count - 1
  }

  private mutating func release(_ slot: Int) {
    let mask: UInt64 = ~(1 << (slot & 63))
    observations[slot >> 6] &= mask
    writes[slot >> 6] &= mask
    swaps[slot >> 6] &= mask
    optional[slot >> 6] &= mask
    free.append(Int32(slot))
  }

  private mutating func widen() {
    width += 1
    frontier = frontier.widened(to: width)
    next = ConfigurationSet(width: width)
    seen = next
    scratch = ContiguousArray(repeating: 0, count: 1 + 2 * width)
    final = scratch
    observations.append(0)
    writes.append(0)
    swaps.append(0)
    optional.append(0)
  }
}

// Prunes dominated search configurations. Configuration A dominates B if every continuation of the
// history that is linearizable from B is also linearizable from A.
extension RegisterSearch {
  /// The largest set of search configurations that is checked for redundant entries. The check
  /// compares every pair, so in a larger set it costs more than it saves.
  static var compared: Int { 1024 }

  mutating func dropDominated() {
    guard next.count <= Self.compared else { return }
    var keep = [Bool](repeating: true, count: next.count)
    for loser in 0..<next.count {
      for winner in 0..<next.count
      where winner != loser && keep[winner] && next.state(winner) == next.state(loser) {
        if dominates(winner, loser) {
          keep[loser] = false
          break
        }
      }
    }
    if keep.contains(false) { next = next.filtered(keep) }
  }

  /// Whether the search configuration `winner` makes `loser` redundant. It does if every
  /// continuation of the history that can be linearized from `loser` can also be linearized from
  /// `winner`.
  private func dominates(_ winner: Int, _ loser: Int) -> Bool {
    for word in 0..<width {
      let won = next.done(winner, word)
      let lost = next.done(loser, word)
      let silent = next.silent(winner, word)
      let must = (writes[word] | swaps[word]) & ~optional[word]
      // `winner` can replace `loser` only if it leaves open every choice that `loser` does. So
      // `winner` must have linearized every read that `loser` has linearized, and must not have
      // used an optional operation that is still available to `loser`. Each of `loser`'s silent
      // writes (writes that may have taken effect unobserved) must also be silent in `winner`.
      if lost & ~won & observations[word] != 0 { return false }
      if won & ~lost & optional[word] != 0 { return false }
      if next.silent(loser, word) & ~silent != 0 { return false }
      if (won ^ lost) & must & ~silent != 0 { return false }
    }
    return true
  }
}
