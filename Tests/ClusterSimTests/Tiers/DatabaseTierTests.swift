import Database
import Testing

@testable import ClusterSim

/// Tests the tiers that run an embedded database.
@Suite struct DatabaseTierTests {
  private func cluster(_ settings: [(String, String)]) throws -> Simulation {
    try Clusters.two(east: 1, west: 0, [("workload.rate", "0")] + settings)
  }

  private func tier<T: Tier>(_ sim: Simulation) -> T {
    sim.tiers.lazy.compactMap { $0 as? T }.first!
  }

  /// Kills and restarts the bank ten times, at moments unrelated to its work.
  private func afterPowerFailures(_ synchronous: String, reorders: Bool = false) throws
    -> BankDatabase
  {
    var sim = try cluster([
      ("path.bank.rate", "400"), ("path.bank.synchronous", synchronous),
      ("path.bank.reorders", "\(reorders)"),
    ])
    for _ in 0..<10 {
      sim.run(seconds: 0.7133)
      try sim.inject(.kill(host: "bank"))
      try sim.inject(.restart(host: "bank"))
    }
    let bank: BankDatabase = tier(sim)
    #expect(bank.acknowledged > 2000)
    #expect(bank.flow.entered == bank.flow.served + bank.flow.lost + bank.flow.waiting)
    return bank
  }

  /// What SQLite promises: https://www.sqlite.org/pragma.html#pragma_synchronous
  @Test(arguments: [false, true])
  func bank_thatSyncs_losesNothing(_ reorders: Bool) throws {
    let bank = try afterPowerFailures("full", reorders: reorders)
    #expect((bank.lostTransfers, bank.corrupt, bank.money) == (0, 0, Bank.money))
  }

  @Test func bank_thatSyncsPeriodically_losesRecentTransfers_butStaysAtomic() throws {
    let bank = try afterPowerFailures("normal", reorders: true)
    #expect(bank.lostTransfers > 0 && bank.lostTransfers < bank.acknowledged / 2)
    #expect((bank.corrupt, bank.money) == (0, Bank.money))
  }

  @Test func bank_thatNeverSyncs_losesAll() throws {
    let bank = try afterPowerFailures("off")
    #expect(bank.lostTransfers == bank.acknowledged)
  }

  /// When the disk is full no transfer is done, and the log says so once.
  @Test func fullBank_refuses() throws {
    var sim = try cluster([("path.bank.rate", "400"), ("path.bank.synchronous", "off")])
    sim.run(seconds: 1)
    let before: BankDatabase = tier(sim)
    try sim.inject(.set(path: "path.bank.disk", value: "512KiB"))
    sim.run(seconds: 30)
    let after: BankDatabase = tier(sim)
    #expect(before.flow.refused == 0 && after.flow.refused > 1000 && after.money == Bank.money)
    let notes = (0..<sim.log.count).map { sim.log.latest($0).text }
    #expect(notes.count { $0 == "bank: database or disk is full" } == 1)
  }

  /// A fork continues exactly like the original, even through a power failure.
  @Test func fork_matchesTheOriginal() throws {
    var sim = try cluster([
      ("path.bank.rate", "300"), ("path.bank.synchronous", "normal"), ("path.feed.rate", "50"),
    ])
    sim.run(seconds: 1.2345)
    var fork = sim
    func advance(_ sim: inout Simulation) throws -> String {
      try sim.inject(.set(path: "path.feed.index", value: "false"))
      sim.run(seconds: 0.5)
      try sim.inject(.kill(host: "bank"))
      sim.run(seconds: 0.5)
      try sim.inject(.restart(host: "bank"))
      sim.run(seconds: 0.5)
      return sim.stateHash
    }
    let (one, other) = (try advance(&sim), try advance(&fork))
    #expect(one == other)
  }

  /// Without an index each page reads all posts, and the database can't keep up.
  @Test func feed_withoutIndex_isOverloaded() throws {
    var sim = try cluster([("path.feed.rate", "130")])
    sim.run(seconds: 6)
    let before: FeedDatabase = tier(sim)
    #expect(before.flow.waiting < 25)
    try sim.inject(.set(path: "path.feed.index", value: "false"))
    sim.run(seconds: 8)
    let after: FeedDatabase = tier(sim)
    #expect(after.flow.waiting > 75)
  }

  /// Pages that are denormalized with each post are never stale, but those denormalized later can
  /// be.
  @Test func feed_isStaleOnlyWithDeferredDenormalization() throws {
    for (mode, isStale) in [("none", false), ("with_post", false), ("later", true)] {
      var sim = try cluster([("path.feed.rate", "130"), ("path.feed.denormalize", mode)])
      sim.run(seconds: 8)
      let feed: FeedDatabase = tier(sim)
      #expect(feed.shown > 200 && (feed.stalePages > 0) == isStale, "\(mode): \(feed.stalePages)")
    }
  }

  /// Buyers whose transactions overlap overwrite each other's updates, unless the database aborts
  /// one of them.
  @Test func tickets_areSoldTwice_unlessTransactionsAreIsolated() throws {
    for level in ["read_committed", "repeatable_read", "serializable"] {
      var sim = try cluster([("path.tickets.rate", "10"), ("path.tickets.isolation", level)])
      sim.run(seconds: 30)
      let office: TicketDatabase = tier(sim)
      #expect(office.sold > 200)
      #expect((office.soldTwice > 20) == (level == "read_committed"), "\(level)")
      #expect((office.aborts > 20) == (level != "read_committed"), "\(level)")
      if level != "read_committed" { #expect(office.soldTwice == 0) }
    }
  }

  /// A purchase overlaps another if that begins within its duration, so slower ones overlap more.
  @Test func slowTicketDatabase_losesMoreUpdates() throws {
    func soldTwice(slowness: Int) throws -> Int {
      var sim = try cluster([("path.tickets.rate", "10"), ("path.tickets.think", "5ms")])
      if slowness > 1 { try sim.inject(.slow(host: "tickets", factor: slowness)) }
      sim.run(seconds: 30)
      return (tier(sim) as TicketDatabase).soldTwice
    }
    #expect(try soldTwice(slowness: 20) > 4 * soldTwice(slowness: 1))
  }

  /// A document holds everything that a page shows, and a column holds only what an aggregate
  /// needs.
  @Test func posts_queryIsFastest_inTheMatchingDataModel() throws {
    func time(_ question: String, _ shape: String) throws -> Double {
      var sim = try cluster([
        ("path.posts.rate", "20"), ("path.posts.query", question), ("path.posts.data_model", shape),
      ])
      sim.run(seconds: 3)
      let store: PostStore = tier(sim)
      return try #require(store.queryLatency.mean)
    }
    #expect(try time("page", "documents") * 2 < time("page", "columns"))
    #expect(try time("average", "columns") * 5 < time("average", "documents"))
  }
}
