import ClusterSim

/// Turns a stored file of any release into a current one as it is read, so that nothing else knows an
/// earlier name. Files have no format number, and a current file stays as it is.
///
/// Fields are renamed before the file is read. A name inside a value is renamed by the reader that
/// evaluates it, through `YAMLNode.withCurrentNames`, so prose stays as its author wrote it.
public enum Migration {
  /// Every value keeps its position. Throws if a field is given under two of its names.
  static func scenario(_ root: YAMLNode) throws(ScenarioError) -> YAMLNode {
    guard root["lesson"]?["proof"] != nil else { return movingReads(try renaming(root, at: "")) }
    return try movingReads(dividingProof(renaming(convertingTexts(root), at: "")))
  }

  package static func action(_ text: String) -> String { text.applying(edits(text, in: .settings)) }

  /// Prose with the current names of settings, as 0.11.0 stored it in a learner's progress.
  package static func prose(_ text: String) -> String {
    text.split(separator: "settings.", omittingEmptySubsequences: false).map { action(String($0)) }
      .joined(separator: "settings.")
  }

  package static func lesson(_ id: String) -> String { Renames.lessons[id] ?? id }

  /// Whether this many steps finished a lesson, in the releases that didn't count its plays.
  package static func wasFinished(_ id: String, steps: Int) -> Bool {
    Renames.stepCounts[id].map { steps >= $0 } ?? false
  }

  /// The ID of the built-in statement that once had this sentence.
  package static func statementID(_ sentence: String) -> String? { statementIDs[sentence[...]] }

  package static func role(_ name: String) -> String { Renames.roles[name] ?? name }

  package static func theme(_ name: String) -> String { Renames.themes[name.lowercased()] ?? name }

  private static let statementIDs = Dictionary(
    uniqueKeysWithValues: Renames.statements.split(separator: "\n").map {
      let parts = $0.split(separator: " ", maxSplits: 1)
      return (parts[1], String(parts[0]))
    })

  // MARK: Where names occur

  /// The mappings whose keys are the author's own words.
  private static let labeled: Set = [
    "lesson.steps.goal", "lesson.steps.predict.choices", "review.lessons", "review.terms",
    "review.statements.measure", "review.statements.tradeoff",
  ]

  /// What a reader evaluates in a value.
  enum Syntax {
    /// An action, or any other text in which a path is a setting.
    case settings
    /// A condition or a metric.
    case condition
    /// Prose that may have a `{METRIC}`.
    case template
  }

  private static let lessonIDs: Set = [
    "review.terms.*.see", "review.questions.lesson", "story.lesson",
  ]

  // MARK: Renaming

  private static func renaming(_ node: YAMLNode, at path: String) throws(ScenarioError) -> YAMLNode
  {
    switch node.content {
    case .scalar(let text, _):
      return node.applying(edits(text, at: path))
    case .sequence(let items):
      let renamed = try items.enumerated().map { index, item throws(ScenarioError) in
        // Only the first item of a partition can be its shape.
        index > 0 && path.hasSuffix(".partition") ? item : try renaming(item, at: path)
      }
      return node.with(.sequence(renamed))
    case .mapping(let entries):
      var renamed: [YAMLNode.Entry] = []
      for var entry in entries {
        let key = key(entry.key, in: path)
        if key != entry.key, let other = entries.first(where: { $0.key == key }) {
          throw entry.duplicates(other)
        }
        let inner = path.isEmpty ? key : "\(path).\(labeled.contains(path) ? "*" : key)"
        if Renames.droppedFields.contains(inner) { continue }
        (entry.key, entry.value) = (key, try renaming(entry.value, at: inner))
        renamed.append(entry)
      }
      return node.with(.mapping(renamed))
    }
  }

  private static func key(_ key: String, in path: String) -> String {
    if labeled.contains(path) { return key }
    if let field = Renames.fields[path]?[key] { return field }
    // A setting's path may be divided among nested mappings in any way, below any other path.
    let whole = ".\(path).\(key)"
    guard let new = Renames.settings.first(where: { whole.hasSuffix("." + $0.key) }) else {
      return key
    }
    return (key.split(separator: ".").dropLast() + [new.value[...]]).joined(separator: ".")
  }

  /// Renames the words that mean something only in their field.
  private static func edits(_ text: String, at path: String) -> [YAMLNode.Edit] {
    if lessonIDs.contains(path) {
      return Renames.lessons[text].map { [YAMLNode.Edit(range: 0..<text.count, text: $0)] } ?? []
    }
    let isPartition = path.hasSuffix(".partition")
    guard isPartition || path == "lesson.steps.design.parts.set" else { return [] }
    return PlacedWord.all(in: text).prefix(isPartition ? 1 : .max).compactMap { word in
      word.replaced(by: (isPartition ? Renames.partitions : Renames.designTargets)[word.text])
    }
  }

  fileprivate static func edits(_ text: String, in syntax: Syntax) -> [YAMLNode.Edit] {
    var previous = ""
    return PlacedWord.all(in: text).compactMap { word in
      defer { previous = word.text }
      if syntax == .settings {
        return word.replaced(
          by: previous == "partition" ? Renames.partitions[word.text] : Renames.setting(word.text))
      }
      // A word in a metric's parentheses is a host or a location.
      guard word.brackets.last == (syntax == .template ? "{" : nil) else { return nil }
      let setting = Renames.setting(String(word.text.trimmingPrefix("settings.")))
      return word.replaced(
        by: setting.map { "settings." + $0 }
          ?? Renames.metric(word.text).flatMap(MetricCatalog.find)?.name)
    }
  }
}

extension YAMLNode {
  /// The value with the current name of each setting and metric in it. A built-in file has no others.
  func withCurrentNames(in syntax: Migration.Syntax = .settings) -> YAMLNode {
    guard let text = scalarText, !file.hasPrefix("built-in:") else { return self }
    return applying(Migration.edits(text, in: syntax))
  }
}

/// A name in a text, such as `storage.r` or `data-center`.
struct PlacedWord {
  let text: String
  /// In characters.
  let range: Range<Int>
  /// The parentheses and braces that are open around it.
  let brackets: String

  fileprivate func replaced(by name: String?) -> YAMLNode.Edit? {
    name.map { YAMLNode.Edit(range: range, text: $0) }
  }

  static func all(in text: String) -> [PlacedWord] {
    var (words, word, brackets) = ([PlacedWord](), "", "")
    for (index, character) in (text + " ").enumerated() {
      if character.isLetter || character.isNumber || "._-".contains(character) {
        word.append(character)
        continue
      }
      let start = index - word.count
      // A period may end a sentence.
      if word.last == "." { word.removeLast() }
      if !word.isEmpty {
        words.append(PlacedWord(text: word, range: start..<start + word.count, brackets: brackets))
      }
      word = ""
      if character == "(" || character == "{" { brackets.append(character) }
      if character == ")" || character == "}" { _ = brackets.popLast() }
      if character == "{", brackets.hasSuffix("{{") { brackets.removeLast(2) }
    }
    return words
  }
}
