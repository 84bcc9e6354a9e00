import CellUI
import Lessons

/// The keys of the dial in a zoomed panel.
enum DialKeys {
  /// A lesson keeps the arrow keys while it asks a question or has a control of its own.
  static func work(in lesson: LessonRunner?) -> Bool {
    guard let lesson, let step = lesson.step, lesson.stage != .done else { return true }
    return lesson.stage != .asking && step.design == nil
      && (step.control == nil || lesson.stage == .concluding)
  }

  /// The rows, most useful first. Empty if no dial is open.
  static func rows(_ scene: Scene) -> [ScreenKey] {
    guard work(in: scene.lesson), let open = scene.dial else { return [] }
    var rows = [
      ScreenKey(
        open.dial.grid == nil ? "←→" : "←→↑↓", "preview", .high,
        help: "Preview another value of the dial. Enter applies it."
      ) { $1.movePreview($0, in: open) }
    ]
    if open.previewed != nil, scene.lesson?.isPaused != true {
      rows.append(
        ScreenKey(
          "Enter", "choose", .high, help: "Give the cluster the previewed value.",
          refusal: refusalToChoose(open, scene)
        ) { $1.chooseValue() })
    }
    if open.tabs.count > 1 {
      rows.append(
        ScreenKey("Tab", "next dial", also: [.backTab], help: "Show the dial of another setting.") {
          let title = open.tabs.map(\.title).cycled(from: open.dial.title, by: $0.step)
          $1.state.dial = DialSelection(panel: $1.state.focus, title: title)
        })
    }
    return rows
  }

  /// Why the cluster can't be given a value of the dial now, if it can't.
  static func refusalToChoose(_ open: OpenDial, _ scene: Scene) -> String? {
    guard let lesson = scene.lesson else { return nil }
    if let refusal = lesson.lock { return refusal.text }
    guard work(in: lesson) else {
      return "The cluster can't be changed at this point in the lesson."
    }
    return open.opensNewCluster
      ? "This value needs a new cluster. Press X to leave the lesson first." : nil
  }
}
