extension Theme {
  /// The concrete colors and attributes that are sent to the terminal for a style.
  public struct Look: Equatable, Hashable, Sendable {
    /// The text color. It is a palette index, an `0xRRGGBB` value if the color depth is
    /// ``ColorDepth/direct``, or -1 for the terminal's default.
    public var foreground: Int
    public var background: Int
    /// The text attributes to send to the terminal. `.selected` and `.veiled` never appear here,
    /// because they have already been converted to colors, `.reverse` or `.dim`.
    public var attributes: Attributes
  }

  /// The 24-bit colors of a style, before quantization.
  public func colors(_ style: Style) -> (ink: RGB, ground: RGB) {
    var background = self[style.background, style.backgroundShade]
    if style.attributes.contains(.selected) && style.background <= .pop { background = self[.chip] }
    var foreground =
      style.attributes.contains(.nodeColor)
      ? nodeColor(style.role, Int(style.shade)) : self[style.role, style.shade]
    if style.role == .strong, style.background.isArea {
      // Use the page's background color for the text if that gives more contrast than the text's
      // own color. Then lighten or darken the cell's background until the contrast is sufficient.
      let page = self[.page]
      let isPage = page.contrast(with: background) > foreground.contrast(with: background)
      let other = isPage ? foreground : page
      if isPage { foreground = page }
      for _ in 0..<16 where foreground.contrast(with: background) < 4.5 {
        background = background.mixed(with: other, 0.1)
      }
    }
    if style.attributes.contains(.veiled) {
      foreground = foreground.mixed(with: self[.page], 0.62)
      background = background.mixed(with: self[.page], 0.62)
    }
    return (foreground, background)
  }

  public func look(_ style: Style, _ depth: ColorDepth) -> Look {
    var attributes = style.attributes.subtracting([.selected, .veiled, .nodeColor])
    switch depth {
    case .direct, .indexed:
      let (ink, ground) = depth == .direct ? direct(style) : indexed(style)
      return Look(
        foreground: usesTerminalColor(ofText: style) ? -1 : ink,
        background: usesTerminalColor(ofBackground: style) ? -1 : ground, attributes: attributes)
    case .sixteen, .eight, .mono:
      // Without color, a cell that is marked only by its background is drawn in reverse video.
      let marked = style.background == .chip || style.attributes.contains(.selected)
      let veiled = style.attributes.contains(.veiled)
      if marked && !veiled && (depth != .sixteen || style.background != .chip) {
        attributes.formSymmetricDifference(.reverse)
      }
      guard depth != .mono else {
        if veiled { attributes = .dim }
        // In monochrome, the part of a bar that shows fresh responses is a solid block, so draw any
        // text on it in reverse video.
        if style.isOnFreshArea { attributes.formSymmetricDifference(.reverse) }
        let isDeep = style.role == .freshArea && style.shade < 11
        if !marked && (isDeep || [.soft, .rule, .track, .failedArea].contains(style.role)) {
          attributes.insert(.dim)
        }
        return Look(foreground: -1, background: -1, attributes: attributes)
      }
      let isInk = style.role == .strong && style.background.isArea && !veiled
      return Look(
        foreground: usesTerminalColor(ofText: style)
          ? -1
          : isInk
            ? (style.background == .failedArea ? 15 : 0) % (depth == .eight ? 8 : 16)
            : basicColor(veiled ? .rule : style.role, depth),
        background: usesTerminalColor(ofBackground: style)
          ? -1 : veiled ? basicColor(.page, depth) : basicColor(style.background, depth),
        attributes: attributes)
    }
  }

  private func direct(_ style: Style) -> (ink: Int, ground: Int) {
    let (ink, ground) = colors(style)
    return (Int(ink.hex), Int(ground.hex))
  }

  private func usesTerminalColor(ofText style: Style) -> Bool {
    usesTerminalColor(style.role) && style.shade == 0
      && style.attributes.isDisjoint(with: [.veiled, .nodeColor])
  }

  private func usesTerminalColor(ofBackground style: Style) -> Bool {
    let isMarked = style.attributes.contains(.selected) && style.background <= .pop
    return usesTerminalColor(style.background) && style.backgroundShade == 0 && !isMarked
      // The terminal's default background can't be dimmed, so a cell behind a dialog needs an
      // explicit color. The exception is the page background, which keeps the default.
      && (style.background == .page || !style.attributes.contains(.veiled))
  }

  /// Returns the entry of the terminal's 16- or 8-color palette that best matches the role's
  /// meaning. Users may redefine these colors, so their RGB values are never used.
  private func basicColor(_ role: Role, _ depth: ColorDepth) -> Int {
    let dark = variant == .dark
    let number =
      switch role {
      case .page, .bar, .pop: dark ? 0 : 15
      case .chip, .rule, .track: dark ? 8 : 7
      case .text, .strong: dark ? 15 : 0
      case .soft: dark ? 7 : 8
      // The palette's green, yellow and cyan can't be read on white.
      case .fresh: dark ? 2 : 0
      case .stale: dark ? 3 : 0
      case .freshArea: 2
      case .staleArea: 3
      case .failed, .failedArea: 1
      case .location1: dark ? 12 : 4
      case .location2: dark ? 13 : 5
      case .location3: dark ? 14 : 0
      }
    if depth == .sixteen { return number }
    // The eight-color palette has no gray, so use black or white.
    return number == 8 ? (role == .chip || role == .track ? 0 : dark ? 7 : 0) : number % 8
  }
}

extension Theme.Look {
  /// The SGR parameters (ECMA-48) that switch the terminal from its default style to this look.
  public func codes(_ depth: ColorDepth) -> String {
    let marks: [(Attributes, String)] = [
      (.bold, "1"), (.dim, "2"), (.italic, "3"), (.underline, "4"), (.reverse, "7"),
    ]
    var codes = marks.filter { attributes.contains($0.0) }.map(\.1)
    for (number, base) in [(foreground, 38), (background, 48)] where number >= 0 {
      switch depth {
      case .direct: codes.append("\(base);2;\(number >> 16);\(number >> 8 & 255);\(number & 255)")
      case .indexed: codes.append("\(base);5;\(number)")
      default: codes.append("\(number < 8 ? base - 8 + number : base + 52 + number - 8)")
      }
    }
    return codes.joined(separator: ";")
  }
}
