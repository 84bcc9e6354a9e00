import TestSupport
import Testing

/// The README promises nothing that the program doesn't do.
struct ReadmeTests {
  private static let readme = Program.shell("cat '\(Program.package)/README.md'").output

  /// Returns the README's text from the first `start` to the next `end`.
  private static func part(from start: String, to end: String) -> String {
    guard let from = readme.ranges(of: start).first?.upperBound,
      let to = readme[from...].ranges(of: end).first?.lowerBound
    else { return "" }
    return String(readme[from..<to])
  }

  @Test func readme_isShort() {
    #expect(Self.readme.utf8.count < 6_000)
  }

  /// If the screen has changed on purpose, `.ci/record` draws the pictures again.
  @Test(arguments: ["dark", "light"])
  func pictures_showTheProgramAsItIs(_ theme: String) {
    let outcome = Program.run(
      "picture --theme \(theme) --size 120x40 --every 1s --at 10s --keys '+3 P Enter +9 a +8 U +6'")
    let isCurrent = outcome.code == 0 && RecordedFile("Themes/\(theme).svg").holds(outcome.output)
    #expect(isCurrent, "Themes/\(theme).svg is out of date. \(outcome.errors)")
  }

  /// Every option of an example belongs to its command.
  @Test func examples_areUnderstood() {
    let lines = Self.part(from: "## Without the dashboard\n\n```sh\n", to: "```").split(
      separator: "\n")
    #expect(lines.map { $0.split(separator: " ")[1] } == ["new", "run", "risks"])
    for line in lines {
      let words = line.split(separator: "#")[0].split(separator: " ").map(String.init)
      let help = Program.run("\(words[1]) --help").output
      #expect(help.hasPrefix("Usage: clustertop \(words[1])"), "\(line)")
      for option in words where option.hasPrefix("--") {
        #expect(help.contains("  \(option) "), "\(option) in \(line)")
      }
    }
  }

  /// A drill's term would give away its answer, so drills are listed as "On call".
  @Test func terms_areAllListedOnTheCoursePage() {
    let lessons = Program.run("lessons --format json").output
    let terms = Set(
      lessons.split(separator: "\"term\": \"").dropFirst().map { $0.prefix { $0 != "\"" } })
    #expect(terms.count >= 30)
    let listed = Folder.text(of: "\(Program.package)/Sources/Manual/course.md").lowercased()
    for term in terms where term != "On call" {
      for word in term.lowercased().split(separator: ", ") {
        #expect(listed.contains(word), "\(term)")
      }
    }
  }
}
