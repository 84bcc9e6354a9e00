import Platform

/// A probability distribution of durations, which may be a mixture of two basic distributions. The
/// type holds no references, so copying it needs no reference counting.
public struct Distribution: Hashable, Sendable {
  public enum Shape: Hashable, Sendable {
    case constant(SimDuration)
    /// Uniform between the lower and the upper bound.
    case uniform(SimDuration, SimDuration)
    /// Exponential with this mean.
    case exponential(SimDuration)
    /// Normal with this mean and standard deviation; negative samples are clamped to 0.
    case normal(SimDuration, SimDuration)
    /// Lognormal with this median; sigma is the standard deviation of the logarithm.
    case lognormal(SimDuration, sigma: Double)
    /// Pareto with this minimum: P(X > x) = (minimum / x)^alpha.
    case pareto(SimDuration, alpha: Double)
  }

  public let first: Shape
  /// In a mixture of two distributions, the share of samples that come from the first. It is always
  /// greater than 0, and is 1 if there is only one distribution.
  public let share: Double
  public let second: Shape?

  public init(_ shape: Shape) {
    first = shape
    share = 1
    second = nil
  }

  /// - Parameter share: the share of draws that follow the first shape, above 0 and below 1.
  public init(_ share: Double, _ first: Shape, else second: Shape) {
    precondition(share > 0 && share < 1)
    self.first = first
    self.share = share
    self.second = second
  }

  public static func constant(_ span: SimDuration) -> Distribution { Distribution(.constant(span)) }
  public static func uniform(_ low: SimDuration, _ high: SimDuration) -> Distribution {
    Distribution(.uniform(low, high))
  }
  public static func exponential(_ mean: SimDuration) -> Distribution {
    Distribution(.exponential(mean))
  }
  public static func normal(_ mean: SimDuration, _ deviation: SimDuration) -> Distribution {
    Distribution(.normal(mean, deviation))
  }
  public static func lognormal(_ median: SimDuration, sigma: Double) -> Distribution {
    Distribution(.lognormal(median, sigma: sigma))
  }
  public static func pareto(_ low: SimDuration, alpha: Double) -> Distribution {
    Distribution(.pareto(low, alpha: alpha))
  }

  /// Draws one duration in nanoseconds, never negative.
  @inline(__always)
  public func sample(_ stream: inout RandomStream) -> Int64 {
    if share == 1, case .constant(let span) = first { return span.nanoseconds }
    return draw(&stream)
  }

  /// Draws one duration, exactly as `sample` does. This method is `mutating` only so that `self` is
  /// passed by address, which avoids a copy on every call. It is called for every message.
  @inline(__always)
  mutating func sampleInPlace(_ stream: inout RandomStream) -> Int64 {
    if share == 1, case .constant(let span) = first { return span.nanoseconds }
    return drawInPlace(&stream)
  }

  @inline(never)
  private mutating func drawInPlace(_ stream: inout RandomStream) -> Int64 { draw(&stream) }

  @inline(__always)
  private func draw(_ stream: inout RandomStream) -> Int64 {
    if let second, stream.unit() >= share { return second.sample(&stream) }
    return first.sample(&stream)
  }

  /// The mean in nanoseconds; infinite for a Pareto distribution with alpha <= 1.
  public var mean: Double {
    guard let second else { return first.mean }
    return share * first.mean + (1 - share) * second.mean
  }
}

extension Distribution.Shape {
  /// Samples are clamped to this duration, about three days. No run lasts that long, so results are
  /// unaffected. The limit prevents 64-bit overflow when thousands of samples are summed, or when a
  /// sample is multiplied by a host's slowdown factor.
  private static var maxNanoseconds: Double { 0x1p48 }

