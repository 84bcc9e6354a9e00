/// Tells whether a stream of keys has more than one, without keeping them.
package struct KeyVariety {
  private var first: [UInt8] = []
  private var count = 0
  private var differs = false

  package init() {}

  /// Whether there were several requests, all for the same key.
  package var repeatsOneKey: Bool { count > 1 && !differs }

  mutating func note(_ key: UnsafeRawBufferPointer) {
    guard !differs else { return }
    if count == 0 { first = Array(key) }
    differs = !key.elementsEqual(first)
    count += 1
  }
}
