import ClusterSim
import Testing

@testable import ScenarioFiles

@Suite struct StatementTests {
  private func trial(_ last: String, varies: String = "[]") throws -> Statement.Trial {
    let text = """
      cluster: {nodes: {here: 3}}
      review:
        topic: T
        statements:
          - note: S
            why: W
            measure: {latency: p50}
            compare:
              first: {storage.n: 3, do: [{kill: n1}]}
              last: \(last)
            varies: \(varies)
            larger: first
      """
    return try #require(
      try Scenario.read(Array(text.utf8), file: "s.yaml").review?.statements[0].trial)
  }

  @Test func oneDifference_needsNoDeclaration() throws {
    let trial = try trial("{storage.r: 1, do: [{kill: n1}]}")
    #expect(trial.differences.map(\.text) == ["storage.r 2 vs. 1"])
    #expect(trial.undeclared == [])
  }

  @Test func furtherDifferences_mustBeDeclared() throws {
    let last = "{storage.r: 1, cluster: {nodes: {here: 4}}}"
    #expect(try trial(last).undeclared == ["cluster", "storage.r", "do"])
    #expect(try trial(last, varies: "[storage.r, do]").undeclared == ["cluster"])
    #expect(try trial(last, varies: "[storage.r, do, cluster]").undeclared == [])
  }

  @Test func builtInStatements_hideNoDifference() {
    for statement in Catalog.review.flatMap(\.statements) {
      guard let trial = statement.trial else { continue }
      #expect(!trial.differences.isEmpty && trial.undeclared == [], "\(statement.sentence)")
    }
  }

  @Test func builtInStatements_haveTheirOwnIDs() {
    let statements = Catalog.review.flatMap(\.statements)
    #expect(statements.allSatisfy { $0.id != $0.sentence })
    #expect(Set(statements.map(\.id)).count == statements.count)
  }

  /// Before statements had IDs, marks were stored under these sentences. Whoever rewords one must
  /// add it to `Renames.statements`.
  @Test func releasedSentences_stillNameAStatement() throws {
    let folder = #filePath.split(separator: "/").dropLast().reduce("") { $0 + "/" + $1 }
    let bytes = try FileBytes.read(folder + "/released-statements.txt")
    let released = String(decoding: bytes, as: UTF8.self).split(separator: "\n").map(String.init)
    let statements = Catalog.review.flatMap(\.statements)
    let lost = released.filter { sentence in
      !statements.contains { $0.sentence == sentence || $0.id == Migration.statementID(sentence) }
    }
    #expect(released.count == 174 && lost == [])
  }

  @Test func repeatedID_isRejected() {
    let text = """
      review:
        topic: T
        statements: [{note: A, id: same, why: W}, {note: B, id: same, why: W}]
      """
    let error = #expect(throws: ScenarioError.self) {
      try Scenario.read(Array(text.utf8), file: "s.yaml")
    }
    #expect(
      error?.description == "s.yaml:3:59: another statement has this `id`; each needs its own")
  }

  /// The number of statements comes from the file's text, not from the reader.
  @Test func builtInTopics_keepEveryStatement() throws {
    for file in EmbeddedFile.reviewTopics {
      let topic = try #require(try Scenario.read(file.bytes, file: file.name).review)
      let lines = String(decoding: file.bytes, as: UTF8.self).split(separator: "\n")
      let notes = lines.count { line in
        ["note", "pro", "con"].contains { line.hasPrefix("    - \($0):") }
      }
      #expect(topic.statements.count == notes, "\(file.name)")
      #expect(Catalog.review.contains { $0.name == topic.name }, "\(file.name)")
    }
  }
}
