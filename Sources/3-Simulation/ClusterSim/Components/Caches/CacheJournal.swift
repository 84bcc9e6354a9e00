/// What has happened to a cache server's keys, step by step. It is kept only without traffic.
public struct CacheJournal: Sendable {
  public enum Event: Equatable, Sendable {
    case hit
    /// A miss, together with its fill if no other step came between them.
    case miss(MissReason)
    /// The key was stored by a write, or by a late fill.
    case set
    case invalidation
  }

  public struct Step: Equatable, Sendable {
    public let key: String
    public let event: Event
    /// The cached keys afterward, the next victim first. Nil if they are more than `maxKeys`.
    public fileprivate(set) var contents: [String]?
  }

  public static let maxKeys = 16
  private static let maxSteps = 64

  /// The latest steps, oldest first.
  public private(set) var steps: [Step] = []

  @inline(never)
  mutating func record(_ event: Event, of key: UInt32, in store: CacheStore, _ world: inout World) {
    let key = world.keyName(key)
    let contents = store.count <= Self.maxKeys ? store.evictionOrder.map(world.keyName) : nil
    if event == .set, let last = steps.last, last.key == key, case .miss = last.event,
      last.contents?.contains(key) != true
    {
      steps[steps.count - 1].contents = contents
      return
    }
    if steps.count == Self.maxSteps { steps.removeFirst() }
    steps.append(Step(key: key, event: event, contents: contents))
  }
}

extension CacheServer {
  /// Adds a step to the journal, after the store has changed.
  @inline(__always)
  mutating func record(_ event: CacheJournal.Event, of key: UInt32, _ world: inout World) {
    guard !world.settings.workload.hasTraffic else { return }
    journal.record(event, of: key, in: store, &world)
  }
}
