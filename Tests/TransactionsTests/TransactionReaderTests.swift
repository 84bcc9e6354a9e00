import Testing

@testable import Transactions

@Suite struct TransactionReaderTests {
  /// The same two transactions in every format that Jepsen's users have.
  private static let forms = [
    """
    {:type :invoke, :process 0, :f :txn, :value [[:append :x 1] [:r :y nil]], :time 1, :index 0}
    {:type :info, :process :nemesis, :f :kill, :value [:killed #{"n1"} {:a \\]}]}
    {:type :ok, :process 0, :f :txn, :value [[:append :x 1] [:r :y [7 8]]], :time 2, :index 1}
    {:type :fail, :process 1, :f :txn, :value [[:append :x 2]], :error [:aborted "no"]}
    """,
    """
    ; as a vector of records
    [#_ {:index 9 :type :ok :process 9 :f :txn :value [[:append :x 9]]}
     #jepsen.history.Op{:index 0 :type :invoke :process 0 :f :txn :value [[:append :x 1] [:r :y]]}
     #jepsen.history.Op{:index 1 :type :ok :process 0 :f :txn :value ([:append :x 1] [:r :y (7 8)])}
     #jepsen.history.Op{:index 2 :type :fail :process 1 :f :txn :value [[:append :x 2]]}]
    """,
    """
    {"type": "invoke", "process": 0, "f": "txn", "value": [["append", "x", 1], ["r", "y", null]]}
    {"type": "ok", "process": 0, "f": "txn", "value": [["append", "x", 1], ["r", "y", [7, 8]]]}
    {"type": "fail", "process": 1, "f": "txn", "value": [["append", "x", 2]], "error": {"a": [1]}}
    """,
    """
    [{"process":0,"value":[["append","x",1],["r","y",null]],"type":"invoke","f":"txn"},
     {"process":0,"value":[["append","x",1],["r","y",[7,8]]],"type":"ok","f":"txn"},
     {"process":1,"value":[["append","x",2]],"type":"fail","f":"txn"}]
    """,
    """
    12:01:02 INFO [jepsen worker 0] jepsen.util: 0\t:invoke\t:txn\t[[:append :x 1] [:r :y nil]]
    12:01:02 INFO [jepsen worker 0] jepsen.util: 0\t:ok\t:txn\t[[:append :x 1] [:r :y [7 8]]]
    12:01:02 INFO [jepsen worker 1] jepsen.util: 1\t:fail\t:txn\t[[:append :x 2]]\t:conflict

    """,
    """
    [0 :invoke :txn [[:append "\\u0078" 1] [:r "y" nil]]]
    [0 :ok :txn [[:append "x" 1.0] [:r "y" ["7" 8.0]]]]
    [1 :fail :txn [[:append "x" 2]]]
    """,
  ]

  @Test(arguments: forms)
  func everyForm_isReadAlike(_ text: String) throws {
    #expect(TransactionReader.recognizes(Array(text.utf8)) == true)
    let history = try TransactionReader.history(Array(text.utf8))
    #expect(history.model == .listAppend)
    #expect(history.transactions.map(\.outcome) == [.committed, .aborted])
    #expect(history.steps(shown: 0) == "append 1 to x, read y = [7 8]")
    #expect(history.steps(shown: 1) == "append 2 to x")
  }

  @Test func otherHistories_areLeftToOthers() {
    let single = #"{"process": 3, "type": "invoke", "f": "write", "key": "k", "value": 42}"#
    #expect(TransactionReader.recognizes(Array(single.utf8)) == false)
    #expect(TransactionReader.recognizes(Array("{:process 1 :f :txn :va".utf8)) == nil)
  }

