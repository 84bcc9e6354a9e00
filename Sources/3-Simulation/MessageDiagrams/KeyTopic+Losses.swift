import ClusterSim

// Draws a row for each write or item of the key that the ledger reports as lost.

extension KeyTopic {
  func lossRows(_ simulation: Simulation) -> [MessageRow] {
    var new: [LostWrite] = []
    if strandedSeen != simulation.world.ledger.lost.stranded.count {
      strandedSeen = simulation.world.ledger.lost.stranded.count
      new += simulation.lostWrites.stranded.filter {
        $0.key == name && stranded.insert($0.value).inserted
      }
    }
    if lossesSeen != simulation.world.ledger.lost.permanent {
      let lost = simulation.lostWrites
      new += lost.latest.suffix(max(0, lost.permanent - lossesSeen)).filter { $0.key == name }
      lossesSeen = lost.permanent
      // A large loss pushes writes out of the short list at once.
      if let write = query.lostWrite ?? query.highlightedLoss, write.at == simulation.now,
        !new.contains(write)
      {
        new.append(write)
      }
    }
    guard lostItemsSeen != simulation.world.items.recorded else {
      return new.map { row(for: $0, simulation) }
    }
    let items = simulation.items.latest.suffix(simulation.items.recorded - lostItemsSeen)
      .filter { $0.key == name }
    lostItemsSeen = simulation.items.recorded
    // If a write and its item are lost together, the item says more.
    return new.filter { write in !items.contains { $0.value == write.value } }
      .map { row(for: $0, simulation) } + items.map(row(for:))
  }

  private func row(for item: LostItem) -> MessageRow {
    var row = MessageRow(
      "acknowledged, but lost: \(item.name)", .failed, because: item.explanation)
    row.harm = .lostWrite
    row.value = item.value
    row.operations = writes[item.value].map { [$0] } ?? []
    return row
  }

  private func row(for write: LostWrite, _ simulation: Simulation) -> MessageRow {
    let winner = write.winner.map { text($0, simulation) } ?? "another"
    let value = text(write.value, simulation)
    let reason =
      switch write.cause {
      case .clocks:
        "The earlier write of \(winner) has a later timestamp, from a clock that is ahead."
      case .failover: "The replica that was promoted never got it."
      case .splitBrain:
        "Its \(simulation.leaderWord) had already been replaced, and didn't know: split brain."
      case .conflict:
        "Neither it nor \(winner) knew of the other, and last-write-wins keeps \(winner)."
      case .repeated: "A retry of the older write \(winner) has replaced it."
      case .wiped: "A disk that held it was wiped, and the database went on without it."
      case .unsynced: "It was not yet synced to disk when its replicas went down."
      case .hints: "It existed only as hints, which were dropped."
      case .message: "Its last copy was in a message that never arrived."
      case .cache: "The write-back cache died before it had flushed it."
      case .queue: "The queue dropped it before the database had it."
      }
    let holder = write.strandedOn.map(simulation.speaker)
    let fate = write.isConcurrent ? "overwritten" : "lost"
    var row = MessageRow(
      "acknowledged write \(value) is " + (holder.map { "stranded on \($0)" } ?? fate),
      .failed,
      because: "The client was told that \(value) was written. \(reason)")
    row.harm = .lostWrite
    row.value = write.value
    guard let lost = writes[write.value] else { return row }
    row.operations = [lost]
    // A write that another server acknowledged meanwhile shows that both were taking writes.
    let server = requests[lost]?.server
    let rivals = acknowledgedWrites.filter { requests[$0]?.server != server }
    let rival = write.winner.flatMap { writes[$0] } ?? rivals.first { $0 > lost } ?? rivals.last
    requests[lost]?.related += rival.map { [$0] } ?? []
    return row
  }
}
