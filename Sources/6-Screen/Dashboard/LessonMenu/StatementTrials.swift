import ClusterSim
import Lessons
import ScenarioFiles

/// A preview of the requests in a lesson's cluster, before the learner has changed anything.
struct LessonPreview: Equatable, Sendable {
  /// The outcomes of requests, in equal slices of time.
  var outcomes: [Outcomes] = []
  /// Requests per second, or 0 if the lesson is not about requests.
  var rate = 0

  static let slices = 30
}

/// Runs simulations a few milliseconds at a time, to produce the results shown in the learning menu
/// and its pages.
public struct StatementTrials {
  private enum Work {
    case side(sentence: String, side: Int, StatementRun)
    case lesson(id: String, LessonPreview, Fork)
  }
  private enum Request {
    case side(Statement, Int)
    case lesson(String)
  }
  private var work: Work?

  public init() {}

  /// Continues the simulations that the frontmost dialog needs. Returns false when there is nothing
  /// left to simulate.
  public mutating func advance(_ state: inout AppState, _ lessons: () -> [LessonEntry]) -> Bool {
    switch work {
    case .side(let sentence, let side, var run)?:
      work = nil
      if (try? run.advance()) ?? false {
        work = .side(sentence: sentence, side: side, run)
      } else {
        state.learn.results[sentence, default: [:]][side] = run.result
      }
    case .lesson(let id, var preview, var fork)?:
      work = nil
      let end = Instant.zero + Lesson.warmUp / LessonPreview.slices * (preview.outcomes.count + 1)
      if fork.run(until: end) {
        preview.outcomes.append(preview.outcomes.reduce(fork.simulation.metrics.outcomes.total, -))
      }
      if preview.outcomes.count < LessonPreview.slices {
        work = .lesson(id: id, preview, fork)
      } else {
        state.learn.lessonPreviews[id] = preview
      }
    case nil:
      switch Self.nextRequest(state, lessons) {
      case .side(let statement, let side)?: begin(statement, side, &state)
      case .lesson(let id)?: begin(id, &state)
      case nil: return false
      }
    }
    return true
  }

  private mutating func begin(_ statement: Statement, _ side: Int, _ state: inout AppState) {
    if let trial = statement.trial,
      let run = try? StatementRun(trial, side: side, seed: 1, slices: 50)
    {
      work = .side(sentence: statement.sentence, side: side, run)
    } else {
      state.learn.results[statement.sentence, default: [:]][side] = .init()
    }
  }

  private mutating func begin(_ id: String, _ state: inout AppState) {
    state.learn.lessonPreviews[id] = LessonPreview()
    guard let scenario = try? Catalog.builtIn(id), let step = scenario.lesson?.steps.first,
      LessonSubject.of(step) == nil, let simulation = try? Simulation(scenario.configuration)
    else { return }
    let rate = Int(scenario.configuration.settings.workload.rate)
    work = .lesson(id: id, LessonPreview(rate: rate), Fork(simulation, keepsPlan: true))
  }

  /// Picks what to simulate next: the experiment that tests the claim on screen, or else a preview
  /// of the selected lesson. No preview starts while the user is searching, so that typing stays
  /// responsive.
  private static func nextRequest(_ state: AppState, _ lessons: () -> [LessonEntry]) -> Request? {
    guard let top = state.top else { return nil }
    if let statement = top.kind.statement { return missing(statement, state) }
    guard top.kind == .lessons, top.filter.text.isEmpty else { return nil }
    let course = top.contents(lessons(), state.learn.userTopics).course
    guard case .lesson(let entry)? = course.row(top.row),
      state.learn.lessonPreviews[entry.id] == nil
    else {
      return nil
    }
    return .lesson(entry.id)
  }

  private static func missing(_ statement: Statement, _ state: AppState) -> Request? {
    guard let trial = statement.trial else { return nil }
    let sides = [0, trial.sides.count - 1] + (1..<trial.sides.count - 1)
    return sides.first { state.learn.result(statement, $0) == nil }.map { .side(statement, $0) }
  }
}
