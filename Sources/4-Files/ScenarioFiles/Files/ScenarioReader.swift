import ClusterSim
import FileFormats

extension Scenario {
  /// Reads a scenario from a file's bytes. `file` is the file name to use in messages. Throws
  /// a `ScenarioError` that holds all of the file's mistakes.
  public static func read(_ bytes: [UInt8], file: String) throws(ScenarioError) -> Scenario {
    try read(Migration.scenario(YAMLParser.parse(bytes, file: file)))
  }

  /// A built-in file needs no migration, which a test checks.
  static func read(builtIn bytes: [UInt8], named name: String) throws(ScenarioError) -> Scenario {
    try read(YAMLParser.parse(bytes, file: "built-in:\(name)"))
  }

  static func read(_ root: YAMLNode) throws(ScenarioError) -> Scenario {
    let reader = ScenarioReader()
    do { return try reader.scenario(root) } catch {
      var search = MistakeSearch(root, reader)
      throw search.mistakes(startingWith: error)
    }
  }

  /// Reads the scenario file at `path`. If the file is a pipe, this blocks until another process
  /// opens the pipe for writing. Throws `ScenarioError` if the file is invalid or cannot be read.
  public static func load(path: String) throws(ScenarioError) -> Scenario {
    let bytes = try FileBytes.read(path, awaitsWriter: true)
    do { return try read(bytes, file: path) } catch {
      let isScenario =
        bytes.isEmpty || [".yaml", ".yml", ".json"].contains(where: path.hasSuffix)
        || bytes.split(separator: UInt8(ascii: "\n")).contains { line in
          let word = line.drop { "{\"".utf8.contains($0) }.prefix { !":\"".utf8.contains($0) }
          return ScenarioReader.fields[String(decoding: word, as: UTF8.self)] != nil
        }
      if isScenario { throw error }
      var first = error
      first.others = []
      first.message +=
        "; if this is a database's status output, `clustertop new < FILE` turns it into a scenario"
      throw first
    }
  }
}

/// Converts the parsed YAML of a scenario file into typed values, and validates every field.
public struct ScenarioReader {
  /// These are false once `MistakeSearch` has removed a field that decides which hosts exist, or how
  /// they are grouped. The checks that need this knowledge are then skipped.
  var knowsNames = true
  var knowsEngine = true

  private let traces = TraceReader()

  static let fields = FieldTable(
    "a scenario",
    [
      Field("name", .text, "the name shown in reports and menus (default: the file name)"),
      Field("about", .text, "a description of the scenario and what to watch for"),
      Field("product", .text, "the database that it stands for, so that fixes name its settings"),
      Field("figure", .text, "the figure or exercise that it stages, such as `DDIA, figure 9-6`"),
      Field("published", .text, "the published result that it replays"),
      Field("opens", .record(Scenario.Opening.fields), "where the dashboard opens it"),
      Field("story", .record(Story.fields), "the header of a figure: its question and its result"),
      Field("seed", .seed, "the random seed"),
      Field("for", .duration, "how long `run` simulates (default 60s)"),
    ] + clusterFields + [
      Field("actions", .list(.record(ActionListReader.plannedFields)), "what happens, and when"),
      Field("objectives", .list(.text), "conditions that must hold, such as availability >= 99%"),
      Field(
        "assumptions", .list(.record(Assumption.fields)),
        "what was assumed about the cluster; reports repeat it beside their results"),
      Field("lesson", LessonReader.type, "steps that guide a learner"),
      Field(
        "review", .record(ReviewReader.topicFields),
        "claims about a design, to be tested in the simulator"),
      Field("on_call", .record(OnCallReader.fields), "incidents for the on-call exercise"),
      Field(
        "events", .integer(0...Recording.maxEvents),
        "the number of simulation events in a recorded run"),
      Field("state_hash", .text, "a hash of a recording's final simulation state"),
      Field("build", .text, "the clustertop build that made a recording"),
    ], advice: advice)

