import FileFormats
import Transactions

/// The object that `check --format json` prints for a history of transactions.
enum TransactionJSON {
  static func fields(
    _ verdict: TransactionVerdict, _ history: TransactionHistory, level: TransactionVerdict.Level
  ) -> [(String, JSONValue)] {
    [
      ("model", .string(history.model.rawValue)),
      ("transactions", .integer(history.transactions.count)),
      ("keys", .integer(history.keyCount)),
      ("level", .string(level.rawValue)),
      ("holds", answer(verdict.holds(level))),
      (
        "levels",
        .object(
          TransactionVerdict.Level.allCases.map { ($0.rawValue, answer(verdict.holds($0))) })
      ),
      ("anomaly_types", .array(verdict.anomalies.map { .string($0.kind.rawValue) })),
      ("anomalies", .array(verdict.anomalies.map { anomaly($0, history) })),
    ]
  }

  private static func answer(_ holds: Bool) -> JSONValue { .string(holds ? "yes" : "no") }

  private static func anomaly(
    _ anomaly: TransactionVerdict.Anomaly, _ history: TransactionHistory
  ) -> JSONValue {
    .object([
      ("type", .string(anomaly.kind.rawValue)),
      ("title", .string(anomaly.kind.title)),
      ("count", anomaly.count.map { .integer($0) } ?? .null),
      (
        "transactions",
        .array(
          anomaly.transactions.map { index in
            .object([
              ("line", .integer(history.transactions[index].line)),
              ("steps", .string(history.steps(shown: index))),
            ])
          })
      ),
      ("edges", .array(anomaly.steps.map { .string($0) })),
      ("reasons", .array(anomaly.reasons.map { .string($0) })),
    ])
  }
}
