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
  /// Says how the calculation was read and where it stands, if its author may have meant something
  /// else.
  let doubt: String?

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

  /// What to tell a learner whose text is not an answer.
  public func request(after text: String) -> String {
    guard let typed = quantity(text), let other = typed.otherReading else {
      return "Type \(example)."
    }
    return "Is that \(words(typed.value)) or \(words(other))? Type one of them."
  }

  /// Reads a typed estimate. Returns nil unless it is an unambiguous, positive amount of this
  /// estimate's unit.
  public func parse(_ text: String) -> Double? {
    guard let typed = quantity(text), typed.otherReading == nil else { return nil }
    return unit == .servers ? typed.value.rounded(.up) : typed.value
  }

  private static let hedges: Set<Substring> = [
    "about", "around", "roughly", "approximately", "approx", "approx.", "ca.", "circa", "maybe",
  ]
  private static let numberWords: [Substring] = [
    "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten",
  ]

  private func quantity(_ text: String) -> Quantity? {
    var words = Array(
      text.lowercased().drop(while: " ≈=".contains).split(whereSeparator: \.isWhitespace)
        .drop(while: Self.hedges.contains))
    if let index = words.first.flatMap(Self.numberWords.firstIndex) { words[0] = "\(index + 1)" }
    if words.first == "a", words.count > 1 { words[0] = "1" }
    guard let typed = Quantity(words.joined(separator: " ")), typed.value > 0,
      max(typed.value, typed.otherReading ?? 0) < Self.limit, !text.contains("%")
    else { return nil }
    // A size without a unit is more likely a forgotten unit than a number of bytes, and the B of
    // `2.7B` means billions.
    let hasRightUnit =
      switch typed.unit {
      case nil: unit != .bytes || typed.isScaled || typed.value >= 1e6
      case "b": unit == .bytes && typed.value == typed.value.rounded()
      default: unit == .bytes
      }
    let noun = typed.rest.filter { $0 != " " && $0 != "." }
    return hasRightUnit && (noun.isEmpty || unit.nouns.contains(noun)) ? typed : nil
  }
}

extension Estimate.Unit {
  /// What may follow a typed number, without spaces.
  fileprivate var nouns: [String] {
    switch self {
    case .rate:
      let things = [
        "", "r", "req", "reqs", "request", "requests", "reads", "writes", "ops", "operations",
        "queries", "transactions", "calls", "messages",
      ]
      let periods = ["/", "per", "a"].flatMap { [$0 + "s", $0 + "sec", $0 + "second"] }
      return ["rps", "qps", "tps"] + things + things.flatMap { thing in periods.map { thing + $0 } }
    case .bytes: return []
    case .servers:
      return ["server", "node", "machine", "instance", "host", "vm", "webserver", "appserver"]
        .flatMap { [$0, $0 + "s"] }
    }
  }
}

extension Lesson {
  /// A warning for each calculation that has an ambiguous operand, which says how it was read.
  public var calculationDoubts: [String] { steps.compactMap { $0.estimate?.doubt } }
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
    let fields = try node.fields(Self.estimateFields)
    let unit = try fields.choice("unit").flatMap(Estimate.Unit.init) ?? .rate
    let source = try fields.require("is")
    let calculation = try calculation(source, isSize: unit == .bytes)
    let doubt =
      "\(calculation.doubts.listed) (\(node.file):\(source.position.line)); "
      + "write one plain number per operand, with spaces around `*`, `/` and `+`"
    let setting = try fields["set"]?.withCurrentNames().line(limit: 80)
    let estimate = Estimate(
      name: try numberName(fields.require("name")),
      ask: try fields.require("ask").line(limit: 120), unit: unit,
      operands: calculation.operands, exact: calculation.result,
      tolerance: try fields.number("within") ?? 2, setting: setting,
      doubt: calculation.doubts.isEmpty ? nil : doubt)
    if let setting, let node = fields["set"] {
      var settings = Settings()
      do { try settings.set(setting, to: estimate.settingValue) } catch {
        throw node.fail(error.message)
      }
    }
    return estimate
  }

  private func calculation(_ node: YAMLNode, isSize: Bool) throws(ScenarioError) -> Calculation {
    let text = try node.line(limit: 300)
    let calculation: Calculation
    do { calculation = try Calculation(text, isSize: isSize) } catch {
      throw node.fail("'\(error.text)' must begin with a number, as in `1M users * 20 requests`")
    }
    guard calculation.result > 0, calculation.result < Estimate.limit else {
      throw node.fail("the result must be above 0 and below 1e18")
    }
    return calculation
  }
}

extension Estimate {
  /// The name in words, as in `web servers`.
  public var label: String { name.replacing("_", with: " ") }

  var settingValue: String { "\(Int(answer.rounded()))" }
}