  /// The top-level YAML sections that hold settings, in the order of `SettingCatalog`.
  public static let settingSections = SettingFields.sections.map(\.name)

  /// The YAML fields of a `setup` block. Such a block overrides the file's cluster for one lesson
  /// step, or for one claim in the system design review.
  static let setupFields = FieldTable("`setup`", clusterFields, advice: advice)

  private static let clusterFields =
    [
      Field("cluster", .record(ClusterReader.fields), "the locations and their nodes"),
      Field("nodes", ClusterReader.nodesType, "short for `cluster: {nodes: …}`"),
      Field(
        "replication_factor", .setting(SettingCatalog.find("storage.n")!.kind),
        "short for `storage: {n: …}`"),
    ] + SettingFields.sections

  @Sendable private static func advice(for word: String) -> String? {
    switch word {
    case "kind", "type", "database", "product":
      "`clustertop new --kind NAME` generates a scenario modeled on a real database"
    case "description": "write `about`"
    case "faults", "failures", "timeline", "schedule": "write `actions`"
    case "expect", "assert", "assertions", "slo", "slos": "write `objectives`"
    case _ where ClusterReader.fields[word] != nil: "write `cluster: {\(word): …}`"
    default: SettingFields.advice(for: word)
    }
  }

  func scenario(_ root: YAMLNode) throws(ScenarioError) -> Scenario {
    let fields = try root.fields(Self.fields)
    let about = try fields["about"]?.text(limit: 1000) ?? ""
    let duration = try fields["for"]?.span(in: .milliseconds(1)...Scenario.maxDuration)
    var cluster = try self.cluster(fields)
    var start = ActionNames(of: cluster)
    if !knowsEngine { start.whyNoSingleLeader = nil }
    var actions = ActionListReader(hosts: start.hosts)
    // Don't check host names in a recording. An action on a missing host did nothing in the
    // recorded run, and it will do nothing in the replay.
    actions.checksNames = knowsNames && fields["state_hash"] == nil
    if actions.checksNames, knowsEngine { actions.cluster = cluster }
    var recorded: [Recording.Entry] = []
    if let node = fields["actions"] {
      (cluster.actions, recorded) = try actions.actions(node, start)
    }
    // Include the nodes that the scenario's actions add later, because conditions may refer to
    // them.
    let names = ActionListReader.names(start, after: cluster.actions + recorded.map(\.done))
    let lessons = LessonReader(names: start) { database, changes throws(ScenarioError) in
      try self.cluster(fields, on: database, with: changes)
    }
    let topics = ReviewReader(name: cluster.name, about: about) { changes throws(ScenarioError) in
      try self.cluster(fields, with: changes)
    }
    let lesson = try fields["lesson"].map(lessons.lesson)
    let review = try fields["review"].map(topics.topic)
    let onCall = try fields["on_call"].map(OnCallReader(names: start).onCall)
    let product = try fields["product"]?.line(limit: 64)
    let written = try Assumption.list(fields["assumptions"])
    let assumptions = written.map(Migration.withoutPastedLines)
    let warning =
      "\(root.file) itself still quotes pasted lines under `assumptions`, which may hold a password"
    return Scenario(
      name: cluster.name, about: about, configuration: lesson?.steps.first?.cluster ?? cluster,
      duration: duration ?? Scenario.defaultDuration,
      objectives: try objectives(fields["objectives"], knowsNames ? names : nil),
      lesson: lesson, review: review, onCall: onCall,
      recording: try recording(fields, recorded),
      notes: traces.notes + (assumptions == written ? [] : [warning]),
      product: lesson?.steps.first?.database ?? product,
      source: try source(fields),
      opening: try fields["opens"].map(Scenario.Opening.init),
      story: try story(fields, of: cluster),
      assumptions: assumptions)
  }

