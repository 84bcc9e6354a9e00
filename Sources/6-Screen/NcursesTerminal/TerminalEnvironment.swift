import CNcurses
import CellUI
import Platform

/// What the environment variables and the terminfo database say about the terminal before it is
/// opened.
public struct TerminalEnvironment: Equatable, Sendable {
  /// The terminfo entry to use.
  public var entry: String
  /// The value of TERM. It may differ from the name of the terminfo entry that is used.
  public var term: String
  public var isUTF8: Bool
  public var depth: ColorDepth
  public var glyphs: Glyphs
  /// True for terminals that understand xterm's private modes (mouse, bracketed paste).
  public var hasXtermModes: Bool

  /// Detects the terminal's features from TERM, COLORTERM, NO_COLOR, the locale and the user's
  /// options. Throws ``TerminalError`` if TERM is not in the terminfo database.
  public init(_ options: TerminalOptions) throws {
    isUTF8 = ct_locale()
    let name = Environment.variable("TERM") ?? ""
    guard !name.isEmpty else {
      throw TerminalError(
        "TERM is not set; try TERM=xterm-256color")
    }
    guard name != "dumb" else {
      throw TerminalError("TERM=dumb doesn't support full-screen mode; try --plain")
    }
    let families = [
      "xterm", "vte", "gnome", "konsole", "alacritty", "foot", "kitty", "wezterm", "tmux", "screen",
      "rxvt", "st-", "iterm", "contour", "ghostty", "putty", "mintty",
    ]
    hasXtermModes = families.contains { name.hasPrefix($0) } || ct_entry_has_mouse(name)
    // On a system without a terminfo database, only the built-in entry is left.
    let similar = hasXtermModes ? TerminalEnvironment.known("xterm-256color") ?? CT_DIRECT : nil
    guard let known = TerminalEnvironment.known(name) ?? similar else {
      throw TerminalError(
        "TERM=\(name) is not in the terminfo database; try TERM=xterm-256color or --plain")
    }
    term = name
    // An entry with direct color would take a palette's numbers for RGB values, all of them blue.
    let hasDirectColor = NcursesTerminal.depth(colors: Int(ct_entry_colors(known))) == .direct
    // A number of colors that the user asks for wins over the entry's.
    let asked = options.color == .indexed ? 256 : options.color == .sixteen ? 16 : 0
    entry =
      hasDirectColor || ct_entry_colors(known) < asked
      ? TerminalEnvironment.indexedEntry(like: known) ?? CT_DIRECT : known
    depth = .mono
    let wantsDirect =
      hasDirectColor || options.color == .rgb
      || hasXtermModes && TerminalEnvironment.announcesTrueColor
    if TerminalEnvironment.isGNUScreen, ct_entry_colors(entry) < 256,
      ct_entry_colors("screen-256color") >= 256
    {
      entry = "screen-256color"
    }
    let mono =
      options.color == .mono
      || options.color == .auto && Environment.variable("NO_COLOR") != nil
    let allowsDirect = options.color != .sixteen && options.color != .indexed
    if !mono, wantsDirect && allowsDirect || entry == CT_DIRECT {
      entry = CT_DIRECT
      depth = .direct
    } else if !mono {
      // This color depth is provisional. When the screen opens, the depth is reduced to what the
      // terminfo entry supports.
      depth = options.color == .sixteen ? .sixteen : .indexed
    }
    // Basic consoles, such as Linux's, have fonts of only 256 or 512 characters, which lack
    // braille.
    let simple = ["linux", "vt", "dumb", "ansi", "cons", "sun"].contains { name.hasPrefix($0) }
    switch options.glyphs {
    case .ascii: glyphs = .ascii
    case .braille: glyphs = isUTF8 ? .braille : .ascii
    case .block: glyphs = isUTF8 ? .block : .ascii
    case .auto: glyphs = isUTF8 && !simple ? .braille : .ascii
    }
  }

  /// The color depth that the dashboard will use. It is `depth`, capped at what the terminfo entry
  /// supports.
  public var effectiveDepth: ColorDepth {
    min(depth, NcursesTerminal.depth(colors: Int(ct_entry_colors(entry))))
  }

  /// Whether the terminal is light or dark according to COLORFGBG, whose last field is the
  /// background color. Nil if that variable is not set.
  static var announcedVariant: Theme.Variant? {
    guard let last = Environment.variable("COLORFGBG")?.split(separator: ";").last,
      let number = Int(last)
    else { return nil }
    return number == 7 || number > 8 ? .light : .dark
  }

  /// Whether COLORTERM announces 24-bit color. Always false inside GNU screen, which inherits the
  /// variable but has no 24-bit color before version 5.
  public static var announcesTrueColor: Bool {
    ["truecolor", "24bit"].contains(Environment.variable("COLORTERM") ?? "") && !isGNUScreen
  }

  /// Whether the program is running directly inside GNU screen. This checks TERM as well as STY,
  /// because screen and tmux inherit each other's variables when one runs inside the other.
  private static var isGNUScreen: Bool {
    Environment.variable("STY") != nil && Environment.variable("TERM")?.hasPrefix("screen") == true
  }

  /// Returns the entry with 256 colors that is most like another, such as `tmux-256color` for
  /// `tmux-direct`.
  private static func indexedEntry(like other: String) -> String? {
    ["\(other.prefix { $0 != "-" })-256color", "xterm-256color"].first {
      ct_entry_colors($0) == 256
    }
  }

  /// Returns the name of the terminfo entry to use for the terminal `name`. If there is no such
  /// entry, retries without the name's last suffix. For example, `xterm-ghostty` falls back to
  /// `xterm-256color` or `xterm`.
  private static func known(_ name: String) -> String? {
    var candidate = name[...]
    while true {
      if ct_entry_colors(String(candidate)) >= 0 { return String(candidate) }
      guard let dash = candidate.lastIndex(of: "-") else { return nil }
      candidate = candidate[..<dash]
      // Modern terminals have 256 colors, so try the `-256color` terminfo entry first. The entry
      // without that suffix may have fewer.
      let colored = "\(candidate)-256color"
      if ct_entry_colors(colored) >= 0 { return colored }
    }
  }
}
