/// The latest order searches of a run. All of its forks and checkpoints share them, so that a
/// condition, which is checked at every frame, and the screen wait for one search.
public final class OrderSearches {
  /// Whether a front end calls `advance` between its frames. Otherwise a condition waits for its
  /// search.
  public var runsInBackground = false
  /// The one that was asked for last comes last.
  private var searches: [OrderSearch] = []

  private static let capacity = 4

  /// Makes a plan's search the one that `advance` continues. It begins now unless it is known.
  @discardableResult
  public func request(_ plan: OrderPlan) throws(ActionError) -> OrderSearch {
    let search: OrderSearch
    if let known = self[plan] { search = known } else { search = try OrderSearch(plan) }
    searches = searches.filter { $0 !== search }.suffix(Self.capacity - 1) + [search]
    return search
  }

  public subscript(plan: OrderPlan) -> OrderSearch? { searches.first { $0.plan == plan } }

  public var isSearching: Bool { searches.last?.isFinished == false }

  public func advance(steps: Int) { searches.last?.advance(steps: steps) }
}

extension Simulation {
  public var orderSearches: OrderSearches { state.orderSearches }

  /// The search of the run's requests by hand. Nil until it has finished, and if there can be none.
  public var finishedOrderSearch: OrderSearch? {
    guard let search = try? orderSearches.request(OrderPlan(self)) else { return nil }
    if !orderSearches.runsInBackground { search.advance() }
    return search.isFinished ? search : nil
  }
}
