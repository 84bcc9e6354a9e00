import ClusterSim
import FileFormats
import Platform
import Synchronization

/// Lists the built-in scenarios and finds the user's own.
public enum Catalog {
  /// Names of the built-in scenarios that stage no source, in order.
  public static var names: [String] { EmbeddedFile.scenarios.map(\.name) }
  /// Names of the built-in scenarios that stage a textbook's figure or a published result.
  public static var figureNames: [String] { EmbeddedFile.figures.map(\.name) }
  public static var publishedNames: [String] { EmbeddedFile.published.map(\.name) }
  /// Names of all built-in scenarios, in order.
  public static var allNames: [String] { names + figureNames + publishedNames }
  /// Names of the built-in lessons in the order of the menu.
  public static var lessonNames: [String] { EmbeddedFile.lessons.map(\.name) }

  /// A built-in scenario or lesson; nil if there is none with that name.
  ///
  /// Throws `ScenarioError` if the built-in file is invalid. A test ensures that all are valid.
  public static func builtIn(_ name: String) throws(ScenarioError) -> Scenario? {
    if let known = preloaded.withLock({ $0.scenarios[name] }) { return known }
    guard let bytes = bytes(of: name) else { return nil }
    return try Scenario.read(builtIn: bytes, named: name)
  }

  private static let preloaded = Mutex((scenarios: [String: Scenario](), topics: [ReviewTopic?]()))

  /// Parses one more of the files that the menus list, so that opening a menu doesn't have
  /// to. Returns false when none is left.
  public static func preloadNextFile() -> Bool {
    let (scenarios, topics) = preloaded.withLock { ($0.scenarios, $0.topics.count) }
    if topics < EmbeddedFile.reviewTopics.count {
      let topic = reviewTopic(topics)
      preloaded.withLock { if $0.topics.count == topics { $0.topics.append(topic) } }
      return true
    }
    guard let name = (lessonNames + allNames).first(where: { scenarios[$0] == nil }),
      let scenario = try? builtIn(name)
    else { return false }
    preloaded.withLock { $0.scenarios[name] = scenario }
    return true
  }

  /// The YAML source of a built-in scenario or lesson, for users to copy and edit.
  public static func bytes(of name: String) -> [UInt8]? {
    func find(_ files: [EmbeddedFile]) -> [UInt8]? { files.first { $0.name == name }?.bytes }
    return find(EmbeddedFile.scenarios) ?? find(EmbeddedFile.lessons) ?? find(EmbeddedFile.figures)
      ?? find(EmbeddedFile.published)
  }

  /// The built-in lessons with their names, in the order of the menu.
  public static func lessons() throws(ScenarioError) -> [(id: String, scenario: Scenario)] {
    var lessons: [(id: String, scenario: Scenario)] = []
    for name in lessonNames {
      if let scenario = try builtIn(name) { lessons.append((name, scenario)) }
    }
    return lessons
  }

  /// The topics of the system-design review, in menu order, parsed on first use. A test ensures
  /// that all of them parse.
  public static let review = EmbeddedFile.reviewTopics.indices.compactMap(reviewTopic)

  private static func reviewTopic(_ index: Int) -> ReviewTopic? {
    let known = preloaded.withLock { $0.topics }
    if index < known.count { return known[index] }
    let file = EmbeddedFile.reviewTopics[index]
    return (try? Scenario.read(builtIn: file.bytes, named: file.name))?.review
  }

  /// The built-in scenarios that have on-call exercises.
  public static let onCallShifts = ["night-shop", "night-box-office"]

  /// Returns the on-call exercise with this number. The number determines the cluster, the
  /// incident, the affected server and the time of the incident.
  ///
  /// Throws `ScenarioError` if a built-in file is broken, but a test ensures that none is.
  public static func onCallShift(_ number: UInt64) throws(ScenarioError) -> Scenario? {
    var candidates: [(scenario: Scenario, incident: Int)] = []
    for name in onCallShifts {
      guard let scenario = try builtIn(name), let onCall = scenario.onCall else { continue }
      candidates += onCall.incidents.indices.map { (scenario, $0) }
    }
    guard !candidates.isEmpty else { return nil }
    var hash = StateHash()
    hash.mix(number)
    hash.mix(1)
    let chosen = candidates[Int(hash.value % UInt64(candidates.count))]
    return chosen.scenario.onCallShift(number, incidentIndex: chosen.incident)
  }

  /// Like `lookUp`, but throws a `ScenarioError` that suggests the closest built-in name if nothing
  /// matches.
  public static func find(
    _ name: String, folder: String? = configurationFolder()
  ) throws(ScenarioError) -> Scenario {
    if let scenario = try lookUp(name, folder: folder) { return scenario }
    throw ScenarioError(
      unknown: name, message: Nearest.message("scenario", Sanitized.line(name), among: allNames))
  }

  /// Finds a scenario by the name that the user typed. The name is tried first as a path, then as a
  /// file in `folder` (with or without `.yaml`), and then as a built-in scenario.
  public static func lookUp(_ name: String, folder: String?) throws(ScenarioError) -> Scenario? {
    let isPath = name.contains("/") || name.hasSuffix(".yaml") || name.hasSuffix(".yml")
    if FileSystem.isFile(name) { return try Scenario.load(path: name) }
    if let folder, !name.contains("/") {
      for path in ["\(folder)/\(name)", "\(folder)/\(name).yaml"] where FileSystem.isFile(path) {
        return try Scenario.load(path: path)
      }
    }
    if let scenario = try builtIn(Migration.lesson(name)) { return scenario }
    // The name looks like a path, but no such file exists. Try to load it anyway, so that the user
    // sees the operating system's error.
    return isPath ? try Scenario.load(path: name) : nil
  }

  /// Returns `$XDG_CONFIG_HOME/clustertop`, or else `~/.config/clustertop`. Returns nil if neither
  /// `XDG_CONFIG_HOME` nor `HOME` is set.
  public static func configurationFolder() -> String? {
    Environment.xdgFolder("XDG_CONFIG_HOME", fallback: ".config").map { $0 + "/clustertop" }
  }
}
