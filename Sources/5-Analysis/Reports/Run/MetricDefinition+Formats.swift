import ClusterSim
import FileFormats

extension MetricDefinition {
  fileprivate func json(_ owner: Owner) -> JSONValue {
    guard let value = value(owner) else { return .null }
    switch unit {
    case .yesOrNo: return .bool(value != 0)
    case .count where value == value.rounded(): return .integer(Int(value))
    case .count, .share, .milliseconds, .seconds: return .number(value)
    }
  }

  /// Splits the OpenMetrics name: `operations{outcome=ok}` gives `operations`, `outcome` and `ok`.
  fileprivate var metricParts: [String] {
    metric.split { "{=}".contains($0) }.map(String.init)
  }
}

extension Array {
  /// Returns the metrics of the given object, such as the cluster or a server, as the fields of a
  /// JSON object.
  func json<Owner>(_ owner: Owner) -> [(String, JSONValue)]
  where Element == MetricDefinition<Owner> {
    JSONValue.nested(filter { !$0.key.isEmpty }.map { ($0.key, $0.json(owner)) })
  }
}

extension JSONValue {
  /// Nests dotted keys: `a.b` and `a.c` become an object `a` with the fields `b` and `c`.
  fileprivate static func nested(_ fields: [(String, JSONValue)]) -> [(String, JSONValue)] {
    var result: [(String, JSONValue)] = []
    var rest = fields[...]
    while let first = rest.first {
      guard let dot = first.0.firstIndex(of: ".") else {
        result.append(rest.removeFirst())
        continue
      }
      let object = first.0[...dot]
      let inside = rest.prefix { $0.0.hasPrefix(object) }
      rest = rest.dropFirst(inside.count)
      let fields = inside.map { (String($0.0.dropFirst(object.count)), $0.1) }
      result.append((String(object.dropLast()), .object(nested(fields))))
    }
    return result
  }
}

extension MetricText {
  /// Adds one OpenMetrics family per metric. Each family has one sample per owner (the thing being
  /// measured, such as a server). Owners that have no value for the metric are skipped.
  mutating func add<Owner>(
    _ definitions: [MetricDefinition<Owner>], prefix: String = "",
    _ owners: [(labels: [(String, String)], owner: Owner)]
  ) {
    var rest = definitions.filter { !$0.metric.isEmpty }[...]
    while let first = rest.first {
      let parts = first.metricParts
      let family = rest.prefix { $0.metricParts[0] == parts[0] }
      rest = rest.dropFirst(family.count)
      var samples: [(labels: [(String, String)], value: Double)] = []
      for (labels, owner) in owners {
        for definition in family {
          guard let value = definition.value(owner) else { continue }
          let own = definition.metricParts.dropFirst()
          samples.append((labels + (own.isEmpty ? [] : [(own[1], own[2])]), value))
        }
      }
      if samples.isEmpty { continue }
      self.family(
        prefix + parts[0], first.isCounter ? .counter : .gauge,
        parts.count == 1
          ? first.meaning : "\(parts[0].replacing("_", with: " ")) by \(parts[1])")
      for (labels, value) in samples { sample(first.isCounter ? "_total" : "", labels, value) }
    }
  }
}
