import CellUI
import FileFormats

extension Theme {
  /// The text of a theme file for this theme, which users can edit to make their own. It has a
  /// base16 palette, followed by the color of every role.
  public var fileText: String {
    var text = """
      # A theme for clustertop. It is a base16 scheme, so other programs can use it, too.
      system: "base16"
      name: \(YAMLText.quoted(name))
      variant: "\(variant.rawValue)"
      palette:

      """
    for (slot, role) in Theme.slotRoles.enumerated() {
      let digits = String(slot, radix: 16, uppercase: true)
      text += "  base0\(digits): \"#\(self[role].description)\"\n"
    }
    text += """
      # The color of each role (a part of the interface). Without this section, colors come from
      # the palette. A value is a hex color, a palette entry (base0B), or `terminal` for the
      # terminal's own color. A chart area takes two colors, bottom and top.
      clustertop:

      """
    for role in Role.allCases {
      let top = role.isArea ? " #\(self[role, 15].description)" : ""
      let color =
        usesTerminalColor(role) ? Base16Scheme.terminal : "#\(self[role].description)\(top)"
      text += "  \(role.name): \"\(color)\"\n"
    }
    return text
  }

  /// For each base16 palette entry, base00 to base0F, the UI role from which the entry takes its
  /// color.
  private static let slotRoles: [Role] = [
    .page, .bar, .chip, .rule, .soft, .text, .text, .strong,
    .failed, .stale, .stale, .fresh, .location3, .location1, .location2, .location3,
  ]
}
