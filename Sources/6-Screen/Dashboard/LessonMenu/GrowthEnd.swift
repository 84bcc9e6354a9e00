import CellUI
import ClusterSim
import Formatting
import Lessons
import Studies

/// The last page of a lesson in which the learner scaled up a system. It shows the final
/// architecture and its price, how the price rose with the traffic, and the failure that would hurt
/// most.
struct GrowthEnd {
  private let scene: Scene
  private let lesson: LessonRunner
  private let architecture: Architecture

  init(_ scene: Scene, _ lesson: LessonRunner) {
    self.scene = scene
    self.lesson = lesson
    architecture = Architecture(lesson.start)
  }

  /// Draws everything above the lesson's takeaway, and returns the next free row.
  func draw(_ page: inout Canvas, _ x: Int) -> Int {
    let gap = page.height >= 30 ? 1 : 0
    page.phrase(x, gap, .strong(architecture.summary(of: lesson.start)), end: page.width - 1)
    let top = 2 + gap
    let height = 1 + max(architecture.tiers.count, lesson.results.count)
    let (left, right) = Rect(x: 0, y: top, width: page.width, height: height)
      .splitLeft(page.width * 9 / 20)
    page.inside(left) { drawArchitecture(&$0, x) }
    page.inside(right) { drawStages(&$0) }
    let y = top + height + 1
    let rows = max(2, min(architecture.tiers.count + 3, page.height - y - 4 - 2 * gap))
    page.inside(Rect(x: 0, y: y, width: page.width, height: rows)) { drawWeakPoints(&$0, x) }
    return y + rows + 1
  }

  private func drawArchitecture(_ part: inout Canvas, _ x: Int) {
    let count = architecture.dataCenterCount
    Page.rule("Architecture", count > 1 ? "in \(count) data centers" : "", &part, y: 0)
    for (index, tier) in architecture.tiers.enumerated() {
      part.text(x, index + 1, tier.tier.title, .soft)
      let wordings = [Phrase(tier.sizes), Phrase(counted(tier.count, "machine"))]
      part.phrase(x + 14, index + 1, .longest(wordings, within: part.width - x - 23))
      part.phraseRight(part.width - 2, index + 1, .strong(NumberFormat.dollars(tier.price)))
    }
  }

  private func drawStages(_ part: inout Canvas) {
    let grades = lesson.results.compactMap(\.score?.grade)
    let atPar = lesson.results.compactMap(\.report).count(where: \.isAtPar)
    let advised = lesson.results.count { $0.report?.help == .advice }
    let hasPar = lesson.lesson.steps.contains { $0.growth?.par != nil }
    let notes = [
      grades.isEmpty ? nil : grades.summary, hasPar ? "\(atPar) at par" : nil,
      advised > 0 ? "\(advised) with I" : nil,
    ]
    Page.rule("Stages", notes.compactMap { $0 }.joined(separator: ", "), &part, y: 0)
    let highest = max(1, lesson.results.compactMap(\.report?.price).max() ?? 0)
    for (index, (step, result)) in zip(lesson.lesson.steps, lesson.results).enumerated() {
      guard let report = result.report, let growth = step.growth else { continue }
      let y = index + 1
      if let grade = result.score?.grade { part.put(1, y, grade.mark, Style(grade.role)) }
      part.text(3, y, growth.name, .text, width: 18)
      part.phraseRight(33, y, .soft(NumberFormat.rate(report.rate)))
      let price = NumberFormat.dollars(report.price)
      part.phraseRight(41, y, report.isAtPar ? .bold(price, .fresh) : .strong(price))
      if report.help == .advice { part.text(42, y, "I", Style(.stale)) }
      guard part.width >= 54 else { continue }
      ShareBar.draw(
        Double(report.price) / Double(highest), .fresh, &part, 44, y, width: part.width - 47)
    }
  }

  private func drawWeakPoints(_ part: inout Canvas, _ x: Int) {
    let risks = scene.state.learn.weakPoints
    let isMeasuring = risks.isEmpty || risks.contains { $0.cost == nil && !$0.isRefused }
    let note = isMeasuring ? "measuring…" : "each failure tested in a what-if run"
    Page.rule("Weakest point", note, &part, y: 0)
    for (index, (risk, cost)) in Risk.ranked(risks).prefix(part.height - 1).enumerated() {
      let (y, isWorst) = (index + 1, index == 0 && !isMeasuring)
      part.text(x, y, architecture.title(of: risk), isWorst ? .strong : .text, width: 33)
      part.text(
        x + 35, y, cost.summary(isShort: true), isWorst ? Style(.failed, .bold) : .text,
        width: max(0, part.width - x - 36))
    }
  }
}
