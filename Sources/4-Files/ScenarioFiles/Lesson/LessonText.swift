import ClusterSim
import Formatting

/// A lesson text, which may refer to metrics in `{…}`.
public struct LessonText: Equatable, Sendable {
  public enum Part: Equatable, Sendable {
    case text(String)
    case metric(Metric)
  }
  public let parts: [Part]

  /// Returns the text with the current value of each metric filled in. A metric with the `step`
  /// window, such as `failed(step)`, is measured from `start`.
  ///
  /// - Parameter isGoal: A goal's share of 98.6% keeps its decimal, or it would seem to reach 99%.
  public func text(in simulation: Simulation, since start: Simulation? = nil, isGoal: Bool = false)
    -> String
  {
    parts.map { part in
      switch part {
      case .text(let text): text
      case .metric(.setting(let path)):
        SettingCatalog.find(path)?.text(in: simulation.settings) ?? "-"
      case .metric(let metric):
        if isGoal, metric.unit == .share, let share = metric.value(in: simulation, since: start),
          (0.9..<1).contains(share)
        {
          NumberFormat.percent((share * 1000).rounded(.down) / 1000, decimals: 1)
        } else {
          metric.unit.words(metric.value(in: simulation, since: start))
        }
      }
    }.joined()
  }

  /// The first clause, without metric placeholders: "at most $1,200" for "at most $1,200, now {price}".
  public var plain: String {
    words.split(separator: ", ").first.map(String.init) ?? ""
  }

  /// The literal text without its metric placeholders, for searching.
  public var words: String {
    parts.reduce("") { if case .text(let text) = $1 { $0 + text } else { $0 } }
  }

  public var metrics: [Metric] {
    parts.compactMap { if case .metric(let metric) = $0 { metric } else { nil } }
  }

  /// The number of words in the text. Each placeholder for a metric counts as one word.
  var wordCount: Int {
    parts.reduce(0) { count, part in
      guard case .text(let text) = part else { return count + 1 }
      return count + text.split { $0 == " " || $0 == "\n" }.count { $0.contains { $0.isLetter } }
    }
  }
}

extension MetricUnit {
  /// Formats a value for use in a sentence. A share such as 99.99% is never rounded to 100%, and a
  /// tiny one is never rounded to 0%.
  public func words(_ value: Double?) -> String {
    guard let value, value.isFinite else { return "nothing yet" }
    switch self {
    case .count: return NumberFormat.count(Int(value))
    case .share: return NumberFormat.percent(value)
    case .milliseconds: return NumberFormat.duration(milliseconds: value)
    case .seconds: return NumberFormat.duration(seconds: value)
    case .yesOrNo: return value == 0 ? "no" : "yes"
    }
  }
}
