import CellUI
import ClusterSim
import Formatting
import Lessons
import ScenarioFiles

// This extension builds the text for a lesson step in which the learner scales a system to handle
// more traffic. The text is shown below the system diagram, in two short columns.
extension LessonLines {
  /// - Parameter rows: The number of screen rows that each column of text may use.
  mutating func addGrowth(_ step: Lesson.Step, rows: Int) {
    let wantsHint = scene.state.lessonStep.showsHint
    switch lesson.stage {
    case .asking:
      first = wantsHint ? lines(Self.predictionHint, .strong) : story
      guard let predict = step.predict else { return }
      second = lines(lesson.text(predict.ask, in: lesson.start), .strong) + answers(predict)
    case .watching:
      first = story
      second = lines("Watch the utilization bars.", .strong)
      second += openPrediction(step)
    case .acting:
      first = verdict + [blank] + (wantsHint ? lines(step.hint, .strong) : story)
      let par = step.growth?.par.map { " (par: solvable for \(NumberFormat.dollars($0)))" } ?? ""
      second = lines("Your goal" + par, .strong) + goalLines + [blank]
      second += nextStep(step) ?? progress(step)
    case .concluding:
      if let result = lesson.results.last, let report = result.report {
        addReport(report, conclusion: result.conclusion, rows: rows)
      }
    case .done: break
    }
  }

  private static let predictionHint =
    "A bar shows how busy a machine is now. Which saturates first as the load grows? "
    + "A wrong guess costs nothing."

  private var verdict: [Line] {
    guard let score = lesson.earlyScore else { return [] }
    return lines(Self.verdict(score), score.isCorrect == true ? Style(.fresh, .bold) : .strong)
  }

  /// Tells the learner what to do if their last change was not enough.
  private func nextStep(_ step: Lesson.Step) -> [Line]? {
    // Hide this advice while the goals are being met, unless the load is bursty. Under a bursty
    // load, the goals are met between bursts even if the learner has fixed nothing.
    guard lesson.needsAnotherChange, !lesson.isBlocked(scene.simulation),
      !scene.state.isPaused, held(step) == nil || step.growth?.period != nil
    else { return nil }
    return lines("That is not enough yet. i shows a hint.", .strong)
  }

  /// Returns a status line that tells the learner why the lesson step is not finished yet.
  private func progress(_ step: Lesson.Step) -> [Line] {
    let simulation = scene.simulation
    if scene.state.isPaused { return lines("Paused. Enter continues.", .soft) }
    if let budget = lesson.budget, simulation.monthlyPrice > budget {
      let excess = NumberFormat.dollars(simulation.monthlyPrice - budget)
      return lines(
        "\(excess) over budget. Press u to undo or R to restart the stage.", Style(.stale))
    }
    if let progress = lesson.progressOfChanges(in: simulation) {
      return lines("Changing: \(progress)…", .soft)
    }
    if let held = held(step) { return lines("Holding: \(held)", Style(.fresh)) }
    if let bottleneck = simulation.bottleneck {
      return lines("The bottleneck is now \(bottleneck.title).", .soft)
    }
    if scene.diagnosis.isDisrupted { return lines("Requests are failing. w says why.", .soft) }
    return lines("No bottleneck now. Press + to speed up time.", .soft)
  }

  private mutating func addReport(_ report: StageReport, conclusion: String, rows: Int) {
    let table = report.machines + report.service + [report.priceRow]
    if report.machines.isEmpty {
      first = verdict + [blank] + lines("You have as many machines as before.", .text)
      first += lines("It costs \(report.priceRow.after).", .soft)
    } else {
      let labelWidth = table.map(\.label.columns).max() ?? 0
      first = table.map { row in
        let change = Phrase("\(row.before) → ") + .strong(row.after)
        let aligned = Phrase.soft(row.label.leftAligned(labelWidth + 2)) + change
        return Line(text: aligned.columns <= width ? aligned : .soft(row.label + " ") + change)
      }
    }
    switch report.help {
    case .advice?: first += lines("Solved with I, so no par.", Style(.stale))
    case .solution?: first += lines("The lesson's own solution.", .soft)
    case nil: break
    }
    let moral = lines(conclusion, .strong)
    for explanation in report.explanations {
      let paragraph = lines(explanation, .text)
      guard second.isEmpty || second.count + paragraph.count + moral.count <= rows else { break }
      second += paragraph + [blank]
    }
    second += moral
  }
}
