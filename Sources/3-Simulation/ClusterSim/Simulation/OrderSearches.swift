import Synchronization

/// The latest order searches of a run. All of its forks and checkpoints share them, so that a
/// condition, which is checked at every frame, and the screen wait for one search.
public final class OrderSearches: Sendable {
  /// The one that was asked for last comes last.
  private let searches = Mutex<[OrderSearch]>([])
  private let isInBackground = Atomic(false)

  private static let capacity = 4

  /// The latest searches that a condition has waited for, in any run. A sweep or the proof of a lesson
  /// asks for the same one with every seed.
  private static let awaited = Mutex<[OrderSearch]>([])

  /// Whether a front end calls `advance` between its frames. Otherwise a condition waits for its
  /// search.
  public var runsInBackground: Bool {
    get { isInBackground.load(ordering: .relaxed) }
    set { isInBackground.store(newValue, ordering: .relaxed) }
  }

  /// Makes a plan's search the one that `advance` continues. It begins now unless it is known.
  @discardableResult
  public func request(_ plan: OrderPlan) throws(ActionError) -> OrderSearch {
    let search: OrderSearch
    if let known = self[plan] { search = known } else { search = try OrderSearch(plan) }
    searches.withLock { Self.keep(search, in: &$0) }
    return search
  }

  /// A plan's search, which has finished unless it runs in the background.
  fileprivate func search(of plan: OrderPlan) throws(ActionError) -> OrderSearch {
    guard !runsInBackground else { return try request(plan) }
    return try Self.awaited.withLock { awaited throws(ActionError) in
      var search: OrderSearch
      if let known = awaited.first(where: { $0.plan == plan }) {
        search = known
      } else {
        search = try request(plan)
      }
      search.finish()
      Self.keep(search, in: &awaited)
      searches.withLock { Self.keep(search, in: &$0) }
      return search
    }
  }

  private static func keep(_ search: OrderSearch, in list: inout [OrderSearch]) {
    list = list.filter { $0.plan != search.plan }.suffix(capacity - 1) + [search]
  }

  public subscript(plan: OrderPlan) -> OrderSearch? {
    searches.withLock { $0.first { $0.plan == plan } }
  }

  /// The search that `advance` continues, unless it has finished.
  public var current: OrderSearch? {
    searches.withLock { $0.last.flatMap { $0.isFinished ? nil : $0 } }
  }

  public var isSearching: Bool { current != nil }

  public func advance(effort: Int) {
    searches.withLock { if !$0.isEmpty { $0[$0.count - 1].advance(effort: effort) } }
  }
}

extension Simulation {
  public var orderSearches: OrderSearches { state.orderSearches }

  /// The search of the run's requests by hand. Nil until it has finished, and if there can be none.
  public var finishedOrderSearch: OrderSearch? {
    guard let search = try? orderSearches.search(of: OrderPlan(self)) else { return nil }
    return search.isFinished ? search : nil
  }
}
