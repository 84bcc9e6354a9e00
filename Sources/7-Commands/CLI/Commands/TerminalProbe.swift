import CellUI
import CommandSupport
import FileFormats
import Formatting
import NcursesTerminal
import Platform
import Sessions

/// Builds the output of `--probe`: the terminal's capabilities, visual samples, and the options or
/// variables that help if a sample looks wrong.
struct TerminalProbe {
  private let environment: TerminalEnvironment
  private let theme: ThemeStore.Entry
  /// The color depth used to print the color samples. It is monochrome if standard output is not a
  /// terminal.
  private let depth: ColorDepth
  private var lines: [String] = []

  /// Returns the whole report. Throws `Failure` if TERM names an unknown terminal.
  static func text(_ options: TerminalOptions, _ theme: ThemeStore.Entry) throws(Failure) -> String
  {
    let environment: TerminalEnvironment
    do { environment = try TerminalEnvironment(options) } catch { throw Failure("\(error)") }
    var probe = TerminalProbe(environment, theme)
    probe.describeEnvironment()
    probe.describeColors(options)
    probe.describeCharacters(options)
    return probe.lines.joined(separator: "\n") + "\n"
  }

  private init(_ environment: TerminalEnvironment, _ theme: ThemeStore.Entry) {
    self.environment = environment
    self.theme = theme
    depth = FileDescriptor.standardOutput.isTerminal ? environment.effectiveDepth : .mono
  }

  private mutating func sample(_ name: String, _ value: String) {
    lines.append(name.leftAligned(11) + " " + value)
  }

  private mutating func pair(_ name: String, _ value: String) {
    // Environment variables may contain escape sequences, which must not reach the terminal.
    sample(name, Sanitized.line(value))
  }

  private mutating func describeEnvironment() {
    let size = FileDescriptor.standardOutput.windowSize
    pair(
      "screen",
      FileDescriptor.standardOutput.isTerminal
        ? "standard output is a terminal"
        : "standard output is not a terminal, so samples have no color")
    pair(
      "keys",
      FileDescriptor.standardInput.isTerminal
        ? "standard input is a terminal"
        : "standard input is not a terminal, so the dashboard would not start")
    pair(
      "size",
      size.map { "\($0.columns) columns, \($0.rows) rows; all panels fit at 80x24 or larger" }
        ?? "unknown")
    pair(
      "TERM",
      environment.term
        + (environment.entry == environment.term ? "" : ", used as \(environment.entry)"))
    for name in ["COLORTERM", "NO_COLOR", "LC_ALL", "LC_CTYPE", "LANG", "TMUX"] {
      if let value = Environment.variable(name) { pair(name, value) }
    }
    pair(
      "mouse",
      environment.hasXtermModes
        ? "clicks and scrolling are supported; press m or use --no-mouse to disable them"
        : "probably not supported")
    pair(
      "theme",
      "\(theme.name)\(theme.path.map { " (\($0))" } ?? ""), \(theme.theme.variant.rawValue)")
  }

  private mutating func describeColors(_ options: TerminalOptions) {
    let meaning =
      switch environment.effectiveDepth {
      case .mono: "none, because of NO_COLOR, --color mono or a terminal without color"
      case .eight: "8, according to TERM; change TERM if the terminal has more colors"
      case .sixteen: "16, because of --color 16 or TERM"
      case .indexed: "256; try --color rgb if the terminal supports 24-bit color"
      case .direct: "24-bit; try --color 256 if the rgb gradient below is not smooth"
      }
    pair("colors", meaning)
    guard depth > .mono else { return }
    lines.append("")
    sample("16", (0..<16).map { block(.sixteen, $0) }.joined())
    if depth >= .indexed { sample("256", (16..<52).map { block(.indexed, $0) }.joined()) }
    if depth == .direct {
      let ramp = (0..<36).map { step in
        let share = UInt8(step * 255 / 35)
        return "\u{1b}[48;2;\(share);\(128);\(255 - share)m \u{1b}[0m"
      }
      sample("rgb", ramp.joined())
    }
    sample("roles", ThemeSample.text(theme.theme, depth))
    let attributes = [("1", "bold"), ("4", "underlined"), ("7", "reverse"), ("2", "dim")]
    sample(
      "attributes", attributes.map { "\u{1b}[\($0.0)m\($0.1)\u{1b}[0m" }.joined(separator: "  "))
  }

  private func block(_ depth: ColorDepth, _ number: Int) -> String {
    if depth == .indexed { return "\u{1b}[48;5;\(number)m \u{1b}[0m" }
    return "\u{1b}[\(number < 8 ? 40 + number : 92 + number)m  \u{1b}[0m"
  }

  private mutating func describeCharacters(_ options: TerminalOptions) {
    lines.append("")
    pair(
      "locale",
      environment.isUTF8 ? "UTF-8" : "not UTF-8, so only ASCII is sent; try LC_ALL=C.UTF-8")
    pair("glyphs", environment.glyphs.rawValue + "; use --glyphs to choose braille, block or ascii")
    pair("ascii", "+ alive  ? suspect  x dead  |-----|  .:-=+*#")
    guard environment.isUTF8, options.glyphs != .ascii else { return }
    pair("block", "● alive  ? suspect  ✗ dead  ├─────┤  ▁▂▃▄▅▆▇█")
    pair("braille", "⠁⠃⠇⡇⡏⡟⡿⣿ should rise without gaps; if not, use --glyphs block")
    pair("widths", "日本|  this vertical bar should line up with the one below")
    pair("", "1234|")
  }
}
