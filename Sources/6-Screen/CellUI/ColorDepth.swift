/// How many colors a terminal supports.
public enum ColorDepth: Int, Comparable, Sendable {
  /// No color. Only text attributes such as bold are available.
  case mono
  case eight
  case sixteen
  /// The 256-color xterm palette. Only its 240 fixed entries are used, because users may redefine
  /// the first 16.
  case indexed
  /// 24-bit color.
  case direct

  public static func < (lhs: ColorDepth, rhs: ColorDepth) -> Bool { lhs.rawValue < rhs.rawValue }

  /// Returns the terminal's code for a color. With `.direct` it is `0xRRGGBB`. Otherwise it is the
  /// index of the nearest of the 240 fixed palette entries, measured in OKLab.
  func number(_ color: RGB) -> Int {
    if self == .direct { return Int(color.hex) }
    let target = color.lab
    return (16..<256).min {
      ColorDepth.labs[$0].distance(to: target) < ColorDepth.labs[$1].distance(to: target)
    }!
  }

  /// The xterm palette. Entries 0 to 15 are xterm's defaults, which users may change. They are
  /// followed by the 6x6x6 cube and 24 grays.
  public static let palette: [RGB] = {
    let first: [UInt32] = [
      0x000000, 0xCD0000, 0x00CD00, 0xCDCD00, 0x0000EE, 0xCD00CD, 0x00CDCD, 0xE5E5E5,
      0x7F7F7F, 0xFF0000, 0x00FF00, 0xFFFF00, 0x5C5CFF, 0xFF00FF, 0x00FFFF, 0xFFFFFF,
    ]
    let steps: [UInt8] = [0, 95, 135, 175, 215, 255]
    var result = first.map { RGB(hex: $0) }
    for index in 0..<216 {
      result.append(RGB(steps[index / 36], steps[index / 6 % 6], steps[index % 6]))
    }
    return result + stride(from: UInt8(8), through: 238, by: 10).map { RGB($0, $0, $0) }
  }()

  private static let labs: [RGB.Lab] = palette.map { $0.lab }
}
