import CellUI
import ClusterSim
import ScenarioFiles

/// The header and the keys of a figure, on the screen that shows its point.
struct StoryHeader {
  private let staged: StagedStory
  private let scene: Scene
  private var story: Story { staged.story }

  /// Returns nil unless a figure is open, on the message view or in a zoom.
  init?(_ scene: Scene) {
    guard let staged = scene.state.shownStory else { return nil }
    (self.staged, self.scene) = (staged, scene)
  }

  /// The header's height. It doesn't depend on the text, so the picture below it stays in place.
  static func rows(_ state: AppState, _ size: Size) -> Int {
    state.shownStory == nil || size.height < 14
      ? 0 : size.width >= 80 ? 3 : size.width >= 56 ? 4 : 5
  }

  /// Whether the decisive moment is still to come.
  private var isAsking: Bool { scene.now < staged.run.end }

  func draw(_ canvas: inout Canvas) {
    guard canvas.height > 0 else { return }
    let settings = story.settings.map { "  " + $0.text(in: scene.simulation) } ?? ""
    let title = Phrase.strong(story.title) + .soft(settings)
    let lines = lines(width: max(1, canvas.width - 2), rows: canvas.height - 1)
    canvas.lines(1, 0, [title] + lines)
    canvas.phraseRight(
      canvas.width - 1, 0, .longest(corners, within: canvas.width - title.columns - 4))
    canvas.shade(canvas.bounds, .pop)
  }

  /// The wordings of the upper right corner: the source and, once the figure has played, its lesson.
  private var corners: [Phrase] {
    guard !isAsking, let id = story.lesson else { return [.soft(staged.source ?? "")] }
    let title = Phrase(staged.lessonTitle ?? id)
    return [.soft("lesson: ") + title, title, .soft("lesson")].map { .key("i") + " " + $0 }
  }

  private func lines(width: Int, rows: Int) -> [Phrase] {
    let simulation = scene.simulation
    let (text, style): (String, Style) =
      if isAsking {
        (story.question.text(in: simulation), .strong)
      } else if staged.run.describes(simulation) {
        (staged.run.conclusion.text(in: simulation), .text)
      } else {
        ("This run differs from the figure, so its conclusion is left out.", .text)
      }
    var lines = Phrase.wrapped(text, style, width: width, rows: rows)
    guard !isAsking else { return lines }
    for offer in offers {
      if lines.count < rows {
        lines.append(offer)
      } else if let last = lines.last, last.columns + 2 + offer.columns <= width {
        lines[lines.count - 1] += "  " + offer
      }
    }
    return lines
  }

  /// What to try next or, in the variant, how to read its marks.
  private var offers: [Phrase] {
    guard !staged.isVariant else { return [.changeMark + .soft(" marks what changed")] }
    let variant = story.variant.map { Phrase.key(ComparedRuns.key) + " again with " + $0.name }
    let suggestion = story.suggestion.map { Phrase($0.text(in: scene.simulation)) }
    return [suggestion, variant].compactMap(\.self)
  }

  /// The keys that come before the screen's own.
  var keys: [ScreenKey] {
    let hasMore = isAsking || staged.run.cluster.actions.contains { $0.at > scene.now }
    var keys = hasMore && scene.state.isPaused ? [ScreenKey.pause("play", .essential)] : []
    if let id = story.lesson {
      keys.append(ScreenKey("i", "play the figure's lesson", .helpOnly) { $1.startLesson(id) })
    }
    guard let variant = story.variant else { return keys }
    // Once the header names the variant, the footer needn't.
    let label = staged.isVariant ? "original" : isAsking ? "with " + variant.name : "variant"
    let help = "Run the figure's requests with its variant, or as they were."
    return keys + [
      ScreenKey(ComparedRuns.key, label, isAsking ? .normal : .high, help: help) {
        $1.commands.append(.switchVariant)
      }
    ]
  }
}

extension AppState {
  fileprivate var shownStory: StagedStory? { messageView != nil || isZoomed ? home.story : nil }
}

extension Phrase {
  /// Marks what a figure's variant or a lesson's replay has changed.
  static let changeMark = Phrase.strong("≠")
}
