import Isolation

/// A box office that demonstrates lost updates. Each buyer reads the number of tickets sold, picks
/// a seat, and writes that number plus one. Two buyers who read the same number also write the same
/// number, unless the database isolates them.
struct TicketDatabase: Tier {
  static let name = "tickets"
  static let settings = [
    SettingCatalog.integer(
      "path.tickets.rate", \.tiers.tickets.rate, 0...500,
      "purchases per second in the example ticket sales database; 0 disables the database",
      live: false),
    SettingCatalog.span(
      "path.tickets.think", \.tiers.tickets.think, "how long a buyer takes to pick a seat",
      .milliseconds(1)...(.seconds(10))),
    SettingCatalog.choice(
      "path.tickets.isolation", \.tiers.tickets.isolation,
      "isolation level of the database's transactions, as in PostgreSQL"),
  ]
  static let metrics: [MetricDefinition<Self>] = [
    .count("sold", "buyers who got a ticket", \.sold),
    .gauge("counted", "tickets counted in the database", \.row.value),
    .count(
      "sold_twice", "ticket sales missing from the database's counter (lost updates)", \.soldTwice),
    .count(
      "retries", "purchase attempts that the database aborted and the buyer retried", \.aborts),
  ]

  enum Isolation: String, CaseIterable, Sendable {
    case readCommitted = "read_committed"
    case repeatableRead = "repeatable_read"
    case serializable

    var level: Level {
      switch self {
      case .readCommitted: .postgresqlReadCommitted
      case .repeatableRead: .postgresqlRepeatableRead
      case .serializable: .postgresqlSerializable
      }
    }
  }
  struct Options: TierOptionSet {
    typealias Owner = TicketDatabase
    var rate = 0
    var think = SimDuration.milliseconds(100)
    var isolation = Isolation.readCommitted
  }
  enum TierMessage: UInt8 { case buy }
  enum Timer: UInt8 { case buyer, readCount, pay }

  private let server: NodeID
  private let client: NodeID
  private var arrivals: RandomStream
  private var row = SharedRow(at: .postgresqlReadCommitted)
  var flow = Flow()
  private(set) var sold = 0
  private(set) var aborts = 0
  var soldTwice: Int { sold - row.value }
  var lostWork: LostWork? {
    LostWork(soldTwice, "ticket was sold twice", "tickets were sold twice")
  }

  init(_ world: inout World) {
    server = world.addHost(Self.name, .tier, location: 0)
    client = world.clientHosts[0]
    arrivals = RandomStream(seed: world.configuration.seed, for: .jobs, index: 3)
    world.setTimer(client, Timer.buyer, after: 0)
  }

  mutating func timerFired(_ timer: Timer, _ value: UInt64, at host: NodeID, _ world: inout World) {
    switch timer {
    case .buyer:
      let rate = Double(world.settings.tiers.tickets.rate)
      world.setTimer(client, Timer.buyer, after: Int64(arrivals.exponential() * 1e9 / rate))
      world.send(TierMessage.buy, from: client, to: server)
    case .readCount: readCount(&world)
    case .pay: pay(Int(value >> 32), seen: Int(value & 0xFFFF_FFFF), &world)
    }
  }

  mutating func receive(
    _ kind: TierMessage, _ message: Message, at host: NodeID, _ world: inout World
  ) {
    flow.enter()
    readCount(&world)
  }

  private mutating func readCount(_ world: inout World) {
    let options = world.settings.tiers.tickets
    if row.level != options.isolation.level {
      // The isolation level has changed. Wait for the transactions that began at the old level to
      // finish.
      if row.isInUse {
        return world.setTimer(
          server, Timer.readCount, after: SimDuration.milliseconds(10).nanoseconds)
      }
      row = SharedRow(row.value, at: options.isolation.level)
    }
    guard let (transaction, seen) = row.read() else { return flow.leave(.refused) }
    let duration = options.think.nanoseconds * Int64(world.hosts[server.index].slowFactor)
    world.setTimer(server, Timer.pay, UInt64(transaction) << 32 | UInt64(seen), after: duration)
  }

  private mutating func pay(_ transaction: Int, seen: Int, _ world: inout World) {
    guard row.write(seen + 1, by: transaction) else {
      aborts += 1
      return readCount(&world)
    }
    sold += 1
    flow.leave(.served)
  }

  /// Killing the server aborts the open transactions, none of which has been acknowledged.
  mutating func host(_ host: NodeID, _ change: HostChange, _ world: inout World) {
    guard change == .killed else { return }
    flow.leave(.lost, count: flow.waiting)
    row = SharedRow(row.value, at: row.level)
  }
}
