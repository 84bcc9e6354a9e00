/// A cluster or an unfinished lesson that the session keeps, as `O` lists it.
public struct OpenCluster: Equatable, Sendable {
  public enum Role: Equatable, Sendable {
    case shown
    /// `b` returns to it.
    case previous
    case other
    case lesson(id: String)
  }

  /// Identifies it in `AppCommand.switchTo`.
  let id: Int
  let name: String
  /// The name with the time at which it was left.
  let title: String
  let role: Role
  /// What it consists of, such as `8 nodes, 2 actions`.
  let summary: String

  public init(id: Int, name: String, title: String, role: Role, summary: String) {
    (self.id, self.name, self.title, self.role, self.summary) = (id, name, title, role, summary)
  }

  var isLesson: Bool { if case .lesson = role { true } else { false } }
}
