import ClusterSim
import Platform
import Synchronization

/// What has become of a measurement since the last look at it.
public enum StudyProgress: Comparable, Sendable {
  case idle, waiting
  /// It has a new answer, or has ended.
  case found
  /// It has ended with this error. Being canceled is none.
  case failed(String)
}

/// A study that runs beside the screen, and its latest answer. A new question cancels the study before,
/// whose late answers are dropped. So does dropping the last copy of the measurement.
public struct Measurement<Answer: Sendable> {
  /// Shows its answer, and as many partial ones before it as it likes.
  public typealias Study = @Sendable (Work, _ show: (Answer) -> Void) throws -> Void

  /// What the study's thread has left for the screen.
  private final class Mailbox: Sendable {
    let state = Mutex<(answer: Answer?, count: Int, end: StudyProgress?)>((nil, 0, nil))
  }

  private final class Run {
    let (work, mailbox) = (Work(), Mailbox())

    deinit { work.cancel() }
  }

  /// The latest answer to the present question, as of the last `update`.
  public private(set) var answer: Answer?
  private var question: (any Equatable)?
  private var run: Run?
  private var seen = 0

  public init() {}

  public var isRunning: Bool { run != nil }

  public func isAnswering<Question: Equatable>(_ question: Question) -> Bool {
    self.question as? Question == question
  }

  /// Starts the study, unless this question was the last that was asked. A study that is asked only once
  /// needs none.
  public mutating func ask<Question: Equatable>(
    _ question: Question = true, _ study: @escaping Study
  ) {
    guard !isAnswering(question) else { return }
    let run = Run()
    (self.question, self.run, answer, seen) = (question, run, nil, 0)
    let body: @Sendable () -> Void = { [work = run.work, mailbox = run.mailbox] in
      var end = StudyProgress.found
      do {
        try work.pool.withOwnCore {
          try study(work) { answer in mailbox.state.withLock { $0 = (answer, $0.count + 1, nil) } }
        }
      } catch is Work.Canceled {
      } catch { end = .failed((error as? ActionError)?.message ?? "\(error)") }
      mailbox.state.withLock { $0.end = end }
    }
    let thread = SystemThread {
      // The keys and the live run come first.
      SystemThread.giveWay(by: 5)
      body()
    }
    if let thread { thread.detach() } else { body() }
  }

  /// Cancels a study that is under way, so that its question can be asked again.
  public mutating func interrupt() {
    if isRunning { (question, run) = (nil, nil) }
  }

  /// Takes over what the study has shown.
  public mutating func update() -> StudyProgress {
    guard let latest = run?.mailbox.state.withLock({ $0 }) else { return .idle }
    guard latest.count == seen else {
      (answer, seen) = (latest.answer, latest.count)
      if latest.end == .found { run = nil }
      return .found
    }
    if latest.end != nil { run = nil }
    return latest.end ?? .waiting
  }
}
