import Formatting
import ScenarioFiles
import TextSearch

extension Course {
  /// The results of a search. Each list has its best match first.
  public struct SearchResults: Sendable {
    /// The glossary terms that the query names, perhaps in other words. A term that merely resembles
    /// the query is in `relatedTerms`.
    public fileprivate(set) var definitions: [Term] = []
    public fileprivate(set) var lessons: [LessonEntry] = []
    public fileprivate(set) var statements: [Statement] = []
    public fileprivate(set) var questions: [InterviewQuestion] = []
    public fileprivate(set) var relatedTerms: [Term] = []
    /// Whether the query is neither a term nor a topic's title, so that all results are only
    /// related to it.
    public fileprivate(set) var isUndefined = false
    /// Whether the query is a topic's title or one of its keywords.
    fileprivate var isTopic = false
    /// Whether the query is the name of a topic or glossary term, rather than just appearing in a
    /// description.
    public fileprivate(set) var isName: Bool
    /// Whether the results are about only some of the query's words.
    fileprivate(set) var isPartial = false
    /// The learning paths, if the query asks for a cheat sheet.
    public fileprivate(set) var cheatSheets: [ReviewTopic] = []

    /// The search results grouped under their headings, in display order.
    var groups: [(title: String, rows: [Row])] {
      let related = [("Related terms", relatedTerms.map(Row.term))]
      let others = [
        ("Definition", definitions.map(Row.term)), ("Lessons", lessons.map(Row.lesson)),
        ("Pros, cons and limits", statements.map(Row.statement)),
        ("Interview questions", questions.map(Row.question)),
      ]
      let rest = isUndefined && !isTopic ? related + others : others + related
      return ([("Cheat sheets", cheatSheets.map(Row.results))] + rest).filter { !$0.1.isEmpty }
    }
    public var isEmpty: Bool { groups.isEmpty }
    public var count: Int { groups.reduce(0) { $0 + $1.rows.count } }

    /// The definitions, and so few of the other entries that they print on a screen or two.
    public var closest: SearchResults {
      var closest = self
      closest.lessons = Array(lessons.prefix(3))
      closest.statements = Array(statements.prefix(2))
      closest.questions = Array(questions.prefix(1))
      closest.relatedTerms = Array(relatedTerms.prefix(3))
      return closest
    }
  }

  /// Searches for the query, without the words that make it a question: "what is a bloom filter"
  /// finds the Bloom filter. If that finds nothing, offers what is related to the longest sequence
  /// of the query's words that is a glossary term.
  public func find(_ typed: String) -> SearchResults {
    let terms = topics.flatMap(\.terms) + Self.screenTerms
    var words = typed.split(separator: " ")[...]
    func isFiller(_ word: Substring, _ fillers: Set<String>) -> Bool {
      words.count > 1 && fillers.contains(word.lowercased().filter { $0 != "?" })
    }
    while let first = words.first, isFiller(first, Self.questionWords) { words.removeFirst() }
    while let last = words.last, isFiller(last, Self.closingWords) { words.removeLast() }
    let query = words.joined(separator: " ")
    if Self.asksForCheatSheet(query) {
      let paths = topics.filter { $0.path != nil }
      let named = paths.filter { query.lowercased().contains($0.path!) }
      return SearchResults(isName: true, cheatSheets: named.isEmpty ? paths : named)
    }
    let found = find(query, terms)
    if found.definitions.isEmpty, let reworded = findReworded(query, terms, literal: found) {
      return reworded
    }
    guard found.isEmpty else { return found }
    let names = terms.map(\.names)
    let phrase = Array(words.prefix(8))
    for length in (1..<max(1, min(4, phrase.count))).reversed() {
      for start in 0...phrase.count - length {
        let part = phrase[start..<start + length].joined(separator: " ")
        guard part.count > 1, ReviewSearch(part).isExactName(names) else { continue }
        var related = find(part, terms)
        related.relatedTerms = related.definitions + related.relatedTerms
        related.definitions = []
        related.isUndefined = true
        related.isPartial = true
        return related
      }
    }
    return found
  }

