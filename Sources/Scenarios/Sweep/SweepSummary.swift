import ClusterSim
import FileFormats

/// The means of a sweep with their confidence intervals. Lines must be added in the order of the
/// runs, so that a merged sweep equals an undivided one to the last digit.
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
  /// False if a run missed an objective.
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

  /// The summary line that ends a sweep's output. `identity` identifies the sweep.
  public func json(of identity: JSONValue) -> JSONValue {
    .object([
      (
        "summary",
        .object([
          ("sweep", identity), ("confidence", .number(0.95)),
          ("interval", .string("Student's t interval across seeds: mean +- t s / sqrt(n)")),
          (
            "groups",
            .array(
              groups.map { group in
                .object([
                  ("settings", .object(group.settings.map { ($0.path, .string($0.value)) })),
                  ("runs", .integer(group.runs)),
                  ("judged", .integer(group.checked)), ("held", .integer(group.held)),
                  ("figures", .object(group.means.map { ($0.path, $0.mean.json) })),
                ])
              })
          ),
        ])
      )
    ])
  }

  /// Returns the last line of output for one part (shard) of a split sweep. The line tells `merge`
  /// which sweep the part belongs to.
  public static func shardLine(_ index: Int, of count: Int, _ identity: JSONValue) -> JSONValue {
    .object([
      (
        "shard",
        .object([
          ("index", .integer(index)), ("of", .integer(count)), ("sweep", identity),
        ])
      )
    ])
  }
}
