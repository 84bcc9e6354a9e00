import Testing

@testable import ClusterSim

@Suite struct KeyHomeTests {
  /// Counted from the traces of 12,000 requests, with a standard error of under half a point.
  @Test func homeShare_isEachKeysShareOfRequests_andKeepsTheTrafficEven() throws {
    var settings = Settings()
    (settings.workload.homeShare, settings.workload.keys, settings.observe.traces) = (
      0.9, 200, 20_000
    )
    let names = ["a", "b", "c"]
    var run = try Simulation(
      ClusterConfiguration(
        name: "test", locations: names.map { .init(name: $0) },
        nodes: names.map { .init(name: "n\($0)", location: $0) }, settings: settings))
    run.run(until: .second(20))
    let sent = (1...run.traces.count).compactMap { run.traces.trace($0) }
    let atHome = Dictionary(grouping: sent, by: \.key).values.map {
      Dictionary(grouping: $0, by: \.location).values.map(\.count).max()!
    }
    let homeShare = Double(atHome.reduce(0, +)) / Double(sent.count)
    #expect((0.885...0.915).contains(homeShare))
    for own in Dictionary(grouping: sent, by: \.location).values {
      let share = Double(own.count) / Double(sent.count)
      #expect((0.3...0.37).contains(share))
    }
  }
}
