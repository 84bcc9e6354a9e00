import Formatting
import ScenarioFiles
import TextSearch

/// Finds the terms that a query names in other words: "gossiping", "Raft algorithm", "LRU cache" or
/// "TCP vs UDP". A wrong definition is worse than none, so a word is ignored only if it can't change
/// which thing is meant.
struct Glossary: Sendable {
  private struct Entry {
    let term: Term
    let name: Wording
    /// Whether the name keeps its meaning next to other words. "Raft" does, but "master" doesn't.
    let isDistinct: Bool
    /// The words that say what kind of thing the term is: those of its topic's names, and the first
    /// ones of its definition.
    let kinds: Set<String>
    /// The words that say what the term belongs to.
    let owners: Set<String>
  }

  static let builtIn = Glossary(Catalog.review)

  /// Words that can follow any distinct name.
  private static let generic = Wording(
    "algorithm protocol pattern strategy policy technique mechanism model problem theorem principle "
      + "approach method architecture scheme concept guarantee semantics property scenario"
  ).words
  /// Words that can follow a name if they are among its `kinds`.
  private static let categories = Set(
    Wording(
      "cache caching eviction replication hashing sharding partitioning database store isolation "
        + "level consistency consensus load balancing balancer delivery queue broker node server "
        + "anomaly failure detector detection rate limiter limiting proxy index latency ring"
    ).words)
  /// Words that can precede any distinct name.
  private static let qualifiers: Set = ["apache", "amazon", "aws", "database", "data", "system"]
  /// Systems that own the other terms of their topic, as in "Kafka consumer".
  private static let systems = ["Kafka", "Raft"]
  /// Names that are everyday words. A "commit protocol" is not a commit.
  private static let vague: Set = [
    "Commit", "Snapshot", "Fault", "Timestamp", "Token", "Term", "Log", "Join", "Service", "Node",
    "Queue", "Weight", "Worker", "Cache", "Database", "Cluster", "Session", "Transaction",
    "Primary",
    "Candidate", "Majority", "Minority", "Location", "Region", "Origin", "Seed", "History", "Fork",
    "Baseline", "Median", "Offset", "Controller", "Vote", "Crash", "Capacity", "Tier", "BASE",
    "DNS",
  ]
  private static let conjunctions: Set = ["vs", "versus", "and", "or", "with"]

  private var entries: [Entry] = []
  private var headings: [Wording] = []

  init(_ topics: [ReviewTopic]) {
    for topic in topics {
      let names = ([topic.name] + topic.keywords).map(Wording.init)
      headings += names
      let systems = Self.systems.filter { name in topic.terms.contains { $0.name == name } }
      let owners = ([topic.name] + systems).map(Wording.init).filter { $0.words.count == 1 }
      for term in topic.terms {
        let kinds = names.flatMap(\.words) + Wording(term.definition).words.prefix(8)
        entries += ([term.name] + term.synonyms).map { text in
          let name = Wording(text)
          let isDistinct =
            text == term.name
            ? !Self.vague.contains(text) : name.words.count > 1 || text != text.lowercased()
          return Entry(
            term: term, name: name, isDistinct: isDistinct, kinds: Set(kinds),
            owners: Set(owners.flatMap(\.words)))
        }
      }
    }
  }

  /// Returns the one term that the query names, or all that it lists or compares.
  func terms(meant query: String) -> [Term] {
    let whole = Wording(query)
    guard whole.words.count <= 12 else { return [] }
    var found = terms(named: whole.words)
    if found.isEmpty { found = terms(listedIn: query) }
    if found.isEmpty, headings.contains(where: whole.isSpelled) { found = terms(in: whole.words) }
    return found.uniqued(by: \.name)
  }

  /// Tries the longest part of `words` first, so that "write-back cache" is not a cache.
  private func terms(named words: [String]) -> [Term] {
    for length in words.indices.reversed().map({ $0 + 1 }) {
      for start in 0...words.count - length {
        let (before, after) = (words[..<start], words[(start + length)...])
        let fitting = matches(words[start..<start + length]).filter { entry in
          let isOwned = !before.isEmpty && before.allSatisfy(entry.owners.contains)
          let qualifies = entry.isDistinct && before.allSatisfy(Self.qualifiers.contains)
          return (before.isEmpty || isOwned || qualifies)
            && after.allSatisfy { (entry.isDistinct || isOwned) && Self.canFollow($0, entry) }
        }
        if !fitting.isEmpty { return fitting.map(\.term) }
      }
    }
    // "Election of leaders" and "scale horizontally" name a term back to front.
    if let of = words.firstIndex(of: "of") {
      return matches(words[(of + 1)...] + words[..<of]).map(\.term)
    }
    return words.count == 2 && words[1].hasSuffix("ly")
      ? matches([words[1], words[0]]).map(\.term) : []
  }

  private static func canFollow(_ word: String, _ entry: Entry) -> Bool {
    // Comparing the sorted letters forgives two that were typed in the wrong order.
    generic.contains { $0.first == word.first && $0.sorted() == word.sorted() }
      || categories.contains(word) && entry.kinds.contains(word)
  }

  private func matches(_ words: ArraySlice<String>) -> [Entry] {
    let wording = Wording(words: words)
    let exact = entries.filter { wording.isSpelled(like: $0.name) }
    return exact.isEmpty ? entries.filter { wording.isInflection(of: $0.name) } : exact
  }

  /// Every item of the list must be a term. They may share their last word, as in "vertical vs
  /// horizontal scaling".
  private func terms(listedIn query: String) -> [Term] {
    let items = query.split(whereSeparator: ",;/&".contains).flatMap {
      Wording(String($0)).words.split(whereSeparator: Self.conjunctions.contains).map(Array.init)
    }
    guard items.count > 1, let shared = items.last?.last else { return [] }
    let found = items.map { item in
      let completed = matches((item + [shared])[...]).map(\.term)
      return completed.isEmpty ? terms(named: item) : completed
    }
    return found.contains(where: \.isEmpty) ? [] : found.flatMap { $0 }
  }

  /// Divides a heading such as "Networking HTTP Web Sockets" into terms. Returns none if a word is
  /// left over.
  private func terms(in words: [String]) -> [Term] {
    var rest = words.filter { !Self.conjunctions.contains($0) }[...]
    var found: [Term] = []
    while !rest.isEmpty {
      guard let length = (1...rest.count).last(where: { !matches(rest.prefix($0)).isEmpty }) else {
        return []
      }
      found += matches(rest.prefix(length)).map(\.term)
      rest = rest.dropFirst(length)
    }
    return found
  }
}