  private func story(
    _ root: YAMLFields, of own: ClusterConfiguration
  ) throws(ScenarioError) -> Story? {
    guard let node = root["story"], knowsNames, knowsEngine else { return nil }
    guard root["opens"] != nil else {
      throw node.fail("a `story` needs its screen; add `opens: {screen: messages}`")
    }
    let stories = StoryReader { setup, added throws(ScenarioError) in
      var variant = try cluster(root, with: setup.map { [$0] } ?? [])
      var items: [YAMLNode] = []
      for list in [root["actions"], added] {
        items += try list?.list(limit: ActionListReader.actionLimit) ?? []
      }
      let start = ActionNames(of: variant)
      let actions = ActionListReader(hosts: start.hosts, cluster: variant)
      variant.actions = try actions.actions(node.with(.sequence(items)), start).planned
      return variant
    }
    return try stories.story(node, of: own)
  }

  private func source(_ fields: YAMLFields) throws(ScenarioError) -> Scenario.Source? {
    if let figure = try fields["figure"]?.line(limit: 64) { return .figure(figure) }
    return try (fields["published"]?.line(limit: 64)).map(Scenario.Source.published)
  }

  /// Reads the cluster and its settings, but not its actions. Each element of `changes` overrides
  /// individual fields of the file, or of the `database` that takes its place.
  private func cluster(
    _ root: YAMLFields, on database: DatabaseSetup? = nil, with changes: [YAMLNode] = []
  ) throws(ScenarioError) -> ClusterConfiguration {
    var entries = try flattened(database?.fields ?? root)
    for changes in changes {
      for change in try flattened(try changes.fields(Self.setupFields)) {
        if let index = entries.firstIndex(where: { $0.key == change.key }) {
          entries[index] = Self.merged(entries[index], change)
        } else {
          entries.append(change)
        }
      }
    }
    let values = YAMLFields(entries, of: root.owner)
    var cluster = try ClusterReader.cluster(values["cluster"])
    cluster.name = try root["name"]?.line(limit: 64) ?? Self.name(ofFile: root.owner.file)
    if let seed = try root["seed"]?.seed() { cluster.seed = seed }
    cluster.settings = try settings(entries)
    if values["membership.suspect_after"] == nil {
      cluster.settings.membership.suspectAfter = cluster.defaultSuspectAfter
    }
    if let product = try root["product"]?.line(limit: 64) {
      Migration.adoptDriver(of: product, in: &cluster.settings) { values[$0] == nil }
    }
    cluster.trace = try traces.trace(values)
    if !cluster.shards.isEmpty, values["storage.shards"] == nil {
      cluster.settings.storage.shards = cluster.shards.count
    }
    guard knowsNames, knowsEngine else { return cluster }
    if let problem = cluster.shardProblem, let node = values["cluster"] {
      throw node.fail("cluster.shards: \(problem)")
    }
    if let problem = cluster.tokenProblem {
      let node = values["cluster"]?["nodes"]?.items?[problem.node]
      let token = problem.token.flatMap { node?["tokens"]?.items?[$0] }
      throw (token ?? node ?? root.owner).fail(problem.text)
    }
    if let problem = cluster.locationProblem {
      throw (values[problem.path] ?? root.owner).fail("\(problem.path): \(problem.text)")
    }
    return cluster
  }

