import Formatting

/// A click or a turn of the wheel, at a cell of the screen.
public struct MouseEvent: Equatable, Hashable, Sendable {
  public enum Action: String, Sendable { case click, doubleClick, wheelUp, wheelDown }

  public var action: Action
  public var x: Int
  public var y: Int

  public init(_ action: Action, x: Int, y: Int) {
    self.action = action
    self.x = x
    self.y = y
  }

  public var point: Point { Point(x, y) }
}

/// A key press or another event from the terminal.
public enum Key: Equatable, Hashable, Sendable {
  /// A printable character, space included.
  case character(Unicode.Scalar)
  /// The Control key pressed with a lowercase letter or one of `@[\]^_`, such as `.control("p")`.
  case control(Unicode.Scalar)
  /// The Alt key pressed with a printable character, or Esc and that character in one burst. A
  /// terminal sends the same bytes for both.
  case alt(Unicode.Scalar)
  case enter, escape, tab, backTab, backspace, delete, insert
  case up, down, left, right
  case home, end, pageUp, pageDown
  /// F1 to F12.
  case function(Int)
  case mouse(MouseEvent)
  case paste(String)
  case resize
  /// The terminal's late reply to the query about its background color. A reply within 50ms is
  /// handled by `pageVariant()` and never becomes a `Key`.
  case background(isLight: Bool)
}

extension Key: CustomStringConvertible {
  private static let names: [(Key, String)] = [
    (.character(" "), "Space"), (.enter, "Enter"), (.escape, "Esc"), (.tab, "Tab"),
    (.backTab, "S-Tab"), (.backspace, "Backspace"), (.delete, "Del"), (.insert, "Ins"),
    (.up, "Up"), (.down, "Down"), (.left, "Left"), (.right, "Right"), (.home, "Home"),
    (.end, "End"), (.pageUp, "PgUp"), (.pageDown, "PgDn"), (.resize, "Resize"),
  ]

  /// The name shown in the footer, help and lessons: `K`, `^P`, `F1`, `Space`.
  public var description: String {
    if let named = Key.names.first(where: { $0.0 == self }) { return named.1 }
    switch self {
    case .character(let scalar): return String(Character(scalar))
    case .control(let scalar): return "^" + scalar.properties.uppercaseMapping
    case .alt(let scalar): return "Alt+\(Key.character(scalar))"
    case .function(let number): return "F\(number)"
    case .mouse(let event):
      return "Mouse-\(event.action.rawValue)(\(event.x),\(event.y))"
    case .paste: return "Paste"
    default: return "?"
    }
  }

  /// Parses a key name as ``description`` writes it. Returns nil if no key has that name. Alt
  /// combinations and mouse, paste and resize events cannot be parsed.
  public init?(_ name: String) {
    if let named = Key.names.first(where: { $0.1 == name }), named.0 != .resize {
      self = named.0
      return
    }
    let scalars = Array(name.unicodeScalars)
    if scalars.count == 1, !scalars[0].isControl {
      self = .character(scalars[0])
    } else if scalars.count == 2, scalars[0] == "^", scalars[1].value > 0x3F,
      scalars[1].value < 0x7F
    {
      let value = scalars[1].value
      self = .control(Unicode.Scalar(value >= 0x41 && value <= 0x5A ? value + 32 : value)!)
    } else if name.hasPrefix("F"), let number = Int(name.dropFirst()), (1...12).contains(number),
      name == "F\(number)"
    {
      self = .function(number)
    } else {
      return nil
    }
  }
}
