import Formatting

/// A setting's value for one location (such as `east: 3`) or for the link between two locations
/// (such as `east/west: 30ms`).
public struct LocationValue<Value: Equatable & Sendable>: Equatable, Sendable {
  public var location: String
  public var value: Value

  public init(_ location: String, _ value: Value) {
    self.location = location
    self.value = value
  }
}

extension SettingKind {
  /// Parses one value per location, such as `{east: 3, west: 2}`. Each value must be valid for this
  /// `SettingKind`.
  func byLocation(_ text: String) throws(SettingError) -> [LocationValue<SettingValue>] {
    var values: [LocationValue<SettingValue>] = []
    for part in text.dropFirst().dropLast().split(separator: ",") {
      guard let colon = part.firstIndex(of: ":") else {
        throw SettingError(
          "'\(part.trimmed)' has no value; expected a mapping such as \(locationExample)")
      }
      let location = part[..<colon].trimmed
      guard !location.isEmpty, !values.contains(where: { $0.location == location }) else {
        throw SettingError(
          "the location name '\(location)' is a duplicate or is empty; "
            + "expected a mapping such as \(locationExample)")
      }
      values.append(.init(location, try parse(part[part.index(after: colon)...].trimmed)))
    }
    guard !values.isEmpty else {
      throw SettingError("no location given; expected a mapping such as \(locationExample)")
    }
    return values
  }

  var locationExample: String {
    if case .span = self { return "{east/west: 30ms, default: 8ms}" }
    return "{east: 3, west: 2}"
  }
}

extension ClusterConfiguration {
  /// Validates the settings that depend on locations or their nodes. Returns the path of the first
  /// invalid setting and a description of the problem, or nil if all are valid.
  public var locationProblem: (path: String, text: String)? {
    let names = locations.map(\.name)
    for pair in settings.network.pairs {
      let ends = pair.location.split(separator: "/", omittingEmptySubsequences: false).map(
        String.init)
      guard ends.count == 2, ends[0] != ends[1] else {
        return (
          "network.between", "'\(pair.location)' is not a pair of locations, such as east/west"
        )
      }
      for end in ends where !names.contains(end) {
        return ("network.between", Nearest.message("location", end, among: names))
      }
      let reversed = "\(ends[1])/\(ends[0])"
      if settings.network.pairs.contains(where: { $0.location == reversed }) {
        return ("network.between", "\(pair.location) and \(reversed) are the same pair; keep one")
      }
    }
    for entry in settings.replication.votersPerLocation where !names.contains(entry.location) {
      return ("replication.voters", Nearest.message("location", entry.location, among: names))
    }
    for entry in settings.storage.replicasPerLocation {
      guard names.contains(entry.location) else {
        return ("storage.n", Nearest.message("location", entry.location, among: names))
      }
      let count = nodes.count { $0.location == entry.location }
      if entry.value > count {
        return (
          "storage.n",
          "\(entry.location) has \(counted(count, "node")), so it can't hold \(entry.value) replicas"
        )
      }
    }
    return nil
  }
}

extension Settings {
  /// The number of replicas in each of these locations. The result is empty if the settings don't
  /// specify replica counts per location.
  func replicaCounts(in locations: [String]) -> [Int] {
    if storage.replicasPerLocation.isEmpty { return [] }
    return locations.map { name in
      storage.replicasPerLocation.first { $0.location == name }?.value ?? 0
    }
  }

  /// The base latency between each pair of these locations in nanoseconds, in row-major order;
  /// empty if all pairs have the same latency.
  func baseLatencies(between locations: [String]) -> ContiguousArray<Int64> {
    if network.pairs.isEmpty { return [] }
    var latencies: ContiguousArray<Int64> = []
    for from in locations {
      for to in locations {
        let pair = network.pairs.first {
          $0.location == "\(from)/\(to)" || $0.location == "\(to)/\(from)"
        }
        latencies.append((pair?.value ?? network.between).nanoseconds)
      }
    }
    return latencies
  }
}
