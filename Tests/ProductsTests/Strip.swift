/// What one data center's reads or writes got, for each second in which they were sent. The README of
/// `RealSystems/failover` has the letters.
struct Strip {
  /// The outcomes that had at least a fifth, from a second after the fault on, for 2s or more.
  struct Phase {
    let outcomes: String
    let start: Int
  }

  /// One letter for each request. The fault begins with the first second.
  let seconds: [String]

  /// The outcomes that have at least a fifth of each second.
  var mainOutcomes: [String] {
    seconds.map { second in
      "owsSfF".filter { letter in second.count { $0 == letter } * 5 >= max(1, second.count) }
    }
  }

  /// All is well before the fault, so the first phase is always `o`.
  var phases: [Phase] {
    let outcomes = mainOutcomes
    var phases = [Phase(outcomes: "o", start: 0)]
    for (second, pair) in zip(outcomes, outcomes.dropFirst()).enumerated()
    where pair.0 == pair.1 && pair.0 != phases.last!.outcomes {
      phases.append(Phase(outcomes: pair.0, start: second))
    }
    return phases
  }

  /// Such as `F@0 w@20 o@35`.
  var summary: String {
    let changes = phases.dropFirst().map { "\($0.outcomes)@\($0.start)" }
    return changes.isEmpty ? "o" : changes.joined(separator: " ")
  }

  /// Whether this has the phases of one of the runs, each beginning within the range of the runs that
  /// have them, widened by 25% or 2s.
  func agrees(with runs: [Strip]) -> Bool {
    let own = phases
    let alike = runs.map(\.phases).filter { $0.map(\.outcomes) == own.map(\.outcomes) }
    return !alike.isEmpty
      && own.indices.allSatisfy { index in
        let starts = alike.map { Double($0[index].start) }
        let (first, last) = (starts.min()!, starts.max()!)
        return (first - max(2, first / 4)...last + max(2, last / 4))
          .contains(Double(own[index].start))
      }
  }
}
