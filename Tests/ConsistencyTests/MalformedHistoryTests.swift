import Testing

@testable import Consistency
@testable import HistoryFiles

/// Errors in history files, and their messages.
struct MalformedHistoryTests: ReadsHistories {
  /// Each broken text with `‸` before the place of the problem, and a word of its message.
  @Test func malformed_everyKind_isRejectedWithItsPosition() {
    let good = "{\"process\":1,\"type\":\"invoke\",\"f\":\"read\",\"key\":\"a\"}"
    let write = "\"process\":1,\"type\":\"invoke\",\"f\":\"write\""
    let deep = String(repeating: "[", count: 100)
    let jsonTable: [(String, String)] = [
      ("{\"process\":‸1.5}", "fractional"), ("{\"process\":‸\"x1\"}", "`\"x1\"`"),
      ("{\"process\":‸01}", "`01`"), ("{\"process\":‸-}", "`-`"),
      ("{\"process\":‸99999999999999999999}", "64 bits"),
      ("{\"process\":1,‸\"process\":1}", "twice"), ("{\"type\":‸\"okay\"}", "\"invoke\""),
      ("{\"process\":1,\"type\":\"ok\",\"f\":‸\"enqueue\"}", "\"cas\""),
      ("{\"time\":‸1.5}", "nanoseconds"),
      ("{\"type\":\"ok\",\"f\":\"read\",\"key\":\"a\"‸}", "process"),
      ("{\"process\":1,\"f\":\"read\",\"key\":\"a\"‸}", "type"),
      ("{\"process\":1,\"type\":\"ok\",\"key\":\"a\"‸}", "\"f\""),
      ("{\(write)‸}", "value"), ("{\"value\":‸null,\(write)}", "value"),
      ("{\(write),\"key\":\"a\",\"value\":‸[1,2]}", "two values"),
      ("{\"process\":1,\"type\":\"invoke\",\"f\":\"cas\",\"value\":‸1}", "[from to]"),
      ("{\(write),\"value\":‸[1]}", "[key value]"), ("{\(write),\"value\":‸true}", "null"),
      ("{\"key\":‸null}", "null"), ("{\"key\":\"é‸\u{1}\"}", "␁"),
      ("{\"key\":\"\\‸x\"}", "after `\\`"), ("{\"key\":\"\\u‸d800\"}", "surrogate"),
      ("{\"key\":\"\\u00‸g0\"}", "hexadecimal"), ("{\"x\":‸tru}", "`tru`"),
      ("{\"x\":[1 ‸2]}", "`,`"), ("{\"x\":{‸1:2}}", "in quotes"), ("{‸}", "process"),
      ("{\"x\":\(deep.prefix(64))‸[", "nested"),
    ]
    let ednTable: [(String, String)] = [
      ("‸{:process 1", "ends inside"), ("[{:process 1‸}]", "no :type field"), ("‸[", "ends inside"),
      ("[] ‸x", "after the last"),
      ("{:a 1‸}}", "no :process field"), ("{:process 1 :type :ok :f :read :value 1}\n ‸}", "`}`"),
      ("{:process 1 ‸:process 2}", "twice"), ("{:process ‸1.5}", "whole number"),
      ("{:process 1 :type ‸1}", ":invoke"), ("{:process 1 ‸:type}", "no value"),
      ("\n\n  {:process 1 :type :ok\n    :f ‸:enqueue :value 1}", ":read"),
      ("{:process 1 :type :ok :f :read :value ‸[1 2 3]}", "[key value]"),
      ("{:process 1 :type :ok :f :read :value ‸1.5}", "whole number"),
      ("{:process 1 :type :ok :f :read :value ‸true}", "whole number"),
      ("{:process 1 :type :ok :f :read :value [1 ‸{}]}", "whole number"),
      ("{:process 1 :type :ok :f :read :value ‸99999999999999999999}", "64 bits"),
      ("{:process 1 :type :invoke :f :cas :value ‸3}", "two values"),
      ("{:process 1 :type :invoke :f :write :value ‸nil}", "without a value"),
      ("{:process 1 :type :invoke :f :write‸}", "without a value"),
      ("{:process 1 :x (1 2‸]}", "unexpected"), ("‸{:x \"abc}", "ends inside"),
      ("‸{\"process\": 0, \"type\": \"ok\"\n{\"process\": 0}", "is not closed"),
      ("{:process‸\u{a0}0, :type :ok, :f :read}", "a no-break space"),
      ("[{‸'process': 0, 'type': 'ok'}]", "a single quote"),
      ("{:process 0, ‸\u{201c}type\u{201d} :ok}", "a curly quote"),
      ("0 :invoke :write 1\n‸0 :write 1\n", "is not a valid operation"),
      ("0 :invoke :write 1\n0‸\u{a0}:ok :write 1\n", "a no-break space"),
      ("0 :invoke :read nil\n0 :ok :read‸\n1 :invoke :read nil\n", "the value that was read"),
      ("‸0;:invoke;:read;nil\n0;:ok;:read;1\n", "semicolons"),
      ("‸\"0\"\t\":invoke\"\t\":read\"\t\"nil\"\n", "quotes"),
      ("{:x #_‸}", "unexpected"), ("{:key \"\\‸q\"}", "after `\\`"), ("{:x {‸1}}", "no value"),
      ("{:x #‸ 1}", "tag"), ("{:x \(deep.prefix(64))‸\(deep)", "nested"),
      ("‸; only\n", "no operation"), ("‸foo {:process 1}", "{:process"),
      // A bracket is missing in the middle, not at the end.
      ("{:process 1 :type :ok :f :read :value 1}\n‸{:process 1\n{:process 2}", "ends inside"),
    ]
    var table: [(String, String)] = [
      ("‸", "empty"), ("‸ \n\n", "empty"), ("‸hello", "unrecognized history"),
      ("\n  ‸7", "unrecognized history"), ("[{\"process\":1‸}]", "type"),
    ]
    table += jsonTable.map { ("\(good)\n\($0.0)", $0.1) }
    table += ednTable
    for (marked, word) in table {
      let before = marked.prefix { $0 != "‸" }
      let text = String(before + marked.dropFirst(before.count + 1))
      let line = before.count { $0 == "\n" } + 1
      let column = before.split(separator: "\n", omittingEmptySubsequences: false).last!.count + 1
      for piece in [1, 5, 100_000] {
        do throws(HistoryProblem) {
          _ = try read(text, piece: piece)
          Issue.record("`\(text)` was read")
        } catch {
          #expect(error.line == line && error.column == column, "`\(text)`: \(error)")
          #expect(error.description.contains(word), "`\(text)`: \(error) without \(word)")
        }
      }
    }
  }

