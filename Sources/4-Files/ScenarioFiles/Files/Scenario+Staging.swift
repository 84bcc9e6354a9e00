import ClusterSim

extension Scenario {
  /// What a scenario stages, as people would search for it.
  public enum Source: Equatable, Sendable {
    /// A figure or an exercise of a book or a paper.
    case figure(String)
    /// A measurement that someone has published.
    case published(String)

    public var text: String {
      switch self {
      case .figure(let text), .published(let text): text
      }
    }
  }

  /// Where the dashboard opens a scenario.
  public struct Opening: Equatable, Sendable {
    public let screen: Instrument
    /// How much of the run has passed by then.
    public let after: SimDuration
    public let isPaused: Bool
    /// Whether the user is the network from the start, and has keys for the quorum's settings.
    public let isSandbox: Bool

    static let fields = FieldTable(
      "`opens`",
      [
        Field(
          "screen", .choice(Instrument.allCases.map(\.rawValue)), "the screen that shows the point",
          isRequired: true),
        Field("at", .duration, "the time of the run at which it opens (default 0s)"),
        Field("paused", .flag, "whether the run then waits for Space"),
        Field("sandbox", .flag, "whether you are the network in the message view, on the key x"),
      ])

    init(_ node: YAMLNode) throws(ScenarioError) {
      let fields = try node.fields(Self.fields)
      screen = try fields.choice("screen").flatMap(Instrument.init) ?? .cluster
      after = try fields["at"]?.span(in: .zero ... .seconds(60)) ?? .zero
      isPaused = try fields["paused"]?.flag() ?? false
      isSandbox = try fields["sandbox"]?.flag() ?? false
    }
  }
}
