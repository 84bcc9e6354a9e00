import ClusterSim

/// The values that `$NAME` stands for in the steps of one play.
typealias LessonNumbers = [String: String]

extension LessonReader {
  /// Reads `numbers`, a list with one set of values for each play.
  func numbers(_ node: YAMLNode) throws(ScenarioError) -> [LessonNumbers] {
    var sets: [LessonNumbers] = []
    for item in try node.list("numbers", limit: 8) {
      var numbers = LessonNumbers()
      for entry in try item.mapping("a set of numbers", example: "users") {
        numbers[try numberName(entry.keyNode)] = try entry.value.line("a number", limit: 60)
      }
      if let first = sets.first, Set(first.keys) != Set(numbers.keys) {
        throw item.fail(
          "each set needs the names of the first: \(first.keys.sorted().joined(separator: ", "))")
      }
      sets.append(numbers)
    }
    if sets.isEmpty { throw node.fail("`numbers` needs at least one set") }
    return sets
  }

  func numberName(_ node: YAMLNode) throws(ScenarioError) -> String {
    let name = try node.line("a name", limit: 40)
    guard !name.isEmpty, name.allSatisfy(\.isPartOfNumberName) else {
      throw node.fail("'\(name)': a number's name has only a to z and _")
    }
    return name
  }

  /// Replaces each `$NAME` in the node's keys and values. In a lesson without numbers, a dollar sign
  /// is only text.
  func inserting(_ numbers: LessonNumbers, into node: YAMLNode) throws(ScenarioError) -> YAMLNode {
    guard !numbers.isEmpty else { return node }
    func filled(_ text: String, at node: YAMLNode) throws(ScenarioError) -> String {
      let parts = text.split(separator: "$", omittingEmptySubsequences: false)
      var result = String(parts[0])
      for part in parts.dropFirst() {
        let name = String(part.prefix(while: \.isPartOfNumberName))
        guard let value = name.isEmpty ? "$" : numbers[name] else {
          throw node.unknown("number", name, among: numbers.keys.sorted())
        }
        result += value + part.dropFirst(name.count)
      }
      return result
    }
    switch node.content {
    case .scalar(let text, let style): return node.with(.scalar(try filled(text, at: node), style))
    case .sequence(var items):
      for index in items.indices { items[index] = try inserting(numbers, into: items[index]) }
      return node.with(.sequence(items))
    case .mapping(var entries):
      for (index, entry) in entries.enumerated() {
        entries[index].key = try filled(entry.key, at: entry.keyNode)
        entries[index].value = try inserting(numbers, into: entry.value)
      }
      return node.with(.mapping(entries))
    }
  }
}

extension Character {
  fileprivate var isPartOfNumberName: Bool { isASCII && isLowercase || self == "_" }
}
