import Lessons

/// Identifies a panel that `Layout` positions on the screen.
public enum PanelID: String, Sendable {
  case clients, ring, nodes, quorum, cache, cost, reachability, latency, cluster, lesson
  case path = "system"

  /// The panel on which a cluster or a lesson is played.
  public static func home(of lesson: LessonRunner?) -> PanelID {
    lesson.map { $0.lesson.isGrowth ? .path : .lesson } ?? .clients
  }
}
