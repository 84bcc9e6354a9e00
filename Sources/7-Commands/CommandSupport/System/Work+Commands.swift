import Platform
import Studies

// Runs studies for a command, which ends at a stop signal.
extension Work {
  /// Runs a study on the calling thread.
  public static func untilStopped<Value>(threads: Int? = nil, _ study: (Work) throws -> Value)
    throws(Failure) -> Value
  {
    do { return try study(Work(threads: threads)) } catch {
      try StopSignal.check()
      throw error as? Failure ?? Failure("\(error)")
    }
  }

  /// Runs a study behind a progress bar.
  public static func run<Value: Sendable>(
    _ label: String, _ study: @escaping @Sendable (Work) throws -> Value
  ) throws(Failure) -> Value {
    var answer: Value?
    try run(label, count: 1) {
      try study($1)
    } each: { value, _ in
      answer = value
    }
    return answer!
  }

  /// Runs jobs `0..<count` behind a progress bar, and passes each result to `each`, in order, on the
  /// calling thread. `each` must clear the bar before it prints.
  ///
  /// - Parameter threads: Nil for one on each core.
  public static func run<Value: Sendable>(
    _ label: String, count: Int, threads: Int? = nil,
    job: @escaping @Sendable (Int, Work) throws -> Value,
    each: (Value, inout ProgressBar) throws -> Void
  ) throws(Failure) {
    var bar = ProgressBar(label)
    defer { bar.clear() }
    try untilStopped(threads: threads) { work in
      try WorkerPool.run(count, as: work, job: job) { _, value in
        try each(value, &bar)
        return false
      } waiting: {
        bar.show(work.progress)
      }
    }
  }
}
