// The event loop in single steps, for a `MessageRecorder`, which looks at the simulation between
// them. These are the only changes that it can make besides actions.
extension Simulation {
  /// Starts or restarts the list in `World.sentMessages`.
  package mutating func clearSentMessages() {
    if world.sentMessages?.removeAll(keepingCapacity: true) == nil { world.sentMessages = [] }
  }

  /// Keeps the traces of this key's requests while they wait.
  package mutating func watchTraces(of key: UInt32) { world.traces.watchedKey = key }

  /// Call this before a series of `takeEvent(until:)`.
  package mutating func beginTakingEvents() { state.prepareForChange() }

  /// Removes the next event from the queue, if it is due by `end`, and sets the clock to its time.
  package mutating func takeEvent(until end: Instant) -> Event? {
    guard let event = world.queue.pop(ifAtOrBefore: end.nanoseconds) else { return nil }
    world.now = Instant(nanoseconds: event.time)
    return event
  }

  /// Handles an event that was taken. The caller must then run the deferred work.
  package mutating func handle(_ event: Event) { state.handleAlone(event) }

  package mutating func runDeferred() { state.runDeferred() }
}
