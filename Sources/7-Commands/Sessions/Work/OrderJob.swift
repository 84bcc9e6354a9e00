import ClusterSim
import Dashboard

/// Continues the order search that the message view or a lesson's goal is waiting for.
struct OrderJob: BackgroundJob {
  /// About a millisecond of work.
  static let effort = 25

  static func owner(in state: AppState) -> PageID? { state.mayAwaitOrders ? .dashboard : nil }

  init(_ session: Session) {}

  mutating func advance(_ session: Session) -> JobProgress {
    let simulation = session.timeline.simulation
    if session.state.showsOrders || session.activeLesson?.runner.triesOrders == true,
      let plan = OrdersPanel(simulation).awaitedPlan
    {
      do { try simulation.orderSearches.request(plan) } catch {
        session.state.closeOrders()
        session.say(.error, error.message)
        return .worked
      }
    }
    guard simulation.orderSearches.isSearching else { return .idle }
    simulation.orderSearches.advance(effort: Self.effort)
    if !simulation.orderSearches.isSearching { session.refresh() }
    return .worked
  }
}
