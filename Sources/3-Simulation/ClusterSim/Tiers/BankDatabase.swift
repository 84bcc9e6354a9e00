import Database
import Formatting

/// A bank that keeps its accounts in SQLite, on a disk that loses unsynced data in a power failure.
/// Each transfer is one transaction, done within one event.
///
/// Killing the host simulates a power failure, even in the middle of a transaction. After a
/// restart, the bank checks its data against the transfers that it acknowledged.
struct BankDatabase: Tier {
  static let name = "bank"
  static let settings = [
    SettingCatalog.integer(
      "path.bank.rate", \.tiers.bank.rate, 0...1000,
      "money transfers per second in the example bank database; 0 disables the database",
      live: false),
    SettingCatalog.choice(
      "path.bank.synchronous", \.tiers.bank.synchronous,
      "when the database syncs to disk. full: after each transfer; normal: periodically; off: never"
    ),
    SettingCatalog.flag(
      "path.bank.reorders", \.tiers.bank.reorders,
      "whether the disk reorders unsynced writes, so that an arbitrary subset of them survives a "
        + "power failure"),
    SettingCatalog.bytes(
      "path.bank.disk", \.tiers.bank.disk, 1 << 19...1 << 30,
      "size of the disk; each transfer adds about 13 bytes, and a full disk rejects transfers"
    ),
  ]
  static let metrics: [MetricDefinition<Self>] = [
    .init(
      "money", .count,
      "total balance of all accounts, which stays at 5,000 unless a transfer is partly applied"
    ) {
      $0.money.map(Double.init)
    },
    .count("vanished", "acknowledged transfers lost in a power failure", \.lostTransfers),
    .count("acknowledged", "transfers that the database acknowledged", \.acknowledged),
    .count("corrupt", "power failures that left the database file unreadable", \.corrupt),
    .count("unsent", "transfers rejected because no database was running", \.unsent),
    .init(
      "wait", .milliseconds, "latency of the latest transfer, including queueing time",
      \.wait),
  ]

  struct Options: TierOptionSet {
    typealias Owner = BankDatabase
    var rate = 0
    var synchronous = Database.Synchronous.full
    var reorders = false
    var disk = 1 << 30
  }
  enum TierMessage: UInt8 { case transfer }
  enum Timer: UInt8 { case begin, done }

  private struct Transaction {
    let transfer: Bank.Transfer
    let since: Int64
    /// `disk` is the disk's state before the transaction began. `steps` is the number of disk
    /// writes and syncs that the transaction performs.
    let disk: Disk
    let steps: Int
    let began: Int64
    let duration: Int64
  }

  private let server: NodeID
  private let client: NodeID
  private var arrivals: RandomStream
  private var bank: Bank
  private var queue = Fifo<(transfer: Bank.Transfer, since: Int64)>()
  private var current: Transaction?
  /// The disk size when "disk full" was last logged. The message is logged only once for each disk
  /// size.
  private var fullAt: Int?
  var flow = Flow()
  private(set) var acknowledged = 0
  private(set) var lostTransfers = 0
  private(set) var corrupt = 0
  private(set) var unsent = 0
  /// The total amount of money in the bank, or nil while the database is down.
  private(set) var money: Int? = Bank.money
  private(set) var wait: Double?
  var lostWork: LostWork? {
    LostWork(lostTransfers, "acknowledged transfer is lost", "acknowledged transfers are lost")
  }
  private static let maxQueueLength = 10_000
  /// How long a transfer takes, excluding disk time.
  private static let work = SimDuration.microseconds(100).nanoseconds

  init(_ world: inout World) {
    server = world.addHost(Self.name, .tier, location: 0)
    client = world.clientHosts[0]
    arrivals = RandomStream(seed: world.configuration.seed, for: .jobs, index: 1)
    bank = Self.initialState
    world.setTimer(client, Timer.begin, after: 0)
  }

  /// The bank database in its initial state. It is built once and then copied.
  private static let initialState: Bank = {
    do throws(DatabaseError) { return try Bank(.log, .full) } catch {
      preconditionFailure("can't create the database: \(error)")
    }
  }()

  mutating func timerFired(_ timer: Timer, _ value: UInt64, at host: NodeID, _ world: inout World) {
    switch timer {
    case .begin: sendTransfer(&world)
    case .done: acknowledge(&world)
    }
  }

