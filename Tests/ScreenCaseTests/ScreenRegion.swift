import CellUI
import Sessions

@testable import Dashboard

/// A part of the screen, whose rows a case records.
enum ScreenRegion {
  case screen, status, headline, lesson, dialog, footer
  case panel(PanelID)

  /// Reads a name such as `headline`, `panel 6` or `panel cluster`.
  init?(_ name: Substring) {
    let parts: [Substring: Self] = [
      "screen": .screen, "status": .status, "headline": .headline, "lesson": .lesson,
      "dialog": .dialog, "footer": .footer,
    ]
    let panel = PanelCatalog.ids.first {
      name == "panel \(PanelCatalog.digit($0).map(String.init) ?? $0.rawValue)"
    }
    guard let region = parts[name] ?? panel.map(Self.panel) else { return nil }
    self = region
  }

  /// Returns the rows that have a word or a number, or nil if the screen doesn't show this region.
  func rows(of screen: CellGrid, drawnBy dashboard: HeadlessDashboard) -> [String]? {
    guard let frame = frame(in: Rect(screen.size), dashboard), !frame.isEmpty else { return nil }
    let rows: [String] = (frame.y..<frame.maxY).compactMap { y in
      var scalars = (frame.x..<frame.maxX).map { screen[$0, y] }.filter { !$0.isFiller }.map(
        \.scalar)
      while scalars.last == " " { scalars.removeLast() }
      let row = String(String.UnicodeScalarView(scalars))
      return row.contains { $0.isLetter || $0.isNumber } ? row : nil
    }
    guard case .headline = self else { return rows }
    // The headline is in the panel's title or just below it, and nothing else there ends a sentence.
    return rows.lastIndex { $0.contains(/\w\.( |$)/) }.map { Array(rows[min($0, 1)...$0]) }
  }

  private func frame(in bounds: Rect, _ dashboard: HeadlessDashboard) -> Rect? {
    func frame(of target: ClickTarget) -> Rect? {
      // On the map, a panel has one region in each frame.
      let frames = dashboard.regions.filter { $0.meaning as? ClickTarget == target }.map(\.frame)
      return frames.first.map { first in
        let end = frames.filter { $0.y == first.y }.map(\.maxX).max()!
        return Rect(x: first.x, y: first.y, width: end - first.x, height: first.height)
      }
    }
    switch self {
    case .screen: return bounds
    case .status: return bounds.splitTop(1).top
    case .footer: return bounds.splitBottom(1).bottom
    case .panel(let id): return frame(of: .panel(id))
    case .headline: return frame(of: .panel(.clients))?.splitTop(3).top
    case .lesson:
      return Layout(bounds.size, dashboard.state, dashboard.simulation, dashboard.lesson).lesson
    case .dialog:
      // A dialog declares that everything is outside it, and then covers its own frame.
      let above = dashboard.regions.drop { $0.meaning as? ClickTarget != .outsideDialog }
      guard let box = above.dropFirst().first?.frame else { return nil }
      return box == bounds ? box : box.inset(x: 1, y: 0)
    }
  }
}
