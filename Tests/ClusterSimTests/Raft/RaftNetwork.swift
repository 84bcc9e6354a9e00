@testable import ClusterSim

/// A Raft group over a network with stated latencies and exact timers, for timing and for scripts.
struct RaftNetwork {
  var nodes: ContiguousArray<RaftNode>
  var now: Int64 = 0
  var stream: RandomStream
  var down = SlotSet()
  /// Servers that receive nothing, although their own messages arrive.
  var deaf = SlotSet()
  /// The one-way latency, in nanoseconds.
  var latency: ClosedRange<Int64>
  /// The recorded events, in the form that the scripted tests expect.
  var lines: [String] = []
  var leader: Int?
  private var inFlight: [(at: Int64, message: RaftMessage)] = []

  init(
    servers: Int, options: RaftOptions, latency: ClosedRange<Int64>, seed: UInt64
  ) {
    self.latency = latency
    stream = RandomStream(seed: seed, purpose: 900)
    nodes = []
    for slot in 0..<servers {
      nodes.append(
        RaftNode(
          me: UInt8(slot), disk: RaftDisk(baseVoters: SlotSet(below: servers)),
          options: options, now: 0, stream: &stream))
    }
  }

  func isDown(_ slot: Int) -> Bool { down.contains(slot) }

  /// Performs the next event; false if none is due up to `end`.
  mutating func step(until end: Int64) -> Bool {
    let timer = nodes.indices.filter { !isDown($0) }.min { nodes[$0].due < nodes[$1].due }
    let due = timer.map { nodes[$0].due } ?? .max
    if let first = inFlight.first, first.at <= due {
      guard first.at <= end else { return false }
      now = first.at
      inFlight.removeFirst()
      let to = Int(first.message.to)
      if isDown(to) || deaf.contains(to) { return true }
      act(to) { $0.receive(first.message, now: $1, &$2, &$3) }
      return true
    }
    guard let timer, due <= end else { return false }
    now = due
    act(timer) { $0.fire(now: $1, &$2, &$3) }
    return true
  }

  mutating func run(for span: Int64) {
    let end = now + span
    while step(until: end) {}
    now = end
  }

  mutating func act(
    _ slot: Int,
    _ body: (inout RaftNode, Int64, inout RandomStream, inout [RaftEffect]) -> Void
  ) {
    var effects: [RaftEffect] = []
    body(&nodes[slot], now, &stream, &effects)
    for effect in effects {
      switch effect {
      case .send(let message):
        let wait =
          latency.lowerBound + Int64(stream.below(Int(latency.upperBound - latency.lowerBound) + 1))
        let at = now + wait
        let position = inFlight.firstIndex { $0.at > at } ?? inFlight.count
        inFlight.insert((at, message), at: position)
      case .elected:
        leader = slot
        lines.append("\(slot) leads term \(nodes[slot].term)")
      case .diverged: lines.append("\(slot) diverges")
      case .steppedDown: lines.append("\(slot) steps down")
      case .apply(let index, let entry, _):
        if entry.kind == .put { lines.append("\(slot) applies \(entry.value) at \(index)") }
      case .restore(let index): lines.append("\(slot) restores \(index)")
      case .readReady(let tag): lines.append("\(slot) answers read \(tag)")
      case .readRefused(let tag): lines.append("\(slot) refuses read \(tag)")
      }
    }
  }

  mutating func restart(_ slot: Int) {
    nodes[slot] = RaftNode(
      me: UInt8(slot), disk: nodes[slot].disk, options: nodes[slot].options, now: now,
      stream: &stream)
    down.remove(slot)
  }

  /// The lines recorded since the last call.
  mutating func drainEvents() -> [String] {
    let taken = lines
    lines = []
    return taken
  }

  /// As if the shortest election timeout had passed since anybody heard the leader.
  mutating func forgetLeader() {
    for slot in nodes.indices { nodes[slot].lastContact = .min }
  }

  /// Makes exactly one server time out now, so that a script does not depend on chance.
  mutating func timeOut(_ slot: Int) {
    nodes[slot].electionDue = now
    while step(until: now) {}
  }
}
