import ClusterSim
import TextSearch

/// A topic of the learning menu, with its lessons, claims about system design (statements),
/// glossary terms and interview questions.
public struct ReviewTopic: Equatable, Sendable {
  public let name: String
  /// A one-sentence description.
  public let about: String
  /// Additional terms that find this topic in the menu's search.
  public let keywords: [String]
  /// The topic's name and keywords. A search that matches one of them returns everything in the
  /// topic.
  public let names: ReviewSearch.Field
  /// The ID to pass to `clustertop lesson` to start this topic as a learning path (a sequence of
  /// lessons). Nil if the topic is not a learning path.
  public internal(set) var path: String?
  public internal(set) var lessons: [LessonCard] = []
  /// If this topic is a tour of other topics, these are the lessons on the tour. The menu then
  /// lists them instead of `lessons`.
  public internal(set) var tour: [Stop] = []
  /// The lessons that joined the tour after its release. Whoever has finished the others has finished it.
  public internal(set) var additions: [String] = []
  /// The paragraphs shown at the end of the learning path, below the learner's results.
  public internal(set) var summary: [String] = []
  public internal(set) var statements: [Statement] = []
  public internal(set) var terms: [Term] = []
  public internal(set) var questions: [InterviewQuestion] = []

  public init(name: String, about: String, keywords: [String] = []) {
    self.name = name
    self.about = about
    self.keywords = keywords
    names = .names([name] + keywords, 95)
  }

  public struct Stop: Equatable, Sendable {
    public let lesson: String
    /// A sentence that leads into the next lesson.
    public let next: String?
  }

  /// The IDs of the lessons that the topic lists, in order.
  public var lessonIDs: [String] { tour.isEmpty ? lessons.map(\.id) : tour.map(\.lesson) }
}

/// The text that describes a lesson in the menu and on the lesson's last page.
public struct LessonCard: Equatable, Sendable {
  /// The host on which the experiment in `tryNow` must act to do what it says.
  public enum Target: Equatable, Sendable {
    /// The host that was most recently killed or slowed down, and still is.
    case killed, slow
    case running(name: String)

    init(_ word: String) {
      self = word == "killed" ? .killed : word == "slow" ? .slow : .running(name: word)
    }

    /// Nil if there is no such host, because the learner solved the lesson in another way.
    public func host(in simulation: Simulation) -> NodeID? {
      let faulty = simulation.activeFaultTimelines.reversed().compactMap(\.action.host)
      let names = if case .running(let name) = self { [name] } else { faulty }
      return names.compactMap(simulation.hostID).map(simulation.host).first { host in
        switch self {
        case .killed: host.state == .killed
        case .slow: host.state == .up && host.slowFactor > 1
        case .running: host.state == .up
        }
      }?.id
    }
  }

  public let id: String
  /// The technical term that the lesson teaches. In an incident exercise, the term is hidden until
  /// the learner solves the incident, because it would give away the answer.
  public let term: String
  /// A short description that the menu shows in place of the lesson's `about` text.
  public let teaser: String?
  /// Other search terms for the lesson.
  public let keywords: [String]
  public let takeaway: String?
  /// How to apply the lesson at work.
  public let advice: String?
  /// What to try in the cluster afterward. The text begins with the key to press.
  public let tryNow: String?
  public let target: Target?
  /// A sentence that leads into the next lesson.
  public let next: String?
  /// The ID of the database product that the lesson is about.
  public let database: String?
  /// The instrument that the lesson teaches.
  public let zoom: Instrument?
  /// Whether every path is finished without it. A new lesson that joins a released path must be.
  public let isOptional: Bool
}

/// An entry of the glossary.
public struct Term: Equatable, Sendable {
  public let name: String
  public let definition: String
  /// The most closely related lesson, scenario or command.
  public let see: String?
  public let isSimulated: Bool
  /// The term's name and synonyms. Only a query that means one of them gets the definition.
  public let names: ReviewSearch.Field
  public let synonyms: [String]
  public let fields: [ReviewSearch.Field]

  public init(
    _ name: String, _ definition: String, synonyms: [String] = [], related: [String] = [],
    see: String? = nil,
    isSimulated: Bool = true
  ) {
    self.name = name
    self.definition = definition
    self.synonyms = synonyms
    self.see = see
    self.isSimulated = isSimulated
    names = .names([name] + synonyms, 98)
    fields = [.names([name], 100), names, .names(related, 90), .text(definition, 10)]
  }

  /// The ID of the related lesson, if `see` names a lesson.
  public var lesson: String? { see.flatMap { Catalog.lessonNames.contains($0) ? $0 : nil } }
  /// The name of the related scenario or database, if `see` names one.
  public var scenario: String? {
    see.flatMap { Catalog.names.contains($0) || DatabaseSetup(named: $0) != nil ? $0 : nil }
  }
  /// The shell command that opens the lesson, scenario or subcommand named in the `see` field.
  public var command: String? {
    see.map { lesson == nil ? "clustertop \($0)" : "clustertop lesson \($0)" }
  }

  /// Returns a sentence that refers the reader to `place`, such as `See: quorum`. If the simulator
  /// doesn't model this term, the sentence says so and lists `place` only as related.
  public func pointer(to place: String?) -> String? {
    if isSimulated { return place.map { "See: \($0)" } }
    return "Not simulated here." + (place.map { " Related: \($0)" } ?? "")
  }
}

public struct InterviewQuestion: Equatable, Sendable {
  public let text: String
  /// A model answer, which is shown only on request.
  public let answer: String?
  /// The ID of the lesson that demonstrates the answer.
  public let lesson: String?
  public let fields: [ReviewSearch.Field]

  init(_ text: String, answer: String? = nil, lesson: String? = nil) {
    self.text = text
    self.answer = answer
    self.lesson = lesson
    fields = [.text(text, 60), .text(answer ?? "", 30)]
  }
}