  /// Draws one duration in nanoseconds, never negative.
  @inline(__always)
  public func sample(_ stream: inout RandomStream) -> Int64 {
    switch self {
    case .constant(let span):
      return span.nanoseconds
    case .uniform(let low, let high):
      let width = high.nanoseconds &- low.nanoseconds
      // Scale a random 64-bit number to `0...width`, including both ends. The result is almost
      // uniform: its bias is less than width / 2^64.
      let part = stream.next().multipliedFullWidth(by: UInt64(bitPattern: width) &+ 1).high
      return low.nanoseconds &+ Int64(bitPattern: part)
    case .exponential(let mean):
      return Self.rounded(stream.exponential() * Double(mean.nanoseconds))
    case .normal(let mean, let deviation):
      return Self.rounded(
        Double(mean.nanoseconds) + stream.gaussian() * Double(deviation.nanoseconds))
    case .lognormal(let median, let sigma):
      return Self.rounded(
        Double(median.nanoseconds) * PortableMath.exp(sigma * stream.gaussian()))
    case .pareto(let low, let alpha):
      return Self.rounded(
        Double(low.nanoseconds) * PortableMath.exp(stream.exponential() / alpha))
    }
  }

  /// Rounds to the nearest nanosecond and clamps to 0...2^48.
  @inline(__always)
  private static func rounded(_ nanoseconds: Double) -> Int64 {
    Int64(min(max(nanoseconds, 0), maxNanoseconds) + 0.5)
  }

  /// The mean in nanoseconds; infinite for a Pareto distribution with alpha <= 1.
  public var mean: Double {
    switch self {
    case .constant(let span): return Double(span.nanoseconds)
    case .uniform(let low, let high):
      return (Double(low.nanoseconds) + Double(high.nanoseconds)) / 2
    case .exponential(let mean): return Double(mean.nanoseconds)
    case .normal(let mean, let deviation):
      return Self.clampedNormalMean(Double(mean.nanoseconds), Double(deviation.nanoseconds))
    case .lognormal(let median, let sigma):
      return Double(median.nanoseconds) * PortableMath.exp(sigma * sigma / 2)
    case .pareto(let low, let alpha):
      return alpha <= 1 ? .infinity : Double(low.nanoseconds) * alpha / (alpha - 1)
    }
  }

  /// The mean of max(0, X) for a normal X with mean m and standard deviation s. It is m Phi(m/s) +
  /// s phi(m/s), where Phi is the standard normal CDF and phi is its density.
  private static func clampedNormalMean(_ mean: Double, _ deviation: Double) -> Double {
    guard deviation > 0 else { return max(mean, 0) }
    let z = mean / deviation
    let below = erfc(-z / 2.0.squareRoot()) / 2
    return mean * below + deviation * PortableMath.exp(-z * z / 2) / (2 * Double.pi).squareRoot()
  }
}

extension Distribution.Shape: CustomStringConvertible {
  public var description: String {
    switch self {
    case .constant(let span): "constant \(span)"
    case .uniform(let low, let high): "uniform \(low) \(high)"
    case .exponential(let mean): "exponential \(mean)"
    case .normal(let mean, let deviation): "normal \(mean) \(deviation)"
    case .lognormal(let median, let sigma): "lognormal \(median) \(sigma)"
    case .pareto(let low, let alpha): "pareto \(low) \(alpha)"
    }
  }
}

extension Distribution: CustomStringConvertible {
  /// The text form that `parse` reads: `lognormal 1ms 0.5`, `mix 0.38 pareto 1.05ms 1.51 else
  /// exponential 5ms`.
  public var description: String {
    second.map { "mix \(share) \(first) else \($0)" } ?? "\(first)"
  }

  /// The accepted syntaxes for a distribution, as shown in help and error messages.
  public static let forms = [
    "constant SPAN", "uniform LOW HIGH", "exponential MEAN", "normal MEAN DEVIATION",
    "lognormal MEDIAN SIGMA", "pareto LOWEST ALPHA", "SPAN", "mix SHARE FORM else FORM",
  ]

  /// The allowed ranges of the distributions' parameters. The limits rule out unrealistic
  /// distributions. For example, a smaller alpha or a larger sigma could make p99.9 a million times
  /// the median.
  public static let spans: ClosedRange<SimDuration> = .zero...(.seconds(60))
  public static let sigmas = 0.0...5.0
  public static let alphas = 0.5...1000.0

