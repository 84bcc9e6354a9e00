import Consistency
import HistoryFiles

/// Formats history files for `clustertop check`, one event per line.
public enum HistoryLines {
  /// Returns the file's format: EDN if the name ends in `.edn`, and JSON Lines otherwise.
  public static func format(ofFile name: String) -> HistoryReader.Format {
    name.hasSuffix(".edn") ? .edn : .jsonLines
  }

  /// One line of JSON for a record, without a line feed.
  public static func line(_ record: OperationRecord) -> String { HistoryWriter.json(record) }

  /// Formats the records as text, one line each. Every line ends with a line feed.
  public static func text(
    _ records: some Sequence<OperationRecord>, _ format: HistoryReader.Format = .jsonLines
  ) -> String {
    records.reduce(into: "") { text, record in
      text += format == .edn ? HistoryWriter.edn(record) : HistoryWriter.json(record)
      text += "\n"
    }
  }
}
