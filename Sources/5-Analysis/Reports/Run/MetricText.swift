import ClusterSim
import FileFormats
import Formatting

/// Formats metrics in the OpenMetrics text format.
struct MetricText {
  enum Kind: String { case counter, gauge, summary, info }

  static let prefix = "clustertop_"
  private var text = ""
  private var name = ""

  /// Begins an OpenMetrics metric family. Its samples must be written next.
  mutating func family(_ name: String, _ kind: Kind, _ meaning: String) {
    self.name = Self.prefix + name
    text += "# TYPE \(self.name) \(kind.rawValue)\n"
    for unit in ["seconds", "bytes"] where name.hasSuffix("_" + unit) {
      text += "# UNIT \(self.name) \(unit)\n"
    }
    let help = meaning.capitalizedFirst
    text += "# HELP \(self.name) \(Self.escaped(help))\n"
  }

  mutating func sample(_ suffix: String, _ labels: [(String, String)], _ value: Double) {
    let inside = labels.map { "\($0.0)=\"\(Self.escaped($0.1))\"" }.joined(separator: ",")
    text += name + suffix + (inside.isEmpty ? "" : "{\(inside)}") + " " + JSONValue.digits(value)
    text += "\n"
  }

  /// Writes a histogram's quantiles, sum and count, in seconds. An empty histogram has no
  /// quantiles.
  mutating func summary(_ labels: [(String, String)], _ histogram: LatencyHistogram) {
    for (quantile, name) in [(0.5, "0.5"), (0.9, "0.9"), (0.99, "0.99"), (0.999, "0.999")] {
      guard let value = histogram.quantile(quantile) else { continue }
      sample("", labels + [("quantile", name)], Double(value) / 1e9)
    }
    let sum = (histogram.mean ?? 0) * Double(histogram.count)
    sample("_sum", labels, sum.rounded() / 1e9)
    sample("_count", labels, Double(histogram.count))
  }

  var finished: String { text + "# EOF\n" }

  private static func escaped(_ text: String) -> String {
    var result = ""
    for scalar in text.unicodeScalars {
      switch scalar {
      case "\\": result += "\\\\"
      case "\"": result += "\\\""
      case "\n": result += "\\n"
      default: result.unicodeScalars.append(scalar)
      }
    }
    return result
  }
}
