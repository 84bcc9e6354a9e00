/// A graph of which transactions must have come before which others, and why.
///
/// The vertices are the transactions, followed by helper vertices called junctions. If each of m
/// transactions precedes each of n others, routing through junctions takes about m + n edges
/// instead of m × n.
struct DependencyGraph {
  enum Kind: UInt8 {
    /// A write-write dependency: the transaction `to` overwrote a value that `from` wrote, or
    /// appended after that value.
    case ww
    /// A write-read dependency: the transaction `to` read a value that `from` wrote.
    case wr
    /// A read-write dependency: the transaction `from` read a value that `to` then replaced.
    case rw
    /// A real-time dependency: the transaction `from` ended before `to` began. The order can also
    /// be inferred from a third transaction, `witness`, that began after `from` ended and read the
    /// value that `to` wrote.
    case time
    /// An edge that leaves a junction (a helper vertex that is not a transaction). In a path, this
    /// edge counts as the same kind as the edge that led into the junction.
    case on
    /// A dependency inferred from a third transaction's reads. The reader saw a write by `from`, so
    /// its snapshot includes `from`. For a key that both transactions wrote, it read the value
    /// written by `to`. Under snapshot isolation, this proves that `to` came after `from`.
    case seen
  }

  struct Edge {
    var from: Int32
    var to: Int32
    var kind: Kind
    var key: Int32 = -1
    /// The transaction whose read of the key proves this dependency, or -1 if there is none.
    var witness: Int32 = -1
    /// `before` is the version that transaction `from` read or wrote. `after` is the version that
    /// transaction `to` wrote.
    var before: Name = NameTable.none
    var after: Name = NameTable.none
  }

  let transactions: Int
  private(set) var vertices: Int
  private(set) var edges: [Edge] = []
  /// For each vertex, the index of its first outgoing edge. `seal` fills this array.
  private(set) var starts: [Int32] = []

  init(transactions: Int) {
    self.transactions = transactions
    vertices = transactions
  }

  mutating func junction() -> Int32 {
    vertices += 1
    return Int32(vertices - 1)
  }

  mutating func link(_ edge: Edge) {
    if edge.from != edge.to { edges.append(edge) }
  }

  /// A transaction and the value that it wrote.
  struct Writer {
    var transaction: Int32
    var value: Name
  }

  /// Adds a read-write dependency from each transaction that read the version `before` to each
  /// other transaction that overwrote it.
  ///
  /// - Parameter writers: The writers, without duplicates and sorted by transaction index.
  mutating func link(readers: [Int32], of before: Name, to writers: [Writer], key: Int32) {
    guard !readers.isEmpty, !writers.isEmpty else { return }
    if min(readers.count, writers.count) <= 2 {
      for reader in readers {
        for writer in writers {
          link(
            Edge(
              from: reader, to: writer.transaction, kind: .rw, key: key, before: before,
              after: writer.value))
        }
      }
      return
    }
    // Build two chains of helper vertices, so that a single edge can reach many writers. From
    // `up[i]`, writer i and all earlier writers are reachable. From `down[i]`, writer i and all
    // later ones are.
    let up = writers.map { _ in junction() }
    let down = writers.map { _ in junction() }
    for (index, writer) in writers.enumerated() {
      for chain in [up, down] {
        link(
          Edge(
            from: chain[index], to: writer.transaction, kind: .on, key: key, after: writer.value))
      }
      if index > 0 {
        link(Edge(from: up[index], to: up[index - 1], kind: .on))
        link(Edge(from: down[index - 1], to: down[index], kind: .on))
      }
    }
    for reader in readers {
      let index = writers.partitionPoint { $0.transaction >= reader }
      let isWriter = index < writers.count && writers[index].transaction == reader
      if index > 0 {
        link(Edge(from: reader, to: up[index - 1], kind: .rw, key: key, before: before))
      }
      let next = isWriter ? index + 1 : index
      if next < writers.count {
        link(Edge(from: reader, to: down[next], kind: .rw, key: key, before: before))
      }
    }
  }

  /// Sorts the edges by their source vertex. No edges may be added afterward.
  mutating func seal() {
    starts = [Int32](repeating: 0, count: vertices + 1)
    for edge in edges { starts[Int(edge.from) + 1] += 1 }
    for vertex in 0..<vertices { starts[vertex + 1] += starts[vertex] }
    var nextIndices = starts
    var sorted = edges
    for edge in edges {
      sorted[Int(nextIndices[Int(edge.from)])] = edge
      nextIndices[Int(edge.from)] += 1
    }
    edges = sorted
  }

  func edges(from vertex: Int) -> Range<Int> { Int(starts[vertex])..<Int(starts[vertex + 1]) }
}

extension Array {
  /// Uses binary search to find the first element that satisfies `fits`. All later elements must
  /// satisfy it too.
  func partitionPoint(where fits: (Element) -> Bool) -> Int {
    var low = 0
    var high = count
    while low < high {
      let middle = (low + high) / 2
      if fits(self[middle]) { high = middle } else { low = middle + 1 }
    }
    return low
  }
}