  /// Sends a transfer of 1 to 9 units between two random accounts.
  private mutating func sendTransfer(_ world: inout World) {
    let rate = Double(world.settings.tiers.bank.rate)
    world.setTimer(client, Timer.begin, after: Int64(arrivals.exponential() * 1e9 / rate))
    guard world.hosts[server.index].state != .killed else {
      unsent += 1
      return
    }
    let from = arrivals.below(Bank.accounts)
    let to = (from + 1 + arrivals.below(Bank.accounts - 1)) % Bank.accounts
    let amount = 1 + arrivals.below(9)
    world.send(
      TierMessage.transfer, from: client, to: server, UInt64(from << 32 | to << 16 | amount))
  }

  mutating func receive(
    _ kind: TierMessage, _ message: Message, at host: NodeID, _ world: inout World
  ) {
    flow.enter()
    guard queue.count < Self.maxQueueLength else { return flow.leave(.refused) }
    let transfer = Bank.Transfer(
      Int(message.tag & 0xFFFF), from: 1 + Int(message.tag >> 32),
      to: 1 + Int(message.tag >> 16 & 0xFFFF))
    queue.append((transfer, world.now.nanoseconds))
    if current == nil { beginNext(&world) }
  }

  /// Starts the next queued transfer. The database has one writer at a time, so the other transfers
  /// wait.
  private mutating func beginNext(_ world: inout World) {
    let options = world.settings.tiers.bank
    if bank.synchronous != options.synchronous { bank.synchronous = options.synchronous }
    bank.limit(bytes: options.disk)
    while current == nil, let (transfer, since) = queue.popFirst() {
      begin(transfer, since, &world)
    }
  }

  private mutating func begin(_ transfer: Bank.Transfer, _ since: Int64, _ world: inout World) {
    let disk = bank.disk
    do throws(DatabaseError) {
      let usage = try bank.transfer(transfer)
      let time = Int64(usage.microseconds) * 1000 + Self.work
      let duration = time * Int64(world.hosts[server.index].slowFactor)
      current = Transaction(
        transfer: transfer, since: since, disk: disk, steps: usage.writes + usage.syncs,
        began: world.now.nanoseconds, duration: duration)
      world.setTimer(server, Timer.done, after: duration)
    } catch {
      precondition(error.isFull, "a transfer failed at \(world.now): \(error)")
      flow.leave(.refused)
      let size = world.settings.tiers.bank.disk
      if fullAt != size { world.note(.storage, "bank: \(error)") }
      fullAt = size
    }
  }

  private mutating func acknowledge(_ world: inout World) {
    if let done = current { wait = Double(world.now.nanoseconds - done.since) / 1e6 }
    current = nil
    acknowledged += 1
    flow.leave(.served)
    beginNext(&world)
  }

  mutating func host(_ host: NodeID, _ change: HostChange, _ world: inout World) {
    switch change {
    case .killed: failPower(&world)
    case .started: recover(&world)
    }
  }

  private mutating func failPower(_ world: inout World) {
    flow.leave(.lost, count: queue.count + (current == nil ? 0 : 1))
    queue.removeAll()
    if let interrupted = current {
      let share = Double(world.now.nanoseconds - interrupted.began) / Double(interrupted.duration)
      bank.interrupt(
        interrupted.transfer, on: interrupted.disk, after: Int(share * Double(interrupted.steps)))
    }
    current = nil
    money = nil
    var random = arrivals
    let failure: Disk.Failure = world.settings.tiers.bank.reorders ? .reorders : .loses
    bank.failPower(failure) { random.below($0) }
    arrivals = random
  }

  private mutating func recover(_ world: inout World) {
    let acknowledgedBefore = bank.acknowledged
    let audit = bank.audit()
    if audit.money == nil {
      // The file is unreadable, so restore the initial state as if from a backup.
      corrupt += 1
      bank = Self.initialState
    }
    let lost = audit.money == nil ? acknowledgedBefore : audit.lost
    lostTransfers += lost
    money = audit.money ?? Bank.money
    if lost > 0 {
      world.note(.storage, "bank: \(counted(lost, "acknowledged transfer")) lost")
    }
  }

  func mix(into hash: inout StateHash) {
    hash.mix(UInt64(acknowledged))
    hash.mix(UInt64(lostTransfers))
    hash.mix(bank.fingerprint)
  }
}
