import ClusterSim

extension Diagnosis.Finding {
  /// Whether some of these requests are like this one, in their cause and in whether they ran into a partition.
  public func includes(_ trace: OperationTrace) -> Bool {
    let partitioned = count(with: .partitioned)
    return trace.cause == kind && (trace.isAcrossPartition ? partitioned > 0 : partitioned < count)
  }

  /// Whether a request has this cause, and ran into a partition if most of its requests did. After the
  /// faults have ended, a stale read must have missed a write from their time.
  fileprivate func matches(_ trace: OperationTrace) -> Bool {
    let end = faults.contains(where: \.isActive) ? nil : faults.compactMap(\.endedAt).max()
    let isLater = trace.isStale && trace.invoked - trace.staleBy > end?.nanoseconds ?? .max
    return includes(trace) && !isLater && (trace.isAcrossPartition || !isMostly(.partitioned))
  }
}

extension Diagnosis {
  /// One case of the harm that a diagnosis reports, and the faults behind it.
  public struct Example {
    public enum Subject {
      /// A request that failed, is waiting or was stale.
      case request(OperationTrace)
      case lostWrite(LostWrite)
    }

    public let subject: Subject
    public let faults: [FaultTimeline]
  }

  /// An example of the largest harm that clients notice, or nil if they notice none.
  ///
  /// - Parameter loss: The cause of the lost writes that are part of the present story, if any are.
  public func example(in simulation: Simulation, loss: LostWrite.Cause?) -> Example? {
    let traces = simulation.traces.notableTraces(limit: 5000)
    let failure = mainFailures.first ?? failures.first
    switch experience.isHarmed ? experience.largest?.kind : nil {
    case .stale?: return stale(of: traces, staleReads.first)
    case .failed?: return unserved(of: traces, failure, isWaiting: false)
    case _ where stalledCount > 0: return unserved(of: traces, failure, isWaiting: true)
    case _ where outcomes.failed > 0: return unserved(of: traces, failure, isWaiting: false)
    default: return Self.lostWrite(to: loss, in: simulation)
    }
  }

  /// A request of the diagnosed period that this cause has harmed, to this key if there is one.
  public func example(of finding: Finding, preferring key: String, in simulation: Simulation)
    -> Example?
  {
    let traces = simulation.traces.notableTraces(limit: 5000).filter {
      finding.matches($0) && ($0.isStalled || $0.ended >= start.nanoseconds)
    }
    func isPreferred(_ trace: OperationTrace) -> Bool { simulation.keyName(trace.key) == key }
    return finding.kind.isStale
      ? stale(of: traces, finding, isPreferred)
      : unserved(of: traces, finding, isWaiting: false, isPreferred)
  }

  private func unserved(
    of traces: [OperationTrace], _ finding: Finding?, isWaiting: Bool,
    _ isPreferred: @escaping (OperationTrace) -> Bool = { _ in true }
  ) -> Example? {
    let isWrites = outcomes.worseKind.map { $0 == .write }
    return best(
      of: traces.filter { $0.failure != nil || $0.isStalled }, finding,
      preferring: [
        { $0.isStalled || $0.ended >= start.nanoseconds }, { $0.isStalled == isWaiting },
        { finding?.matches($0) == true }, { $0.server != nil }, { $0.isRead != isWrites },
        isPreferred, { isDiagnosed($0) },
        // The fewer hops and attempts, the shorter the picture.
        { $0.attempt == 0 }, { !$0.isThroughCache },
      ])
  }

  private func stale(
    of traces: [OperationTrace], _ finding: Finding?,
    _ isPreferred: @escaping (OperationTrace) -> Bool = { _ in true }
  ) -> Example? {
    best(
      of: traces.filter(\.isStale), finding,
      preferring: [
        { finding?.matches($0) == true }, { isDiagnosed($0) },
        { $0.latency! < Outcomes.stallAfter },
        { $0.isCacheHit == ($0.cause == .cache) }, isPreferred,
        // The missed write should be close to the read, but not overlap it.
        { $0.staleBy < 2_000_000_000 }, { $0.staleBy > Outcomes.grace.nanoseconds },
      ])
  }

  private func isDiagnosed(_ trace: OperationTrace) -> Bool {
    window.contains(Self.slice(at: Instant(nanoseconds: trace.invoked)))
  }

  /// Narrows the traces by each preference that some of them meet, and returns the oldest of the
  /// diagnosed ones or else the latest.
  private func best(
    of traces: [OperationTrace], _ finding: Finding?,
    preferring preferences: [(OperationTrace) -> Bool]
  ) -> Example? {
    let kept = preferences.reduce(traces) { kept, isPreferred in
      let preferred = kept.filter(isPreferred)
      return preferred.isEmpty ? kept : preferred
    }
    guard let trace = kept.last(where: isDiagnosed) ?? kept.first else { return nil }
    let met = finding?.kind == trace.cause ? finding?.faults ?? [] : []
    let active = trace.isStale ? [] : faults.filter(\.isActive).suffix(3)
    return Example(subject: .request(trace), faults: met.isEmpty ? Array(active) : met)
  }

  /// The latest write that was lost to a cause.
  private static func lostWrite(to cause: LostWrite.Cause?, in simulation: Simulation) -> Example? {
    guard let write = simulation.lostWrites.newest.last(where: { $0.cause == cause }) else {
      return nil
    }
    let faults = simulation.faults.filter {
      $0.at <= write.at && $0.endedAt ?? simulation.now >= write.acknowledged
    }
    return Example(subject: .lostWrite(write), faults: faults.suffix(3))
  }
}
