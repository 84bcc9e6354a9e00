import ClusterSim

/// Turns a stored file of any release into a current one as it is read, so that nothing else knows an
/// earlier name. Files have no format number, and a current file stays as it is.
public enum Migration {
  /// Every value keeps its position. Throws if a field is given under two of its names.
  static func scenario(_ root: YAMLNode) throws(ScenarioError) -> YAMLNode {
    guard root["lesson"]?["proof"] != nil else { return try renaming(root, at: "") }
    return try dividingProof(renaming(convertingTexts(root), at: ""))
  }

  package static func action(_ text: String) -> String { text.applying(edits(text, at: "actions")) }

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

  /// The values that are a condition or a metric.
  private static let conditions: Set = [
    "objectives", "lesson.steps.goal", "lesson.steps.goal.*", "lesson.steps.expect",
    "lesson.steps.predict.choices.*", "lesson.steps.predict.number.metric",
    "lesson.steps.published.share", "review.statements.measure.*", "review.statements.tradeoff.*",
    "story.expect", "story.variant.expect",
  ]

  /// The texts that may have a `{METRIC}`. So may the description of a goal.
  private static let texts: Set = [
    "lesson.steps.say", "lesson.steps.conclude", "lesson.steps.predict.ask",
    "lesson.steps.published.yours", "story.settings", "story.ask", "story.try", "story.conclude",
    "story.variant.conclude",
  ]

  private static let lessonIDs: Set = [
    "review.terms.*.see", "review.questions.lesson", "story.lesson",
  ]

  // MARK: Renaming

  private static func renaming(_ node: YAMLNode, at path: String) throws(ScenarioError) -> YAMLNode
  {
    switch node.content {
    case .scalar(let text, _):
      return ["name", "about"].contains(path) ? node : node.applying(edits(text, at: path))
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
    if path == "lesson.steps.goal" { return key.applying(edits(key, at: "lesson.steps.say")) }
    if let field = Renames.fields[path]?[key] { return field }
    // A setting's path may be divided among nested mappings in any way, below any other path.
    let whole = ".\(path).\(key)"
    guard let new = Renames.settings.first(where: { whole.hasSuffix("." + $0.key) }) else {
      return key
    }
    return replacingLastPart(of: key, with: new.value)
  }

  private static func replacingLastPart(of path: String, with part: String) -> String {
    (path.split(separator: ".").dropLast() + [part[...]]).joined(separator: ".")
  }

  /// A setting's whole path means that setting in any text, also in a hint that says what to type.
  private static func edits(_ text: String, at path: String) -> [YAMLNode.Edit] {
    var previous = path.hasSuffix(".partition") ? "partition" : ""
    let (isCondition, isText) = (conditions.contains(path), texts.contains(path))
    return PlacedWord.all(in: text).compactMap { word in
      defer { previous = word.text }
      var new: String?
      if let last = Renames.settings[String(word.text.trimmingPrefix("settings."))] {
        new = replacingLastPart(of: word.text, with: last)
      } else if isCondition && word.brackets == "" || isText && word.brackets == "{" {
        let parts = word.text.split(separator: ".").map(String.init)
        let metric = parts.map { Renames.metricWords[$0] ?? $0 }
        if metric != parts { new = MetricCatalog.find(metric.joined(separator: "."))?.name }
      } else if previous == "partition" {
        new = Renames.partitions[word.text]
      } else if path == "lesson.steps.design.parts.set" {
        new = Renames.designTargets[word.text]
      } else if lessonIDs.contains(path), word.text == text {
        new = Renames.lessons[text]
      }
      return new.map { YAMLNode.Edit(range: word.range, text: $0) }
    }
  }
}

/// A name in a text, such as `storage.r` or `data-center`.
struct PlacedWord {
  let text: String
  /// In characters.
  let range: Range<Int>
  /// The parentheses and braces that are open around it.
  let brackets: String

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
