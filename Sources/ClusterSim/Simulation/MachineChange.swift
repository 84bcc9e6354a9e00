/// A machine that is being added, removed or resized.
struct MachineChange {
  enum Step: Equatable {
    case starting
    /// The machine belongs to a new data center, and also waits until the data has arrived there.
    case awaitingData
    /// The machine finishes its requests, and then leaves.
    case draining
    /// The resize waits for the previous resize in the same tier, so that only one machine is down
    /// at a time.
    case awaitingTurn(MachineSize)
    /// A database node passes the leadership of its groups to other nodes.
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
  /// A database node restarts after this long even if no other node has taken over from it.
  static let stepDownTimeout = SimDuration.seconds(5)
  /// A rebooted database node resumes serving requests after this long, even if it still lags.
  static let catchUpTimeout = SimDuration.seconds(20)
  /// The maximum time that a machine change waits for the database. A fault may have stalled the
  /// database.
  static let databaseTimeout = SimDuration.seconds(120)

  /// Whether the change keeps other machines of the tier from restarting.
  var isRestart: Bool {
    switch step {
    case .steppingDown, .stopping, .rebooting, .catchingUp: true
    case .starting, .awaitingData, .draining, .awaitingTurn: false
    }
  }
}
