import ClusterSim
import CommandSupport
import Lessons
import ScenarioFiles
import Sessions
import Studies
import TextSearch

extension Option {
  static let answers = Option("answers", "also print each question and its right answer")
  static let quick = Option(
    "quick", "only play the solutions and the listed bypasses, with one seed")
  static let timings = Option(
    "timings", value: "N", "only play each lesson N times, with the keys pressed at other moments")
}

extension Command {
  static let verifyLessons = Command(
    "verify-lessons", operands: "[ID|FILE|FOLDER|TOPIC...]", count: 0...1000,
    "Tests that lessons can be solved and that review statements match measurements",
    options: [.answers, .quick, .timings],
    notes: """
      Without an ID, all built-in lessons and review statements are tested. Measurements over \
      several seeds are printed as median [lowest .. highest].
      In each lesson step, the solution must reach the goal and wrong actions must not. Each \
      shortcut in the dashboard's footer is pressed before the solution, and also instead of it.
      A step gets a warning if healing alone reaches its goal, unless that is its solution.
      The solution is also tried after a 40s wait. A prediction question gets a warning if it is \
      trivial or can't be answered reliably.
      A kill, a read or a write is also tried on every other node, which must not change a graded \
      answer, and a design must not pass with its starting values. Every set of `numbers` is tested.
      Each lesson is then played with the keys pressed at other moments, which must not change a \
      graded answer. The two runs that a review statement compares must differ in at most one way, \
      unless its `varies` field lists the differences. In your own files, all checks from the \
      other nodes on only warn. The exit code is 1 if a lesson or review statement fails.
      """,
    run: { arguments throws(Failure) in
      let timings = try arguments.integer(.timings, in: 1...10_000)
      let (showsAnswers, isQuick) = (arguments.has(.answers), arguments.has(.quick))
      var scenarios: [(id: String, scenario: Scenario)] = []
      var statements: [Statement] = []
      var operands: [String] = []
      for operand in arguments.operands {
        operands += LessonStore.isFolder(operand) ? try files(in: operand) : [operand]
      }
      for id in operands where !Catalog.onCallShifts.contains(id) {
        if let topic = topic(id) {
          statements += topic.statements
          if topic.path == id {
            scenarios += try LessonStore.all().filter { topic.lessonIDs.contains($0.id) }.map {
              ($0.id, $0.scenario)
            }
          }
          continue
        }
        do throws(Failure) {
          scenarios.append((id, try LessonStore.find(id).scenario))
        } catch {
          guard let file = try? Scenario.load(path: id), file.lesson == nil, let topic = file.review
          else { throw error }
          statements += topic.statements
        }
      }
      if arguments.operands.isEmpty {
        scenarios = try LessonStore.all().map { ($0.id, $0.scenario) }
        statements = Catalog.review.flatMap(\.statements)
      }
      for id in Catalog.onCallShifts
      where arguments.operands.isEmpty && timings == nil || arguments.operands.contains(id) {
        do throws(ScenarioError) {
          scenarios.append((id, try Catalog.find(id, folder: nil)))
        } catch { throw Failure(error) }
      }
      let (jobs, proved) = (
        scenarios.flatMap(draws), statements.filter { $0.trial != nil && timings == nil }
      )
      var allHold = true
      try Work.run("lessons", count: jobs.count + proved.count) {
        $0 < jobs.count
          ? report(jobs[$0], timings: timings, isQuick: isQuick, showsAnswers: showsAnswers)
          : try report(proved[$0 - jobs.count], isQuick: isQuick, $1)
      } each: { report, bar in
        bar.clear()
        allHold = allHold && report.holds
        try Descriptor.print(report.text)
      }
      return allHold ? ExitCode.success : ExitCode.checkFailed
    })

  /// The files of a folder that have a lesson or a review topic, or that can't be read.
  private static func files(in folder: String) throws(Failure) -> [String] {
    let paths = LessonStore.files(in: folder).map(\.path).filter { path in
      (try? Scenario.load(path: path)).map { $0.lesson != nil || $0.review != nil } ?? true
    }
    if paths.isEmpty { throw Failure("\(folder): no file in this folder has a `lesson` section") }
    return paths
  }

  private typealias Report = (holds: Bool, text: String)

  /// A lesson with one of its sets of numbers.
  private struct Draw {
    let name: String
    let scenario: Scenario
    let seeds: [UInt64]
    let isBuiltIn: Bool
  }

