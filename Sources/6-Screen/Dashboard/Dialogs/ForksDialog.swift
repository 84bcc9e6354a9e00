import CellUI
import ClusterSim
import Dials
import Formatting
import Plots
import Studies

/// Compares two forks of one run side by side. It shows the actions taken in each fork and the
/// outcomes for clients.
struct ForksDialog: Dialog {
  private let scene: Scene
  /// This run and the other, which may have been simulated beyond the present time.
  private let forks: [ForkSummary]

  init(_ scene: Scene) { (self.scene, forks) = (scene, scene.state.comparedForks) }

  var title: String { "Compare two runs" }
  var note: Phrase {
    guard let this = forks.first else { return "" }
    return .soft(
      "apart since \(NumberFormat.clock(this.branchPoint.at)), compared at \(NumberFormat.clock(this.now))"
        + (this.now > scene.now ? " (if you do nothing)" : ""))
  }
  var width: Int { 112 }
  var keys: [ScreenKey] {
    func leave(_ name: String, _ label: String, to intent: Intent) -> ScreenKey {
      ScreenKey(name, label) { _, reducer in
        reducer.state.overlays = []
        reducer.perform(intent)
      }
    }
    guard !scene.state.showsImprovements else { return [.close()] }
    if scene.status.hasOtherFork {
      return [leave("v", "switch to the other run", to: .switchFork), .close()]
    }
    guard !scene.isInLesson, scene.simulation.activeFaultTimelines.last?.action.isPartition == true,
      Intent.cap.isOffered(scene)
    else { return [.close()] }
    return [leave("a", "use the other run's settings", to: .cap), .close()]
  }
  func height(width: Int) -> Int { 2 + changeRows(width: width) + 9 + rows.count + 2 }

  private static func halfWidth(_ width: Int) -> Int { (width - 3) / 2 }

  private func changeRows(width: Int) -> Int {
    forks.reduce(1) { max($0, changeLines($1, width: Self.halfWidth(width)).count) }
  }

  /// The fork's latest changes that fit in three rows. A long label is wrapped.
  private func changeLines(_ fork: ForkSummary, width: Int) -> [Phrase] {
    var lines: [Phrase] = []
    for change in fork.changes.reversed() {
      let option = scene.capChoice.option(madeBy: change.actions)
      let key = option == nil || change.key == ActionRows.plannedMark ? change.key : "a"
      let lead = .soft(NumberFormat.clock(change.at) + " ") + ActionRows.mark(key) + " "
      let text = option?.name ?? change.label
      let label = Phrase.wrapped(text, width: width - lead.columns, after: lead).prefix(3)
      guard lines.count + label.count <= 3 else { break }
      lines = label + lines
    }
    return lines
  }

  private struct Row {
    let name: String
    /// The figures of this fork and of the other.
    let figures: [Figure]
    let textOfDifference: (Double) -> String
  }

  private var rows: [Row] {
    guard !forks.isEmpty else { return [] }
    func count(_ name: String, _ value: (ForkSummary) -> Int) -> Row {
      Row(name: name, figures: forks.map { .count(value($0)) }) { NumberFormat.count(Int($0)) }
    }
    let results = forks.map(\.results)
    let scopes = ClientExperience(results.map(\.requests)).scopes
    let kinds = Harm.Kind.unserved.filter { kind in
      results.contains { $0.requests[keyPath: kind.count] > 0 }
    }
    let unserved = (kinds.isEmpty ? [.failed] : kinds).flatMap { kind in
      scopes.map { requests in
        let (word, link) = kind == .failed ? ("failed", " ") : ("no answer", " to ")
        let figures = results.map { $0.requests.of(requests) }.map {
          $0.total == 0 ? Figure.unknown : .failed($0.share(kind.count))
        }
        return Row(name: word + (requests.map { link + $0.plural } ?? ""), figures: figures) {
          NumberFormat.percent($0)
        }
      }
    }
    return unserved
      + [OutcomeRow.staleReads, .lostWrites, .p99].map {
        Row(name: $0.name, figures: results.map($0.figure), textOfDifference: $0.text)
      }
      + (results.contains { $0.concurrentWrites > 0 }
        ? [count("overwritten writes", \.results.concurrentWrites)] : [])
      + [count("currently " + scene.differingKeysName, \.differingKeys)]
  }

  func draw(_ canvas: inout Canvas) {
    guard let top = forks.map(\.top).max() else { return }
    let (half, changeRows) = (Self.halfWidth(canvas.width), changeRows(width: canvas.width))
    let chart = max(3, canvas.height - 4 - changeRows - rows.count)
    for (index, fork) in forks.enumerated() {
      let area = Rect(x: index * (half + 3), y: 0, width: half, height: 1 + changeRows + chart)
      canvas.text(area.x, 0, index == 0 ? "This run" : "Other run", .strong)
      canvas.inside(area) { draw(fork, changeRows: changeRows, top: top, &$0) }
    }
    drawTable(&canvas, 2 + changeRows + chart)
  }

  private func draw(_ fork: ForkSummary, changeRows: Int, top: Double, _ canvas: inout Canvas) {
    if fork.changes.isEmpty { canvas.text(0, 1, "no changes", .soft) }
    canvas.lines(0, 1, changeLines(fork, width: canvas.width))
    let chart = OutcomeChart(fork.record, width: canvas.width)
    let past = scene.counterfactuals.past.outcomes
    canvas.inside(canvas.bounds.inset(top: 1 + changeRows, bottom: 1)) {
      let columns = chart.columns(fork.record, past: past, top: top)
      StackedOutcomes(columns, height: $0.height).draw(&$0)
    }
    guard let x = chart.column(of: fork.branchPoint.at) else { return }
    let words = "apart from here"
    let y = canvas.height - 1
    canvas.put(x, y, "▲", .strong)
    let fits = x + 2 + words.columns <= canvas.width
    canvas.text(fits ? x + 2 : x - 1 - words.columns, y, words, .soft)
  }

  private func drawTable(_ canvas: inout Canvas, _ first: Int) {
    let ends = [44, 56, 70]
    for (end, title) in zip(ends, ["this", "other", "difference"]) {
      canvas.textRight(end, first, title, .soft)
    }
    let kept = OutcomeRecord.slice * OutcomeRecord.capacity
    let apart = forks[0].now - forks[0].branchPoint.at
    let note = apart > kept ? " (requests: last \(NumberFormat.duration(kept)))" : ""
    canvas.phrase(0, first, .strong("Apart for \(NumberFormat.duration(apart))") + .soft(note))
    for (index, row) in rows.enumerated() {
      let y = first + 1 + index
      canvas.text(0, y, row.name, .text)
      for (figure, end) in zip(row.figures, ends) {
        canvas.textRight(end, y, figure.text, figure.color.map { Style($0, .bold) } ?? .text)
      }
      guard let mine = row.figures[0].value, let theirs = row.figures[1].value else { continue }
      let isSame = row.figures[0].text == row.figures[1].text
      let difference = (mine > theirs ? "+" : "-") + row.textOfDifference(abs(mine - theirs))
      canvas.textRight(ends[2], y, isSame ? "same" : difference, isSame ? .soft : .strong)
    }
  }
}

/// The two runs that the dialog compares.
private struct ComparedForks: PageState {
  var summaries: [ForkSummary] = []
}

extension Overlay {
  public static func forks(_ summaries: [ForkSummary]) -> Overlay {
    Overlay(.forks, state: ComparedForks(summaries: summaries))
  }
}

extension AppState {
  var comparedForks: [ForkSummary] { self[page: .forks]?[ComparedForks.self].summaries ?? [] }
}
