import Testing

@testable import Consistency
@testable import HistoryFiles

/// Keys that had values before the history began, and values that no write can have set.
@Suite struct InitialValueTests {
  private func verdict(
    _ text: String, _ change: (inout CheckOptions) -> Void = { $0.suggestsInitial = true }
  ) throws -> Verdict {
    var options = CheckOptions()
    change(&options)
    var intake = HistoryIntake(options)
    try intake.feed(text.utf8)
    var checker = HistoryChecker(try intake.history().0, options)
    while checker.checkNextKey() {}
    return checker.verdict()
  }

  private static let leftOver = """
    {:process 0, :type :invoke, :f :read, :value ["r1" nil], :time 1}
    {:process 0, :type :ok, :f :read, :value ["r1" 130], :time 2}
    {:process 1, :type :invoke, :f :read, :value ["r2" nil], :time 3}
    {:process 1, :type :ok, :f :read, :value ["r2" 475], :time 4}
    {:process 0, :type :invoke, :f :write, :value ["r1" 0], :time 5}
    {:process 0, :type :ok, :f :write, :value ["r1" 0], :time 6}
    {:process 1, :type :invoke, :f :read, :value ["r1" nil], :time 7}
    {:process 1, :type :ok, :f :read, :value ["r1" 0], :time 8}
    """

  @Test func valuesFromBefore_areExplainedByAny() throws {
    let plain = try verdict(Self.leftOver)
    #expect(plain.linearizable == .no && plain.initialThatExplains == .any)
    #expect(plain.violations[0].notes == ["Nobody wrote 130."])
    let any = try verdict(Self.leftOver) { $0.isInitialKnown = false }
    #expect(any.overall == .yes && any.causal == .yes)
    // The old value after a write has ended is a stale read, whatever was there before.
    let stale = Self.leftOver.replacing("\"r1\" 0], :time 8", with: "\"r1\" 130], :time 8")
    #expect(try verdict(stale) { $0.isInitialKnown = false }.linearizable == .no)
    #expect(try verdict(stale).initialThatExplains == nil)
  }

  @Test func oneRegister_thatStartedAt0_isExplainedBy0() throws {
    let text = "4 :invoke :read nil\n4 :ok :read 0\n1 :invoke :write 2\n1 :ok :write 2\n"
    #expect(try verdict(text).initialThatExplains == .all(0))
    #expect(try verdict(text) { $0.initial = 0 }.overall == .yes)
    #expect(try verdict(text) { $0.initial = "0" }.overall == .yes)
  }

  /// Key-value stores answer with an empty text for a missing key.
  @Test func emptyText_isNoValue() throws {
    let text = "4 :invoke :get nil\n4 :ok :get \"\"\n"
    #expect(try verdict(text).overall == .yes)
    #expect(try verdict(text) { $0.initial = "" }.overall == .yes)
  }

  /// A write whose client timed out was recorded as failed.
  @Test func failedWrite_thatWasRead_isNamed() throws {
    let text = """
      0 :invoke :write 1
      0 :fail :write 1 :timeout
      1 :invoke :read nil
      1 :ok :read 1
      """
    let verdict = try verdict(text)
    #expect(verdict.linearizable == .no)
    #expect(verdict.violations[0].notes.count == 1)
    #expect(
      verdict.violations[0].notes[0].hasPrefix(
        "1 was written only by process 0 on line 1, and that write failed."))
    #expect(try self.verdict(text.replacing(":fail", with: ":info")).overall == .yes)
  }
}