  /// Flattens the file's sections into entries keyed by full dotted path, such as `cache.ttl`. A
  /// setting gets the same path however it is written in the file. The `cluster` section is
  /// returned unflattened.
  private func flattened(_ fields: YAMLFields) throws(ScenarioError) -> [YAMLNode.Entry] {
    var entries: [YAMLNode.Entry] = []
    var written: [String: YAMLNode.Entry] = [:]
    func add(_ entry: YAMLNode.Entry, at path: String, _ type: FieldType?) throws(ScenarioError) {
      if case .record(let table)? = type {
        for inner in try entry.value.fields(table).entries {
          try add(inner, at: "\(path).\(inner.key)", table[inner.key]?.type)
        }
        return
      }
      let path = SettingCatalog.find(path)?.path ?? path
      if let first = written.updateValue(entry, forKey: path) { throw entry.duplicates(first) }
      entries.append(.init(key: path, keyPosition: entry.keyPosition, value: entry.value))
    }
    for section in SettingFields.sections {
      if let entry = fields.entry(section.name) { try add(entry, at: section.name, section.type) }
    }
    if let entry = fields.entry("replication_factor") { try add(entry, at: "storage.n", nil) }
    guard let nodes = fields.entry("nodes") else {
      return entries + fields.entries.filter { $0.key == "cluster" }
    }
    let others = try fields["cluster"]?.mapping(example: "zones") ?? []
    if let first = others.first(where: { $0.key == "nodes" }) { throw nodes.duplicates(first) }
    let cluster = nodes.keyNode.with(.mapping(others + [nodes]))
    return entries + [.init(key: "cluster", keyPosition: nodes.keyPosition, value: cluster)]
  }

  /// Merges `overlay` into `base` recursively, field by field. `nodes` is replaced rather than
  /// merged.
  private static func merged(_ base: YAMLNode.Entry, _ overlay: YAMLNode.Entry) -> YAMLNode.Entry {
    guard overlay.key != "nodes", case .mapping(let before) = base.value.content,
      case .mapping(let after) = overlay.value.content
    else { return overlay }
    let kept = before.map { entry in
      after.first { $0.key == entry.key }.map { merged(entry, $0) } ?? entry
    }
    let added = after.filter { entry in !before.contains { $0.key == entry.key } }
    var result = overlay
    result.value = overlay.value.with(.mapping(kept + added))
    return result
  }

  /// Reads the fields that are specific to recordings. Returns nil if the file has none of them.
  private func recording(
    _ fields: YAMLFields, _ entries: [Recording.Entry]
  ) throws(ScenarioError) -> Recording? {
    var recording = Recording(entries: entries)
    recording.events = try fields.integer("events")
    if let node = fields["state_hash"] {
      let text = try node.scalar()
      let isHash =
        text.utf8.count == 16
        && text.utf8.allSatisfy { (0x30...0x39).contains($0) || (0x61...0x66).contains($0) }
      guard isHash else {
        throw node.fail("state_hash must be 16 hexadecimal digits")
      }
      recording.stateHash = text
    }
    recording.build = try fields["build"]?.line(limit: 80)
    return recording == Recording() ? nil : recording
  }

  /// The file's name without its folder and extension. It is used as the scenario's name if the
  /// file doesn't give one.
  private static func name(ofFile file: String) -> String {
    let last = file.split(separator: "/").last.map(String.init) ?? file
    return Sanitized.line(last.split(separator: ".").first.map(String.init) ?? last)
  }

  private func settings(_ entries: [YAMLNode.Entry]) throws(ScenarioError) -> Settings {
    var settings = Settings()
    var written: [String: YAMLNode.Entry] = [:]
    for entry in entries where SettingCatalog.find(entry.key) != nil {
      let text = try SettingFields.text(of: entry.value, entry.key)
      // Different keys can name the same setting, as `r: quorum` and `read_level` do. Compare the
      // resolved paths to detect duplicates.
      let path = SettingCatalog.find(entry.key, for: text)!.path
      if let first = written.updateValue(entry, forKey: path) { throw entry.duplicates(first) }
      do { try settings.set(entry.key, to: text) } catch {
        throw entry.value.fail(error.message + SettingFields.advice(forValue: text, of: path))
      }
    }
    return settings
  }

  private func objectives(
    _ node: YAMLNode?, _ names: ActionNames?
  ) throws(ScenarioError) -> [Condition] {
    guard let node else { return [] }
    if let mapping = ([node] + (node.items ?? [])).first(where: { $0.entries != nil }) {
      throw mapping.fail("`objectives` must list conditions, such as `[availability >= 99%]`")
    }
    return try node.list(limit: 32).map { item throws(ScenarioError) in try item.condition(names) }
  }
}
