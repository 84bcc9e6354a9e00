import ClusterSim
import Formatting

extension Settlement {
  /// Says whether and when service recovers, such as `back after 25s`, `stays down`, `writes are
  /// down` or `down in west; others back after 2s`.
  func text(locations: [String]) -> String {
    func pause(_ time: SimDuration) -> String {
      time == .zero ? "no pause" : "back after \(NumberFormat.duration(seconds: time.seconds))"
    }
    if let recoveryTime { return pause(recoveryTime) }
    if isWhollyDown { return "stays down" }
    if isCutShort { return "overloaded past the simulator's limit" }
    guard staysDown else { return lastingText(isShort: false) }
    if let (share, kind) = oneSidedOutage {
      return share >= 0.95 ? "\(kind.plural) are down" : lastingText(isShort: false)
    }
    guard downLocations.count == 1, recoveryTimes.count(where: { $0 == nil }) == 1,
      let others = recoveryTimes.compactMap({ $0 }).max()
    else { return lastingText(isShort: false) }
    let place = "down in \(locations[downLocations[0]])"
    return "\(place); others " + (others == .zero ? "fine" : pause(others))
  }

  /// Says which share of the requests never recovers, such as `54% of requests stay down`.
  func lastingText(isShort: Bool) -> String {
    if isCutShort, !isWhollyDown { return isShort ? "overloaded" : "the cluster is overloaded" }
    if staysDown, let (share, kind) = oneSidedOutage {
      return "\(NumberFormat.percent(share)) of \(kind.plural) stay down"
    }
    return NumberFormat.percent(lastingShare) + (isShort ? "" : " of requests")
      + (staysDown ? " stay down" : " stay degraded")
  }

  /// The share of the reads or of the writes that is down, if the other kind works.
  private var oneSidedOutage: (share: Double, kind: RequestKind)? {
    guard let reads = unservedReads, let writes = unservedWrites else { return nil }
    let (failing, working) = (max(reads, writes), min(reads, writes))
    return working < 0.01 && failing > 10 * working
      ? (failing, writes > reads ? .write : .read) : nil
  }

  public var isWhollyDown: Bool { staysDown && lastingShare >= 0.95 }
}
