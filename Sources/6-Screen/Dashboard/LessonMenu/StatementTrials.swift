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
      return beginNext(&state, lessons)
    }
    return true
  }

  /// Begins the experiment that tests the claim on screen, or else a preview of the selected lesson.
  /// No preview starts while the user is searching, so that typing stays responsive.
  private mutating func beginNext(_ state: inout AppState, _ lessons: () -> [LessonEntry]) -> Bool {
    guard let top = state.top else { return false }
    if let statement = top.kind.statement { return begin(statement, &state) }
    guard top.kind == .lessons, top.filter.text.isEmpty,
      case .lesson(let entry)? = top.contents(lessons(), state.learn.userTopics).course.row(top.row),
      state.learn.lessonPreviews[entry.id] == nil
    else { return false }
    state.learn.lessonPreviews[entry.id] = LessonPreview()
    if let scenario = try? Catalog.builtIn(entry.id), let step = scenario.lesson?.steps.first,
      LessonSubject.of(step) == nil, let simulation = try? Simulation(scenario.configuration)
    {
      let rate = Int(scenario.configuration.settings.workload.rate)
      work = .lesson(id: entry.id, LessonPreview(rate: rate), Fork(simulation, keepsPlan: true))
    }
    return true
  }

  /// Begins the first of the claim's runs that has no result yet, if there is one.
  private mutating func begin(_ statement: Statement, _ state: inout AppState) -> Bool {
    guard let trial = statement.trial else { return false }
    let sides = [0, trial.sides.count - 1] + (1..<trial.sides.count - 1)
    guard let side = sides.first(where: { state.learn.result(statement, $0) == nil }) else {
      return false
    }
    if let run = try? StatementRun(trial, side: side, seed: 1, slices: 50) {
      work = .side(sentence: statement.sentence, side: side, run)
    } else {
      state.learn.results[statement.sentence, default: [:]][side] = .init()
    }
    return true
  }
}
