/// A machine that is being added, removed or resized.
struct MachineChange {
  enum Step: Equatable {
    case starting
    /// The machine belongs to a new data center. It serves no requests until it has booted and the
    /// database has been replicated to that data center.
    case awaitingData
    /// The machine finishes its requests, and then leaves.
    case draining
    /// The resize waits for the previous resize in the same tier, so that only one machine is down
    /// at a time.
    case awaitingTurn(MachineSize)
    /// Before a database node restarts with the new size, it hands the leadership of its replica
    /// groups to other nodes.
    case steppingDown(MachineSize)
    /// The machine finishes its requests, and then reboots with the new size.
    case stopping(MachineSize)
    case rebooting
    /// A database node has rebooted and gets no requests until it has caught up with the others.
    case catchingUp
  }

  let host: NodeID
  var step: Step
  var since: Instant

  /// How long a machine takes to boot.
  static let startUpTime = SimDuration.seconds(5)
  /// The minimum and maximum time for draining a machine. The minimum lets in-flight requests
  /// arrive. At the maximum, the machine stops even if it has work left.
  static let drainTime = SimDuration.seconds(1)...SimDuration.seconds(30)
  /// The maximum time that a database node waits to hand over its leadership before it restarts
  /// anyway.
  static let stepDownTimeout = SimDuration.seconds(5)
  /// The maximum time that a rebooted database node waits to catch up before it serves requests
  /// anyway.
  static let catchUpTimeout = SimDuration.seconds(20)
  /// How long a machine that is being started or resized may wait for the database to finish moving
  /// data. The limit is needed because a fault can stall the move.
  static let databaseTimeout = SimDuration.seconds(120)

  /// Whether the machine is in the middle of a restart. No other machine of its tier may restart
  /// meanwhile.
  var isRestart: Bool {
    switch step {
    case .steppingDown, .stopping, .rebooting, .catchingUp: true
    case .starting, .awaitingData, .draining, .awaitingTurn: false
    }
  }
}
