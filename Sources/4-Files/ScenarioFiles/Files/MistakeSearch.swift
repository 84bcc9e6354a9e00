import ClusterSim
import FileFormats

/// Finds all the mistakes in a scenario file, although its reader stops at the first one. It removes
/// the field with the mistake and reads the rest again, until that succeeds. An error that may only
/// be the result of such a removal is not reported.
struct MistakeSearch {
  private var root: YAMLNode
  private var reader: ScenarioReader
  /// The positions of the mappings and lists from which something was removed.
  private var incomplete: [TextPosition] = []
  /// The fields whose errors can no longer be trusted.
  private var doubted: Set<String> = []

  private static let maxReported = 20
  /// The fields that decide which hosts and locations exist.
  private static let nameFields = [
    "nodes", "locations", "zones", "aliases", "voters", "decider", "servers", "path", "join", "add",
  ]
  private static let engineFields = ["engine", "shards", "n", "replication_factor"]
  /// The fields that are read on top of the rest of the file.
  private static let dependents = ["lesson", "review", "on_call"]

  init(_ root: YAMLNode, _ reader: ScenarioReader) { (self.root, self.reader) = (root, reader) }

  /// Returns the first mistake in file order, with the rest as its `others`.
  mutating func mistakes(startingWith first: ScenarioError) -> ScenarioError {
    var (found, next) = ([ScenarioError](), Optional(first))
    for _ in 0..<3 * Self.maxReported {
      guard let error = next.take(), found.count < Self.maxReported else { break }
      let position = TextPosition(line: error.line, column: error.column)
      let isConsequence = incomplete.contains(position)
      guard error.file == Sanitized.line(root.file),
        let removal = removing(at: position, from: root, isExact: isConsequence)
      else {
        if !isConsequence { found.append(error) }
        break
      }
      if !isConsequence, doubted.isDisjoint(with: removal.path) { found.append(error) }
      root = removal.rest
      doubt(removal)
      do { _ = try reader.scenario(root) } catch { next = error }
    }
    found.sort {
      ($0.file == first.file ? 0 : 1, $0.line, $0.column) < (
        $1.file == first.file ? 0 : 1, $1.line, $1.column
      )
    }
    var error = found[0]
    error.others = Array(found.dropFirst())
    return error
  }

  private struct Removal {
    var rest: YAMLNode
    /// The names of the fields that lead to the removed value.
    var path: [String] = []
    let removed: YAMLNode
  }

  private mutating func doubt(_ removal: Removal) {
    func fields(in node: YAMLNode) -> [String] {
      (node.entries ?? []).flatMap { [$0.key] + fields(in: $0.value) }
        + (node.items ?? []).flatMap(fields)
    }
    let words = (removal.path + fields(in: removal.removed)).flatMap { $0.split(separator: ".") }
    // The removed field may be a misspelling of one that matters.
    let unknown = removal.path.last.flatMap { ScenarioReader.fields[$0] == nil ? $0 : nil }
    func touches(_ names: [String]) -> Bool {
      words.contains { names.contains(String($0)) }
        || unknown.flatMap { Nearest.name(to: $0, among: names.filter { $0.count > 3 }) } != nil
    }
    doubted.formUnion(Self.dependents)
    if touches(["trace"]) { doubted.formUnion(["trace_end", "trace_column"]) }
    if touches(Self.engineFields) { reader.knowsEngine = false }
    if touches(Self.nameFields) || removal.path == ["cluster"] {
      reader.knowsNames = false
      doubted.formUnion(["aliases", "zones"])
    }
  }

  /// Removes the innermost field or list item that contains `position`. With `isExact`, removes the
  /// mapping or list that begins there instead.
  private mutating func removing(
    at position: TextPosition, from node: YAMLNode, isExact: Bool
  ) -> Removal? {
    let children =
      node.entries?.map { (start: $0.keyPosition, key: Optional($0.key), value: $0.value) }
      ?? (node.items ?? []).map { (start: $0.position, key: nil, value: $0) }
    let index = children.lastIndex {
      ($0.start.line, $0.start.column) <= (position.line, position.column)
    }
    guard let index else { return nil }
    let (_, key, value) = children[index]
    let isWhole =
      isExact && value.position == position
      || key.map { $0 == "locations" || Self.dependents.contains($0) } == true
    let inner = isWhole ? nil : removing(at: position, from: value, isExact: isExact)
    var (entries, items) = (node.entries, node.items)
    if let inner {
      entries?[index].value = inner.rest
      items?[index] = inner.rest
    } else {
      incomplete.append(node.position)
      entries?.remove(at: index)
      items?.remove(at: index)
    }
    return Removal(
      rest: node.with(entries.map { .mapping($0) } ?? .sequence(items ?? [])),
      path: (key.map { [$0] } ?? []) + (inner?.path ?? []), removed: inner?.removed ?? value)
  }
}
