import ClusterSim
import FileFormats
import Formatting

/// The text of a recorded session, which never grows beyond what `Scenario.read` accepts.
///
/// Whatever changes as the session continues comes last: the actions, and then the duration and the state
/// hash. A new action therefore leaves the text before it as it is.
public struct RecordingFile {
  public private(set) var bytes: [UInt8]
  public private(set) var entries: [Recording.Entry] = []
  /// Says which limit the recording has reached, if any.
  public private(set) var note: String?
  /// Where the text before the actions ends, and then where each action does.
  private var offsets: [Int]
  private let plannedActions: Int
  /// The number of YAML values before the recorded actions.
  private let values: Int

  /// An action is a mapping with three fields.
  private static let valuesPerAction = 4
  /// This much is kept free for the ending.
  private static let reserve = (bytes: 512, values: 5)

  /// Throws `ScenarioError` if the keys come from a trace, or if the cluster alone is too large for a file.
  public init(
    _ configuration: ClusterConfiguration, objectives: [Condition], assumptions: [Assumption],
    product: String?, isSandbox: Bool = false
  ) throws(ScenarioError) {
    var lines = try RecordingText.beginning(
      configuration, length: nil, objectives: objectives, assumptions: assumptions,
      product: product)
    if isSandbox { lines.insert("opens: {screen: messages, sandbox: true}", at: 2) }
    bytes = Array(lines.map { $0 + "\n" }.joined().utf8)
    offsets = [bytes.count]
    plannedActions = configuration.actions.count
    values = try YAMLParser.parse(bytes, file: configuration.name).size
    guard let limit = exceededLimit(bytes: bytes.count, actions: 0) else { return }
    throw ScenarioError(file: configuration.name, message: "a recording holds at most \(limit)")
  }

  /// The text up to the end of the last action.
  public var bytesBeforeEnding: ArraySlice<UInt8> { bytes[..<offsets.last!] }

  /// Removes the ending, and all but the first `count` actions. Returns the number of bytes that remain.
  public mutating func keep(first count: Int) -> Int {
    entries.removeSubrange(count...)
    offsets.removeSubrange((count + 1)...)
    bytes.removeSubrange(offsets[count]...)
    note = nil
    return bytes.count
  }

  /// Adds an action. If it doesn't fit, sets `note` and returns false.
  public mutating func append(_ entry: Recording.Entry) -> Bool {
    guard entry.done.at <= Self.latestEnd else {
      note = Self.durationNote
      return false
    }
    let heading = plannedActions + entries.count == 0 ? "actions:\n" : ""
    let line = (heading + RecordingText.line(entry.done, after: entry.after) + "\n").utf8
    let isTooLong =
      line.count > ActionGrammar.textLimit
      && entry.done.action.text.utf8.count > ActionGrammar.textLimit
    let limit =
      isTooLong
      ? "\(ActionGrammar.textLimit) bytes per action"
      : exceededLimit(bytes: bytes.count + line.count, actions: entries.count + 1)
    if let limit {
      note =
        "truncated after \(counted(entries.count, "action")), because a recording holds at most \(limit)"
      return false
    }
    bytes += line
    entries.append(entry)
    offsets.append(bytes.count)
    return true
  }

  /// Adds the state that a replay of the actions reaches.
  ///
  /// - Parameter sessionEnd: How far the session has run, which may be beyond `latestEnd`.
  public mutating func end(in simulation: Simulation, sessionEnd: Instant, build: String) {
    if note == nil, sessionEnd > Self.latestEnd { note = Self.durationNote }
    let state = Recording(
      events: simulation.eventsProcessed, stateHash: simulation.stateHash, build: build)
    let lines = [RecordingText.lengthLine(simulation.now)] + RecordingText.ending(state)
    for line in lines { bytes += (line + "\n").utf8 }
    if let note { bytes += "# The session was \(note).\n".utf8 }
  }

  public static let latestEnd = Instant.zero + Scenario.maxDuration
  private static let durationNote =
    "truncated at \(Int(Scenario.maxDuration.seconds) / 3600) hours, the limit for one recording"

  private func exceededLimit(bytes: Int, actions: Int) -> String? {
    if plannedActions + actions > RecordingText.maxActions {
      return counted(RecordingText.maxActions, "action")
    }
    if values + actions * Self.valuesPerAction + Self.reserve.values > YAMLLimits.nodes {
      return counted(YAMLLimits.nodes, "value")
    }
    return bytes + Self.reserve.bytes > YAMLLimits.bytes ? "\(YAMLLimits.bytes >> 20) MiB" : nil
  }
}
