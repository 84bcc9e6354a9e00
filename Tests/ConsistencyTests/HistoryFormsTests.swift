import Testing

@testable import Consistency
@testable import HistoryFiles

/// The formats in which people have histories.
@Suite struct HistoryFormsTests {
  private func verdict(
    _ text: String, _ format: HistoryReader.Format
  ) throws -> (Answer, operations: Int) {
    var intake = HistoryIntake()
    try intake.feed(text.utf8)
    let (history, found) = try intake.history()
    #expect(found == format)
    var checker = HistoryChecker(history)
    while checker.checkNextKey() {}
    let verdict = checker.verdict()
    return (verdict.linearizable, verdict.operations)
  }

  @Test(arguments: [("ab", Answer.yes), ("ba", .no), ("b", .no), ("", .no)])
  func putGetAppend_asInPorcupinesLogs(found: String, answer: Answer) throws {
    let text = """
      {:process 0, :type :invoke, :f :get, :key "1", :value nil}
      {:process 0, :type :ok, :f :get, :key "1", :value ""}
      {:process 0, :type :invoke, :f :put, :key "1", :value "a"}
      {:process 0, :type :ok, :f :put, :key "1", :value "a"}
      {:process 1, :type :invoke, :f :append, :key "1", :value "b"}
      {:process 1, :type :ok, :f :append, :key "1", :value "b"}
      {:process 0, :type :invoke, :f :get, :key "1", :value nil}
      {:process 0, :type :ok, :f :get, :key "1", :value "\(found)"}
      """
    #expect(try verdict(text, .edn) == (answer, 4))
  }

  @Test func acquireRelease_oneHolderAtATime() throws {
    func line(_ process: Int, _ type: String, _ function: String) -> String {
      "{\"process\": \(process), \"type\": \"\(type)\", \"f\": \"\(function)\", \"value\": null}\n"
    }
    let first = line(1, "invoke", "acquire") + line(1, "ok", "acquire")
    let second = line(2, "invoke", "acquire") + line(2, "ok", "acquire")
    let release = line(1, "invoke", "release") + line(1, "ok", "release")
    #expect(try verdict(first + release + second, .jsonLines) == (.yes, 3))
    #expect(try verdict(first + second + release, .jsonLines) == (.no, 3))
  }

  @Test func oneArray_withoutKeys_withANemesis() throws {
    let text = """
      [
        {"process": 0, "type": "invoke", "f": "write", "value": 1},
        {"process": "nemesis", "type": "info", "f": "start-partition", "value": {"n1": ["n2"]}},
        {"process": 0, "type": "ok",
         "f": "write", "value": 1},
        {"process": 0, "type": "invoke", "f": "read", "value": null},
        {"process": 0, "type": "ok", "f": "read", "value": 2}
      ]
      """
    #expect(try verdict(text, .jsonArray) == (.no, 2))
  }

  @Test func log_ofJepsen() throws {
    let text = """
      INFO  jepsen.core - Worker 0 starting
      INFO  jepsen.util - 0\t:invoke\t:write\t3
      INFO  jepsen.util - :nemesis\t:info\t:start\t"Cut off {:n1 #{:n2}}"
      INFO  jepsen.util - 0\t:ok\t:write\t3
      INFO  jepsen.util - 1\t:invoke\t:cas\t[3 4]
      INFO  jepsen.util - 1\t:info\t:cas\t:timed-out
      INFO  jepsen.util - 2\t:invoke\t:read\tnil
      INFO  jepsen.util - 2\t:ok\t:read\t4
      """
    #expect(try verdict(text, .log) == (.yes, 3))
    let bare = text.replacing("INFO  jepsen.util - ", with: "")
      .split(separator: "\n").dropFirst().joined(separator: "\n")
    #expect(try verdict(bare, .log) == (.yes, 3))
    // As a spreadsheet saves it.
    #expect(try verdict(bare.replacing("\t", with: ","), .log) == (.yes, 3))
    #expect(try verdict(bare + "\n2\t:invoke\t:read\tnil\n2\t:ok\t:read\t3", .log) == (.no, 4))
    // Errors are reported with their line.
    do throws(HistoryProblem) {
      var intake = HistoryIntake()
      try intake.feed((bare + "\n0\t:invoke\t:enqueue\t4").utf8)
      _ = try intake.history()
      Issue.record("an unknown operation was read")
    } catch {
      #expect(error.line == 8 && error.column == 11, "\(error)")
    }
  }

