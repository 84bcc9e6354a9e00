import CommandSupport
import Platform
import TestSupport
import Testing

/// Plays the text files in `Cases`. `.ci/record` writes their rows again.
struct ScreenCaseTests {
  private static let folder = "Tests/ScreenCaseTests/Cases"

  /// The files whose names start with `CLUSTERTOP_CASES`, or all of them.
  private static let files = FileSystem.names(in: RecordedFile(folder).path).filter {
    $0.hasPrefix(Environment.variable("CLUSTERTOP_CASES") ?? "")
  }

  @Test func cases_areFound() { #expect(!Self.files.isEmpty) }

  /// A phrase that the program no longer uses would be absent from any screen.
  @Test func forbiddenPhrases_areOnOtherScreens() {
    let lines = FileSystem.names(in: RecordedFile(Self.folder).path).flatMap {
      RecordedFile("\(Self.folder)/\($0)").text.split(separator: "\n")
    }
    let rows = lines.filter { $0.hasPrefix("|") }.joined(separator: "\n")
    let phrases = lines.filter { $0.hasPrefix(ScreenCase.never) }
    #expect(!phrases.isEmpty)
    for line in phrases {
      let isShown = rows.contains(line.dropFirst(ScreenCase.never.count))
      #expect(isShown, "\(line)")
    }
  }

  @Test(arguments: files) func cases_showTheirRecordedRows(name: String) {
    let file = RecordedFile("\(Self.folder)/\(name)")
    var line = 1
    var paragraphs: [String] = []
    for recorded in file.text.split(separator: "\n\n") {
      let place = SourceLocation(
        fileID: "Cases/\(name)", filePath: file.path, line: line, column: 1)
      let rows = recorded.split(separator: "\n")
      line += rows.count + 1
      // A heading stays as it is, and so does a case that can't be played.
      var current = rows.joined(separator: "\n")
      do {
        if !recorded.hasPrefix("## ") { current = try ScreenCase(recorded).played() }
      } catch {
        Issue.record("\((error as? Failure)?.message ?? "\(error)")", sourceLocation: place)
      }
      paragraphs.append(current)
      let changes = Self.changes(from: rows, to: current.split(separator: "\n"))
      if !changes.isEmpty, !RecordedFile.isRecording {
        let heading = rows.filter { $0.hasPrefix("# ") || $0.hasPrefix("$ ") }.map(String.init)
        Issue.record("\((heading + changes).joined(separator: "\n"))", sourceLocation: place)
      }
    }
    let isCurrent = file.holds(paragraphs.joined(separator: "\n\n") + "\n")
    #expect(isCurrent, "if \(name) has changed on purpose, run .ci/record and read the diff")
  }

  private static func changes(from old: [Substring], to new: [Substring]) -> [String] {
    let difference = new.difference(from: old)
    return (difference.removals + difference.insertions).map {
      switch $0 {
      case .remove(_, let row, _): "-\(row)"
      case .insert(_, let row, _): "+\(row)"
      }
    }
  }
}
