extension TransactionHistory {
  /// Returns a copy of the history in which values that no transaction wrote count as the initial
  /// state of their key. For a list, the initial state is the longest run of such values at the
  /// start of any read.
  ///
  /// - Parameter value: If given, only this value may count as an initial value.
  public func withValuesBefore(_ value: String? = nil) -> TransactionHistory {
    var written: Set<UInt64> = []
    func code(_ key: Int32, _ value: Name) -> UInt64 {
      UInt64(UInt32(bitPattern: key)) << 32 | UInt64(UInt32(bitPattern: value))
    }
    for step in steps where step.isWrite { written.insert(code(step.key, step.value)) }
    func isOld(_ key: Int32, _ name: Name) -> Bool {
      name != NameTable.none && !written.contains(code(key, name))
        && (value == nil || value == names.text(name))
    }
    // What each key held before the history began: a list, or a single value.
    var before = [[Name]](repeating: [], count: keys.count)
    for transaction in transactions where transaction.outcome == .committed {
      for step in steps[transaction.steps] where !step.isWrite {
        let key = Int(step.key)
        if model == .listAppend {
          let start = Array(list(step).prefix { isOld(step.key, $0) })
          if start.count > before[key].count { before[key] = start }
        } else if before[key].isEmpty, isOld(step.key, step.value) {
          before[key] = [step.value]
        }
      }
    }
    var history = self
    for index in steps.indices where !steps[index].isWrite {
      let step = steps[index]
      let old = before[Int(step.key)]
      if old.isEmpty { continue }
      if model == .register, step.value == old[0] {
        history.steps[index].value = NameTable.none
      } else if model == .listAppend, list(step).starts(with: old) {
        history.steps[index].list = (step.list.lowerBound + Int32(old.count))..<step.list.upperBound
      }
    }
    return history
  }
}