  /// Jepsen prints the test first, whose generator looks like an operation, and the results last.
  @Test func wholeLog_ofJepsen() throws {
    let text = """
      2025-06-23 13:09:51,244{GMT}\tINFO\t[main] jepsen.core: Running test:
      {:name "register"
       :generator {:type :invoke, :f :read}
       :nodes ["n1" "n2"]}

      2025-06-23 13:09:52,409{GMT}\tINFO\t[jepsen worker 0] jepsen.util: 0\t:invoke\t:write\t1
      2025-06-23 13:09:52,790{GMT}\tINFO\t[jepsen worker 0] jepsen.util: 0\t:ok\t:write\t1
      2025-06-23 13:09:52,800{GMT}\tINFO\t[jepsen worker 1] jepsen.util: 1\t:invoke\t:read\tnil
      2025-06-23 13:09:52,901{GMT}\tINFO\t[jepsen worker 1] jepsen.util: 1\t:ok\t:read\t1
      2025-06-23 13:09:53,000{GMT}\tWARN\t[main] my.client: 1 :ok :read 2

      """
    #expect(try verdict(text, .log) == (.yes, 2))
    #expect(try verdict(text.replacing("\n", with: "\r"), .log) == (.yes, 2))
  }

  @Test(arguments: [
    "[70 :invoke :read nil]\n[70 :ok :read 3]\n[71 :invoke :write 3]\n[71 :ok :write 3]",
    "[[70 :invoke :read nil] [70 :ok :read 3] [71 :invoke :write 3] [71 :ok :write 3]]",
    #"[[70, "invoke", "read", null], [70, "ok", "read", 3], [71, "invoke", "write", 3], [71, "ok", "write", 3]]"#,
  ])
  func vectors_asInOldKnossos(_ text: String) throws {
    // Nobody had written 3 yet.
    #expect(try verdict(text, text.contains("\"") ? .jsonArray : .edn) == (.no, 2))
    #expect(
      try verdict(
        text.replacing("read 3", with: "read nil").replacing("\"read\", 3", with: "\"read\", null"),
        text.contains("\"") ? .jsonArray : .edn)
        == (.yes, 2))
  }

  /// Lua and pandas write 4 as 4.0, and many stores return numbers as texts.
  @Test func numbers_asDecimalsOrStrings_areEqual() throws {
    let text = """
      {"process": "0", "type": "invoke", "f": "write", "key": 7.0, "value": 4}
      {"process": 0.0, "type": "ok", "f": "write", "key": "7", "value": 4.0}
      {"process": 1, "type": "invoke", "f": "read", "key": "\\u0037", "value": null}
      {"process": 1, "type": "ok", "f": "read", "key": "7", "value": "4"}
      """
    #expect(try verdict(text, .jsonLines) == (.yes, 2))
    #expect(try verdict(text.replacing("\"4\"", with: "\"04\""), .jsonLines) == (.no, 2))
  }

  /// A history that ends anywhere, because the test was killed, never accuses a correct database.
  @Test(arguments: [
    "{:process %p, :type :%t, :f :%f, :value %v}\n", "[%p :%t :%f %v]\n", "%p\t:%t\t:%f\t%v\n",
    "INFO [jepsen worker %p] jepsen.util: %p\t:%t\t:%f\t%v\n",
    "{\"process\": %p, \"type\": \"%t\", \"f\": \"%f\", \"value\": %v}\n",
  ])
  func cutOff_anywhere_isJudgedWithoutItsEnd(_ form: String) throws {
    let isJSON = form.contains("\"")
    var text = ""
    for (process, type, function, value) in [
      (10, "invoke", "write", "125"), (10, "ok", "write", "125"), (11, "invoke", "read", "nil"),
      (11, "ok", "read", "125"), (10, "invoke", "write", "1377"), (10, "ok", "write", "1377"),
      (11, "invoke", "read", "nil"), (11, "ok", "read", "1377"),
    ] {
      text += form.replacing("%p", with: "\(process)").replacing("%t", with: type)
        .replacing("%f", with: function)
        .replacing("%v", with: isJSON && value == "nil" ? "null" : value)
    }
    for end in text.utf8.indices.dropFirst(
      text.utf8.firstIndex(of: 0x0a)!.utf16Offset(in: text) + 1)
    {
      var intake = HistoryIntake()
      try intake.feed(text.utf8[..<end])
      let history = try intake.history().0
      var checker = HistoryChecker(history)
      while checker.checkNextKey() {}
      #expect(checker.verdict().overall == .yes, "\(text[..<end].suffix(60))")
      let isWhole = text.utf8[text.utf8.index(before: end)] == 0x0a
      if isWhole { #expect(intake.truncatedAt == nil) }
    }
  }
}
