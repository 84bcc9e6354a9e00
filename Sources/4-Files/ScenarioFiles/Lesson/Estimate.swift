import ClusterSim
import FileFormats
import Formatting

/// A back-of-the-envelope question, whose answer the learner types.
public struct Estimate: Equatable, Sendable {
  public enum Unit: String, CaseIterable, Sendable {
    case rate = "req/s"
    case bytes, servers
  }

  /// Later steps insert the answer with `$name`. A design's part of this name starts at the
  /// learner's figure.
  public let name: String
  public let ask: String
  public let unit: Unit
  /// The calculation, one operand per line, as in `× 20 requests`.
  public let operands: [String]
  /// The result of the calculation. A number of servers is not rounded up yet.
  let exact: Double
  /// The largest factor between an estimate and the answer that still counts as right.
  public let tolerance: Double
  /// The setting that has the answer as its value in later designs.
  let setting: String?

  /// No estimate is larger than this, so that it can be formatted as a whole number.
  static let limit = 1e18

  public var answer: Double {
    switch unit {
    case .rate: max(1, exact.rounded())
    case .bytes: exact
    case .servers: exact.rounded(.up)
    }
  }

  /// The last line of the calculation, as in `= 3.9, so 4 servers`.
  public var result: String {
    let fraction = NumberFormat.trimmed(exact, 1)
    let isRounded = unit == .servers && fraction != NumberFormat.trimmed(answer, 1)
    return "= " + (isRounded ? "\(fraction), so " : "") + words(answer)
  }

  /// How an answer can be typed.
  public var example: String {
    switch unit {
    case .rate: "a rate, such as 50 or 20k"
    case .bytes: "a size, such as 40 GB or 1 PB"
    case .servers: "a number of servers"
    }
  }

  public func words(_ value: Double) -> String {
    switch unit {
    case .rate: (value < 10 ? NumberFormat.trimmed(value, 2) : figure(value)) + " req/s"
    case .bytes: figure(value)
    case .servers: counted(Int(value.rounded(.up)), "server")
    }
  }

  /// The value without a noun, as `$name` inserts it.
  func figure(_ value: Double) -> String {
    unit == .bytes ? Quantity.text(bytes: value) : NumberFormat.count(Int(value.rounded()))
  }

  /// Reads a typed estimate. Returns nil unless it is a positive amount of this estimate's unit.
  public func parse(_ text: String) -> Double? {
    guard let quantity = Quantity(text), quantity.value > 0, quantity.value < Self.limit,
      !text.contains("%")
    else { return nil }
    let nouns: [String] =
      switch unit {
      case .rate:
        ["rps", "qps", "req", "requests"]
          + ["", "r", "req", "reqs", "requests", "reads"].flatMap { noun in
            ["/s", "/sec", "/second", "persecond", "asecond"].map { noun + $0 }
          }
      case .bytes: []
      case .servers: ["server", "servers", "node", "nodes", "machine", "machines", "webservers"]
      }
    let noun = quantity.rest.filter { $0 != " " }
    // A size without a unit is more likely a forgotten unit than a number of bytes.
    let hasRightUnit =
      unit == .bytes
      ? quantity.isBytes || quantity.isScaled || quantity.value >= 1e6 : !quantity.isBytes
    guard hasRightUnit, noun.isEmpty || nouns.contains(noun) else { return nil }
    return unit == .servers ? quantity.value.rounded(.up) : quantity.value
  }
}

extension LessonReader {
  static let estimateFields = FieldTable(
    "`estimate`",
    [
      Field("name", .text, "later steps insert the answer with $NAME", isRequired: true),
      Field("ask", .text, "the question", isRequired: true),
      Field(
        "unit", .choice(Estimate.Unit.allCases.map(\.rawValue)), "what the answer counts",
        isRequired: true),
      Field(
        "is", .text, "the calculation: numbers with labels, between `*`, `/` and `+`",
        isRequired: true),
      Field("within", .number(1...100), "the factor within which an estimate is right (default 2)"),
      Field("set", .text, "a setting that gets the answer as its value in later designs"),
    ])

  func estimate(_ node: YAMLNode) throws(ScenarioError) -> Estimate {
    let fields = try reader.fields(node, Self.estimateFields)
    _ = try reader.require(fields, "unit")
    let unit = try reader.choice(fields, "unit").flatMap(Estimate.Unit.init) ?? .rate
    let (operands, exact) = try calculation(try reader.require(fields, "is"))
    var setting: String?
    if let node = fields.node("set") { setting = try reader.line(node, "set", limit: 80) }
    let estimate = Estimate(
      name: try numberName(try reader.require(fields, "name")),
      ask: try reader.line(try reader.require(fields, "ask"), "ask", limit: 120), unit: unit,
      operands: operands, exact: exact, tolerance: try reader.number(fields, "within") ?? 2,
      setting: setting)
    if let setting, let node = fields.node("set") {
      var settings = Settings()
      do { try settings.set(setting, to: estimate.settingValue) } catch {
        throw reader.fail(node.position, error.message)
      }
    }
    return estimate
  }

  /// Reads a sum of products, such as `926 req/s / 425 per server / 75% busy + 1 spare`. The
  /// learner is shown the very text that is calculated.
  private func calculation(_ node: YAMLNode) throws(ScenarioError) -> ([String], Double) {
    let signs: [Substring: String] = ["*": "×", "/": "÷", "+": "+"]
    var terms: [(sign: String, words: [Substring])] = [("", [])]
    for word in try reader.line(node, "is", limit: 300).split(separator: " ") {
      if let sign = signs[word] {
        terms.append((sign, []))
      } else {
        terms[terms.count - 1].words.append(word)
      }
    }
    var (sum, product, operands) = (0.0, 0.0, [String]())
    for (sign, words) in terms {
      let text = words.joined(separator: " ")
      guard let value = Quantity(text)?.value else {
        throw reader.fail(
          node.position, "'\(text)' must begin with a number, as in `1M users * 20 requests`")
      }
      switch sign {
      case "×": product *= value
      case "÷": product /= value
      default: (sum, product) = (sum + product, value)
      }
      operands.append(sign.isEmpty ? text : "\(sign) \(text)")
    }
    guard sum + product > 0, sum + product < Estimate.limit else {
      throw reader.fail(node.position, "the result must be above 0 and below 1e18")
    }
    return (operands, sum + product)
  }
}

extension Estimate {
  /// The name in words, as in `web servers`.
  public var label: String { name.replacing("_", with: " ") }

  var settingValue: String { "\(Int(answer.rounded()))" }
}
