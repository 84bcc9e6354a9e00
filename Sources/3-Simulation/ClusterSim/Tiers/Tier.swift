/// An optional component on or next to the request path, such as a CDN or a message queue. Each
/// tier declares its own settings, metrics and actions, and is registered with one line in
/// `TierOptions`.
///
/// A tier uses only its own state and the shared `World`, never another component. Its hosts are
/// ordinary hosts, so they can be killed, frozen, slowed and partitioned.
protocol Tier: Sendable {
  associatedtype Options: TierOptionSet where Options.Owner == Self
  /// The kinds of messages that the tier's hosts send each other. The kind is sent as one byte.
  associatedtype TierMessage: RawRepresentable where TierMessage.RawValue == UInt8
  /// The kinds of timers that the tier's hosts can set.
  associatedtype Timer: RawRepresentable where Timer.RawValue == UInt8

  /// The name under which the tier appears in a report's `tiers` section.
  static var name: String { get }
  /// The tier's settings. The first one switches the tier on and off: the tier is off as long as
  /// that setting has its default value.
  static var settings: [SettingDefinition] { get }
  static var metrics: [MetricDefinition<Self>] { get }
  static var actions: [TierAction<Self>] { get }
  /// The names of the tier's hosts, in the order in which `init` adds them.
  static func hostNames(_ configuration: ClusterConfiguration) -> [String]

  /// Whether a third party runs the tier's hosts. Such hosts survive a data center outage.
  static var isExternal: Bool { get }
  /// Whether web servers call the tier for every request, before the cache and the database.
  static var isCalledByWebServers: Bool { get }

  /// Counts the requests that reached this tier, by outcome.
  var flow: Flow { get set }
  /// The work that this tier acknowledged and then lost. Nil if the tier doesn't promise
  /// durability.
  var lostWork: LostWork? { get }

  init(_ world: inout World)
  mutating func receive(
    _ kind: TierMessage, _ message: Message, at host: NodeID, _ world: inout World)
  /// Handles a request that arrives at one of the tier's hosts. It is either a client's request to
  /// a host in `world.entryPoints`, or a web server's write to the host in `world.writeQueue`.
  mutating func request(_ request: Message, at host: NodeID, _ world: inout World)
  /// Handles the response to a request that this tier forwarded. This is called only if the tier
  /// replaced the request's sender with its own host when forwarding.
  mutating func reply(_ reply: Message, at host: NodeID, _ world: inout World)
  /// Handles a call from a web server. The web server's request waits until the tier calls
  /// `world.resume`.
  mutating func handleCall(_ request: Message, at web: NodeID, _ world: inout World)
  mutating func timerFired(_ timer: Timer, _ value: UInt64, at host: NodeID, _ world: inout World)
  /// Called when one of the tier's hosts is killed or started. Also called when a web server that
  /// uses the tier is killed.
  mutating func host(_ host: NodeID, _ change: HostChange, _ world: inout World)
  /// Called when a location is added during the run.
  mutating func locationAdded(_ world: inout World)
  /// How many requests one of the tier's hosts can work on at once.
  func workers(of host: Host) -> Int
  /// Visits the clients' requests and the responses that the tier holds, so that the sibling sets of
  /// their values are not freed.
  func visitHeld(_ body: (Message) -> Void)
  /// Adds the tier's state to the hash that identifies a run. The hash already covers all events,
  /// so add only the state that the events don't reveal.
  func mix(into hash: inout StateHash)
}

/// The values of a tier's settings.
protocol TierOptionSet: Equatable, Sendable {
  associatedtype Owner: Tier
}

extension TierOptionSet {
  static var owner: any Tier.Type { Owner.self }
}

extension Tier {
  static var actions: [TierAction<Self>] { [] }
  static func hostNames(_ configuration: ClusterConfiguration) -> [String] { [name] }
  static var isExternal: Bool { false }
  static var isCalledByWebServers: Bool { false }
  var lostWork: LostWork? { nil }

  func workers(of host: Host) -> Int { 1 }

  func visitHeld(_ body: (Message) -> Void) {}

  func mix(into hash: inout StateHash) {}

  mutating func locationAdded(_ world: inout World) {}

  mutating func request(_ request: Message, at host: NodeID, _ world: inout World) {
    preconditionFailure("\(Self.name) has no entry point")
  }

  mutating func reply(_ reply: Message, at host: NodeID, _ world: inout World) {
    preconditionFailure("\(Self.name) does not forward requests as its own")
  }

  mutating func handleCall(_ request: Message, at web: NodeID, _ world: inout World) {
    preconditionFailure("\(Self.name) is not called by web servers")
  }

  mutating func dispatch(_ message: Message, _ world: inout World) {
    receive(TierMessage(rawValue: message.tierMessage)!, message, at: NodeID(message.to), &world)
  }

  mutating func dispatchTimer(
    _ timer: UInt8, _ value: UInt64, at host: NodeID, _ world: inout World
  ) {
    timerFired(Timer(rawValue: timer)!, value, at: host, &world)
  }
}

/// A count of the acknowledged operations that a tier lost, with the text that describes them.
public struct LostWork: Sendable, Equatable {
  public let count: Int
  /// The text that follows the count, such as "acknowledged transfers are lost".
  public let text: String

  init(_ count: Int, _ singular: String, _ pluralForm: String) {
    self.count = count
    text = count == 1 ? singular : pluralForm
  }
}

/// A change of a host's state that is reported to the host's tier. A freeze is not reported,
/// because the host's events simply wait until it resumes.
enum HostChange { case killed, started }

