import Testing

/// Reads the colors that the program sends, as a terminal would.
struct TerminalColorTests {
  /// The ways in which an SGR sequence can set a color (ECMA-48, and xterm's extensions).
  enum Form: Sendable { case basic, indexed, rgb }

  private struct Color: Hashable {
    let form: Form
    /// The code of a basic color, an index into the palette, or red, green and blue.
    let numbers: [Int]
  }

  private static func colors(in bytes: String) -> Set<Color> {
    var colors: Set<Color> = []
    for sequence in bytes.split(separator: "\u{1B}") where sequence.hasPrefix("[") {
      let parameters = sequence.dropFirst().prefix { "0123456789;:".contains($0) }
      guard sequence[parameters.endIndex...].hasPrefix("m") else { continue }
      var numbers = parameters.split { !$0.isNumber }.compactMap { Int($0) }[...]
      while let code = numbers.popFirst() {
        if code == 38 || code == 48 {
          let (form, count): (Form, Int) = numbers.popFirst() == 5 ? (.indexed, 1) : (.rgb, 3)
          colors.insert(Color(form: form, numbers: Array(numbers.prefix(count))))
          numbers = numbers.dropFirst(count)
        } else if [3, 4, 9, 10].contains(code / 10), code % 10 < 8 {
          colors.insert(Color(form: .basic, numbers: [code]))
        }
      }
    }
    return colors
  }

  @Test(
    arguments: [
      ("TERM=xterm", "", .basic), ("TERM=xterm-256color", "", .indexed),
      ("TERM=xterm-direct", "", .rgb), ("TERM=tmux-direct", "", .rgb),
      ("TERM=xterm COLORTERM=truecolor", "", .rgb),
      ("TERM=xterm-256color COLORTERM=truecolor", "", .rgb),
      ("TERM=xterm-direct COLORTERM=truecolor", "", .rgb),
      ("TERM=tmux-direct COLORTERM=truecolor", "", .rgb),
      ("TERM=xterm", "--color 256", .indexed), ("TERM=vt100", "--color rgb", .rgb),
      ("TERM=xterm-direct", "--color 256", .indexed), ("TERM=xterm-direct", "--color 16", .basic),
      ("TERM=tmux-direct COLORTERM=truecolor", "--color 256", .indexed),
      ("TERM=tmux-direct COLORTERM=truecolor", "--color 16", .basic),
    ] as [(String, String, Form)])
  func freshRequests_areGreen(variables: String, options: String, form: Form) {
    let screen = TmuxScreen(80, 24, variables: variables, recording: true)
    screen.start("--theme dark \(options)")
    screen.wait("8 of 8 nodes up")
    // Themes/dark.yaml has #34d1a9, and 43 is #00d7af in xterm's palette.
    let green: [Form: [Int]] = [.basic: [32], .indexed: [43], .rgb: [0x34, 0xD1, 0xA9]]
    screen.wait("green, as \(form)") { _ in
      Self.colors(in: screen.bytes).contains(Color(form: form, numbers: green[form]!))
    }
    #expect(Set(Self.colors(in: screen.bytes).map(\.form)) == [form])
  }

  @Test func combiningMarks_reachTheTerminal() {
    let title = "Zoe\u{308} हिन्दी ไม้ที่ 日\u{301}本"
    let screen = TmuxScreen(80, 24)
    screen.folder.write(
      "story.yaml",
      """
      nodes: 3
      workload: {rate: 0}
      opens: {screen: messages}
      story: {title: "\(title)", ask: Why?, until: 1s, conclude: Because.}
      """)
    screen.start("story.yaml")
    screen.wait(title)
  }
}