  /// Parses a distribution written in one of the syntaxes in `forms`. A bare duration means a
  /// constant.
  ///
  /// Durations use the syntax of `SimDuration.parse` and must be within `spans`. Sigma and alpha
  /// must be within their ranges, and a uniform distribution's bounds must be in order.
  public static func parse(_ text: some StringProtocol) -> Result<Distribution, ParseError> {
    let words = text.split(separator: " ").map { String($0) }
    return Result { () throws(ParseError) in
      words.first == "mix" ? try mixture(words) : Distribution(try shape(words))
    }
  }

  private static func mixture(_ words: [String]) throws(ParseError) -> Distribution {
    let form = "`mix SHARE FORM else FORM`, such as `mix 90% exponential 1ms else pareto 5ms 2`"
    guard words.count > 1, let elseIndex = words.firstIndex(of: "else") else {
      throw ParseError("`\(words.joined(separator: " "))` is incomplete", expected: form)
    }
    let isPercent = words[1].hasSuffix("%")
    guard let number = Double(isPercent ? String(words[1].dropLast()) : words[1]),
      case let share = isPercent ? number / 100 : number, share > 0, share < 1
    else {
      throw ParseError("`\(words[1])` is not a probability between 0 and 1", expected: form)
    }
    return Distribution(
      share, try shape(Array(words[2..<max(2, elseIndex)])),
      else: try shape(Array(words[(elseIndex + 1)...])))
  }

  private static func shape(_ words: [String]) throws(ParseError) -> Shape {
    guard let name = words.first else {
      throw ParseError("no distribution given", expected: allForms)
    }
    let isSpan = name.first.map { ("0"..."9").contains($0) } == true
    var reader = WordReader(words: isSpan ? ["constant"] + words : words)
    return try reader.shape()
  }

  private static var allForms: String { "one of: " + forms.joined(separator: ", ") }

  /// Parses the text of a distribution, one word at a time.
  private struct WordReader {
    var words: [String]
    private var position = 1

    init(words: [String]) { self.words = words }

    mutating func shape() throws(ParseError) -> Shape {
      let result: Shape
      switch words[0] {
      case "constant": result = .constant(try span())
      case "uniform":
        let (low, high) = (try span(), try span())
        guard low <= high else {
          throw ParseError(
            "`uniform \(low) \(high)` has its bounds in the wrong order", expected: form)
        }
        result = .uniform(low, high)
      case "exponential": result = .exponential(try span())
      case "normal": result = .normal(try span(), try span())
      case "lognormal":
        result = .lognormal(try span(), sigma: try number("sigma", Distribution.sigmas))
      case "pareto": result = .pareto(try span(), alpha: try number("alpha", Distribution.alphas))
      default:
        throw ParseError("unknown distribution `\(words[0])`", expected: Distribution.allForms)
      }
      guard position == words.count else {
        throw ParseError("unexpected extra word `\(words[position])`", expected: form)
      }
      return result
    }

    private var form: String {
      "`" + (Distribution.forms.first { $0.hasPrefix(words[0] + " ") } ?? "SPAN") + "`"
    }

    private mutating func word() throws(ParseError) -> String {
      guard position < words.count else {
        throw ParseError("`\(words.joined(separator: " "))` is incomplete", expected: form)
      }
      position += 1
      return words[position - 1]
    }

    private mutating func span() throws(ParseError) -> SimDuration {
      let text = try word()
      let span = try SimDuration.parse(text).get()
      let range = Distribution.spans
      guard range.contains(span) else {
        throw ParseError(
          "`\(text)` is out of range", expected: "\(range.lowerBound) to \(range.upperBound)")
      }
      return span
    }

    private mutating func number(
      _ what: String, _ range: ClosedRange<Double>
    ) throws(ParseError) -> Double {
      let text = try word()
      guard let value = Double(text), range.contains(value) else {
        throw ParseError(
          "`\(text)` is not a valid parameter",
          expected: "\(what) from \(range.lowerBound) to \(range.upperBound)")
      }
      return value
    }
  }
}
