/// Perceptual color arithmetic. CellUI imports no math library, so this file implements the cube
/// root and the fifth root itself.
extension RGB {
  /// A color in the OKLab space (Björn Ottosson, 2020): lightness (0...1), a green-red axis and a
  /// blue-yellow axis.
  struct Lab: Equatable {
    var l: Double
    var a: Double
    var b: Double

    /// Returns the squared distance to another color.
    func distance(to other: Lab) -> Double {
      let (dl, da, db) = (l - other.l, a - other.a, b - other.b)
      return dl * dl + da * da + db * db
    }
  }

  /// Relative luminance, 0 (black) to 1 (white), as WCAG 2 defines it.
  public var luminance: Double {
    0.2126 * RGB.linear(red) + 0.7152 * RGB.linear(green) + 0.0722 * RGB.linear(blue)
  }

  /// WCAG contrast ratio, 1 to 21.
  public func contrast(with other: RGB) -> Double {
    let (one, two) = (luminance + 0.05, other.luminance + 0.05)
    return one > two ? one / two : two / one
  }

  /// Blends two colors. A `share` of 0 gives this color, and 1 gives `other`.
  public func mixed(with other: RGB, _ share: Double) -> RGB {
    func mix(_ one: UInt8, _ two: UInt8) -> UInt8 {
      UInt8((Double(one) * (1 - share) + Double(two) * share).rounded())
    }
    return RGB(mix(red, other.red), mix(green, other.green), mix(blue, other.blue))
  }

  var lab: Lab {
    let (r, g, b) = (RGB.linear(red), RGB.linear(green), RGB.linear(blue))
    let l = cubeRoot(0.4122214708 * r + 0.5363325363 * g + 0.0514459929 * b)
    let m = cubeRoot(0.2119034982 * r + 0.6806995451 * g + 0.1073969566 * b)
    let s = cubeRoot(0.0883024619 * r + 0.2817188376 * g + 0.6299787005 * b)
    return Lab(
      l: 0.2104542553 * l + 0.7936177850 * m - 0.0040720468 * s,
      a: 1.9779984951 * l - 2.4285922050 * m + 0.4505937099 * s,
      b: 0.0259040371 * l + 0.7827717662 * m - 0.8086757660 * s)
  }

  /// The sRGB color of an OKLab color. Each channel is clipped to its range.
  init(_ lab: Lab) {
    func cube(_ x: Double) -> Double { x * x * x }
    func byte(_ linear: Double) -> UInt8 { UInt8(linearTable.firstIndex { $0 >= linear } ?? 255) }
    let l = cube(lab.l + 0.3963377774 * lab.a + 0.2158037573 * lab.b)
    let m = cube(lab.l - 0.1055613458 * lab.a - 0.0638541728 * lab.b)
    let s = cube(lab.l - 0.0894841775 * lab.a - 1.2914855480 * lab.b)
    self.init(
      byte(4.0767416621 * l - 3.3077115913 * m + 0.2309699292 * s),
      byte(-1.2684380046 * l + 2.6097574011 * m - 0.3413193965 * s),
      byte(-0.0041960863 * l - 0.7034186147 * m + 1.7076147010 * s))
  }

  /// Converts an sRGB channel value to linear light.
  private static func linear(_ byte: UInt8) -> Double { linearTable[Int(byte)] }
}

/// The linear light value for each sRGB channel value (IEC 61966-2-1).
private let linearTable: [Double] = (0...255).map { byte in
  let value = Double(byte) / 255
  if value <= 0.04045 { return value / 12.92 }
  // Compute x^2.4 as x^2 * (x^2)^(1/5), which needs only a fifth root.
  let base = (value + 0.055) / 1.055
  return base * base * fifthRoot(base * base)
}

/// Returns the cube root of a value in 0...1, using 16 steps of Newton's method.
private func cubeRoot(_ x: Double) -> Double {
  guard x > 0 else { return 0 }
  var y = max(x, 0.05)
  for _ in 0..<16 { y -= (y * y * y - x) / (3 * y * y) }
  return y
}

private func fifthRoot(_ x: Double) -> Double {
  guard x > 0 else { return 0 }
  var y = max(x, 0.3)
  for _ in 0..<16 {
    let y4 = y * y * y * y
    y -= (y4 * y - x) / (5 * y4)
  }
  return y
}
