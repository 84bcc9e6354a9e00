/// The acknowledged writes that are waiting in the message queue to be stored in the database.
public struct WriteBacklog: Sendable, Equatable {
  public let count: Int
  /// How long the oldest write has waited, which is how far the database lags behind the clients.
  public let lag: SimDuration
}

/// The message queue and its consumers.
public struct MessageQueueView: Sendable {
  public let flow: Flow
  /// How long the oldest job has been in the queue.
  public let age: SimDuration
  /// The background jobs that arrive per second, or nil if the queue carries client writes instead.
  public let jobRate: Double?
  public let consumers: [MachineView]

  /// The jobs that no consumer has a worker for.
  public var backlog: Int { max(0, flow.waiting - consumers.reduce(0) { $0 + $1.concurrency }) }
}

extension Simulation {
  /// Nil if the system has no message queue.
  public var messageQueue: MessageQueueView? {
    guard let queue = state.messageQueue else { return nil }
    let options = world.settings.tiers.queue
    return MessageQueueView(
      flow: queue.flow, age: .seconds((queue.age ?? 0) / 1000),
      jobRate: options.writes ? nil : options.rate,
      consumers: machines.filter { $0.tier == .queue && $0.id != queue.queue })
  }

  /// The writes that are waiting in the message queue, or nil unless writes go through that queue.
  public var writeBacklog: WriteBacklog? {
    guard let queue = state.messageQueue,
      world.writeQueue?.isOpen == true || queue.oldestWrite != nil
    else { return nil }
    let lag = queue.oldestWrite.map { SimDuration(nanoseconds: world.now.nanoseconds - $0.since) }
    return WriteBacklog(count: queue.flow.waiting, lag: lag ?? .zero)
  }
}

extension Simulation.State {
  var messageQueue: MessageQueue? { tiers.lazy.compactMap { $0 as? MessageQueue }.first }
}
