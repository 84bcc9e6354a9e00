/// A kind of history that other tools write but that clustertop cannot check.
public enum UncheckedHistory: String, Sendable {
  case broadcast = "Maelstrom's broadcast workload"
  case counter = "a counter or set workload, such as Maelstrom's g-counter, pn-counter or g-set"
  case kafka = "Maelstrom's or Jepsen's Kafka workload"
  case echo = "Maelstrom's echo workload"
  case uniqueIDs = "Maelstrom's unique-ids workload"
  case queue = "a queue workload"
  case bank = "a bank workload"
  case etcdReport = "etcd's robustness tests"

  private static let byOperation: [String: UncheckedHistory] = [
    "broadcast": .broadcast, "add": .counter, "send": .kafka, "poll": .kafka, "assign": .kafka,
    "subscribe": .kafka, "echo": .echo, "generate": .uniqueIDs, "enqueue": .queue,
    "dequeue": .queue, "transfer": .bank,
  ]

  /// Identifies which unsupported kind of history a file contains. `start` holds the first bytes of
  /// the file, which failed to parse. Returns nil if the kind is not recognized.
  public init?(_ start: [UInt8]) {
    var kind: UncheckedHistory?
    var reader = HistoryReader()
    let recognize: HistoryReader.EventHandler = { (event, forms) throws(SyntaxError) in
      if kind == nil { kind = try Self.kind(of: event, &forms) }
    }
    try? reader.feed(start, recognize)
    if kind == nil { try? reader.finish(recognize) }
    guard let kind else { return nil }
    self = kind
  }

  private static func kind(
    of event: HistoryEvent, _ forms: inout FormReader
  ) throws(SyntaxError) -> UncheckedHistory? {
    guard let function = event.function else {
      // Recognize the two files that etcd's tests write: operations.json, which is the input to the
      // Porcupine checker, and watch.json, which lists watch events.
      forms.at = event.start
      guard forms.next == UInt8(ascii: "{"), var fields = try forms.open() else { return nil }
      var names: Set<String> = []
      while try forms.advance(&fields) {
        names.insert(try forms.key())
        try forms.skip()
      }
      let isReport = [["Input", "Call", "Return"], ["Request", "Responses"]].contains {
        names.isSuperset(of: $0)
      }
      return isReport ? .etcdReport : nil
    }
    // In a transaction history, the `:f` field can be anything, so it doesn't identify the
    // workload. Use the name of the transaction's first step, which is in the event's value.
    if let value = event.value {
      forms.at = value
      if var steps = try forms.open(), try forms.advance(&steps), var step = try forms.open(),
        try forms.advance(&step), let word = try forms.word()
      {
        return byOperation[word]
      }
    }
    return byOperation[function]
  }

  public var message: String {
    "is a history of \(rawValue), which clustertop does not check; "
      + "clustertop checks registers, key-value stores, locks and transactions "
      + "(see `clustertop explain histories`)"
  }
}
