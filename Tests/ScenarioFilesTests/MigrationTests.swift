import ClusterSim
import Testing

@testable import ScenarioFiles

struct MigrationTests {
  private static let stored =
    #filePath.split(separator: "/").dropLast(2).reduce("") { $0 + "/" + $1 }
    + "/EndToEndTests/Stored/"

  private static func read(_ text: String) throws(ScenarioError) -> Scenario {
    try Scenario.read(Array(text.utf8), file: "s.yaml")
  }

  /// The files also have labels, texts and hosts that only look like an earlier name.
  @Test(arguments: ["scenario", "lesson", "review", "on-call", "story"])
  func earlierNames_readAsTheCurrentOnes(name: String) throws {
    let folder = Self.stored + "97b8ea4/old-names/"
    let current = try FileBytes.read(folder + "current/\(name).yaml")
    #expect(
      try Scenario.load(path: folder + name + ".yaml")
        == Scenario.read(builtIn: current, named: name))
  }

  @Test func library_hasNoEarlierName() throws {
    let files =
      EmbeddedFile.scenarios + EmbeddedFile.figures + EmbeddedFile.published + EmbeddedFile.lessons
      + EmbeddedFile.reviewTopics + [EmbeddedFile.products, EmbeddedFile.databaseSetups]
    for file in files {
      let root = try YAMLParser.parse(file.bytes, file: file.name)
      let isCurrent = try Migration.scenario(root) == root
      #expect(isCurrent, "\(file.name)")
    }
    for file in EmbeddedFile.themes {
      let root = try YAMLParser.parse(file.bytes, file: file.name, isForeign: true)
      for role in root["clustertop"]?.entries ?? [] {
        #expect(Migration.role(role.key) == role.key)
      }
    }
  }

  /// The schema and the readers share these tables.
  @Test func fieldTables_haveNoEarlierName() {
    func tables(_ type: FieldType, _ path: [String]) -> [FieldTable] {
      switch type {
      case .list(let item): tables(item, path)
      case .anyOf(let types): types.flatMap { tables($0, path) }
      case .map(let value): path.first == "*" ? tables(value, Array(path.dropFirst())) : []
      case .record(let table):
        path.isEmpty
          ? [table] : table[path[0]].map { tables($0.type, Array(path.dropFirst())) } ?? []
      default: []
      }
    }
    for (path, names) in Renames.fields {
      let found = tables(
        .record(ScenarioReader.fields), path.split(separator: ".").map(String.init))
      #expect(found.count == 1, "\(path)")
      for (old, new) in names { #expect(found.first?[old] == nil && found.first?[new] != nil) }
    }
    #expect(Renames.settings.keys.allSatisfy { SettingCatalog.find($0) == nil })
    let words = MetricCatalog.all.flatMap { $0.name.split(separator: ".").map(String.init) }
    #expect(Set(words).isDisjoint(with: Renames.metricWords.keys))
    #expect(Set(words).isSuperset(of: Renames.metricWords.values))
  }

  @Test(arguments: [
    "objectives: [answered > 0 and unsynced_copies = 0 and WRONG > 1]",
    "objectives: ['parts > 0 and answered(WRONG) > 0']",
    "actions: [{at: 1s, do: set replication.canvass WRONG}]",
    "actions: [{at: 1s, set: replication.canvass WRONG}]",
    "replication: {canvass: WRONG}",
    "lesson: {title: T, topic: T, proof: {for: 1s, actions: []}, steps: [{say: S, hint: H, "
      + "conclude: C, goal: answered > 0 and parts(step) > 0 and failed(WRONG) > 0 for 1s}]}",
  ])
  func mistake_afterAnEarlierName_keepsItsColumn(text: String) throws {
    let error = #expect(throws: ScenarioError.self) { try Self.read(text) }
    #expect(error?.column == text.split(separator: "WRONG")[0].count + 1, "\(error?.message ?? "")")
  }

  @Test func field_underBothNames_isRefused() {
    let error = #expect(throws: ScenarioError.self) { try Self.read("for: 1s\nduration: 2s") }
    #expect(error?.line == 2 && error?.message == "`duration` duplicates `for` on line 1; keep one")
  }

  @Test func lessonOfFormat0_givesEachStepItsPartOfTheProof() throws {
    let steps = try #require(Scenario.load(path: Self.stored + "800ab40/lesson.yaml").lesson).steps
    #expect(
      steps.map { $0.act.map(\.action.text) } == [
        ["partition halves"], ["set storage.r 1", "set storage.w 1"], ["heal"],
      ])
    #expect(steps.map(\.bypasses.count) == [2, 2, 0])
    #expect(steps.map(\.goals.count) == [2, 5, 5])
    #expect(steps.map(\.holdDuration) == [.seconds(3), .seconds(3), .seconds(5)])
  }

  /// The first step needs actions at two times, and the slider has no `max`.
  @Test func lessonOfFormat0_keepsItsTextsAndItsSlider() throws {
    let text = """
      nodes: 3
      lesson:
        title: T
        topic: T
        steps:
          - say: "Kill {two} nodes."
            predict: {ask: "How {many}?", number: {figure: failed, near: 5}}
            goal: nodes.up = 1 or nodes.up = 0
            hint: K
            conclude: "{answered}"
          - say: Restart one.
            predict:
              ask: And now?
              choices: [{text: answered, when: answered > 0}, {text: none, when: answered = 0}]
            goal: nodes.up = 2
            hint: K
            conclude: C
        proof:
          for: 10s
          actions: [{at: 1s, kill: n1}, {at: 6s, restart: n1}, {at: 3s, kill: n2}]
          bypasses: []
      """
    let steps = try #require(Self.read(text).lesson).steps
    #expect(steps.map { $0.act.map(\.at.seconds) } == [[0, 2], [0]])
    #expect(steps[0].say.words == "Kill {two} nodes." && steps[0].goals.count == 1)
    #expect(steps[0].predict?.ask.words == "How {many}?")
    #expect(steps[0].predict?.kind == .number(try .parse("failed"), tolerance: 5, maximum: 100))
    guard case .choices(let choices)? = steps[1].predict?.kind else { throw CancellationError() }
    #expect(choices.map(\.text) == ["answered", "none"])
  }
}
