import Testing

/// What a learner hands in belongs to the right lesson, and holds their first answers.
struct LearnerRecordTests {
  /// Runs a script beside the folders `week5` and `week6`, which both have a `homework.yaml`.
  /// `play LESSON LINE…` types the lines, and `rows FOLDER` prints the answers in the notes.
  private static func output(_ lines: String) -> String {
    let outcome = Program.shell(
      """
      cp -r '\(Program.cases)'/two-weeks/* .
      state=.local/state/clustertop; mkdir -p $state
      play() { printf '%s\\n' "${@:2}" | "$CT" lesson "$1" --plain > /dev/null; }
      rows() { "$CT" lessons --notes "$1" | grep -E 'req/s \\||Not played'; }
      \(lines)
      """)
    #expect(outcome.errors.isEmpty, "\(outcome)")
    return outcome.output
  }

  private static let week5 = "| The question of week 5? | 500 req/s | 500 req/s | right |\n"
  private static let week6 = "| The question of week 6? | 7 req/s | 600 req/s | wrong |\n"
  private static let unplayed = "Not played yet: `clustertop lesson week6/homework.yaml`\n"

  @Test(arguments: ["week5", "week5/homework.yaml", "./week6/../week5/homework.yaml"])
  func lesson_howeverOpened_hasItsOwnRecord(operand: String) {
    let output = Self.output(
      """
      play \(operand) 'answer 500'; rows week6; play week6 'answer 7'; rows week5; rows week6
      "$CT" lessons week6 --format json | grep -o '"id": "[^"]*"'
      """)
    #expect(output == Self.unplayed + Self.week5 + Self.week6 + "\"id\": \"homework.yaml\"\n")
  }

  /// 0.11.0 stored a lesson's prose with the current names, which is what the first play does here.
  @Test func progress_isFound_howeverTheLessonSpellsASetting() {
    let output = Self.output(
      """
      mkdir mine; cat > mine/a.yaml <<'END'
      nodes: 3
      lesson:
        title: About replication.election_timeout
        topic: Mine
        steps:
          - say: Kill one.
            predict: {ask: Does replication.election_timeout matter?, choices: {"yes": failed > 9999, "no": failed < 9999}}
            goal: {one is dead: nodes.up = 2}
            hint: K
            conclude: Done.
            act: [{kill: n1}]
      END
      own() { grep -o '"id": "a.yaml".*'; }
      play mine/a.yaml 1 'kill n1' 'run 3s'; sed -i 's/election_timeout/canvass/' mine/a.yaml
      "$CT" lessons mine --format json | own | grep -o '"missed_steps": [^]]*]' | head -1
      mv mine moved; "$CT" lessons moved --format json | own | grep -o '"steps_done": [0-9]*' | head -1
      """)
    #expect(output == "\"missed_steps\": [1]\n\"steps_done\": 1\n")
  }

  /// The earliest releases stored only the steps that were done.
  @Test(arguments: ["finished", "progress"])
  func courseOfTwelveLessons_onceFinished_hasOnlyItsUnplayedStepsLeft(file: String) {
    let steps = [
      "prove-cap": 3, "two-coasts": 2, "answer-anyway": 1, "where-is-my-milk": 2,
      "only-a-timeout": 2,
      "two-captains": 2, "pacelc": 2, "quorum-is-not-enough": 2, "any-three": 2,
      "neither-cp-nor-ap": 3,
      "which-is-it": 4,
    ]
    let lines = steps.map { file == "finished" ? $0 : "\($0) \($1)" }.joined(separator: "\n")
    let output = Self.output(
      """
      echo '\(lines)' > $state/\(file)
      "$CT" lessons cap | grep ' min' | grep -v ', done$\\|clustertop\\| lessons,' | awk '{print $1}'
      """)
    #expect(output == "acknowledged-and-lost\nrun-the-shop\n")
  }

  @Test func mergedLesson_creditsOneStep_andATourFindsItsSuccessor() {
    let output = Self.output(
      """
      echo two-captains > $state/finished; echo 'answer-anyway 1' > $state/progress
      mkdir wk; echo 'review: {topic: W, path: week9, tour: [answer-anyway, two-captains]}' > wk/path.yaml
      "$CT" lessons ./wk --format json | grep -oE '"(id|done|steps_done)": [^,]*' | tr '\n' ' '
      """)
    for id in ["two-coasts", "acknowledged-and-lost"] { #expect(output.contains(id), "\(output)") }
    #expect(
      output.ranges(of: "\"steps_done\": 1").count == 2 && !output.contains("true"), "\(output)")
  }

