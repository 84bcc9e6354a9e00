import Consistency
import HistoryFiles

/// Reads a history of transactions in any format that `HistoryReader` supports.
public struct TransactionReader {
  private var reader = HistoryReader()
  private var events = TransactionEvents()

  public init() {}

  /// The position of a transaction that was skipped because the file ends in the middle of it.
  public var truncatedAt: (line: Int, column: Int)? { reader.truncatedAt }

  /// Notes for the user. They are available after `histories` has been called.
  public private(set) var notes: [HistoryNote] = []

  /// Whether the text contains transactions rather than single operations, judging by the first
  /// operation. Returns nil if the text doesn't yet contain a whole operation. Set `isWhole` if the
  /// text is the entire file.
  public static func recognizes(_ bytes: [UInt8], isWhole: Bool = false) -> Bool? {
    var answer: Bool?
    var reader = HistoryReader()
    let decide: HistoryReader.EventHandler = { (event, forms) throws(SyntaxError) in
      answer = try TransactionEvents.isTransaction(event, &forms)
      // The first operation is enough to tell whether this is a transaction history. Throw only to
      // stop the reader; the error is discarded below.
      throw forms.unexpected("the end")
    }
    do throws(HistoryProblem) {
      try reader.feed(bytes, decide)
      if isWhole { try reader.finish(decide) }
    } catch {}
    return answer
  }

  /// Parses the next bytes of the file. Throws if they are malformed.
  public mutating func feed(_ bytes: some Sequence<UInt8>) throws(HistoryProblem) {
    var events = events
    self.events = TransactionEvents()
    try reader.feed(bytes) { (event, forms) throws(SyntaxError) in try events.append(event, &forms)
    }
    self.events = events
  }

  /// Returns one history for each possible order of the events, the most likely order first. Call
  /// this at the end of the file.
  public mutating func histories() throws(HistoryProblem) -> [TransactionHistory] {
    var events = events
    self.events = TransactionEvents()
    try reader.finish { (event, forms) throws(SyntaxError) in try events.append(event, &forms) }
    notes = events.types.notes(ofTransactions: true) + HistoryNote.truncated(at: truncatedAt)
    return try events.histories(keepsOrder: reader.format?.keepsOrder ?? true)
  }

  /// Reads a whole file.
  public static func history(_ bytes: [UInt8]) throws(HistoryProblem) -> TransactionHistory {
    var reader = TransactionReader()
    try reader.feed(bytes)
    return try reader.histories()[0]
  }
}
