import CellUI

/// The value of the `--color` option.
public enum ColorMode: String, CaseIterable, Sendable {
  case auto, rgb
  case indexed = "256"
  case sixteen = "16"
  case mono
}

/// The value of the `--glyphs` option.
public enum GlyphMode: String, CaseIterable, Sendable {
  case auto, braille, block, ascii
}

/// The user's options for the terminal.
public struct TerminalOptions: Sendable {
  public var color: ColorMode
  public var glyphs: GlyphMode
  public var mouse: Bool

  public init(
    color: ColorMode = .auto, glyphs: GlyphMode = .auto, mouse: Bool = true
  ) {
    self.color = color
    self.glyphs = glyphs
    self.mouse = mouse
  }
}

/// An error that tells the user, in one line, why the terminal cannot be used.
public struct TerminalError: Error, Equatable, CustomStringConvertible {
  public var message: String

  public init(_ message: String) { self.message = message }

  public var description: String { message }
}
