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
  /// The name with the time at which it was left.
  let title: String
  let role: Role
  /// What it consists of, such as `8 nodes, 2 actions`.
  let summary: String

  public init(id: Int, title: String, role: Role, summary: String) {
    self.id = id
    self.title = title
    self.role = role
    self.summary = summary
  }
}
