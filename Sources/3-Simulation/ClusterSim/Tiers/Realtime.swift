/// Delivers updates to browsers in one of three ways. With polling, browsers ask every few seconds.
/// With long polling, the server holds each request until there is an update or it times out. With
/// a WebSocket, the server pushes updates over an open connection.
struct Realtime: Tier {
  static let name = "realtime"
  static let settings = [
    SettingCatalog.choice(
      "path.realtime.mode", \.tiers.realtime.mode,
      "how browsers get updates: polling, long polling or a WebSocket",
      live: false),
    SettingCatalog.integer(
      "path.realtime.clients", \.tiers.realtime.browserCount, 1...10_000,
      "number of browsers that subscribe to updates",
      live: false),
    SettingCatalog.span(
      "path.realtime.interval", \.tiers.realtime.interval, "polling interval"
    ),
    SettingCatalog.number(
      "path.realtime.rate", \.tiers.realtime.rate, 0.001...1000,
      "updates that the server publishes per second"),
  ]
  static let metrics: [MetricDefinition<Self>] = [
    .init("delay", .milliseconds, "mean time until an update reaches a browser", \.delay),
    .count("received", "updates received, summed over all browsers", \.received),
    .count("messages", "messages between the browsers and the server", \.messages),
    .count("bytes", "bytes sent between the browsers and the server", \.bytes),
  ]

  struct Options: TierOptionSet {
    typealias Owner = Realtime
    var mode = Mode.none
    var browserCount = 100
    var interval = SimDuration.seconds(5)
    var rate = 1.0
  }
  enum Mode: String, CaseIterable, Sendable {
    case none, polling
    case longPolling = "long-polling"
    case websocket
  }
  enum TierMessage: UInt8 { case poll, answer }
  enum Timer: UInt8 { case publish, poll, pollTimeout }

  /// How long the server keeps a long poll open while waiting for an update. RFC 6202 advises this
  /// limit, because a proxy may drop requests that stay open longer.
  private static let pollTimeout = SimDuration.seconds(30)

  private let server: NodeID
  private let browsers: NodeID
  private var random: RandomStream
  /// A ring buffer of the publication times of recent updates, indexed by update number.
  private var publishedAt = [Int64](repeating: 0, count: 1024)
  private var latest = 0
  /// The number of the latest update that each browser has received.
  private var seen: [Int]
  /// How many long polls each browser has sent.
  private var pollCounts: [UInt32]
  /// Browsers with a pending long poll or an open connection.
  private var open: [Int] = []
  var flow = Flow()
  private var delays = 0.0
  private(set) var received = 0
  private(set) var messages = 0
  private(set) var bytes = 0

  /// The mean time in milliseconds until an update reaches a browser.
  var delay: Double? { received == 0 ? nil : delays / Double(received) / 1e6 }

  static func hostNames(_ configuration: ClusterConfiguration) -> [String] { ["news"] }

  init(_ world: inout World) {
    server = world.addHost("news", .tier, location: 0)
    browsers = world.clientHosts[0]
    random = RandomStream(seed: world.configuration.seed, for: .deferred)
    seen = [Int](repeating: -1, count: world.settings.tiers.realtime.browserCount)
    pollCounts = [UInt32](repeating: 0, count: seen.count)
    world.setTimer(browsers, Timer.publish, after: 0)
    connect(&world)
  }

  /// Schedules each browser's first request at a random time within the next polling interval.
  private mutating func connect(_ world: inout World) {
    let time = Double(world.settings.tiers.realtime.interval.nanoseconds)
    for browser in seen.indices {
      world.setTimer(browsers, Timer.poll, UInt64(browser), after: Int64(random.unit() * time))
    }
  }

  mutating func timerFired(_ timer: Timer, _ value: UInt64, at host: NodeID, _ world: inout World) {
    let options = world.settings.tiers.realtime
    switch timer {
    case .poll:
      if options.mode == .polling {
        world.setTimer(browsers, Timer.poll, value, after: options.interval.nanoseconds)
      }
      count(Self.header)
      world.send(TierMessage.poll, from: browsers, to: server, value)
    case .publish:
      world.setTimer(
        browsers, Timer.publish, after: Int64(random.exponential() * 1e9 / options.rate))
      latest += 1
      publishedAt[latest % publishedAt.count] = world.now.nanoseconds
      let recipients = open
      if options.mode == .longPolling { open = [] }
      for browser in recipients { respond(browser, &world) }
    case .pollTimeout:
      let browser = Int(value & 0xFFFF)
      guard pollCounts[browser] == UInt32(value >> 16),
        let index = open.firstIndex(of: browser)
      else { return }
      open.remove(at: index)
      respond(browser, &world)
    }
  }

  mutating func receive(
    _ kind: TierMessage, _ message: Message, at host: NodeID, _ world: inout World
  ) {
    let mode = world.settings.tiers.realtime.mode
    let browser = Int(message.tag & 0xFFFF)
    switch kind {
    case .poll:
      flow.enter()
      // A browser that has just loaded the page already has every update published so far.
      if seen[browser] < 0 { seen[browser] = latest }
      if mode == .polling || seen[browser] < latest { respond(browser, &world) }
      if mode == .websocket || mode == .longPolling && seen[browser] == latest {
        open.append(browser)
      }
      if mode == .longPolling {
        pollCounts[browser] &+= 1
        world.setTimer(
          server, Timer.pollTimeout, UInt64(pollCounts[browser]) << 16 | UInt64(browser),
          after: Self.pollTimeout.nanoseconds)
      }
    case .answer:
      let number = Int(message.tag >> 16)
      for update in max(seen[browser] + 1, number - publishedAt.count + 1)..<max(
        seen[browser], number)
        + 1
      {
        delays += Double(world.now.nanoseconds - publishedAt[update % publishedAt.count])
        received += 1
      }
      seen[browser] = max(seen[browser], number)
      if mode == .longPolling { world.setTimer(browsers, Timer.poll, UInt64(browser), after: 0) }
    }
  }

  /// The sizes in bytes of the HTTP headers, a WebSocket frame header, and the text of an update.
  /// HTTP sends its headers with every message, whereas a WebSocket frame adds only a few bytes.
  private static let header = 700
  private static let frame = 6
  private static let text = 100

  private mutating func respond(_ browser: Int, _ world: inout World) {
    let isFrame = world.settings.tiers.realtime.mode == .websocket
    if !isFrame { flow.leave(.served) }
    count((isFrame ? Self.frame : Self.header) + Self.text)
    world.send(
      TierMessage.answer, from: server, to: browsers, UInt64(latest) << 16 | UInt64(browser))
  }

  private mutating func count(_ size: Int) {
    messages += 1
    bytes += size
  }

  /// Closes all connections when the server is killed, and reconnects the browsers when it
  /// restarts.
  mutating func host(_ host: NodeID, _ change: HostChange, _ world: inout World) {
    switch change {
    case .killed:
      flow.leave(.lost, count: open.count)
      open = []
    case .started: if world.settings.tiers.realtime.mode != .polling { connect(&world) }
    }
  }
}
