/// A pattern for the dependency cycles that an isolation level forbids. It is a small state machine
/// that reads the kind of each edge in a cycle, and accepts the cycle if it is forbidden.
struct CyclePattern {
  typealias Kind = DependencyGraph.Kind

  /// The kind of dependency edge that a matching cycle must start with.
  let first: Kind?
  /// The state that the pattern's state machine enters after the cycle's first edge.
  let start: Int
  /// The state that the state machine must be in after the cycle's last edge.
  let accept: Int
  /// The state machine's transition table. `next[state][kind]` is the state after following a
  /// dependency edge of that kind, or -1 if the edge is not allowed. The kinds are in the order
  /// `ww`, `wr`, `rw`, `time`, `on`, `seen` (see `DependencyGraph.Kind`).
  let next: [[Int]]

  /// A cycle of transactions that overwrote each other's writes.
  static let writes = CyclePattern(
    first: .ww, start: 0, accept: 0, next: [[0, -1, -1, -1, 0, -1]])
  /// A cycle of write-read and write-write dependencies (circular information flow). Each
  /// transaction read or overwrote a value that the previous one wrote.
  static let information = CyclePattern(
    first: .wr, start: 0, accept: 0, next: [[0, 0, -1, -1, 0, -1]])
  /// A cycle with exactly one read-write dependency. A read-write dependency means that one
  /// transaction read a value and another then overwrote it.
  static let single = CyclePattern(
    first: .rw, start: 1, accept: 0, next: [[0, 0, -1, -1, 0, 0], [0, 0, -1, -1, 1, 0]])
  /// A cycle with read-write dependencies, but never two in a row. Snapshot isolation forbids such
  /// cycles (Fekete et al., "Making Snapshot Isolation Serializable", TODS 2005).
  static let apart = CyclePattern(
    first: .rw, start: 1, accept: 0, next: [[0, 0, 1, -1, 0, 0], [0, 0, -1, -1, 1, 0]])
  /// Matches a cycle that starts with a `seen` dependency and has no two consecutive read-write
  /// dependencies. A `seen` dependency orders two transactions based on what a third transaction
  /// read. Such a cycle proves that one of those reads was stale, but doesn't show which one.
  static let torn = CyclePattern(first: .seen, start: 0, accept: 0, next: apart.next)
  /// A cycle with two consecutive read-write dependencies, as in write skew.
  static let adjacent = CyclePattern(
    first: .rw, start: 1, accept: 2,
    next: [
      [-1, -1, -1, -1, -1, -1], [-1, -1, 2, -1, 1, -1], [2, 2, 2, -1, 2, 2],
    ])
  static let data = CyclePattern(first: .rw, start: 0, accept: 0, next: [[0, 0, 0, -1, 0, 0]])
  static let time = CyclePattern(first: .time, start: 0, accept: 0, next: [[0, 0, 0, 0, 0, 0]])
}

/// The strongly connected components of the dependency graph, computed for one `CyclePattern`
/// (Tarjan, SIAM J. Comput. 1972). A component with a single vertex does not count as a cycle.
struct CyclicGroups {
  private let states: Int
  private var group: [Int32]
  private var sizes: [Int32] = []

  var isEmpty: Bool { !sizes.contains { $0 > 1 } }

  /// Returns the strongly connected component of a vertex when the pattern's state machine is in
  /// `state`, or nil if the vertex is not on a cycle. `state` is ignored if the machine has only
  /// one state.
  func group(_ vertex: Int32, _ state: Int) -> Int32? {
    let number = group[Int(vertex) * states + (states == 1 ? 0 : state)]
    return sizes[Int(number)] > 1 ? number : nil
  }

  init(_ graph: DependencyGraph, _ pattern: CyclePattern) {
    states = pattern.next.count
    let count = graph.vertices * states
    group = [Int32](repeating: -1, count: count)
    var order = [Int32](repeating: -1, count: count)
    var low = order
    var visited: Int32 = 0
    var stack: [Int32] = []
    var path: [(node: Int32, edge: Int, end: Int)] = []
    func enter(_ node: Int32) {
      order[Int(node)] = visited
      low[Int(node)] = visited
      visited += 1
      stack.append(node)
      let edges = graph.edges(from: Int(node) / states)
      path.append((node, edges.lowerBound, edges.upperBound))
    }
    for root in 0..<Int32(count) where order[Int(root)] < 0 {
      enter(root)
      while let top = path.last {
        let node = Int(top.node)
        if top.edge < top.end {
          path[path.count - 1].edge += 1
          let edge = graph.edges[top.edge]
          let state = pattern.next[node % states][Int(edge.kind.rawValue)]
          if state < 0 { continue }
          let next = Int(edge.to) * states + state
          if order[next] < 0 {
            enter(Int32(next))
          } else if group[next] < 0 {
            low[node] = min(low[node], order[next])
          }
          continue
        }
        path.removeLast()
        if let parent = path.last {
          low[Int(parent.node)] = min(low[Int(parent.node)], low[node])
        }
        guard low[node] == order[node] else { continue }
        var size: Int32 = 0
        while true {
          let member = stack.removeLast()
          group[Int(member)] = Int32(sizes.count)
          size += 1
          if Int(member) == node { break }
        }
        sizes.append(size)
      }
    }
  }
}
