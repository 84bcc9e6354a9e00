import ClusterSim
import FileFormats

/// The mean and confidence interval of each metric in a sweep. Add the result lines in run order.
/// That way, a sweep that was split and merged gives exactly the same numbers as one that ran
/// whole.
public struct SweepSummary {
  private struct Group {
    let settings: [(path: String, value: String)]
    var runs = 0
    var checked = 0
    var held = 0
    var means: [(path: String, mean: RunningMean)] = []
    var indexByPath: [String: Int] = [:]
  }
  private var groups: [Group] = []
  private var groupOf: [String: Int] = [:]
  /// Whether every run in the sweep has met all of its objectives.
  public private(set) var holds = true

  public init() {}

  public mutating func add(_ line: SweepLine) {
    let name = line.settings.map { "\($0.path)=\($0.value)" }.joined(separator: "\n")
    let groupIndex = groupOf[name] ?? groups.count
    if groupIndex == groups.count {
      groups.append(Group(settings: line.settings))
      groupOf[name] = groupIndex
    }
    groups[groupIndex].runs += 1
    if line.holds != nil { groups[groupIndex].checked += 1 }
    if line.holds == true { groups[groupIndex].held += 1 }
    if line.holds == false { holds = false }
    for metric in line.metrics {
      let at = groups[groupIndex].indexByPath[metric.path] ?? groups[groupIndex].means.count
      if at == groups[groupIndex].means.count {
        groups[groupIndex].indexByPath[metric.path] = at
        groups[groupIndex].means.append((metric.path, RunningMean()))
      }
      if let value = metric.value { groups[groupIndex].means[at].mean.add(value) }
    }
  }

  /// Returns the JSON summary that is printed as the last line of a sweep's output. `identity`
  /// becomes its `sweep` field.
  public func json(of identity: JSONValue) -> JSONValue {
    let groups = groups.map { group in
      JSONValue.object([
        ("settings", .object(group.settings.map { ($0.path, .string($0.value)) })),
        ("runs", .integer(group.runs)),
        ("judged", .integer(group.checked)), ("held", .integer(group.held)),
        ("figures", .object(group.means.map { ($0.path, $0.mean.json) })),
      ])
    }
    let summary = JSONValue.object([
      ("sweep", identity), ("confidence", .number(0.95)),
      ("interval", .string("Student's t interval across seeds: mean +- t s / sqrt(n)")),
      ("groups", .array(groups)),
    ])
    return .object([("summary", summary)])
  }

  /// Returns the last line of output for one shard of a sweep. The `merge` command reads this line
  /// to tell which sweep the shard belongs to.
  public static func shardLine(_ index: Int, of count: Int, _ identity: JSONValue) -> JSONValue {
    let shard = JSONValue.object([
      ("index", .integer(index)), ("of", .integer(count)), ("sweep", identity),
    ])
    return .object([("shard", shard)])
  }
}
