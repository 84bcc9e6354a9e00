/// A parameter of a fault, written as a number and a unit, such as `x10`, `20%` or `200ms`.
public enum Amount: Hashable, Sendable {
  case factor(Int)
  case share(Double)
  case time(SimDuration)
  /// How far a clock is ahead; negative if it is behind.
  case offset(SimDuration)
  /// The rate at which a clock runs fast. For example, 1e-6 means that it gains one microsecond per
  /// second.
  case drift(Double)

  public var text: String {
    switch self {
    case .factor(let factor): "x\(factor)"
    // Round to nine decimals for display: 0.07 x 100 is 7.000000000000001 in floating point.
    case .share(let share): Self.short((share * 1e11).rounded() / 1e9) + "%"
    case .time(let time), .offset(let time): time.description
    case .drift(let drift): Self.short((drift * 1e9).rounded() / 1e3) + "ppm"
    }
  }

  static func short(_ value: Double) -> String {
    value == value.rounded() && abs(value) < 1e15 ? "\(Int(value))" : "\(value)"
  }

  /// The placeholder that stands for this amount in help text, such as `[xFACTOR]`.
  var form: String {
    switch self {
    case .factor: "[xFACTOR]"
    case .share: "[SHARE%]"
    case .time, .offset: "[SPAN]"
    case .drift: "[DRIFTppm]"
    }
  }

  /// The value without its unit. Times are in nanoseconds.
  public var number: Double {
    switch self {
    case .factor(let factor): Double(factor)
    case .share(let number), .drift(let number): number
    case .time(let time), .offset(let time): Double(time.nanoseconds)
    }
  }

  /// If the amount is out of range, a message that describes the valid range. Otherwise nil.
  var problem: String? {
    switch self {
    case .factor(let factor): (2...1000).contains(factor) ? nil : "a factor from x2 to x1000"
    case .share(let share): share > 0 && share <= 1 ? nil : "a percentage above 0% and at most 100%"
    case .time(let time): time > .zero && time <= .seconds(60) ? nil : "a duration of up to 60s"
    case .offset(let time): abs(number) <= 3.6e12 ? nil : "a clock offset of up to 1h, not \(time)"
    case .drift(let drift): abs(drift) <= 0.1 ? nil : "a clock drift of up to 100000ppm"
    }
  }
}
