/// Finds short dependency cycles, to show why a history violates an isolation level.
struct CycleSearch {
  private let graph: DependencyGraph
  /// The search's bookkeeping, with one element for each pair of a graph vertex and a
  /// `CyclePattern` state. `met` is the number of the last search that reached the pair. `cost` is
  /// the length of the path to it. `through` is that path's last edge, and `from` is the pattern
  /// state before that edge.
  private var met: [Int32]
  private var cost: [Int32]
  private var through: [Int32]
  private var from: [Int8]
  private var search: Int32 = 0
  private static let states = 3
  /// The maximum number of edges that one search for the smallest cycle may visit. Visiting that
  /// many takes about a third of a second.
  private static let budget = 20_000_000

  init(_ graph: DependencyGraph) {
    self.graph = graph
    met = [Int32](repeating: 0, count: graph.vertices * Self.states)
    cost = met
    through = met
    from = [Int8](repeating: 0, count: met.count)
  }

  /// The edges of the smallest cycle found that fits the pattern.
  ///
  /// - Parameter groups: The graph's strongly connected components. An edge between two components
  ///   can't be on a cycle.
  mutating func smallest(_ pattern: CyclePattern, in groups: CyclicGroups) -> [Int]? {
    var best: [Int]?
    var spent = 0
    for edge in graph.edges.indices where graph.edges[edge].kind == pattern.first {
      let first = graph.edges[edge]
      guard let group = groups.group(first.from, pattern.accept),
        group == groups.group(first.to, pattern.start)
      else { continue }
      let limit = best.map(length) ?? .max
      if limit == 2 || spent > Self.budget { break }
      if let found = back(edge, pattern, groups, below: limit, &spent), isSimple(found) {
        best = found
      }
    }
    return best
  }

  /// The length of a cycle, counted in edges between transactions. A path through a helper vertex
  /// (junction) counts as a single edge.
  private func length(_ cycle: [Int]) -> Int {
    cycle.count { graph.edges[$0].kind != .on }
  }

  private func isSimple(_ cycle: [Int]) -> Bool {
    Set(cycle.map { graph.edges[$0].from }).count == cycle.count
  }

  /// The shortest cycle through the given edge: the edge itself, followed by the shortest path from
  /// its target back to its source.
  private mutating func back(
    _ first: Int, _ pattern: CyclePattern, _ groups: CyclicGroups, below limit: Int,
    _ spent: inout Int
  ) -> [Int]? {
    search += 1
    let origin = Int(graph.edges[first].from)
    let group = groups.group(Int32(origin), pattern.accept)
    let target = origin * Self.states + pattern.accept
    let start = Int(graph.edges[first].to) * Self.states + pattern.start
    met[start] = search
    cost[start] = 1
    through[start] = -1
    var level = [start]
    var next: [Int] = []
    var length = 1
    while !level.isEmpty, length < limit {
      while let node = level.popLast() {
        if node == target { return [first] + path(to: node) }
        let state = node % Self.states
        for index in graph.edges(from: node / Self.states) {
          spent += 1
          let edge = graph.edges[index]
          let following = pattern.next[state][Int(edge.kind.rawValue)]
          guard following >= 0, groups.group(edge.to, following) == group else { continue }
          let reached = Int(edge.to) * Self.states + following
          let total = Int32(edge.kind == .on ? length : length + 1)
          if met[reached] == search, cost[reached] <= total { continue }
          met[reached] = search
          cost[reached] = total
          through[reached] = Int32(index)
          from[reached] = Int8(state)
          if edge.kind == .on { level.append(reached) } else { next.append(reached) }
        }
      }
      swap(&level, &next)
      length += 1
    }
    return nil
  }

  private func path(to end: Int) -> [Int] {
    var node = end
    var edges: [Int] = []
    while through[node] >= 0 {
      let edge = Int(through[node])
      edges.append(edge)
      node = Int(graph.edges[edge].from) * Self.states + Int(from[node])
    }
    return edges.reversed()
  }
}
