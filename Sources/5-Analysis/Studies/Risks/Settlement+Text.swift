import ClusterSim
import Formatting

extension Settlement {
  /// Says whether and when service recovers, such as `back after 25s`, `stays down`, `writes are
  /// down` or `down in west; others back after 2s`.
  func text(locations: [String], isShort: Bool = false) -> String {
    let ofRequests = isShort ? "" : " of requests"
    func pause(_ time: SimDuration) -> String {
      time == .zero ? "no pause" : "back after \(NumberFormat.duration(seconds: time.seconds))"
    }
    if let recoveryTime { return pause(recoveryTime) }
    if isCutShort, !isWhollyDown {
      return "overloaded" + (isShort ? "" : " past the simulator's limit")
    }
    let share = NumberFormat.percent(lastingShare)
    guard staysDown else { return "\(share)\(ofRequests) degraded" }
    guard !isWhollyDown else { return "stays down" }
    if let oneSidedOutage { return oneSidedOutage }
    guard downLocations.count == 1, recoveryTimes.count(where: { $0 == nil }) == 1,
      let others = recoveryTimes.compactMap({ $0 }).max()
    else { return "down for \(share)\(ofRequests)" }
    let place = "down in \(locations[downLocations[0]])"
    return isShort ? place : "\(place); others " + (others == .zero ? "fine" : pause(others))
  }

  /// Says that only reads or only writes are down, if that is so.
  var oneSidedOutage: String? {
    for (failing, working, noun) in [
      (unservedWrites, unservedReads, "writes"), (unservedReads, unservedWrites, "reads"),
    ] {
      guard let failing, let working, working < 0.01, failing > 10 * working else { continue }
      return failing >= 0.95
        ? "\(noun) are down" : "\(NumberFormat.percent(failing)) of \(noun) are down"
    }
    return nil
  }

  public var isWhollyDown: Bool { staysDown && lastingShare >= 0.95 }
}
