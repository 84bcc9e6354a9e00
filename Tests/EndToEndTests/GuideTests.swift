import TestSupport
import Testing

/// The guide and the page on causes show what the program really prints and draws. To write their outputs and pictures
/// again, run `.ci/record`.
struct GuideTests {
  private static let prelude = "clustertop() { \"$CT\" \"$@\"; }\n"

  /// Runs the commands of all `console` blocks in one folder, in which the YAML examples are saved.
  @Test(arguments: ["guide", "causes"]) func outputs_areThoseOfTheCommands(name: String) {
    let file = RecordedFile("Sources/Manual/\(name).md")
    let page = file.text
    let blocks = /```console\n((?s:.*?))```/
    var script = Self.prelude
    for example in page.matches(of: /```yaml\n(name: ([a-z-]+)\n(?s:.*?))```/) {
      script += "cat > \(example.2).yaml <<'END'\n\(example.1)END\n"
    }
    for block in page.matches(of: blocks) {
      for line in block.1.split(separator: "\n") where line.hasPrefix("$ ") {
        script += "cat <<'END'\n\(line)\nEND\n{ \(line.dropFirst(2)); } 2>&1\n"
      }
      script += "printf '\\f'\n"
    }
    var outputs = Program.shell(script).output.split(separator: "\u{C}")[...]
    #expect(
      outputs.count >= 3
        && !outputs.contains { $0.contains("\nclustertop: ") && !$0.contains("note:") })
    let current = page.replacing(blocks) { _ in "```console\n\(outputs.popFirst() ?? "")```" }
    let changed = Set(current.split(separator: "\n")).subtracting(page.split(separator: "\n"))
    let isCurrent = file.holds(current)
    #expect(isCurrent, "the program now prints \(changed)")
  }

  /// A picture's title is the command that draws it.
  @Test func pictures_showTheProgramAsItIs() {
    let pictures = RecordedFile("Sources/Manual/guide.md").text.matches(
      of: /\]\((pictures\/[a-z-]+\.svg) '(.*)'\)/)
    for picture in pictures {
      let outcome = Program.shell(Self.prelude + picture.2)
      let isCurrent =
        outcome.code == 0 && RecordedFile("Sources/Manual/\(picture.1)").holds(outcome.output)
      #expect(isCurrent, "\(picture.1) is out of date. \(outcome.errors)")
    }
    let files = Program.shell("cd '\(Program.package)/Sources/Manual' && ls pictures/*").output
      .split(separator: "\n")
    #expect(pictures.count >= 6 && Set(files) == Set(pictures.map(\.1)))
  }
}
