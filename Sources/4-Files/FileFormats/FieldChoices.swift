/// What the user said about where a trace has the host and the status of its requests.
public struct FieldChoices: Equatable, Sendable {
  enum Choice: Equatable, Sendable {
    case detected
    /// The trace is to be read as if it had no such field.
    case absent
    /// The field's name, or its number counted from 1.
    case field(String)

    init(_ text: String?) {
      self =
        text.map { ["none", "0"].contains($0.lowercased()) ? .absent : .field($0) } ?? .detected
    }
  }

  public static let hostOption = "--host-field"
  public static let statusOption = "--status-field"

  let host: Choice
  let status: Choice
  /// Whether a message may show a value of a field that is not used. Any such field can hold a secret,
  /// so that is only for a terminal.
  let showsValues: Bool

  /// `host` and `status` are each a field's name or number, `none`, or nil to detect the field.
  public init(host: String? = nil, status: String? = nil, showsValues: Bool = false) {
    (self.host, self.status) = (Choice(host), Choice(status))
    self.showsValues = showsValues
  }

  /// The first of the options that names a field.
  var namingOption: String? {
    if case .field = host { return Self.hostOption }
    if case .field = status { return Self.statusOption }
    return nil
  }
}
