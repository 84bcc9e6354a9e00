import Platform
import Synchronization

/// Runs jobs on threads, and hands over their results in order. A job may run jobs of its own: each caller
/// lends its core to one of them while it waits, and all callers share the other cores.
public final class WorkerPool: Sendable {
  /// The pool of the process, which every study uses unless it is given a number of threads.
  static let shared = WorkerPool(threads: SystemThread.cores)

  let threads: Int
  /// The cores that studies beside the screen have of their own, and those that jobs have borrowed.
  private let cores = Mutex((owned: 0, borrowed: 0))

  init(threads: Int) { self.threads = threads }

  /// Keeps other studies from borrowing the core on which one runs.
  func withOwnCore(_ study: () throws -> Void) rethrows {
    cores.withLock { $0.owned += 1 }
    defer { cores.withLock { $0.owned -= 1 } }
    try study()
  }

  private func borrowCore(within limit: Int) -> Bool {
    cores.withLock {
      guard max(1, $0.owned) + $0.borrowed < limit else { return false }
      $0.borrowed += 1
      return true
    }
  }

  /// The jobs of one call that have started, and whose results have not been handed over.
  private final class Batch<Value: Sendable>: Sendable {
    let state = Mutex((running: 0, ready: [Int: Result<Value, any Error>]()))
    let news = Semaphore()
    let pool: WorkerPool

    init(_ pool: WorkerPool) { self.pool = pool }

    func takeCore(within limit: Int) -> Bool {
      state.withLock {
        guard $0.running == 0 || pool.borrowCore(within: limit) else { return false }
        $0.running += 1
        return true
      }
    }

    func finish(_ index: Int, with result: Result<Value, any Error>) {
      state.withLock {
        $0.ready[index] = result
        $0.running -= 1
        if $0.running > 0 { pool.cores.withLock { $0.borrowed -= 1 } }
      }
      news.signal()
    }
  }

  /// Runs jobs `0..<count`, each as an equal part of `work`, until one of them or `isLast` throws, or
  /// `isLast` returns true. The jobs that are left are canceled, and not waited for.
  ///
  /// - Parameter waiting: Is called every few milliseconds. It and `isLast` run on the calling thread.
  public static func run<Value: Sendable>(
    _ count: Int, as work: Work, job: @escaping @Sendable (Int, Work) throws -> Value,
    until isLast: (Int, Value) throws -> Bool, waiting: () -> Void = {}
  ) throws {
    let (batch, jobs) = (Batch<Value>(work.pool), work.part(1))
    defer { jobs.cancel() }
    // One slow job holds back only so many results.
    let ahead = 64 + 8 * work.threads
    var (started, handed) = (0, 0)
    while handed < count {
      try work.check()
      if let result = batch.state.withLock({ $0.ready.removeValue(forKey: handed) }) {
        if try isLast(handed, result.get()) { return }
        handed += 1
      } else if started < min(count, handed + ahead), batch.takeCore(within: work.threads) {
        let (index, part) = (started, jobs.part(1 / Double(count)))
        let body: @Sendable () -> Void = {
          let result = Result { try job(index, part) }
          try? part.report(1)
          batch.finish(index, with: result)
        }
        if let thread = SystemThread(body) { thread.detach() } else { body() }
        started += 1
      } else {
        batch.news.wait(milliseconds: 5)
      }
      waiting()
    }
  }
}
