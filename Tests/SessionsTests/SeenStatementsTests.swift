import Dashboard
import Testing

@testable import Sessions

struct SeenStatementsTests {
  private static let id = "cache/cache-lowers-latency"

  @Test func mark_underAnEarlierSentence_countsWithoutItsValues() {
    let marks = SeenStatements.marks(in: ["3ms\t1ms\tIt makes answers faster."])
    #expect(marks[Self.id] == .unmeasured)
  }

  @Test func mark_underTheID_keepsItsValues() {
    let marks = SeenStatements.marks(in: [
      "3ms\t1ms\tIt makes answers faster.", "4ms\t2ms\t\(Self.id)",
    ])
    #expect(marks[Self.id] == StatementValues(first: "4ms", last: "2ms"))
  }
}
