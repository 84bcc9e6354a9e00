/// Infers the order of a key's versions from its operations, provided that each value is written
/// only once. The initial value is the oldest. Each session guarantee adds constraints of the form
/// "this value is older than that one", and is violated if they form a cycle.
struct ValueOrder {
  private let operations: ContiguousArray<HistoryOperation>
  private let numbers: [Int32]
  private let initial: ValueTable.ID
  /// The operations of each session, in order.
  private let sessions: [[Int32]]

  /// Returns nil if the order can't be inferred from the values. That is the case if a value is
  /// written twice, if the initial value is written, or if the history has appends.
  init?(
    _ operations: ContiguousArray<HistoryOperation>, _ numbers: [Int32], initial: ValueTable.ID
  ) {
    var written: Set<ValueTable.ID> = [initial]
    var sessionIndices: [Int32: Int] = [:]
    var sessions: [[Int32]] = []
    for number in numbers {
      let operation = operations[Int(number)]
      if operation.function == .append { return nil }
      if operation.outcome == .fail { continue }
      if operation.function != .read, !written.insert(operation.value).inserted { return nil }
      guard operation.outcome == .ok else { continue }
      if let position = sessionIndices[operation.session] {
        sessions[position].append(number)
      } else {
        sessionIndices[operation.session] = sessions.count
        sessions.append([number])
      }
    }
    self.operations = operations
    self.numbers = numbers
    self.initial = initial
    self.sessions = sessions
  }

  /// Looks for a violation of this session guarantee: a set of operations that imply contradictory
  /// orders of the key's values. Returns their indices in ascending order, or nil if there is no
  /// violation.
  func contradiction(_ guarantee: SessionGuarantee) -> [Int32]? {
    var constraints = Constraints(initial: initial)
    for session in sessions {
      switch guarantee {
      case .readYourWrites: readYourWrites(session, &constraints)
      case .monotonicReads: monotonic(session, by: found, &constraints)
      case .monotonicWrites: monotonic(session, by: set, &constraints)
      case .writesFollowReads: writesFollowReads(session, &constraints)
      }
    }
    return constraints.cycle().map { Array(Set($0)).sorted() }
  }

  /// The value that an operation read; nil for a write.
  private func found(_ number: Int32) -> ValueTable.ID? {
    let operation = operations[Int(number)]
    return switch operation.function {
    case .read: operation.value
    case .write, .append: nil
    case .cas: operation.from
    }
  }

  /// The value that an operation wrote; nil for a read.
  private func set(_ number: Int32) -> ValueTable.ID? {
    let operation = operations[Int(number)]
    return operation.function == .read ? nil : operation.value
  }

  /// Orders the values that the session read, or those that it wrote, as its operations are ordered.
  private func monotonic(
    _ session: [Int32], by valueOf: (Int32) -> ValueTable.ID?, _ constraints: inout Constraints
  ) {
    var before: (value: ValueTable.ID, number: Int32)?
    for number in session {
      guard let value = valueOf(number) else { continue }
      if let before { constraints.add(before.value, value, [before.number, number]) }
      before = (value, number)
    }
  }

  /// Adds the constraints for writes-follow-reads: every value that the session has read must be
  /// older than the value that it writes next. One shared graph node stands for all of the
  /// session's earlier reads, which keeps the number of edges small.
  private func writesFollowReads(_ session: [Int32], _ constraints: inout Constraints) {
    var all: Int?
    var reads: [ValueTable.ID: Int32] = [:]
    for number in session {
      if let value = found(number), reads.updateValue(number, forKey: value) == nil {
        all = constraints.gather(all, value, number)
      }
      guard let value = set(number), let all else { continue }
      if reads[value] == nil {
        constraints.add(node: all, value, number)
      } else {
        // The session is writing a value that it read earlier. The graph node `all` stands for
        // every value that the session has read, including this one, so an edge from `all` would
        // order the value before itself. Instead, add a separate edge from each of the other
        // values.
        for (old, read) in reads.sorted(by: { $0.value < $1.value }) {
          constraints.add(old, value, [read, number])
        }
      }
    }
  }

  /// Adds the constraints for read-your-writes. A value that the session reads must be at least as
  /// new as each of the session's earlier writes.
  private func readYourWrites(_ session: [Int32], _ constraints: inout Constraints) {
    // `gathered[i]` is the constraint graph node that represents all of the session's first `i + 1`
    // writes.
    var gathered: [Int] = []
    var own: [ValueTable.ID: Int] = [:]
    var writes: [Int32] = []
    for number in session {
      if let value = found(number) {
        let position = own[value]
        let before = position.map { $0 - 1 } ?? writes.count - 1
        if before >= 0 { constraints.add(node: gathered[before], value, number) }
        for later in (position.map { $0 + 1 } ?? writes.count)..<writes.count {
          constraints.add(set(writes[later])!, value, [writes[later], number])
        }
      }
      if let value = set(number) {
        own[value] = writes.count
        gathered.append(constraints.gather(gathered.last, value, number))
        writes.append(number)
      }
    }
  }
}

/// A directed graph of a key's values. An edge from A to B means that A must be older than B.
private struct Constraints {
  private var nodes: [ValueTable.ID: Int] = [:]
  private var edges: [[(to: Int, because: [Int32])]] = []
  private let initial: Int

  init(initial value: ValueTable.ID) {
    initial = 0
    nodes[value] = 0
    edges.append([])
  }

  private mutating func node(_ value: ValueTable.ID) -> Int {
    if let node = nodes[value] { return node }
    nodes[value] = edges.count
    edges[initial].append((edges.count, []))
    edges.append([])
    return edges.count - 1
  }

  /// Adds the constraint that `old` was written before `new`. Does nothing if the two values are
  /// equal.
  mutating func add(_ old: ValueTable.ID, _ new: ValueTable.ID, _ because: [Int32]) {
    if old == new { return }
    let from = node(old)
    edges[from].append((node(new), because))
  }

  mutating func add(node old: Int, _ new: ValueTable.ID, _ because: Int32) {
    edges[old].append((node(new), [because]))
  }

  /// Adds a helper node to the graph, with edges that order it after `value` and after the node
  /// `before`. Returns the new node's index.
  mutating func gather(_ before: Int?, _ value: ValueTable.ID, _ because: Int32) -> Int {
    let from = node(value)
    let gathered = edges.count
    edges.append([])
    edges[from].append((gathered, [because]))
    if let before { edges[before].append((gathered, [])) }
    return gathered
  }

  /// Finds a cycle of "older than" constraints and returns the operations that impose them. Returns
  /// nil if the graph has no cycle.
  func cycle() -> [Int32]? {
    enum Mark { case new, open, done }
    var marks = [Mark](repeating: .new, count: edges.count)
    var path: [(node: Int, next: Int)] = []
    for start in edges.indices where marks[start] == .new {
      path.append((start, 0))
      marks[start] = .open
      while let (node, next) = path.last {
        guard next < edges[node].count else {
          marks[node] = .done
          path.removeLast()
          continue
        }
        path[path.count - 1].next += 1
        let to = edges[node][next].to
        if marks[to] == .new {
          marks[to] = .open
          path.append((to, 0))
        } else if marks[to] == .open {
          let begin = path.firstIndex { $0.node == to }!
          return path[begin...].flatMap { edges[$0.node][$0.next - 1].because }
        }
      }
    }
    return nil
  }
}
