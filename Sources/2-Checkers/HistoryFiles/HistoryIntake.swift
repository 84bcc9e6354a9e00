import Consistency

/// Turns the bytes of a file into a `History`.
public struct HistoryIntake: Sendable {
  private let model: CheckOptions.Model
  private let limits: HistoryLimits
  private var reader: HistoryReader
  private var builder: HistoryBuilder?
  private var types = WrittenTypes()

  public init(_ options: CheckOptions = CheckOptions(), limits: HistoryLimits = HistoryLimits()) {
    model = options.model
    self.limits = limits
    reader = HistoryReader(limits: limits)
  }

  /// Parses the next bytes of the file. Throws if they are malformed.
  public mutating func feed(_ bytes: some Sequence<UInt8>) throws(HistoryProblem) {
    // Move the builder to a local variable so that the reader's callback can mutate it. The
    // callback passes each event straight to the builder. Buffering would be costly, because a
    // history has millions of large records.
    var builder = self.builder
    self.builder = nil
    var problem: HistoryProblem?
    let (model, limits) = (model, limits)
    var types = types
    defer { self.types = types }
    do throws(HistoryProblem) {
      try reader.feed(bytes) { (event, forms) throws(SyntaxError) in
        let record = try LocatedRecord(event, &forms, &types)
        guard problem == nil else { return }
        if builder == nil {
          builder = HistoryBuilder(keepsOrder: !forms.isJSON, model: model, limits: limits)
        }
        do throws(HistoryProblem) { try builder!.add(record) } catch { problem = error }
      }
    } catch { throw problem ?? error }
    if let problem { throw problem }
    self.builder = builder
  }

  /// Returns the parsed history and its format. Call this at the end of the file. Throws if the
  /// history is incomplete or contradicts itself.
  public mutating func history() throws(HistoryProblem) -> (History, HistoryReader.Format) {
    let (histories, format) = try histories()
    return (histories[0], format)
  }

  /// Finishes reading and returns the candidate histories. If the file's events can be ordered in
  /// more than one way, there is one history per order, the most likely first.
  public mutating func histories() throws(HistoryProblem) -> ([History], HistoryReader.Format) {
    var records: [LocatedRecord] = []
    var types = types
    try reader.finish { (event, forms) throws(SyntaxError) in
      records.append(try LocatedRecord(event, &forms, &types))
    }
    self.types = types
    if let last = records.last, last.mayBeTruncated {
      try append(records.dropLast())
      if builder!.hasLonger(last.record) {
        truncatedAt = (last.line, last.column)
      } else {
        try append([last])
      }
    } else {
      try append(records)
    }
    // `builder` is nil only if the file's format is unknown, and in that case `reader.finish` has
    // already thrown.
    let whole = builder!
    // Release the builder, so that only one copy of the events is in memory.
    builder = nil
    return (try whole.histories(), reader.format!)
  }

  /// The position of an operation that was skipped because the file ends in the middle of it.
  public private(set) var truncatedAt: (line: Int, column: Int)?

  public var notes: [HistoryNote] {
    types.notes(ofTransactions: false) + HistoryNote.truncated(at: truncatedAt)
  }

  private mutating func append(
    _ records: some Sequence<LocatedRecord>
  ) throws(HistoryProblem) {
    truncatedAt = reader.truncatedAt
    if builder == nil, let format = reader.format {
      builder = HistoryBuilder(keepsOrder: format.keepsOrder, model: model, limits: limits)
    }
    for record in records { try builder?.add(record) }
  }
}

extension HistoryReader {
  /// Parses more bytes, and appends a record for each non-transactional operation that is now
  /// complete.
  public mutating func feed(
    _ bytes: some Sequence<UInt8>, into records: inout [LocatedRecord]
  ) throws(HistoryProblem) {
    var types = WrittenTypes()
    try feed(bytes) { (event, forms) throws(SyntaxError) in
      records.append(try LocatedRecord(event, &forms, &types))
    }
  }

  /// Parses the input that is still buffered. Call this at the end of the file.
  public mutating func finish(into records: inout [LocatedRecord]) throws(HistoryProblem) {
    var types = WrittenTypes()
    try finish { (event, forms) throws(SyntaxError) in
      records.append(try LocatedRecord(event, &forms, &types))
    }
  }
}

extension LocatedRecord {
  fileprivate init(_ event: HistoryEvent, _ forms: inout FormReader, _ types: inout WrittenTypes)
    throws(SyntaxError)
  {
    self.init(
      record: try OperationRecord(event, &forms, &types), line: event.line, column: event.column)
    index = event.index
    mayBeTruncated = event.mayBeTruncated
  }
}