  /// A key or a value may be written with escapes in one line and without them in another.
  @Test func escapes_areDecoded() throws {
    let text = #"""
      {"type": "ok", "process": 0, "f": "txn", "value": [["append", "caf\u00e9", "\u00fc"]]}
      {"type": "ok", "process": 1, "f": "txn", "value": [["r", "café", ["ü"]]]}
      """#
    let history = try TransactionReader.history(Array(text.utf8))
    #expect(history.keyCount == 1)
    #expect(try TransactionChecker.verdict(history).anomalies.isEmpty)
  }

  /// As some clients of Jepsen and Knossos's multi-register call them.
  @Test(arguments: [
    """
    {:type :invoke, :f :write, :value [[:w 9 1]], :process 0, :index 0}
    {:type :ok, :f :write, :value [[:w 9 1]], :process 0, :index 1}
    {:type :invoke, :f :read, :value [[:r 9 nil]], :process 1, :index 2}
    {:type :ok, :f :read, :value [[:r 9 1]], :process 1, :index 3}
    """,
    """
    {:type :invoke, :f :txn, :value [[:write 9 1]], :process 0, :time 1}
    {:type :ok, :f :txn, :value [[:write 9 1]], :process 0, :time 2}
    {:type :invoke, :f :txn, :value [[:read 9 nil]], :process 1, :time 3}
    {:type :ok, :f :txn, :value [[:read 9 1]], :process 1, :time 4}
    """,
  ])
  func otherNames_areTransactions(_ text: String) throws {
    #expect(TransactionReader.recognizes(Array(text.utf8)) == true)
    let history = try TransactionReader.history(Array(text.utf8))
    #expect(history.model == .register && history.steps(shown: 1) == "read 9 = 1")
    #expect(try TransactionChecker.verdict(history).anomalies.isEmpty)
  }

  /// Wherever the file ends, the transactions before it are judged, and none is accused.
  @Test func truncatedFile_causesNoFalseAnomaly() throws {
    let text = Self.forms[0]
    for end in text.utf8.indices.dropFirst(200) {
      var reader = TransactionReader()
      try reader.feed(text.utf8[..<end])
      let history = try reader.histories()[0].withValuesBefore()
      #expect(try TransactionChecker.verdict(history).holds(.readCommitted), "\(text[..<end])")
    }
  }

  /// Changed bytes give a history or a problem with its place, never a trap.
  @Test func anyBytes_endInAHistoryOrAProblem() {
    var refused = 0
    for seed in 0..<1000 {
      var random = Seeded(seed)
      var bytes = Array(Self.forms[random.below(Self.forms.count)].utf8)
      for _ in 0...random.below(4) { bytes[random.below(bytes.count)] = UInt8(random.below(256)) }
      _ = TransactionReader.recognizes(bytes, isWhole: random.chance(50))
      do {
        let history = try TransactionReader.history(bytes)
        _ = TransactionText.text(try TransactionChecker.verdict(history), history)
      } catch {
        refused += 1
        #expect("\(error)".first?.isNumber == true, "seed \(seed): \(error)")
      }
    }
    #expect((200..<900).contains(refused), "\(refused)")
  }

  @Test func swappedLines_areReordered() throws {
    let text = """
      0 :ok :txn [[:append x 1]]
      0 :invoke :txn [[:append x 1]]

      """
    let history = try TransactionReader.history(Array(text.utf8))
    #expect(history.transactions.map(\.outcome) == [.committed])
  }

  @Test(arguments: [
    ("{:type :ok :value [[:append x 1] [:bad x 2]]}", "1:35: unexpected `:bad` in a transaction"),
    (
      "{:type :ok :value [[:append x 1]]}\n{:type :ok :value [[:w x 2]]}",
      "2:21: the history mixes lists and registers"
    ),
    (
      "{:type :ok :value [[:w x 1]]}\n{:type :ok :value [[:w x 1]]}",
      "2:1: 1 was already written to key x on line 1"
    ),
    ("{:type :ok :value [[:w x 1]]", "1:1: the file ends inside the operation"),
    ("{:type :odd :value [[:w x 1]]}", "1:8: unexpected `:odd`; expected :invoke"),
    (#"{"process": true, "type": "ok", "value": [["w", "x", 1]]}"#, "1:13: unexpected `true`"),
  ])
  func mistakes(_ text: String, _ problem: String) {
    #expect {
      _ = try TransactionChecker.verdict(TransactionReader.history(Array(text.utf8)))
    } throws: { error in
      if !"\(error)".hasPrefix(problem) { print("GOT \(error)") }
      return "\(error)".hasPrefix(problem)
    }
  }
}