/// Counts a tier's requests by outcome. Every request counted in `entered` is also in exactly one
/// of the other counts.
public struct Flow: Sendable, Equatable {
  public private(set) var entered = 0
  /// The number of requests that the tier served without forwarding them.
  public private(set) var served = 0
  /// Requests forwarded to the servers behind the tier.
  public private(set) var passed = 0
  /// Requests rejected on arrival.
  public private(set) var refused = 0
  /// The number of requests that were accepted but never served.
  public private(set) var lost = 0
  public private(set) var waiting = 0
  /// The number of waiting requests, integrated over time up to `countedTo`, in
  /// request-nanoseconds.
  private var waited: Int64 = 0
  private(set) var countedTo: Int64 = 0

  /// Updates `waited` with the waiting time that has accumulated since the previous call. Call this
  /// before changing or reading the tier, so that the total is exact.
  mutating func count(to now: Instant) {
    waited &+= Int64(waiting) &* (now.nanoseconds - countedTo)
    countedTo = now.nanoseconds
  }

  /// The mean time that a request spends in the tier, in milliseconds.
  var meanTime: Double? { entered == 0 ? nil : Double(waited) / Double(entered) / 1e6 }

  public static let definitions: [MetricDefinition<Flow>] = [
    .gauge("in", metric: "", "requests received", \.entered),
    .gauge(
      "succeeded", key: "answered", metric: "requests{state=answered}", "requests the tier served",
      \.served),
    .gauge("passed", metric: "requests{state=passed}", "requests forwarded", \.passed),
    .gauge("refused", metric: "requests{state=refused}", "requests rejected on arrival", \.refused),
    .gauge("lost", metric: "requests{state=lost}", "requests accepted but never served", \.lost),
    .gauge(
      "waiting", metric: "requests{state=waiting}", "requests in flight in the tier", \.waiting),
  ]

  enum End { case served, passed, refused, lost }

  mutating func enter() {
    entered += 1
    waiting += 1
  }

  mutating func leave(_ end: End, count: Int = 1) {
    precondition(waiting >= count, "more requests left a tier than came in")
    waiting -= count
    switch end {
    case .served: served += count
    case .passed: passed += count
    case .refused: refused += count
    case .lost: lost += count
    }
  }
}

/// An action that only this tier supports, as opposed to a fault that can affect any host.
struct TierAction<Owner>: Sendable {
  let verb: Verb
  let name: String
  let summary: String
  let act: @Sendable (inout Owner, inout World) -> Void
}

extension World {
  /// Sends a message on behalf of the current tier.
  mutating func send(
    _ kind: some RawRepresentable<UInt8>, from: NodeID, to: NodeID, _ value: UInt64 = 0
  ) {
    send(
      Message(
        kind: .tier, from: from.rawValue, to: to.rawValue, tag: value
      ) { ($0.tier, $0.tierMessage) = (currentTier, kind.rawValue) })
  }

  /// Sets a timer on a host of the current tier, with `delay` in nanoseconds. Killing the host
  /// cancels the timer.
  mutating func setTimer(
    _ host: NodeID, _ timer: some RawRepresentable<UInt8>, _ value: UInt64 = 0, after delay: Int64
  ) {
    let epoch = hosts[host.index].epoch & 0xFFFF
    queue.push(
      time: now.nanoseconds + delay, kind: .tier, node: host.rawValue,
      a: UInt32(currentTier) << 24 | UInt32(timer.rawValue) << 16 | epoch, b: value)
  }

  /// Forwards a client's request one hop toward the load balancer. The next hop is either another
  /// tier, such as a proxy, or the load balancer itself. If DNS has chosen a data center for the
  /// request, the request goes there.
  mutating func forward(_ request: Message, from entryPoint: NodeID) {
    let location = Int(hosts[entryPoint.index].location)
    let next = nextHop(
      after: Int(hosts[entryPoint.index].tier), in: location, toward: request.origin ?? location,
      for: UInt32(truncatingIfNeeded: request.tag ^ request.tag >> 32))
    var onward = request
    onward.to = next.rawValue
    if hosts[next.index].kind == .balancer { onward.origin = nil }
    extendRoute(of: request.operation, from: entryPoint, to: next)
    send(onward)
  }

  /// Sends `reply` to the client as the response to `request`. The reply comes from upstream or, if
  /// `isCached` is true, from the tier's cache.
  mutating func respond(_ request: Message, with reply: Message, isCached: Bool) {
    var response = reply
    response.from = request.to
    response.to = request.from
    response.tag = request.tag
    if isCached {
      response.shortcut = .cacheHit
      response.waited = nil
    }
    send(response)
  }

  /// Rejects a client's request immediately.
  mutating func refuse(_ request: Message, with kind: MessageKind = .pathReply) {
    send(
      Message(
        kind: kind, from: request.to, to: request.from,
        failure: FailureReason.overloaded.rawValue + 1, shortcut: .rejected, tag: request.tag,
        key: request.key, entry: .rejected(by: request.to)))
  }

  /// Resumes a request at its web server once the tier that it was waiting for has responded. If
  /// `failure` is given, the request fails instead.
  mutating func resume(_ request: Message, failure: FailureReason? = nil) {
    var onward = request
    onward.nextTier += 1
    onward.failure = failure.map { $0.rawValue + 1 } ?? 0
    setTimer(NodeID(request.to), .jobDone, value: messages.insert(onward), after: 0)
  }

  /// Returns the one-way delay between two hosts, in nanoseconds. It includes delays added by
  /// faults, but not jitter.
  func delay(_ from: NodeID, to: NodeID) -> Int64 {
    let (one, other) = (Int(hosts[from.index].location), Int(hosts[to.index].location))
    let base = one == other ? settings.network.local.nanoseconds : remoteBaseLatency(one, other)
    return network.rules.reduce(base) { sum, rule in
      if case .delay(let time) = rule.effect, rule.covers(from, to) { sum + time } else { sum }
    }
  }
}
