import Testing

@testable import Consistency
@testable import HistoryFiles

/// Files in which the lines, the times or both are not in the order of the events.
@Suite struct EventOrderTests {
  /// Whether some order in which the events may have happened explains the history.
  private func isExplained(_ text: String) throws -> Bool {
    var intake = HistoryIntake()
    try intake.feed(text.utf8)
    return try intake.histories().0.contains { history in
      var checker = HistoryChecker(history)
      while checker.checkNextKey() {}
      return checker.verdict().overall == .yes
    }
  }

  private static func line(
    _ process: Int, _ type: String, _ function: String, _ value: Int?, _ more: String = ""
  ) -> String {
    "{\"process\": \(process), \"type\": \"\(type)\", \"f\": \"\(function)\", \"value\": "
      + "\(value.map(String.init) ?? "null")\(more)}\n"
  }

  private static func edn(_ text: String) -> String {
    text.replacing("null", with: "nil").replacing(#/"(invoke|ok|read|write)"/#) {
      ":\($0.output.1)"
    }
    .replacing(#/"(\w+)":/#) { ":\($0.output.1)" }
  }

  @Test func index_decides_whateverTheLinesAndTimes() throws {
    let lines = [
      Self.line(1, "invoke", "write", 5, ", \"index\": 0, \"time\": 9"),
      Self.line(1, "ok", "write", 5, ", \"index\": 1, \"time\": 8"),
      Self.line(2, "invoke", "read", nil, ", \"index\": 2, \"time\": 1"),
      Self.line(2, "ok", "read", 5, ", \"index\": 3, \"time\": 2"),
    ]
    let sorted = [lines[2], lines[3], lines[0], lines[1]].joined()
    #expect(try isExplained(sorted))
    #expect(try isExplained(Self.edn(sorted)))
    #expect(
      try !isExplained(sorted.replacing("\"read\", \"value\": 5", with: "\"read\", \"value\": 6")))
  }

  /// Each client has a file of its own, and they were joined.
  @Test func joinedFiles_areOrderedByTime() throws {
    func text(_ found: Int?) -> String {
      Self.line(1, "invoke", "read", nil, ", \"time\": 30")
        + Self.line(1, "ok", "read", found, ", \"time\": 40")
        + Self.line(2, "invoke", "write", 5, ", \"time\": 10")
        + Self.line(2, "ok", "write", 5, ", \"time\": 20")
    }
    for form in [{ $0 }, Self.edn] {
      #expect(try isExplained(form(text(5))))
      #expect(try !isExplained(form(text(nil))), "a stale read")
    }
  }

  /// With clocks that only know milliseconds, an end and a beginning at the same time may overlap.
  @Test func coarseTimestamps_causeNoFalseViolation() throws {
    func text(_ time: Int) -> String {
      Self.line(1, "invoke", "write", 5, ", \"time\": 1")
        + Self.line(1, "ok", "write", 5, ", \"time\": 2")
        + Self.line(2, "invoke", "read", nil, ", \"time\": \(time)")
        + Self.line(2, "ok", "read", nil, ", \"time\": 4")
    }
    #expect(try isExplained(text(2)))
    #expect(try !isExplained(text(3)))
  }

  /// One file, written as things happened by machines whose clocks differ.
  @Test func clockSkew_causesNoFalseViolation() throws {
    let text =
      Self.line(1, "invoke", "write", 5, ", \"time\": 1000")
      + Self.line(1, "ok", "write", 5, ", \"time\": 1010")
      + Self.line(2, "invoke", "read", nil, ", \"time\": 500")
      + Self.line(2, "ok", "read", 5, ", \"time\": 510")
      + Self.line(1, "invoke", "write", 6, ", \"time\": 1020")
      + Self.line(1, "ok", "write", 6, ", \"time\": 1030")
    #expect(try isExplained(text))
  }

  @Test func swappedLines_ofALog_areReordered() throws {
    let log = "1\t:invoke\t:write\t5\n2\t:ok\t:read\t5\n2\t:invoke\t:read\tnil\n1\t:ok\t:write\t5\n"
    #expect(try isExplained(log))
    #expect(throws: HistoryProblem.self) { try isExplained("2\t:ok\t:read\t5\n") }
  }
}
