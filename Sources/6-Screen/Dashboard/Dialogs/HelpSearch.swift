import ClusterSim
import Formatting
import Products
import ScenarioFiles
import TextSearch

/// What a text in the help finds: keys, commands, definitions, databases, lessons, and settings and
/// dials by their names.
struct HelpSearch {
  private struct Item {
    let entry: HelpDialog.Entry
    let names: ReviewSearch.Field
    /// What else finds the item. If it is empty, the text must begin one of the names.
    var others: [ReviewSearch.Field] = []
    /// If Enter changes something at once, the words of which the text must have one. `disk` is in
    /// the description of `K`, but nobody kills a node with that word.
    var verbs: [ReviewSearch.Field] = []
  }

  /// In the order in which equal matches are listed.
  private var items: [Item] = []
  private let lessons: [LessonEntry]

  init(keys: [HelpDialog.Entry], _ scene: Scene, lessons: [LessonEntry]) {
    self.lessons = lessons
    let (settings, product) = (scene.settings, scene.trialReducer().product)
    func add(
      _ row: ListRow, _ names: [String], also others: String? = nil,
      run: ((inout AppReducer) -> Void)?
    ) {
      let all = others.map { ([$0] + names).joined(separator: " ") }
      items.append(
        Item(
          entry: HelpDialog.Entry(row: row, run: run), names: .names(names, 10),
          others: all.map { [.text($0, 5)] } ?? []))
    }
    func add(_ name: SettingName, _ text: String, _ names: [String], also others: String? = nil) {
      let row = ListRow(
        group: "Settings", name: "", text: "\(name.names[0]): \(text)",
        values: [.strong(name.text(in: settings))])
      add(row, names, also: others) { $0.open(name) }
    }
    for name in SettingName.all(scene.simulation, product: product)
    where name.hasEffect(in: settings) {
      let choices = name.choices.map(\.value).uniqued.listed(with: "or")
      let isNamedWell = name.noun != name.names[0] && name.unit.isEmpty
      let text = isNamedWell ? name.noun : choices.isEmpty ? name.setting.meaning : choices
      let values = name.choices.flatMap(\.settings).map(\.value).joined(separator: " ")
      add(
        name, text, name.names,
        also: "set change increase decrease raise lower more less bigger smaller "
          + "faster slower longer shorter \(values)")
    }
    items += keys.map { entry in
      let (row, words) = (entry.row, entry.intent.map(HelpRows.words) ?? HelpRows.Words())
      let title = Self.words(of: row.text.prefix { !":.,".contains($0) }).joined(separator: " ")
      let names = [row.id, title] + words.names
      let isDrastic = entry.intent?.isDrastic == true
      let all = (names + [words.others]).joined(separator: " ")
      return Item(
        entry: entry, names: .names(names, 10),
        others: [.text(all, isDrastic ? 4 : 5), .text("\(row.group) \(all) \(row.text)", 1)],
        verbs: isDrastic
          ? names.map { .text(String($0.prefix { $0 != " " }), 1) } : [])
    }
    for option in scene.lesson == nil ? scene.capChoice.options : [] {
      let isStrict = option == scene.capChoice.options[0]
      let row = ListRow(group: "Commands", name: "", text: "Switch to: \(option.name).")
      let names = (isStrict ? ["cp"] : ["ap"]) + (option.name.contains("=") ? [] : [option.name])
      add(row, names, also: "switch from") { $0.inject(option.actions) }
      items[items.count - 1].verbs = names.map { .text(String($0.prefix { $0 != " " }), 1) }
    }
    let actions = FaultCatalog.all.filter { $0.key == nil && $0.isApplicable(settings) }
    for (word, meaning) in actions.map({ ($0.verb.rawValue, $0.summary) }) + AppReducer.words {
      let row = ListRow(group: "Commands", key: ":", name: "", text: "\(word): \(meaning)")
      let record = FaultCatalog.find(word)
      let names = [word] + (record.map { [$0.name] + HelpRows.words(.fault($0.verb)).names } ?? [])
      let nouns = [.host, .node].contains(record?.target) ? "node server" : ""
      add(row, names, also: nouns) { $0.state.line = LineEntry(.command, word + " ") }
    }
    let databases =
      Product.all.map { ($0.id, $0.title, $0.aliases) }
      + NamedCluster.engines.map { ($0.rawValue, $0.title, []) }
    for (id, title, aliases) in databases {
      let row = ListRow(group: "Databases", name: "", text: "Open \(title).")
      // Half of a name, such as the `primary` of `multi-primary`, means something else.
      let names = [id, title] + aliases
      let asked = ["open", "switch", "use", "try"].flatMap { verb in names.map { verb + " " + $0 } }
      add(row, names + asked) { $0.command("open " + id, LineEntry(.command)) }
    }
    for panel in PanelCatalog.all {
      for dial in panel.dials(scene.simulation) {
        let selection = DialSelection(panel: panel.id, title: dial.title)
        let row = ListRow(group: "Dials", name: "", text: "\(dial.title): open its dial.")
        add(row, [Self.words(of: dial.title[...]).joined(separator: " ")]) {
          ($0.state.overlays, $0.state.dial) = ([], selection)
        }
      }
    }
    for setting in SettingCatalog.all where setting.ignored(in: settings) == nil {
      let last = String(setting.path.split(separator: ".").last!)
      add(SettingName(setting), setting.meaning, setting.spellings + [last])
    }
    for lesson in lessons where !lesson.isOnCallShift {
      let terms = lesson.hidesTerm ? [] : [lesson.term] + (lesson.card?.keywords ?? [])
      let entry = Self.entry(lesson)
      add(entry.row, [lesson.id] + terms, run: entry.run)
    }
  }

