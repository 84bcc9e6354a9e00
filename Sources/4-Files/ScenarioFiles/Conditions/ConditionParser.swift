import ClusterSim
import FileFormats

extension Condition {
  /// The maximum length of a condition in bytes, and the maximum number of clauses.
  static let textLimit = 512
  static let clauseLimit = 16

  /// Parses a condition. If `names` is given, every location and host must be in it.
  ///
  /// Throws `LineError` with the column of the error and what was expected.
  public static func parse(
    _ text: String, names: ActionNames? = nil
  ) throws(LineError) -> Condition {
    guard text.utf8.count <= textLimit else {
      throw LineError(column: 1, message: "a condition must be at most \(textLimit) bytes long")
    }
    var parser = ConditionParser(text, names: names)
    return try parser.condition(text)
  }
}

extension Metric {
  /// Parses a single metric, such as `availability(west, phase)`. Throws the same errors as
  /// `Condition.parse`.
  public static func parse(
    _ text: String, names: ActionNames? = nil
  ) throws(LineError) -> Metric {
    guard text.utf8.count <= Condition.textLimit else {
      throw LineError(column: 1, message: "expected a metric name")
    }
    var parser = ConditionParser(text, names: names)
    let metric = try parser.parseMetric()
    if let token = parser.tokens.optional() {
      throw token.fail(
        "unexpected '\(Sanitized.line(token.text))' after the metric; expected one metric")
    }
    return metric
  }
}

/// Parses a condition such as `a and b or c and d`, where `and` binds more tightly than `or`.
struct ConditionParser {
  var tokens: Words
  let names: ActionNames?

  init(_ text: String, names: ActionNames?) {
    (tokens, self.names) = (Words(text, signs: "()<>=!,"), names)
  }

  public mutating func condition(_ text: String) throws(LineError) -> Condition {
    var alternatives: [[Condition.Clause]] = [[]]
    while true {
      guard alternatives.joined().count < Condition.clauseLimit else {
        throw tokens.fail("more than \(Condition.clauseLimit) clauses")
      }
      alternatives[alternatives.count - 1].append(try clause())
      guard let connective = tokens.optional() else {
        return Condition(text: text, alternatives: alternatives, holdDuration: .zero)
      }
      switch connective.text {
      case "and": continue
      case "or": alternatives.append([])
      case "for":
        return Condition(
          text: text, alternatives: alternatives, holdDuration: try parseHoldDuration())
      default:
        throw connective.fail(
          "'\(Sanitized.line(connective.text))' can't follow a clause; "
            + "expected 'and', 'or', 'for DURATION' or the end of the condition")
      }
    }
  }

  private mutating func parseHoldDuration() throws(LineError) -> SimDuration {
    let token = try expect("a duration after 'for', such as 3s")
    guard case .success(let duration) = SimDuration.parse(token.text), duration > .zero,
      duration <= .seconds(3600)
    else { throw token.isNot("a duration of up to 3600s, such as 3s") }
    if let extra = tokens.optional() {
      throw extra.fail("'for \(token.text)' must be the last part of a condition")
    }
    return duration
  }

  private mutating func clause() throws(LineError) -> Condition.Clause {
    let negated = tokens.consume("not")
    let start = tokens
    let metric = try self.parseMetric()
    let sign = tokens.peek.flatMap { Condition.Comparison(rawValue: $0 == "==" ? "=" : $0) }
    if sign != nil { _ = tokens.optional() }
    if metric.unit == .yesOrNo { return try yesOrNo(metric, sign, negated: negated) }
    guard !negated else {
      throw start.fail("'not' applies only to a Boolean metric")
    }
    guard let sign else {
      throw tokens.fail("'\(metric.text)' needs a comparison such as \(example(metric))")
    }
    let token = try expect("a value to compare '\(metric.text)' with")
    return .init(metric: metric, comparison: sign, threshold: try threshold(metric, sign, token))
  }

  private mutating func yesOrNo(
    _ metric: Metric, _ sign: Condition.Comparison?, negated: Bool
  ) throws(LineError) -> Condition.Clause {
    var expected = !negated
    if let sign {
      let token = try expect("true or false")
      guard sign == .equal || sign == .notEqual else {
        throw token.isNot("valid here; compare '\(metric.text)' with = or !=")
      }
      guard case .flag(let value)? = try? SettingKind.flag.parse(token.text) else {
        throw token.isNot("true or false")
      }
      if value != (sign == .equal) { expected.toggle() }
    }
    return .init(metric: metric, comparison: .equal, threshold: .number(expected ? 1 : 0))
  }

  private func threshold(
    _ metric: Metric, _ sign: Condition.Comparison, _ token: Word
  ) throws(LineError) -> Condition.Threshold {
    if case .setting(let path) = metric, let setting = SettingCatalog.find(path) {
      let value: SettingValue
      do { value = try setting.kind.parse(token.text) } catch {
        throw token.fail("\(path): \(error.message)")
      }
      guard value.number != nil || sign == .equal || sign == .notEqual else {
        throw token.fail("\(path) can only be compared with = or !=")
      }
      return .setting(value)
    }
    guard let number = metric.unit.parse(token.text) else {
      throw token.isNot(metric.unit.expected)
    }
    return .number(number)
  }

  private func example(_ metric: Metric) -> String {
    switch metric.unit {
    case .share: "< 90%"
    case .milliseconds: "< 50ms"
    case .seconds: "> 20s"
    case .count, .yesOrNo: "= 0"
    }
  }

