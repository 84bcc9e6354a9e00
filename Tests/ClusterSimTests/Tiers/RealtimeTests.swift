import Testing

@testable import ClusterSim

@Suite struct RealtimeTests {
  private func run(_ mode: String, _ more: [(String, String)] = []) throws -> Realtime {
    var sim = try Clusters.one(
      [
        ("workload.rate", "0"), ("network.local", "10ms"), ("network.local_jitter", "constant 0ms"),
        ("path.realtime.mode", mode), ("path.realtime.interval", "4s"),
        ("path.realtime.rate", "0.1"),
      ] + more)
    sim.run(seconds: 1000)
    #expect(sim.messagesAddUp)
    return sim.tiers.lazy.compactMap { $0 as? Realtime }.first!
  }

  /// With polling every 4s, an update takes 2s plus one network delay on average. The other modes
  /// take only the network delay.
  @Test(arguments: [("polling", 2010.0), ("long-polling", 10), ("websocket", 10)])
  func delay_isHalfAnIntervalOrOneWay(_ mode: String, _ delay: Double) throws {
    let tier = try run(mode)
    #expect(tier.received > 7000)
    #expect(abs(tier.delay! / delay - 1) < 0.05, "\(tier.delay!) ms")
  }

  /// A hundred clients poll every 4s whether or not there are updates. Long polling costs two
  /// messages per update, and a WebSocket costs one.
  @Test func messages_scaleWithTimeOrWithUpdates() throws {
    let polling = try run("polling")
    #expect(abs(polling.messages - 50_000) < 500 && polling.flow.waiting == 0)
    let waiting = try run("long-polling")
    // Updates come every 10s on average, and a long poll times out after 30s, so there are 1 / (1 -
    // e^-3) polls per update.
    let polls = Double(waiting.messages) / 2 / Double(waiting.received)
    #expect(abs(polls / 1.0524 - 1) < 0.02 && waiting.flow.waiting == 100, "\(polls)")
    let pushed = try run("websocket")
    #expect(abs(pushed.messages - pushed.received) < 300 && pushed.flow.waiting == 100)
    #expect(pushed.bytes * 7 < waiting.bytes && waiting.bytes * 2 < polling.bytes)
  }

  /// Without updates, each browser polls every 30s, which makes 40 messages in ten minutes.
  @Test func longPolling_withoutUpdates_pollsEvery30Seconds() throws {
    var sim = try Clusters.one([
      ("workload.rate", "0"), ("path.realtime.mode", "long-polling"),
      ("path.realtime.rate", "0.001"), ("path.realtime.clients", "50"),
    ])
    sim.run(seconds: 600)
    let tier = sim.tiers.lazy.compactMap { $0 as? Realtime }.first!
    #expect(abs(Double(tier.messages) / 50 - 40) < 2, "\(tier.messages)")
  }
}