  private static func entry(_ lesson: LessonEntry) -> HelpDialog.Entry {
    let text =
      "Lesson: \(lesson.shownTerm). " + (lesson.shownTerm == lesson.title ? "" : lesson.title)
    return HelpDialog.Entry(row: ListRow(group: "Lessons", name: "", text: text)) {
      $0.startLesson(lesson.id)
    }
  }

  /// The words without the fillers, unless there are no others.
  private static func words(of text: Substring) -> [String] {
    let all = text.split(separator: " ").map(String.init)
    let kept = all.filter { !TypedCommand.fillers.contains($0.lowercased()) }
    return kept.isEmpty ? all : kept
  }

  /// What a question such as `what is a hinted handoff?` is about. Nil if the text is no question.
  static func subject(ofQuestion text: String) -> String? {
    text.lowercased().hasPrefix("why ")
      ? "why"
      : text.wholeMatch(of: /(?i)(?:what(?: is| are| does|'?s)|define) +(.+?)(?: means?)?\??/)
        .map { words(of: $0.1).joined(separator: " ") }
  }

  /// The definitions of a subject, and then what else it finds. A question never changes the cluster.
  func answers(about subject: String) -> [HelpDialog.Entry] {
    let found = entries(for: subject, skipsDrastic: true)
    return found.filter { $0.run == nil } + found.filter { $0.run != nil }
  }

  /// The screen's words come just after a key or a setting of the very same name. Those of the course
  /// come after its lesson, and only if the screen has no such word.
  private func definitions(_ text: String) -> [(score: Int, entry: HelpDialog.Entry)] {
    func entry(_ term: String, _ meaning: String) -> HelpDialog.Entry {
      HelpDialog.Entry(row: ListRow(group: "Definitions", name: "", text: "\(term): \(meaning)"))
    }
    let search = ReviewSearch(text)
    let wantsAll = search.isExactName([.names(["definitions", "glossary"], 1)])
    let (exact, afterLesson) = (search.score([.text(text, 10)]) - 1, 6)
    let own = Definitions.all.compactMap { definition in
      let names = [ReviewSearch.Field.names([definition.term], 1)]
      let score =
        wantsAll || search.isExactName(names) ? exact : min(afterLesson, search.score(names))
      return score > 0 ? (score: score, entry: entry(definition.term, definition.meaning)) : nil
    }
    guard !lessons.isEmpty, !own.contains(where: { $0.score == exact }) else { return own }
    return Catalog.review.flatMap(\.terms).filter { search.isExactName([$0.names]) }
      .map { (afterLesson, entry($0.name, $0.definition)) } + own
  }

  /// The entries for a text, the best first.
  func entries(for text: String, skipsDrastic: Bool = false) -> [HelpDialog.Entry] {
    let words = Self.words(of: text[...])
    if words.count > 1, ["lesson", "learn", "teach", "explain"].contains(words[0]) {
      let topic = words.dropFirst().filter { !["me", "on", "about"].contains($0) }
      let found = ReviewSearch(topic.joined(separator: " ")).best(lessons, \.fields)
      if !found.isEmpty { return found.map(Self.entry) }
    }
    let scores = scores(of: text, skipsDrastic: skipsDrastic)
    return Self.best(
      Array(zip(scores, items.map(\.entry)))
        + definitions(words.joined(separator: " ")).map { ($0.score, $0.entry) })
  }

  /// The entries for a phrase that finds nothing as a whole. Those that have the most of its words come
  /// first. It is a guess, so nothing that it finds changes the cluster at once.
  func entries(forAnyWordOf text: String) -> [HelpDialog.Entry] {
    let words = Self.words(of: text[...]).filter { $0.count > 2 && !Self.vague.contains($0) }
    guard text.contains(" ") else { return [] }
    let each = words.prefix(6).map { scores(of: $0, skipsDrastic: true).map { min($0, 80) } }
    let sums = items.indices.map { item in
      each.reduce(0) { $0 + ($1[item] >= Self.leastForWord ? 100 + $1[item] : 0) }
    }
    let defined = words.prefix(6).flatMap(definitions).filter { $0.score >= Self.leastForWord }
    return Array(
      Self.best(Array(zip(sums, items.map(\.entry))) + defined.map { ($0.score, $0.entry) }).prefix(
        8))
  }

  private static let vague: Set = [
    "all", "and", "are", "can", "did", "does", "for", "how", "many", "much", "not", "off", "one",
    "this", "use", "what", "with",
  ]
  /// A word that scores less is only mentioned in a description.
  private static let leastForWord = 7

  private static func best(_ all: [(Int, HelpDialog.Entry)]) -> [HelpDialog.Entry] {
    let found = all.filter { $0.0 > 0 }
    return found.indices.sorted { (found[$1].0, $0) < (found[$0].0, $1) }.map { found[$0].1 }
  }

  /// The score of each item.
  private func scores(of text: String, skipsDrastic: Bool) -> [Int] {
    let words = Self.words(of: text[...])
    let (search, each) = (
      ReviewSearch(words.joined(separator: " ")), words.map { ReviewSearch($0) }
    )
    return items.map { item -> Int in
      let row = item.entry.row
      if skipsDrastic, !item.verbs.isEmpty { return 0 }
      if text.count == 1, row.text.hasPrefix(text + ":") { return .max }
      if row.key != ":" || item.entry.intent != nil,
        row.key.split(separator: " ").contains(text[...])
      {
        return .max - 1
      }
      if item.others.isEmpty {
        // A whole name counts less than a key's own words, and more than its description.
        return search.isExactName([item.names]) ? 7 : search.isName([item.names]) ? 1 : 0
      }
      let score = max(
        search.isName([item.names]) ? search.score([item.names]) : 0, search.score(item.others))
      let hasVerb = score == 0 || item.verbs.isEmpty || each.contains { $0.score(item.verbs) > 0 }
      return hasVerb ? score : 0
    }
  }
}
