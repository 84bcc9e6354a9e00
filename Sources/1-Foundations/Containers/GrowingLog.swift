/// A list that grows but never shrinks. It is stored in chunks. Copies of the list share each chunk
/// until one of the copies modifies that chunk.
public struct GrowingLog<Element: Sendable>: Sendable {
  private static var shift: Int { 10 }
  private static var size: Int { 1 << shift }

  private var chunks: ContiguousArray<ContiguousArray<Element>> = []
  public private(set) var count = 0

  public init() {}

  @inline(__always)
  public mutating func append(_ element: Element) {
    if count & (Self.size - 1) == 0 {
      chunks.append([])
      chunks[chunks.count - 1].reserveCapacity(Self.size)
    }
    chunks[chunks.count - 1].append(element)
    count += 1
  }

  @inline(__always)
  public subscript(index: Int) -> Element {
    get { chunks[index >> Self.shift][index & (Self.size - 1)] }
    set { chunks[index >> Self.shift][index & (Self.size - 1)] = newValue }
  }
}
