// Stops a run whose clock stands still, or that has too many requests and messages in flight, before
// the real computer runs out of memory. Memory would run out before the event queue or a message
// table reached its capacity of 16.7 million entries.
extension Simulation {
  /// An error message with advice for the user if the simulation has stopped. Nil otherwise. A
  /// stopped simulation processes no events, but its clock still advances.
  public var overload: String? {
    guard state.isOverloaded else { return nil }
    return "stopped at \(world.now): "
      + (world.standstill.isStuck
        ? "events follow each other without taking time; raise the latencies or service times of 0"
        : "more than a million requests and messages are waiting; "
          + "lower workload.rate or client.retries")
  }

  /// The number of bytes used by the events, messages, requests and hints in flight. Each
  /// checkpoint needs its own copy of this memory.
  public var bytesInFlight: Int {
    world.hosts.reduce(
      world.queue.bytes + world.messages.bytes + world.operations.bytes + world.coordinations.bytes
        + caches.fetches.bytes
    ) {
      $0 + $1.inbox.count * MemoryLayout<Event>.stride + $1.hints.count * MemoryLayout<Hint>.stride
    }
  }

  /// The approximate size of a checkpoint in bytes, once it no longer shares memory with the
  /// running simulation.
  ///
  /// The estimate counts disks, acknowledged writes, histograms, time series and membership tables
  /// in full. For the consistency checker and the traces, it counts only the data that changes in
  /// one simulated second.
  public var approximateBytes: Int {
    let hosts = storageNodes.count + 2
    return settings.workload.keys * (hosts * 24 + 288 + 120) + hosts * (8 << 10)
      + (448 << 10) + membershipTableBytes + bytesInFlight
  }
}

extension Simulation.State {
  var isOverloaded: Bool {
    world.standstill.isStuck
      || max(
        world.queue.count, world.messages.count, world.operations.count, world.coordinations.count,
        caches.fetches.count)
        > maxInFlight
  }
}
