@testable import Consistency
@testable import HistoryFiles

/// Shared by the test suites for history files.
protocol ReadsHistories {}

extension ReadsHistories {
  /// Reads a text in pieces of the given size.
  func read(
    _ text: String, piece: Int = 7, limits: HistoryLimits = HistoryLimits()
  ) throws(HistoryProblem) -> [LocatedRecord] {
    try read(Array(text.utf8), piece: piece, limits: limits)
  }

  func read(
    _ bytes: [UInt8], piece: Int, limits: HistoryLimits = HistoryLimits()
  ) throws(HistoryProblem) -> [LocatedRecord] {
    var reader = HistoryReader(limits: limits)
    var records: [LocatedRecord] = []
    var start = 0
    while start < bytes.count {
      let end = min(bytes.count, start + piece)
      try reader.feed(bytes[start..<end], into: &records)
      start = end
    }
    try reader.finish(into: &records)
    return records
  }

  func history(_ text: String) throws(HistoryProblem) -> History {
    var builder = HistoryBuilder()
    for record in try read(text) { try builder.add(record) }
    return try builder.history()
  }
}
