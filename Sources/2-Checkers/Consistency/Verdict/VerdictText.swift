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
    if verdict.causal == .yes, SessionGuarantee.allCases.contains(where: { verdict[$0] == .no }) {
      text += "\n" + definitions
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

  /// Textbooks say that causal consistency implies the session guarantees. These definitions don't.
  private static let definitions = """
    The definitions differ. Causal is weak causal consistency (CC in Bouajjani et al.,
    2017): each read may order concurrent writes in its own way. The session guarantees
    (Terry et al., 1994) need one order of each key's writes for all processes.

    """

  private static func linearizableNote(_ verdict: Verdict, _ keys: Int) -> String {
    let unknown = max(0, verdict.keysUnknown.count - verdict.keysWithSiblings)
    let all = counted(keys, "key")
    var parts: [String] = []
    if verdict.keysViolated > 0 {
      parts.append("violated on \(verdict.keysViolated) of \(all)")
    }
    if unknown > 0 { parts.append("\(unknown) of \(all) had too many states to check") }
    if verdict.keysWithSiblings > 0 {
      parts.append("reads returned siblings on \(verdict.keysWithSiblings) of \(all)")
    }
    if parts.isEmpty { parts.append(all) }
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
      "\(name(violation.key)) is not linearizable (\(counted(violation.outOf, "operation")) in total). "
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
    var rows = violation.operations.map { key, operation in
      line(operation) + (key.isEmpty ? "" : ", key \(OverlapChart.visible(key))")
    }
    if rows.count > 40 {
      rows.replaceSubrange(20..<rows.count - 19, with: ["and \(rows.count - 39) more, then"])
    }
    if violation.isChain {
      rows.append("Each follows the one above it, in the same process or by reading its value.")
    }
    for row in rows { text += "  \(row)\n" }
    return text
  }

  private static func line(_ operation: Violation.Operation) -> String {
    let version = operation.version.map { " (version \($0))" } ?? ""
    return "\(OverlapChart.head(operation))\(version), line \(operation.line)"
  }
}
