import CellUI
import ClusterSim
import Formatting
import Studies

/// The lines in `WhyDialog` on the acknowledged work that the run has lost.
struct LossReport {
  private let simulation: Simulation

  init(_ simulation: Simulation) { self.simulation = simulation }

  /// The full report, and then a single line if anything is lost. Empty if there is nothing to say.
  func versions(width: Int) -> [[Phrase]] {
    let writes = writes(width: width)
    let totals = Array(writes.prefix(1)) + Losses.besidesWrites(simulation).map { $0 + "." }
    let brief = totals.first.map { [Phrase.longest([totals.joined(" "), $0], within: width)] }
    let full = writes + items(width: width)
    if let brief, !full.isEmpty { return [full, brief] }
    // A tier such as the bank keeps its own count.
    if let brief {
      let reason = Why.lostTransfers(simulation)?.last
      let more = reason.map { [$0, "Transfers don't count as requests here."] } ?? []
      return [brief + more.map(Phrase.soft), brief]
    }
    guard !simulation.areLostWritesSettled else { return [] }
    let text = "0 writes lost so far. " + simulation.unsettledLossText
    return [Phrase.wrapped(text, .soft, width: width)]
  }

  private func writes(width: Int) -> [Phrase] {
    let lost = simulation.lostWrites
    guard lost.count > 0 else { return [] }
    var lines: [Phrase] = [
      .bold(lost.text + " since the start.", lost.harmful > 0 ? .failed : .text)
    ]
    func add(_ count: Int, _ role: Role, _ text: String) {
      guard count > 0 else { return }
      let figure = Phrase.bold(NumberFormat.count(count).rightAligned(8), role)
      lines += Phrase.wrapped(text, .soft, width: width - 9, after: figure + "  ")
    }
    for cause in lost.causes {
      let overwritten = cause == .conflict ? lost.concurrent : 0
      let text =
        cause == .conflict
        ? "Lost: a partition kept two writes of a key apart, and last-write-wins kept one."
        : cause.summary(simulation.settings)
      add(lost.count(cause) - overwritten, .failed, text)
    }
    add(
      lost.concurrent, .text,
      "Overwritten: a concurrent write won, with no partition between them. "
        + LostWrite.Cause.conflictCaveat)
    let unsettled = simulation.areLostWritesSettled ? [] : [simulation.unsettledLossText]
    for text in [simulation.strandedWritesText].compactMap({ $0 }) + unsettled {
      lines += Phrase.wrapped(text, .soft, width: width)
    }
    return lines
  }

  private func items(width: Int) -> [Phrase] {
    guard let text = simulation.lostItemText.first else { return [] }
    let total =
      simulation.lostItemCount("appended item").capitalizedFirst + " lost since the start."
    let note = Phrase.soft(" Items are counted apart from writes.")
    return [.longest([.bold(total, .failed) + note, .bold(total, .failed)], within: width)]
      + Phrase.wrapped(text, .soft, width: width)
  }
}