  @Test func malformed_notUTF8_isRejectedWithItsPosition() {
    let bytes = Array("{\"process\":1,\"key\":\"ab".utf8) + [0xff, 0x22, 0x7d]
    do throws(HistoryProblem) {
      _ = try read(bytes, piece: 4)
      Issue.record("bytes that are no text were read")
    } catch {
      #expect(error.line == 1 && error.column == 21)
    }
  }

  @Test func malformed_contradictions_areRefusedAtTheirLine() {
    let table: [(String, Int, String)] = [
      ("3 invoke write 1|3 invoke write 2", 2, "still open"),
      ("3 ok write 1", 1, "no open operation"),
      ("3 invoke write 1|3 ok write 1|3 ok write 1", 3, "no open operation"),
      ("3 invoke write 1|3 ok read 1", 2, "invoked a write at line 1"),
      ("3 invoke write 1|3 ok write 2", 2, "different value"),
      ("3 invoke write 1|3 info write 1|3 info write 1", 3, "no open operation"),
    ]
    for (events, line, word) in table {
      for isJSON in [true, false] {
        let text = events.split(separator: "|").map { event -> String in
          let words = event.split(separator: " ")
          let record = OperationRecord(
            process: Int64(words[0])!, kind: .init(rawValue: String(words[1]))!,
            function: .init(rawValue: String(words[2]))!, key: "k",
            value: .integer(Int64(words[3])!), time: nil)
          return isJSON ? HistoryWriter.json(record) : HistoryWriter.edn(record)
        }.joined(separator: "\n")
        do throws(HistoryProblem) {
          _ = try history(text)
          Issue.record("\(events) was taken")
        } catch {
          #expect(error.line == line && error.column == 1, "\(events): \(error)")
          #expect(error.description.contains(word), "\(events): \(error)")
        }
      }
    }
  }
}
