import Consistency

/// Checks a history of transactions for isolation anomalies. It infers the dependencies between
/// transactions, and looks for results that no serial order could produce (Kingsbury and Alvaro,
/// "Elle: Inferring Isolation Anomalies from Experimental Observations", VLDB 2020).
public struct TransactionChecker {
  typealias Outcome = TransactionHistory.Outcome
  typealias Anomaly = TransactionVerdict.Anomaly

  struct Write {
    var transaction: Int32
    /// Whether this is the transaction's last write to the key. Its earlier writes to the key must
    /// never be visible to other transactions.
    var isLast: Bool
    /// The index in `versions` of the version that this write created, or -1 for an append that no
    /// read observed.
    var version: Int32 = -1
  }

  /// One version of a key, which transactions may have read.
  struct Version {
    var key: Int32
    /// The value that was written to create this version, or `NameTable.none` for the key's initial
    /// state.
    var value: Name = NameTable.none
    /// The transaction that wrote this version. It is -1 if this is the initial state, if the
    /// writer aborted, or if the writer is not in the history.
    var writer: Int32 = -1
  }

  /// A record of one transaction reading one version of a key, whether or not the transaction later
  /// wrote that key. Visits are sorted by version.
  struct Visit: Comparable {
    var version: Int32
    var transaction: Int32
    static func < (left: Visit, right: Visit) -> Bool {
      (left.version, left.transaction) < (right.version, right.transaction)
    }
  }

  let history: TransactionHistory
  var graph: DependencyGraph
  var writes: [UInt64: Write] = [:]
  /// Every version of every key. The first elements are the keys' initial versions, in key order.
  var versions: [Version]
  /// For each version, the transactions that definitely or possibly overwrote it.
  var successors: [[DependencyGraph.Writer]] = []
  var reads: [Visit] = []
  /// The non-repeatable reads. Each one returned a value that differs from what the same
  /// transaction had seen earlier for that key.
  var laterReads: [Visit] = []
  var updates: [Visit] = []
  /// For each kind of anomaly, the first example that was found and a count of all occurrences.
  private var findings: [Anomaly?]

  /// Checks the history. Throws if a value was written to a key twice, because a read could then
  /// have seen either write.
  public static func verdict(
    _ history: TransactionHistory
  ) throws(HistoryProblem) -> TransactionVerdict {
    var checker = TransactionChecker(history)
    try checker.indexWrites()
    switch history.model {
    case .listAppend: checker.orderLists()
    case .register: checker.listRegisterVersions()
    }
    checker.visit()
    switch history.model {
    case .listAppend: checker.linkLists()
    case .register: checker.linkRegisters()
    }
    checker.findLostUpdates()
    checker.linkTime()
    checker.graph.seal()
    var anomalies = checker.findings.compactMap { $0 } + checker.cycles()
    anomalies.sort { $0.kind.severity < $1.kind.severity }
    return TransactionVerdict(anomalies: anomalies)
  }

  private init(_ history: TransactionHistory) {
    self.history = history
    graph = DependencyGraph(transactions: history.transactions.count)
    versions = history.keys.indices.map { Version(key: Int32($0)) }
    findings = TransactionVerdict.Kind.allCases.map { _ in nil }
  }

  mutating func find(
    _ kind: TransactionVerdict.Kind, _ transactions: [Int], _ reason: (Self) -> String
  ) {
    if findings[kind.severity] == nil {
      findings[kind.severity] = Anomaly(
        kind: kind, count: 0, transactions: transactions, reasons: [reason(self)])
    }
    findings[kind.severity]!.count! += 1
  }

  private static func code(_ key: Int32, _ value: Name) -> UInt64 {
    UInt64(UInt32(bitPattern: key)) << 32 | UInt64(UInt32(bitPattern: value))
  }

  func write(_ key: Int32, _ value: Name) -> Write? { writes[Self.code(key, value)] }

  /// Adds the version that results from writing `value` to `key`. The version's `writer` is -1 if
  /// the transaction that wrote it was aborted or can't be identified.
  mutating func addVersion(_ key: Int32, _ value: Name) {
    let code = Self.code(key, value)
    let writer = writes[code]?.transaction ?? -1
    writes[code]?.version = Int32(versions.count)
    let counts = writer >= 0 && outcome(writer) != .aborted
    versions.append(Version(key: key, value: value, writer: counts ? writer : -1))
  }

  func outcome(_ transaction: Int32) -> Outcome {
    history.transactions[Int(transaction)].outcome
  }

  private mutating func indexWrites() throws(HistoryProblem) {
    writes.reserveCapacity(history.steps.count / 2)
    // For each key, `last` holds the most recent write, and `writer` holds the transaction that
    // made it.
    var last = [UInt64](repeating: 0, count: history.keys.count)
    var writer = [Int](repeating: -1, count: history.keys.count)
    for (number, transaction) in history.transactions.enumerated() {
      for step in history.steps[transaction.steps] where step.isWrite {
        let code = Self.code(step.key, step.value)
        if let other = writes[code] {
          let key = history.names.text(history.keys[Int(step.key)])
          let line = history.transactions[Int(other.transaction)].line
          throw HistoryProblem(
            line: transaction.line, column: 1,
            "\(history.names.text(step.value)) was already written to key \(key) on line \(line)",
            expected: "unique values for each key, so that every read can be traced to one write")
        }
        if writer[Int(step.key)] == number { writes[last[Int(step.key)]]!.isLast = false }
        writes[code] = Write(transaction: Int32(number), isLast: true)
        last[Int(step.key)] = code
        writer[Int(step.key)] = number
      }
    }
  }

  /// Adds real-time edges, so that each transaction precedes every transaction that began after it
  /// ended. The edges pass through helper vertices, each of which represents a point in time.
  private mutating func linkTime() {
    var events: [(position: Int, transaction: Int32, isEnd: Bool)] = []
    for (number, transaction) in history.transactions.enumerated() {
      if let begin = transaction.begin { events.append((begin, Int32(number), false)) }
      if let end = transaction.end, transaction.outcome == .committed {
        events.append((end, Int32(number), true))
      }
    }
    events.sort { $0.position < $1.position }
    var moment: Int32?
    var isOver = true
    for event in events {
      if event.isEnd {
        if isOver {
          let next = graph.junction()
          if let moment { graph.link(.init(from: moment, to: next, kind: .on)) }
          moment = next
          isOver = false
        }
        graph.link(.init(from: event.transaction, to: moment!, kind: .time))
      } else {
        isOver = true
        if let moment { graph.link(.init(from: moment, to: event.transaction, kind: .on)) }
      }
    }
  }
}

extension TransactionVerdict.Kind {
  var severity: Int { Self.allCases.firstIndex(of: self)! }
}
