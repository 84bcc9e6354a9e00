/// The latest order searches of a run. All of its forks and checkpoints share them, so that a
/// condition, which is checked at every frame, and the screen wait for one search.
public final class OrderSearches {
  /// Whether a front end calls `advance` between its frames. Otherwise a search runs to its end as
  /// soon as it is asked for.
  public var runsInBackground = false
  /// The one that was asked for last comes last.
  private var searches: [OrderSearch] = []

  private static let capacity = 4

  /// The search of a plan, which begins now unless it is known.
  public func search(_ plan: OrderPlan) throws(ActionError) -> OrderSearch {
    let search: OrderSearch
    if let known = self[plan] { search = known } else { search = try OrderSearch(plan) }
    searches = searches.filter { $0 !== search }.suffix(Self.capacity - 1) + [search]
    if !runsInBackground { search.advance() }
    return search
  }

  public subscript(plan: OrderPlan) -> OrderSearch? { searches.first { $0.plan == plan } }

  /// Continues the search that was asked for last. Returns false if that one had finished.
  public func advance(steps: Int) -> Bool {
    guard let search = searches.last, !search.isFinished else { return false }
    search.advance(steps: steps)
    return true
  }
}

extension Simulation {
  public var orderSearches: OrderSearches { state.orderSearches }

  /// The search of the run's requests by hand. Nil until it has finished, and if there can be none.
  public var finishedOrderSearch: OrderSearch? {
    guard let search = try? orderSearches.search(OrderPlan(self)) else { return nil }
    return search.isFinished ? search : nil
  }
}
