import TestSupport
import Testing

/// The guide shows what the program really prints and draws. To write its outputs and pictures
/// again, run `.ci/record`.
struct GuideTests {
  private static var file: RecordedFile { RecordedFile("Sources/Manual/guide.md") }
  private static let guide = file.text
  private static let prelude = "clustertop() { \"$CT\" \"$@\"; }\n"

  /// Runs the commands of all `console` blocks in one folder, in which the YAML examples are saved.
  @Test func outputs_areThoseOfTheCommands() {
    let blocks = /```console\n((?s:.*?))```/
    var script = Self.prelude
    for file in Self.guide.matches(of: /```yaml\n(name: ([a-z-]+)\n(?s:.*?))```/) {
      script += "cat > \(file.2).yaml <<'END'\n\(file.1)END\n"
    }
    for block in Self.guide.matches(of: blocks) {
      for line in block.1.split(separator: "\n") where line.hasPrefix("$ ") {
        script += "cat <<'END'\n\(line)\nEND\n{ \(line.dropFirst(2)); } 2>&1\n"
      }
      script += "printf '\\f'\n"
    }
    var outputs = Program.shell(script).output.split(separator: "\u{C}")[...]
    #expect(
      outputs.count >= 4
        && !outputs.contains { $0.contains("\nclustertop: ") && !$0.contains("note:") })
    let current = Self.guide.replacing(blocks) { _ in "```console\n\(outputs.popFirst() ?? "")```" }
    let changed = Set(current.split(separator: "\n")).subtracting(Self.guide.split(separator: "\n"))
    let isCurrent = Self.file.holds(current)
    #expect(isCurrent, "the program now prints \(changed)")
  }

  /// A picture's title is the command that draws it.
  @Test func pictures_showTheProgramAsItIs() {
    let pictures = Self.guide.matches(of: /\]\((pictures\/[a-z-]+\.svg) '(.*)'\)/)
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
