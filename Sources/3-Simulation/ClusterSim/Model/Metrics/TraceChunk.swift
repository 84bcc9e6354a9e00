/// A fixed-size block of operation traces. It is freed when the last `TraceRing` that uses it is
/// freed.
final class TraceChunk {
  /// The number of traces per chunk, which is a power of two.
  static let size = 64

  /// The memory that holds the traces. A `TraceRing` may change it only while no other ring shares
  /// the chunk.
  struct Cells: @unchecked Sendable {
    let first: UnsafeMutablePointer<OperationTrace>
  }
  let cells: Cells

  /// Creates a block of empty traces, which `TraceRing` later overwrites.
  init() {
    cells = Cells(first: .allocate(capacity: Self.size))
    cells.first.initialize(repeating: OperationTrace(), count: Self.size)
  }

  init(copyOf other: TraceChunk) {
    cells = Cells(first: .allocate(capacity: Self.size))
    cells.first.initialize(from: other.cells.first, count: Self.size)
  }

  deinit {
    // The traces are trivial values, so the memory can be freed without deinitializing them.
    cells.first.deallocate()
  }
}

/// Sharing chunks between threads is safe, because a chunk is never modified while several
/// `TraceRing` values refer to it.
extension TraceChunk: @unchecked Sendable {}
