import Formatting

/// Formats a verdict as text.
public enum VerdictText {
  /// Formats the verdict as text. The result for each guarantee comes first, followed by the
  /// operations that prove each violation. Every line ends with a line feed.
  public static func text(_ verdict: Verdict, keys: Int, violationLimit: Int = 10) -> String {
    var rows = [("linearizable", verdict.linearizable, linearizableNote(verdict, keys))]
    for guarantee in SessionGuarantee.allCases {
      rows.append((guarantee.title, verdict[guarantee], note(verdict[guarantee])))
    }
    rows.append(("causal", verdict.causal, verdict.causalUnknownReason?.text ?? ""))
    var text = ""
    for (name, answer, note) in rows {
      text += name.leftAligned(21) + answer.rawValue.leftAligned(note.isEmpty ? 0 : 9) + note + "\n"
    }
    if let initial = verdict.initialThatExplains { text += "\n" + hint(initial) }
    for violation in verdict.violations.prefix(violationLimit) { text += "\n" + lines(violation) }
    if verdict.keysViolated > min(violationLimit, verdict.violations.count) {
      let rest = verdict.keysViolated - min(violationLimit, verdict.violations.count)
      text += "\nand \(counted(rest, "more key"))\n"
    }
    for breach in verdict.sessionViolations { text += "\n" + lines(breach) }
    if let causal = verdict.causalViolation { text += "\n" + lines(causal) }
    return text
  }

  private static func linearizableNote(_ verdict: Verdict, _ keys: Int) -> String {
    let unknown = max(0, verdict.keysUnknown.count - verdict.keysWithSiblings)
    var parts: [String] = []
    if verdict.keysViolated > 0 {
      parts.append("violated on \(verdict.keysViolated) of \(keys) keys")
    }
    if unknown > 0 { parts.append("\(unknown) of \(keys) keys had too many states to check") }
    if verdict.keysWithSiblings > 0 {
      parts.append("reads returned siblings on \(verdict.keysWithSiblings) of \(keys) keys")
    }
    if parts.isEmpty { parts.append(counted(keys, "key")) }
    return parts.joined(separator: "; ")
  }

  private static func hint(_ initial: InitialValue) -> String {
    let what =
      initial == .any
      ? "keys had values before the history began" : "the initial value was \(initial.text)"
    return "The history is linearizable if \(what): try --initial \(initial.text)\n"
  }

  private static func note(_ answer: Answer) -> String {
    answer == .unknown ? "the order in which values were written is unknown" : ""
  }

  private static func name(_ key: String) -> String {
    key.isEmpty ? "The register" : "Key \(OverlapChart.visible(key))"
  }

  private static func lines(_ violation: Violation) -> String {
    let count = violation.operations.count
    let these =
      violation.isSmallest
      ? count == 1 ? "what this operation" : "what these \(count) operations"
      : "what these operations and those before them"
    var text =
      "\(name(violation.key)) is not linearizable (\(violation.outOf) operations in total). "
      + "No sequential order explains \(these) returned:\n"
    for row in OverlapChart.rows(violation.operations) { text += "  \(row)\n" }
    for note in violation.notes { text += "  \(note)\n" }
    return text
  }

  private static func lines(_ breach: SessionViolation) -> String {
    var text = "\(name(breach.key)) breaks \(breach.guarantee.title):\n"
    for operation in breach.operations.prefix(20) { text += "  \(line(operation))\n" }
    return text
  }

  private static func lines(_ violation: CausalViolation) -> String {
    var text = "Causal consistency is violated: \(violation.pattern):\n"
    for (key, operation) in violation.operations.prefix(20) {
      text += "  \(line(operation))\(key.isEmpty ? "" : ", key \(OverlapChart.visible(key))")\n"
    }
    return text
  }

  private static func line(_ operation: Violation.Operation) -> String {
    let version = operation.version.map { " (version \($0))" } ?? ""
    return "\(OverlapChart.head(operation))\(version), line \(operation.line)"
  }
}
