import ClusterSim

extension MessageDiagram {
  /// Repeats a run from its start to record its diagram. Returns nil if its cluster can't be built.
  public init?(_ query: MessageQuery, ofWholeRun run: Simulation) {
    guard let start = try? Simulation(run.configuration) else { return nil }
    func record(_ query: MessageQuery) -> MessageDiagram {
      let recorder = MessageRecorder(start, query)
      for done in run.actionLog {
        _ = recorder.run(until: done.at)
        try? recorder.inject(done.action)
      }
      _ = recorder.run(until: run.now)
      return MessageDiagram(recorder)
    }
    self = record(query)
    if let second = query.ofSecondKey(in: run) { merge(record(second)) }
  }
}