  mutating func expect(_ what: String) throws(LineError) -> Word {
    guard let token = tokens.optional() else {
      throw tokens.fail("expected \(what)")
    }
    return token
  }
}

extension MetricUnit {
  var expected: String {
    switch self {
    case .count: "a whole number, 0 or more"
    case .share: "a percentage from 0% to 100%"
    case .milliseconds, .seconds: "a duration such as 50ms or 3s"
    case .yesOrNo: "true or false"
    }
  }

  /// Parses a value with this unit as it is written in a condition, such as `90%` or `200ms`.
  public func parse(_ text: String) -> Double? {
    switch self {
    case .count: return Int(text).flatMap { $0 >= 0 ? Double($0) : nil }
    case .share:
      if case .number(let share)? = try? SettingKind.share.parse(text) { return share }
      return nil
    case .milliseconds: return try? SimDuration.parse(text).get().milliseconds
    case .seconds: return try? SimDuration.parse(text).get().seconds
    case .yesOrNo:
      if case .flag(let flag)? = try? SettingKind.flag.parse(text) { return flag ? 1 : 0 }
      return nil
    }
  }
}

extension ConditionParser {
  /// Parses `name`, `name(LOCATION, WINDOW)`, `name(HOST, HOST)` or `settings.PATH`.
  mutating func parseMetric() throws(LineError) -> Metric {
    let token = try expect("a metric, such as availability(west)")
    if token.text.hasPrefix("settings.") {
      let path = String(token.text.dropFirst("settings.".count))
      guard SettingCatalog.find(path) != nil else {
        throw token.fail(SettingCatalog.message(forUnknown: Sanitized.line(path)))
      }
      return .setting(path: path)
    }
    guard let definition = MetricCatalog.find(token.text) else {
      throw token.fail(unknownMetric(token.text))
    }
    let arguments = try self.arguments(definition)
    return .measured(
      name: definition.name, of: try subject(definition, arguments, at: token))
  }

  /// Metric names that users often type but that don't exist, each with the real names to suggest.
  private static let metricGuesses = [
    "latency": ["p50", "p99"], "median": ["p50"], "p50_latency": ["p50"], "p99_latency": ["p99"],
    "latency_p99": ["p99"], "uptime": ["availability"], "success_rate": ["availability"],
    "hit_rate": ["hit_ratio"], "data_loss": ["lost_writes"],
  ]

  private mutating func unknownMetric(_ text: String) -> String {
    let word = Sanitized.line(text)
    let joined = tokens.optional().map { ["\(word)_\($0.text)"] } ?? []
    let all = MetricCatalog.all.map(\.name)
    let near = Nearest.name(to: word, among: all).map { [$0] } ?? []
    let meant = [joined, Self.metricGuesses[word] ?? [], near].map {
      $0.filter { MetricCatalog.find($0) != nil }
    }
    .first { !$0.isEmpty }
    let advice = meant.map { "did you mean \($0.map { "'\($0)'" }.joined(separator: " or "))?" }
    return "unknown metric '\(word)'; \(advice ?? "`clustertop explain metrics` lists them")"
  }

  private mutating func arguments(
    _ definition: ConditionMetric
  ) throws(LineError) -> [Word] {
    guard tokens.consume("(") else { return [] }
    var arguments: [Word] = []
    while true {
      arguments.append(try expect("a name as the argument of \(definition.form)"))
      let separator = try expect("')'")
      if separator.text == ")" { return arguments }
      guard separator.text == ",", arguments.count < 2 else { throw separator.isNot("')'") }
    }
  }

  private func subject(
    _ definition: ConditionMetric, _ arguments: [Word], at name: Word
  ) throws(LineError) -> Metric.Subject {
    let usageError = name.fail("write \(definition.form)")
    if case .pair = definition.source {
      guard arguments.count == 2 else { throw usageError }
      return .pair(try validatedName(arguments[0], "host"), try validatedName(arguments[1], "host"))
    }
    if case .key = definition.source {
      guard arguments.count == 1 else { throw usageError }
      return .part(Sanitized.line(arguments[0].text), .run)
    }
    var window = MetricWindow.run
    var part = arguments.first
    if !definition.windows.isEmpty, let last = arguments.last {
      let isLocation = arguments.count == 1 && names?.locations.contains(last.text) == true
      if isLocation {
        part = last
      } else if let named = MetricWindow(rawValue: last.text) {
        guard definition.windows.contains(named) else { throw usageError }
        window = named
        if arguments.count == 1 { part = nil }
      } else if arguments.count == 2 {
        throw last.unknown("window", among: MetricWindow.allCases.map(\.rawValue))
      }
    } else if arguments.count == 2 {
      throw usageError
    }
    guard let part else {
      if case .location = definition.source { throw usageError }
      return .part(nil, window)
    }
    guard let noun = definition.part else { throw usageError }
    return .part(try validatedName(part, noun), window)
  }

  private func validatedName(
    _ token: Word, _ noun: String
  ) throws(LineError) -> String {
    guard Name.isName(token.text) else { throw token.isNot("the name of a \(noun)") }
    if let names {
      let known = noun == "host" ? names.hosts : names.locations
      guard known.contains(token.text) || noun == "host" && names.isPlanned(token.text) else {
        throw token.unknown(noun, among: known)
      }
    }
    return token.text
  }
}
