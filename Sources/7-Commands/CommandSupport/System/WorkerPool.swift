import Platform
import Synchronization

/// Runs jobs on several threads and returns their results in order. Each job has its own
/// simulation, so threads share only the next job's number and the results.
public enum WorkerPool {
  /// How far each of a few long jobs has come, from 0 to 1.
  public final class Shares: Sendable {
    private let values: Mutex<[Double]>

    public init(count: Int) { values = Mutex(Array(repeating: 0, count: count)) }
    public func set(_ share: Double, of job: Int) { values.withLock { $0[job] = share } }
    public var mean: Double { values.withLock { $0.reduce(0, +) / Double($0.count) } }
  }

  /// Runs jobs `0..<count` behind a progress bar, and passes each result to `each`, in order, on the
  /// calling thread. `each` must clear the bar before it prints.
  ///
  /// If a job or `each` throws, no more jobs start, and the function exits once the running jobs
  /// have ended. After a stop signal it doesn't wait for them, because the process is about to exit.
  ///
  /// - Parameters:
  ///   - threads: Nil for one on each core.
  ///   - progress: The share of the work that is done, if the jobs are too few to count.
  public static func run<Value: Sendable>(
    _ label: String, count: Int, threads: Int? = nil, progress: (() -> Double)? = nil,
    job: @escaping @Sendable (Int) throws(Failure) -> Value,
    each: (Value, inout ProgressBar) throws(Failure) -> Void
  ) throws(Failure) {
    var bar = ProgressBar(label)
    defer { bar.clear() }
    let threads = threads ?? SystemThread.cores
    let work = Work(count: count, ahead: 64 + 8 * threads) { index in
      Result { () throws(Failure) in try job(index) }
    }
    let workers = (0..<min(threads, count)).map { _ in SystemThread { work.loop() } }
    defer {
      work.stop()
      if StopSignal.pending == nil { for worker in workers { worker.join() } }
    }
    var done = 0
    while done < count {
      if let result = work.pop(done) {
        try each(result.get(), &bar)
        done += 1
        if done % 64 != 0 { continue }
      } else {
        Clock.sleep(milliseconds: 2)
      }
      bar.show(progress?() ?? Double(done) / Double(count))
      try StopSignal.check()
    }
  }

  private final class Work<Result: Sendable>: Sendable {
    private struct State {
      var next = 0
      /// The results that are ready but not yet consumed, by job index.
      var ready: [Int: Result] = [:]
      var consumed = 0
      var isStopped = false
    }
    private let state = Mutex(State())
    private let count: Int
    /// The maximum number of jobs that have started but whose results the caller has not yet
    /// consumed. This bounds the number of buffered results.
    private let ahead: Int
    private let job: @Sendable (Int) -> Result

    init(count: Int, ahead: Int, job: @escaping @Sendable (Int) -> Result) {
      self.count = count
      self.ahead = ahead
      self.job = job
    }

    func stop() { state.withLock { $0.isStopped = true } }

    func pop(_ index: Int) -> Result? {
      state.withLock { state in
        guard let result = state.ready.removeValue(forKey: index) else { return nil }
        state.consumed = index + 1
        return result
      }
    }

    private enum Turn {
      case job(Int)
      case wait, end
    }

    func loop() {
      while true {
        let turn = state.withLock { state -> Turn in
          if state.isStopped || state.next >= count { return .end }
          if state.next >= state.consumed + ahead { return .wait }
          state.next += 1
          return .job(state.next - 1)
        }
        switch turn {
        case .end: return
        case .wait: Clock.sleep(milliseconds: 2)
        case .job(let index):
          let result = job(index)
          state.withLock { $0.ready[index] = result }
        }
      }
    }
  }
}