  @Test func miss_isDropped_whenItsStepHasAnotherQuestion() {
    let output = Self.output(
      """
      missed() { "$CT" lessons week6 --format json | tr -d ' \\n' | grep -o 'missed_steps[^]]*.'; }
      play week6 'answer 7'; missed
      sed -i 's/The question of/Another one for/' week6/homework.yaml; missed; rows week6
      """)
    #expect(output == "missed_steps\":[1]\nmissed_steps\":[]\n" + Self.week6)
  }

  @Test func verifyLessons_printsTheKey_andWarnsIfHealingIsEnough() {
    let output = Self.output(
      """
      "$CT" verify-lessons --answers quorum-is-not-enough | grep -E 'question:|answer:|healing'
      cat > heal.yaml <<END
      cluster: {nodes: 3}
      cache: {enabled: false}
      workload: {rate: 50}
      actions: [{at: 0s, kill: n1}, {at: 0s, kill: n2}]
      lesson:
        title: Heal
        topic: Availability
        steps:
          - say: Serve everybody.
            goal: {served: availability(recent) > 99%}
            hint: a
            conclude: Done.
            act: [{set: storage.r 1}, {set: storage.w 1}]
      END
      "$CT" verify-lessons ./heal.yaml | grep -o 'step 1: healing alone'
      """)
    let lines = output.split(separator: "\n").map { $0.drop { $0 == " " } }
    #expect(
      lines == [
        "question: Does the value still go back?", "answer: choice 2, no",
        "step 1: healing alone",
      ])
  }

  @Test func explain_fitsTwoScreens_andSaysHowToGetTheRest() {
    let (brief, all) = (
      Program.run("explain stale").output, Program.run("explain --all stale").output
    )
    #expect(brief.count { $0 == "\n" } <= 48 && brief.hasSuffix("clustertop explain --all stale\n"))
    #expect(all.count > 2 * brief.count && all.prefix(80) == brief.prefix(80))
  }

  @Test func movedOrEditedLesson_keepsItsRecord_butACopyDoesNot() {
    let output = Self.output(
      """
      play week5 'answer 500'; mv week5 old; rows old; rows week6
      mkdir term; mv old term/week5; sed -i 's/Done/Finished/' term/week5/homework.yaml
      rows term/week5; play term/week5; rm -r week6; cp -r term/week5 week6; rows week6
      """)
    #expect(output == Self.week5 + Self.unplayed + Self.week5 + Self.unplayed)
  }

  @Test func anotherLessonAtTheSamePath_hasItsOwnRecord_andTheMovedOneKeepsIts() {
    let output = Self.output(
      """
      mv week6 next; mv week5 week6; play week6 'answer 500'; mv week6 done; mv next week6
      rows week6; rows done; play week6 'answer 7'; rows done; play done; rows week6; rows done
      """)
    #expect(output == Self.unplayed + Self.week5 + Self.week5 + Self.week6 + Self.week5)
  }

  @Test(arguments: [
    ("s/Homework of/Exercise of/", true), ("s/Done/Finished/", true),
    ("s/Homework of/Exercise of/; s/Done/Finished/", false),
  ])
  func editedLesson_keepsItsRecord_unlessTitleAndTextBothDiffer(edit: String, isKept: Bool) {
    let output = Self.output(
      "play week6 'answer 7'; sed -i '\(edit)' week6/homework.yaml; rows week6")
    #expect(output == (isKept ? Self.week6 : Self.unplayed))
  }

  @Test func recordOfAnEarlierRelease_goesOnlyToALessonThatAsksItsQuestion() {
    let output = Self.output(
      """
      echo 'homework.yaml 1' > $state/progress; echo homework.yaml > $state/finished
      printf 'homework.yaml\\t0\\ttrue\\tThe question of week 5?\\t500 req/s\\t500 req/s\\n' > $state/predictions
      play week6; rows week6; rows week5; play week6 'answer 7'; rows week6; rows week5
      """)
    #expect(output == Self.unplayed + Self.week5 + Self.week6 + Self.week5)
  }

  @Test func recordOfAnEarlierRelease_isRecognized_whateverNumbersItsQuestionShowed() {
    let output = Self.output(
      """
      "$CT" lessons --new mine > /dev/null
      echo 'review: {topic: Mine, path: own, tour: [mine]}' > path.yaml
      sed -i 's/ask: .*/ask: "With {settings.storage.n} replicas, how many fail?"/' mine.yaml
      for question in 'With 5 replicas, how many fail?' 'With 5 shards, how many fail?'; do
        echo 'mine.yaml 1' > $state/progress
        printf 'mine.yaml\\t0\\ttrue\\t%s\\t1\\t1\\n' "$question" > $state/predictions
        "$CT" lessons --notes . | grep -c 'how many fail'
      done
      """)
    #expect(output == "1\n0\n")
  }

  @Test func progressThatCannotBeSaved_isReported_afterAnyStep() {
    let output = Self.output(
      """
      mkdir $state/progress
      printf '%s\\n' skip 'read tea' 'run 1s' 'read jam' 'run 2s' | "$CT" lesson three-slots --plain > said
      grep -c 'Progress not saved' said
      """)
    #expect(output == "1\n")
  }

  @Test(arguments: ["homework.yaml", "./homework.yaml", "week5/homework.yaml"])
  func recordOfAnEarlierRelease_countsForTheFirstFolderThatPlaysIt(key: String) {
    let output = Self.output(
      """
      echo '\(key) 1' > $state/progress
      printf '\(key)\\t0\\ttrue\\tThe question of week 5?\\t500 req/s\\t500 req/s\\n' > $state/predictions
      rows week5; play week5; rows week6; play week6 'answer 7'; rows week5
      """)
    #expect(output == Self.week5 + Self.unplayed + Self.week5)
  }

  @Test func openInstance_writesOnlyWhatItChanged() {
    let output = Self.output(
      """
      play week5 'answer 1'
      mkfifo in; "$CT" lesson week6 --plain < in > said & exec 3> in
      until grep -qs 'Type help' said; do sleep 0.02; done
      play week5 'answer 500'
      echo 'answer 7' >&3; exec 3>&-; wait; rows week5; rows week6
      """)
    #expect(output == Self.week5 + Self.week6)
  }

  @Test func calculation_withTheSignsThatAreShown_gradesTheRightAnswer() {
    let outcome = Program.shell(
      "echo 'answer 231' | \"$CT\" lesson '\(Program.cases)/estimate-misread.yaml' --plain")
    #expect(outcome.output.contains("Right: 231 req/s."), "\(outcome)")
    #expect(!outcome.output.contains("is read as"))
  }

  @Test func doubtfulCalculation_warnsTheAuthorAndTheLearner() {
    let outcome = Program.shell(
      """
      sed 's/ × /*/' '\(Program.cases)/estimate-misread.yaml' > l.yaml
      "$CT" lesson l.yaml --plain && "$CT" verify-lessons l.yaml
      """)
    let warning = "'1M users*20 a day' is read as 1,000,000 (l.yaml:9)"
    #expect(outcome.code == 0 && outcome.output.ranges(of: warning).count == 2, "\(outcome)")
  }

  @Test func notes_keepTheAuthorsTextAsText() {
    let folder = "'\(Program.cases)/markdown-notes'"
    let lines = Self.output("play \(folder) 'answer 231'; \"$CT\" lessons --notes \(folder)")
      .split(separator: "\n")
    for line: Substring in [
      #"- \> 99% needs two replicas"#, #"- Keys begin with \_\_meta\_\_"#,
      "- \\# of replicas matters", #"- Write \&lt; in HTML"#,
      "\\# of requests, divided by seconds, is the load.",
    ] {
      #expect(lines.contains(line), "\(lines)")
    }
  }

  @Test func comparison_keepsTheScenariosNameAsText() {
    let outcome = Program.shell(
      """
      echo '{name: "1. <i>a_b</i>", nodes: 3, workload: {rate: 0}}' > s.yaml
      "$CT" compare s.yaml --vary storage.r=1,2 --for 1s --format md
      """)
    #expect(outcome.output.hasPrefix(#"1\. \<i>a_b\</i>, seed 1"#), "\(outcome)")
  }
}