  /// The results for the terms that the query names in other words, or nil if it names none.
  private func findReworded(_ query: String, _ terms: [Term], literal: SearchResults)
    -> SearchResults?
  {
    let meant = Glossary.builtIn.terms(meant: query)
    guard let first = meant.first else { return nil }
    var results = literal.isTopic ? literal : find(first.name, terms)
    results.definitions = meant
    results.relatedTerms.removeAll(where: meant.contains)
    (results.isUndefined, results.isName) = (false, literal.isName)
    return results
  }

  private static func asksForCheatSheet(_ query: String) -> Bool {
    query.lowercased().split { !$0.isLetter }.contains {
      $0.hasPrefix("chea") && "cheatsheets".hasPrefix($0) || $0 == "notes" || $0 == "takeaways"
    }
  }

  private static let questionWords: Set = [
    "what", "what's", "whats", "how", "is", "are", "do", "does", "a", "an", "the", "define",
    "explain", "meaning", "definition", "of", "difference", "between",
  ]
  private static let closingWords: Set = [
    "work", "works", "mean", "means", "meaning", "definition", "explained",
  ]

  /// Definitions of the terms that appear on the dashboard. Terms that the course's glossary
  /// already defines are left out. A label such as "state" means more elsewhere, so each definition
  /// says where it applies.
  private static let screenTerms: [Term] = {
    let names = Catalog.review.flatMap(\.terms).map(\.names)
    return Definitions.all.filter { entry in
      !entry.term.split(separator: ",").allSatisfy { ReviewSearch(String($0)).isExactName(names) }
    }.map { Term($0.term, "On the dashboard, " + $0.meaning) }
  }()

  private func find(_ typed: String, _ terms: [Term]) -> SearchResults {
    let names = terms.flatMap(\.fields) + lessons.flatMap(\.fields) + topics.map(\.names)
    let search = ReviewSearch(typed, among: names)
    let matches = search.best(terms) { $0.fields }
    let definitions = terms.filter { search.isExactName([$0.names]) }
    let nearest =
      definitions.isEmpty
      ? Array(matches.filter { search.isName($0.fields) }.prefix(3)) : definitions
    // The best glossary match sets the bar: other results are dropped if they score far below it.
    let reference = matches.first.map { search.score($0.fields) } ?? 0
    let topic = search.best(topics) { [$0.names] }.first { search.isName([$0.names]) }

    // List unsolved incident exercises last, because ranking one highly would reveal that the query
    // describes its cause. However, if the query is exactly a topic's name, list that topic's
    // lessons in their usual order.
    let byText = search.best(lessons, reference: reference) { $0.fields }
    let listed = sections.first { $0.topic.name == topic?.name }?.lessons ?? []
    let defining = nearest.compactMap { lesson($0.lesson) }
    let isTopic = topic.map { search.isExactName([$0.names]) } == true
    let isTitle = topic.map { search.isExactName([.names([$0.name], 1)]) } == true
    let named = isTopic ? listed : []
    let ranked =
      defining.filter { !$0.hidesTerm } + named + byText.filter { !$0.hidesTerm } + listed
      + defining + byText

    let statements = search.best(topics.flatMap(\.statements), reference: reference) { $0.fields }
    let allQuestions = topics.flatMap(\.questions)
    let questions =
      search.best(allQuestions, reference: reference) { $0.fields }
      + allQuestions.filter { question in defining.contains { $0.id == question.lesson } }
    return SearchResults(
      definitions: definitions, lessons: ranked.uniqued(by: \.id),
      statements: ((topic?.statements ?? []) + statements).uniqued(by: \.sentence),
      questions: ((topic?.questions ?? []) + questions).uniqued(by: \.text),
      relatedTerms: Array(
        (definitions + matches + (topic?.terms ?? [])).uniqued(by: \.name).dropFirst(
          definitions.count)),
      isUndefined: definitions.isEmpty && !isTitle, isTopic: isTopic,
      isName: search.isName(names))
  }
}
