import ClusterSim
import FileFormats

/// The values that `$NAME` stands for in the steps of one play.
typealias LessonNumbers = [String: String]

extension LessonReader {
  /// Reads `numbers`, a list with one set of values for each play.
  func numbers(_ node: YAMLNode) throws(ScenarioError) -> [LessonNumbers] {
    var sets: [LessonNumbers] = []
    for item in try reader.list(node, "numbers", limit: 8) {
      var numbers = LessonNumbers()
      for entry in try reader.entries(item, "a set of numbers", example: "users") {
        let key = YAMLNode(position: entry.keyPosition, content: .scalar(entry.key, .plain))
        numbers[try numberName(key)] = try reader.line(entry.value, "a number", limit: 60)
      }
      if let first = sets.first, Set(first.keys) != Set(numbers.keys) {
        throw reader.fail(
          item.position,
          "each set needs the names of the first: \(first.keys.sorted().joined(separator: ", "))")
      }
      sets.append(numbers)
    }
    if sets.isEmpty { throw reader.fail(node.position, "`numbers` needs at least one set") }
    return sets
  }

  func numberName(_ node: YAMLNode) throws(ScenarioError) -> String {
    let name = try reader.line(node, "a name", limit: 40)
    guard !name.isEmpty, name.allSatisfy(\.isPartOfNumberName) else {
      throw reader.fail(node.position, "'\(name)': a number's name has only a to z and _")
    }
    return name
  }

  /// Replaces each `$NAME` in the node's keys and values. In a lesson without numbers, a dollar sign
  /// is only text.
  func inserting(_ numbers: LessonNumbers, into node: YAMLNode) throws(ScenarioError) -> YAMLNode {
    guard !numbers.isEmpty else { return node }
    func filled(_ text: String, at position: TextPosition) throws(ScenarioError) -> String {
      let parts = text.split(separator: "$", omittingEmptySubsequences: false)
      var result = String(parts[0])
      for part in parts.dropFirst() {
        let name = String(part.prefix(while: \.isPartOfNumberName))
        guard let value = name.isEmpty ? "$" : numbers[name] else {
          throw reader.fail(position, Nearest.message("number", name, among: numbers.keys.sorted()))
        }
        result += value + part.dropFirst(name.count)
      }
      return result
    }
    let content: YAMLNode.Content
    switch node.content {
    case .scalar(let text, let style): content = .scalar(try filled(text, at: node.position), style)
    case .sequence(let items):
      content = .sequence(
        try items.map { item throws(ScenarioError) in try inserting(numbers, into: item) })
    case .mapping(let entries):
      content = .mapping(
        try entries.map { entry throws(ScenarioError) in
          YAMLNode.Entry(
            key: try filled(entry.key, at: entry.keyPosition), keyPosition: entry.keyPosition,
            value: try inserting(numbers, into: entry.value))
        })
    }
    return YAMLNode(position: node.position, content: content)
  }
}

extension Character {
  fileprivate var isPartOfNumberName: Bool { isASCII && isLowercase || self == "_" }
}
