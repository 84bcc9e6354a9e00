import ClusterSim
import Platform
import Synchronization

/// What a study needs besides its question: a way to be canceled, to report its progress, and to use
/// every core. A study is a function that takes one, and throws `Canceled` if nobody wants its answer.
public final class Work: Sendable {
  public struct Canceled: Error {}

  let pool: WorkerPool
  private let whole: Work?
  /// The share of `whole` that this work is.
  private let weight: Double
  private let isCanceled = Atomic(false)
  private let done = Mutex(0.0)
  /// How many jobs fit in memory. Only that of the whole work counts.
  private let room = Atomic(Int.max)

  /// - Parameter threads: How many jobs may run at once, or nil to share the cores with all other studies.
  ///   No answer depends on it.
  public init(threads: Int? = nil) {
    (pool, whole, weight) = (threads.map(WorkerPool.init) ?? .shared, nil, 1)
  }

  private init(_ weight: Double, of whole: Work) {
    (pool, self.whole, self.weight) = (whole.pool, whole, weight)
  }

  /// A share of this work, which is canceled with it.
  public func part(_ share: Double) -> Work { Work(share, of: self) }

  public func cancel() { isCanceled.store(true, ordering: .relaxed) }

  /// Throws if the work is canceled, or if a signal asks the program to stop.
  public func check() throws {
    if isCanceled.load(ordering: .relaxed) || StopSignal.pending != nil { throw Canceled() }
    try whole?.check()
  }

  /// The share that is done, from 0 to 1.
  public var progress: Double { done.withLock { $0 } }

  /// Says that this share is done, and then does a `check`.
  public func report(_ share: Double) throws {
    add(share - progress)
    try check()
  }

  private func add(_ share: Double) {
    let added = done.withLock { done in
      let added = max(0, min(share, 1 - done))
      done += added
      return added
    }
    whole?.add(added * weight)
  }

  /// The work starts no further job while the pool runs this many.
  var threads: Int { whole?.threads ?? min(pool.threads, room.load(ordering: .relaxed)) }

  /// Runs no more jobs at once than fit in memory, if each has this many forks of the cluster.
  public func makeRoom(forForks count: Int, of cluster: Simulation) {
    if let whole { return whole.makeRoom(forForks: count, of: cluster) }
    let jobs = (1...threads).last { cluster.hasRoom(forForks: $0 * count, isRequested: true) }
    room.min(jobs ?? 1, ordering: .relaxed)
  }

  public func run(_ fork: inout Fork, until end: Instant) throws {
    repeat { try check() } while !fork.run(until: end)
  }

  public func run(_ simulation: inout Simulation, until end: Instant) throws {
    repeat { try check() } while !simulation.run(until: end, maxEvents: Fork.slice)
  }

  /// Does a job for each item, on every core, and returns the results in order.
  public func map<Item: Sendable, Value: Sendable>(
    _ items: [Item], _ job: @escaping @Sendable (Item, Work) throws -> Value
  ) throws -> [Value] {
    var values: [Value] = []
    try forEach(items, job) { _, value in values.append(value) }
    return values
  }

  /// Like `map`, but hands each result to `each` as soon as it is its turn, on the calling thread.
  public func forEach<Item: Sendable, Value: Sendable>(
    _ items: [Item], _ job: @escaping @Sendable (Item, Work) throws -> Value,
    each: (Item, Value) throws -> Void
  ) throws {
    try search(items, job) { item, value in
      try each(item, value)
      return false
    }
  }

  /// Like `forEach`, but ends as soon as a result is the last that is needed. Free cores work ahead.
  public func search<Item: Sendable, Value: Sendable>(
    _ items: [Item], _ job: @escaping @Sendable (Item, Work) throws -> Value,
    until isLast: (Item, Value) throws -> Bool
  ) throws {
    try WorkerPool.run(items.count, as: self) {
      try job(items[$0], $1)
    } until: {
      try isLast(items[$0], $1)
    }
  }
}