  private static func draws(_ id: String, _ scenario: Scenario) -> [Draw] {
    let isBuiltIn = Catalog.lessonNames.contains(id)
    let count = max(1, scenario.lesson?.draws.count ?? 1)
    return (0..<count).map { play in
      var drawn = scenario
      drawn.lesson = scenario.lesson?.drawn(forPlay: play)
      return Draw(
        name: play == 0 ? id : "\(id), numbers \(play + 1) of \(count)", scenario: drawn,
        seeds: Array(LessonProof.seeds.prefix(play == 0 ? .max : 2)), isBuiltIn: isBuiltIn)
    }
  }

  private static func report(_ draw: Draw, timings: Int?, isQuick: Bool, showsAnswers: Bool)
    -> Report
  {
    let (id, scenario) = (draw.name, draw.scenario)
    let seeds = isQuick ? [draw.seeds[0]] : draw.seeds
    do {
      let timed = try LessonProof(
        scenario, timings: timings ?? (isQuick ? 0 : LessonProof.sampleTimings))
      if timings != nil, let timed { return lesson(id, timed, scenario, answers: [:]) }
      if var proof = try LessonProof(scenario, seeds: seeds, takesDetours: !isQuick) {
        proof.resolveDoubts(asWarnings: !draw.isBuiltIn)
        if let timed { proof.include(timed, onlyAsWarnings: !draw.isBuiltIn) }
        return lesson(id, proof, scenario, answers: showsAnswers ? proof.answers : [:])
      }
      if let proof = try OnCallProof(scenario, seeds: Array(seeds.prefix(OnCallProof.seeds.count)))
      {
        return onCallShifts(id, proof)
      }
      return (false, "\(id): neither a lesson nor an on-call scenario\n")
    } catch { return (false, "\(id): \(error.message)\n") }
  }

  /// Returns the review topic with this name, or nil if there is none or if `name` is a lesson or a
  /// file path.
  private static func topic(_ name: String) -> ReviewTopic? {
    guard !Catalog.lessonNames.contains(name), !name.contains("/") else { return nil }
    return Catalog.review.first { ReviewSearch(name).isName([$0.names]) }
  }

  private static func report(_ statement: Statement, isQuick: Bool, _ work: Work) throws -> Report {
    let (name, seeds) = (statement.sentence, Array(LessonProof.seeds.prefix(isQuick ? 1 : .max)))
    do {
      guard let trial = statement.trial,
        let proof = try StatementProof(statement, seeds: seeds, work)
      else {
        return (true, "")
      }
      var text =
        "\(name): \(proof.holds ? "holds" : "DOES NOT HOLD")\n  \(trial.label) \(proof.text)\n"
      if !trial.undeclared.isEmpty {
        let names = trial.differences.map(\.name).joined(separator: ", ")
        text +=
          "  warning: the compared runs differ in more than one way; keep one difference, "
          + "or declare them all: `varies: [\(names)]`\n"
      }
      return (proof.holds, text)
    } catch let error as ActionError {
      return (false, "\(name): DOES NOT HOLD\n  FAIL \(error.message)\n")
    }
  }

  /// Formats a lesson's result, one line per step.
  private static func lesson(
    _ id: String, _ proof: LessonProof, _ scenario: Scenario, answers: [Int: LessonProof.Answer]
  ) -> Report {
    var text = "\(id): \(proof.holds ? "holds" : "DOES NOT HOLD"), \(proof.trials) trials\n"
    for (step, measures) in proof.measures.enumerated() {
      let estimate = (scenario.lesson?.steps[step].estimate).map {
        "\($0.label) \($0.words($0.answer))"
      }
      let parts = estimate.map { [$0] } ?? measures.map { "\($0.metric.text) \($0.text)" }
      let seconds = proof.lengths[step].seconds.rounded(.up)
      text += "  \(step + 1)  \(Int(seconds))s  \(parts.joined(separator: "; "))\n"
      if let answer = answers[step] {
        text += "     question: \(answer.question)\n     answer: \(answer.text)\n"
      }
    }
    for problem in proof.problems { text += "  FAIL \(problem)\n" }
    for warning in proof.warnings { text += "  warning: \(warning)\n" }
    return (proof.holds, text)
  }

  /// Formats an on-call scenario's result, one line per fault.
  private static func onCallShifts(_ id: String, _ proof: OnCallProof) -> Report {
    func words(_ counts: [Int]) -> String { counts.map(String.init).joined(separator: " ") }
    var text = "\(id): \(proof.holds ? "holds" : "DOES NOT HOLD")\n"
    for row in proof.rows {
      text += "  no action \(words(row.baseline)); best action \(words(row.best)): \(row.what)\n"
    }
    for problem in proof.problems { text += "  FAIL \(problem)\n" }
    return (proof.holds, text)
  }
}
