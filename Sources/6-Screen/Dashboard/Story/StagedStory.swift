import ClusterSim
import MessageDiagrams
import ScenarioFiles

/// The figure that the open cluster stages. While its variant runs, this also holds the figure's own
/// run, so that the instruments can mark what has changed.
public final class StagedStory: Equatable, Sendable {
  /// What the instruments show in the figure's own run, at the time when its variant ends.
  struct Baseline {
    /// Nil unless the figure is a message diagram without traffic. Under traffic, two runs differ in
    /// nearly every message.
    let diagram: MessageDiagram?
    let cacheSteps: [[CacheJournal.Step]]
    /// The nodes that hold each key in use.
    let holders: [String: [String]]

    init(_ run: Simulation, subject: MessageSubject?) {
      diagram = (run.isQuiet ? subject : nil).flatMap {
        MessageDiagram(MessageQuery($0, from: .zero), ofWholeRun: run)
      }
      cacheSteps = run.cacheServers.indices.map { run.cacheJournal($0).steps }
      let keys = Set(run.pastActions.compactMap(\.action.requestedKey))
      holders = Dictionary(uniqueKeysWithValues: keys.map { ($0, run.holders(ofKey: $0)) })
    }
  }

  public let story: Story
  public let screen: Instrument
  let source: String?
  /// Nil unless the figure's lesson is a built-in one.
  let lessonTitle: String?
  /// Nil unless the cluster is the variant.
  let baseline: Baseline?

  /// - Parameter subject: What the message view shows, if the figure opens on it.
  public init(
    _ story: Story, source: String?, screen: Instrument, on simulation: Simulation,
    subject: MessageSubject?
  ) {
    (self.story, self.source, self.screen) = (story, source, screen)
    lessonTitle = story.lesson.flatMap { try? Catalog.builtIn($0)?.lesson?.title }
    let isVariant = story.variant?.run.isStart(of: simulation) == true
    var original = isVariant ? ReplayedRun(simulation, on: story.run.cluster) : nil
    original?.run(until: (story.variant?.run ?? story.run).end)
    baseline = original.map { Baseline($0.simulation, subject: subject) }
  }

  /// The source for the top row. A number such as 9-6 is a figure's without that word.
  public var shortSource: String? { source?.replacing(/, figure (?=\d+-)/, with: " ") }

  public var isVariant: Bool { baseline != nil }

  /// Whether the run pauses at the figure's end. Gossip, which never rests, or a later action would move
  /// the diagram on.
  public var stopsAtEnd: Bool {
    screen == .gossip || run.cluster.actions.contains { $0.at > run.end }
  }

  /// The run that the cluster is, or was before someone changed it.
  public var run: Story.Run { (isVariant ? story.variant?.run : nil) ?? story.run }

  /// The run to which the figure's key switches.
  public var otherRun: Story.Run? { isVariant ? story.run : story.variant?.run }

  public static func == (one: StagedStory, other: StagedStory) -> Bool { one === other }
}

extension Simulation {
  /// The names of a key's replicas, and of the stand-ins that the first running node would choose.
  func holders(ofKey key: String) -> [String] {
    let coordinator = storageNodes.first { host($0).state == .up }
    let standIns = coordinator.map { self.standIns(ofKey: key, chosenBy: $0) } ?? []
    return (replicas(ofKey: key) + standIns.map(\.node)).map { host($0).name }
  }
}

extension Scene {
  /// Whether a figure's question is open, and the followed key's place would give away the answer.
  var hidesFollowedKey: Bool {
    guard let story = state.home.story, now < story.run.end else { return false }
    return simulation.lastRequestedKey == nil
  }
}
