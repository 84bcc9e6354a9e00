/// Checks histories whose keys are registers. Reading a register reveals only the latest write, so
/// the order of writes must be inferred from two rules. First, if a transaction reads a version of
/// a key and then writes the key, the new version comes after the one that was read. Second, every
/// written version comes after the key's initial value.
extension TransactionChecker {
  mutating func listRegisterVersions() {
    for transaction in history.transactions {
      for step in history.steps[transaction.steps] where step.isWrite {
        addVersion(step.key, step.value)
      }
    }
  }

  mutating func linkRegisters() {
    successors = Array(repeating: [], count: versions.count)
    successors.replaceSubrange(history.keys.indices, with: writersByKey { _ in true })
    for update in updates where Int(update.version) >= history.keys.count {
      let key = versions[Int(update.version)].key
      let written = history.steps(of: Int(update.transaction)).first {
        $0.isWrite && $0.key == key
      }!
      successors[Int(update.version)].append(
        .init(transaction: update.transaction, value: written.value))
    }
    linkReads()
    linkWhatReadersSaw()
  }

  /// Uses reads to infer the order in which two transactions, A and B, wrote the same key. Suppose
  /// that a third transaction saw any write by A, or began after A ended. If that transaction read
  /// B's value for the key, then B wrote the key after A did.
  private mutating func linkWhatReadersSaw() {
    // For each key, the committed writers, sorted by when they ended.
    var ended = [[(end: Int, writer: Int32)]](repeating: [], count: history.keys.count)
    for (key, writers) in successors[..<history.keys.count].enumerated() {
      for writer in writers {
        let transaction = history.transactions[Int(writer.transaction)]
        if transaction.outcome == .committed, let end = transaction.end {
          ended[key].append((end, writer.transaction))
        }
      }
      ended[key].sort { $0.end < $1.end }
    }
    let byReader = reads.sorted { ($0.transaction, $0.version) < ($1.transaction, $1.version) }
    var first = 0
    while first < byReader.count {
      let reader = byReader[first].transaction
      let end = byReader[first...].firstIndex { $0.transaction != reader } ?? byReader.count
      // Compare only the first 32 versions that a transaction read, because the cost is quadratic.
      let versions = byReader[first..<min(end, first + 32)].map { self.versions[Int($0.version)] }
      first = end
      for version in versions where version.writer >= 0 {
        linkTime(version, reader, ended[Int(version.key)])
        for other in versions where other.writer >= 0 && other.writer != version.writer {
          guard hasWritten(other.writer, version.key) else { continue }
          graph.link(
            .init(
              from: other.writer, to: version.writer, kind: .seen, key: version.key,
              witness: reader, after: version.value))
        }
      }
    }
  }

  private func hasWritten(_ writer: Int32, _ key: Int32) -> Bool {
    history.steps(of: Int(writer)).prefix(32).contains { $0.isWrite && $0.key == key }
  }

  /// Adds the real-time dependencies for a reader. Among the writers that ended before the reader
  /// began, only the latest eight get an edge. The earlier writers already precede those in real
  /// time.
  private mutating func linkTime(
    _ version: Version, _ reader: Int32, _ ended: [(end: Int, writer: Int32)]
  ) {
    guard let begin = history.transactions[Int(reader)].begin else { return }
    var index = ended.partitionPoint { $0.end >= begin }
    let last = max(0, index - 8)
    while index > last {
      index -= 1
      if ended[index].writer == version.writer { continue }
      graph.link(
        .init(
          from: ended[index].writer, to: version.writer, kind: .time, key: version.key,
          witness: reader, after: version.value))
    }
  }
}

extension TransactionChecker {
  /// For each key, the transactions that wrote it and may have committed, without duplicates and in
  /// the order of the history.
  func writersByKey(
    where counts: (TransactionHistory.Step) -> Bool
  ) -> [[DependencyGraph.Writer]] {
    var writers = [[DependencyGraph.Writer]](repeating: [], count: history.keys.count)
    for (number, transaction) in history.transactions.enumerated()
    where transaction.outcome != .aborted {
      for step in history.steps[transaction.steps]
      where step.isWrite && counts(step)
        && writers[Int(step.key)].last?.transaction != Int32(number)
      {
        writers[Int(step.key)].append(.init(transaction: Int32(number), value: step.value))
      }
    }
    return writers
  }

  /// Adds the dependency edges for reads. A reader comes after the transaction that wrote the
  /// version that it read. It comes before any transaction that overwrote that version.
  mutating func linkReads() {
    let reads = laterReads.isEmpty ? reads : (reads + laterReads).sorted()
    var first = 0
    while first < reads.count {
      let index = reads[first].version
      let version = versions[Int(index)]
      var readers: [Int32] = []
      while first < reads.count, reads[first].version == index {
        let reader = reads[first].transaction
        first += 1
        if readers.last == reader { continue }
        readers.append(reader)
        if version.writer >= 0 {
          graph.link(
            .init(
              from: version.writer, to: reader, kind: .wr, key: version.key, after: version.value))
        }
      }
      graph.link(
        readers: readers, of: version.value, to: successors[Int(index)], key: version.key)
    }
  }
}
