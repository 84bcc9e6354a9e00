import CellUI
import TestSupport
import Testing

/// Tests pictures and asciicasts of the dashboard.
@Suite struct PictureTests {
  @Test func picture_needsNoTerminal_andIsTheSameEveryTime() {
    let run = Program.shell(
      """
      $CT picture --at 12s --keys 'P Enter' --theme light > a.svg
      $CT picture --at 12s --keys '+6 P Enter +6' --theme light > b.svg
      cmp a.svg b.svg && cat a.svg
      """)
    #expect(run.code == 0 && run.errors.isEmpty, "\(run.errors)")
    #expect(run.output.hasPrefix("<svg ") && run.output.hasSuffix("</svg>\n"))
    // The SVG has the light theme's background and shows the partition.
    #expect(run.output.contains("fill=\"#ffffff\"") && run.output.contains(">Partitioned."))
    #expect(run.output.utf8.count < 100_000)
  }

  @Test func picture_savesNeitherThemeNorProgress() {
    let run = Program.shell(
      """
      $CT picture --keys '+1 T' >/dev/null && $CT picture reload --keys 'Enter n +1 X' >/dev/null &&
        find . -mindepth 2 -type f
      """)
    #expect(run.code == 0 && run.output.isEmpty, "\(run.output)")
  }

  @Test func picture_asText_atAnySize() {
    let run = Program.run("picture --size 80x24 --at 3s --keys '+3 P' --format text")
    let lines = run.output.split(separator: "\n", omittingEmptySubsequences: false)
    #expect(lines.count == 25 && run.output.contains("Partition the network"))
  }

  /// The headline reports lost data even after every node is back up, and identifies an on-call
  /// night.
  @Test func headline_saysWhatHappened() {
    let bank = Program.run("picture power-failure --at 40s --format text")
    #expect(bank.output.contains("acknowledged transfers are lost"), "\(bank.output)")
    let shift = Program.run("picture night-shop --at 2s --format text")
    #expect(shift.output.contains("On call"), "\(shift.output)")
  }

  /// An action in the past forks the run, and the two forks can be compared.
  @Test func action_inThePast_keepsTheOriginalFork() {
    let keys = "+10 P Enter +10 [ [ [ [ [ [ [ [ [ [ [ [ Space K +10"
    func shown(_ more: String) -> String {
      Program.run("picture --size 120x40 --format text --keys '\(keys) \(more)'").output
    }
    let new = shown("")
    #expect(new.contains("n1 is down") && new.contains("v other run"))
    let original = shown("v")
    #expect(original.contains("Partitioned.") && original.contains("00:18"))
    let both = shown("V")
    #expect(both.contains("kill n1") && both.contains("partition east ╱ west"))
    #expect(both.contains("lost writes"))
  }

  /// Two forks that have only just diverged are compared at a later time.
  @Test func forks_thatJustDiverged_areComparedLater() {
    let keys = "+10 P Enter +10 { Space K V"
    let text = Program.run("picture --size 120x40 --format text --keys '\(keys)'").output
    #expect(text.contains("compared at 00:30.0 (if you do nothing)"), "\(text)")
  }

  /// A skipped step is done for the learner, who then sees the result.
  @Test func skippedStep_isShown() {
    let text = Program.run("picture reload --size 120x40 --format text --keys 'n'").output
    #expect(text.contains("Enter continue"), "\(text)")
  }

  /// Undoing a wipe restores the disk by going back in time.
  @Test func undo_ofAnIrreversibleAction_rewinds() {
    let wiped = "+10 : w i p e Space n 3 Enter +5"
    let run = Program.run("picture --size 120x40 --format text --keys '\(wiped) u'")
    #expect(run.output.contains("00:10.0") && run.output.contains("8 of 8 nodes up"))
    #expect(run.output.contains("Back at 00:10.0, before: wipe n3"))
  }

  @Test func step_describesTheEvent() {
    let steps = String(repeating: " : s t e p Enter", count: 3)
    let run = Program.run("picture --size 120x40 --format text --keys '+10 Space\(steps)'")
    #expect(run.output.contains("ms  clients-east to "), "\(run.output)")
  }

  @Test func quotedText_isTypedKeyByKey() {
    let (typed, pressed) = ("':kill n3' Enter", ": k i l l Space n 3 Enter")
    let runs = [typed, pressed].map { Program.run("picture --format text --keys \"+1 \($0) +1\"") }
    #expect(runs[0].output == runs[1].output && runs[0].output.contains("7 of 8"), "\(runs)")
  }

  /// The cases are played inside their test, so one with each kind of scenario is run by a shell too.
  @Test(arguments: ["$ clustertop picture one-ring", "$ clustertop new", "<<END"])
  func screenCase_showsTheSameRowsInAShell(kind: String) throws {
    let cases = RecordedFile("Tests/ScreenCaseTests/Cases/why.txt").text
    let shot = try #require(cases.split(separator: "\n$ ").first { ("$ " + $0).contains(kind) })
    let lines = shot.split(separator: "\n")
    let command = lines.prefix { !$0.hasPrefix("[") }.joined(separator: "\n")
    let screen = Program.shell("clustertop() { \"$CT\" \"$@\"; }\n\(command)\n").output
    let rows = lines.filter { $0.hasPrefix("|") }.map { $0.dropFirst() }
    #expect(!rows.isEmpty && rows.allSatisfy(screen.contains), "\(shot)\n\(screen)")
  }

  @Test func picture_mistakes_areOneLine() {
    for (arguments, says) in [
      ("--size big", "120x40"), ("--keys 'P Entre'", "unknown key 'Entre'"),
      ("--keys +soon", "+15"), ("--theme nonsense", "nonsense"),
      ("--keys \"':kill n3 Enter\"", "no closing quote"),
    ] {
      let run = Program.run("picture \(arguments)")
      #expect(run.code == 2 && run.output.isEmpty, "\(arguments)")
      #expect(run.errors.contains(says) && run.errors.split(separator: "\n").count == 1)
    }
  }

  @Test func filmOption_writesAnAsciicastOfTheSession() throws {
    let folder = Folder()
    let screen = TmuxScreen(80, 24)
    screen.start("--seed 1 --film \(folder.path)/a.cast")
    screen.wait("8 of 8 nodes up")
    screen.type("q")
    screen.wait("READY.")
    let lines = folder.read("a.cast").split(separator: "\n")
    #expect(lines.first?.hasPrefix("{\"version\": 2, \"width\": 80, \"height\": 24") == true)
    #expect(lines.dropFirst().first?.contains("8 of 8 nodes up") == true)
  }
}
