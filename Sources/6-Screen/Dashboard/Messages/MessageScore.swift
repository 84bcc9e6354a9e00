import CellUI
import ClusterSim
import Consistency
import MessageDiagrams

/// What the message view's title says where there is no traffic: the quorum sizes, and whether the
/// key's history is linearizable so far.
struct MessageScore {
  /// The score in two lengths, the longer first.
  let phrases: [Phrase]

  init?(_ diagram: MessageDiagram, of run: Simulation, _ scene: Scene) {
    guard let answer = diagram.linearizable, run.isQuiet, !diagram.query.isFocused
    else { return nil }
    let word: Phrase =
      switch answer {
      case .yes: .bold("yes ", .fresh)
      case .no: .bold("no ", .stale)
      case .unknown: .soft("- ")
      }
    let (verdict, settings) = (Phrase.soft(" linearizable: ") + word, run.settings)
    guard settings.storage.engine == .leaderless else {
      phrases = [verdict]
      return
    }
    let marked = SandboxKeys(scene).map { $0.letter + "=" }
    var sizes = Phrase()
    for size in PromiseText.sizes(run.promises, settings).split(separator: " ") {
      let isMarked = marked.map { size.hasPrefix($0) } ?? false
      sizes += isMarked ? Phrase.strong(" ▸\(size)") : Phrase(" \(size)")
    }
    phrases = [sizes + Phrase("  ") + verdict, verdict]
  }
}
