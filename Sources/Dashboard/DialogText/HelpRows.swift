import CellUI
import ClusterSim

/// The rows of the help dialog. The most important keyboard shortcuts come near the top, and the
/// others follow in groups.
enum HelpRows {
  /// The headings in the help dialog, in display order.
  enum Group: String, CaseIterable {
    case lesson = "In this lesson"
    case essentials = "Start here"
    case panel = "In this panel"
    case faults = "More faults and changes"
    case time = "Time"
    case details = "Inspect"
    case panels = "Move around"
    case general = "Program"
  }

  private static let essentials: [Intent] = [
    .fault("kill"), .fault("partition"), .toggleQuorum, .fault("join"), .show(.faults), .healAll,
    .undo, .show(.why), .lessons, .panel(1), .zoom, .pause,
  ]

  static func records(focus: PanelID, inLesson: Bool) -> [KeyBinding] {
    let all = Keymap.records.filter {
      switch $0.context {
      case .panel(let panel): panel == focus
      case .lesson: inLesson
      case .everywhere: true
      }
    }
    return Group.allCases.flatMap { group in
      group == .essentials
        ? essentials.compactMap { intent in all.first { $0.intent == intent } }
        : all.filter { self.group(of: $0) == group }
    }
  }

  static func row(_ record: KeyBinding) -> ListRow {
    var row = ListRow(
      group: group(of: record).rawValue, key: record.shown, name: "", text: record.help)
    switch record.intent {
    // A single help row covers all the digit keys.
    case .panel(1):
      (row.key, row.text) = (
        "1-9", "Go to a panel (2: ring, 3: gossip, 4: quorum, 5: cache, 8: latency, 9: system)."
      )
    case .panel, .move: row.isHiddenUntilSearch = true
    default: break
    }
    return row
  }

  private static func group(of record: KeyBinding) -> Group {
    if case .panel = record.context { return .panel }
    if record.context == .lesson { return .lesson }
    if essentials.contains(record.intent) { return .essentials }
    switch record.intent {
    case .fault, .recover, .traffic: return .faults
    case .step, .seek, .live, .switchFork, .compareForks, .faster, .slower, .normalSpeed:
      return .time
    case .show(.help), .show(.settings): return .general
    case .show, .observer, .details, .follow: return .details
    case .panel, .nextPanel, .previousPanel, .move, .back, .search, .filter, .nextMatch,
      .previousMatch:
      return .panels
    default: return .general
    }
  }
}
