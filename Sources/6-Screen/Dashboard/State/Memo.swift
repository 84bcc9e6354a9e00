/// Keeps values that are slow to build, one of each type, for as long as their inputs stay the same.
///
/// The copies of a page share one. They are all used on one thread, and a value follows from its
/// inputs, so none can see another's.
final class Memo: @unchecked Sendable {
  private var slots: [ObjectIdentifier: (inputs: [any Equatable], value: Any)] = [:]

  /// Returns the value that was built for these inputs, or builds it. The value must not hold on to
  /// the memo's owner, or to a `Scene`.
  func value<Value>(for inputs: [any Equatable], _ build: () -> Value) -> Value {
    let slot = ObjectIdentifier(Value.self)
    if let known = slots[slot], known.inputs.elementsEqual(inputs, by: { $0.equals($1) }) {
      return known.value as! Value
    }
    let value = build()
    slots[slot] = (inputs, value)
    return value
  }
}

extension Equatable {
  func equals(_ other: Any) -> Bool { (other as? Self).map { $0 == self } ?? false }
}
