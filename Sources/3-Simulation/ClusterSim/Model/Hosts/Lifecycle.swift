/// Where a host is in its life: whether its process runs, which planned step it is in, and whether
/// it belongs to the database. Only `apply` changes the value, so the three can't contradict each
/// other.
struct Lifecycle {
  /// A step of adding, removing or resizing a machine.
  enum Step: Equatable {
    case starting
    /// The machine belongs to a new data center. It serves no requests until it has booted and the
    /// database has been replicated to that data center.
    case awaitingData
    /// No change is planned.
    case serving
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
    /// The machine has rebooted. A database node gets no requests until it has caught up.
    case catchingUp
    /// A resized database node serves again, and takes back the leaderships that it handed over.
    case steppingUp
  }

  /// A host's part in the database. A node passes through these in order, but may skip `member`.
  enum Role {
    /// The host is not a database node.
    case none
    case joining
    case member
    /// The node is handing over its data.
    case leaving
    /// The node is no longer a replica of any key, but may still have hints to deliver.
    case drained
  }

  enum Transition {
    case kill, boot, freeze, thaw
    case begin(Step)
    /// A joining node has received its data.
    case admit
    /// A node is told to leave the database.
    case dismiss
    /// The operator gives up the disk of a dismissed node that is down.
    case writeOff
    /// A leaving node has handed over its data.
    case drain
    case leave
    /// A load balancer or message queue that left with its tier's last machine is needed again.
    case reinstate
  }

  private(set) var state = HostState.up
  private(set) var step = Step.serving
  private(set) var role: Role
  /// Whether the node leaves without handing over what only it has. This ends if it runs again.
  private(set) var isWrittenOff = false
  /// Whether the host was ever put through an impossible transition. A debug build stops there, and
  /// a release build reports it among its broken invariants.
  private(set) var isBroken = false
  /// When `step` began.
  private(set) var since = Instant.zero

  init(role: Role) { self.role = role }

  mutating func apply(_ transition: Transition, at now: Instant) {
    assert(allows(transition), "\(transition) is not possible in \(self)")
    if !allows(transition) { isBroken = true }
    switch transition {
    case .kill: state = .killed
    case .freeze: state = .frozen
    case .boot, .thaw: (state, isWrittenOff) = (.up, false)
    case .begin(let next): (step, since) = (next, now)
    case .admit: role = .member
    case .dismiss:
      role = .leaving
      if case .awaitingTurn = step { step = .serving }
      if step == .steppingUp { step = .serving }
    case .writeOff: isWrittenOff = true
    case .drain: role = .drained
    case .leave: (state, step) = (.left, .draining)
    case .reinstate: (state, step) = (.killed, .serving)
    }
  }

  func allows(_ transition: Transition) -> Bool {
    switch transition {
    case .kill: state == .up || state == .frozen
    case .boot: state == .killed && step != .rebooting
    case .freeze: state == .up
    case .thaw: state == .frozen
    case .begin(.rebooting): state == .killed && phase == .restarting
    case .begin(.draining): state != .left && role == .none
    case .begin: state != .left && step != .draining
    case .admit: role == .joining
    case .dismiss: isStaying
    case .writeOff: isDown && (role == .leaving || role == .drained)
    case .drain: role == .leaving
    case .leave: state != .left && (role == .none || role == .drained)
    case .reinstate: state == .left && role == .none
    }
  }
}

extension Lifecycle {
  var phase: MachinePhase {
    switch step {
    case .starting, .awaitingData: .starting
    case .serving, .awaitingTurn, .steppingDown, .steppingUp: .serving
    case .stopping, .rebooting, .catchingUp: .restarting
    case .draining: .draining
    }
  }

  var ringRole: RingRole {
    switch role {
    case .none: .none
    case .joining: .joining
    case .member: .member
    case .leaving, .drained: state == .left ? .left : .leaving
    }
  }

  /// Whether the host is a database node that has not been told to leave.
  var isStaying: Bool { role == .joining || role == .member }

  /// Whether a fault, rather than a planned reboot, keeps the host from running.
  var isDown: Bool { state == .frozen || state == .killed && step != .rebooting }

  /// Whether the machine is being added, drained or resized.
  var isChanging: Bool { state != .left && step != .serving }

  /// Whether the machine's turn in a resize has come. No other machine of its tier may restart
  /// meanwhile.
  var isBeingResized: Bool {
    if case .steppingDown = step { true } else { phase == .restarting }
  }

  /// The size that the machine will reboot with, if a resize is pending.
  var plannedSize: MachineSize? {
    switch step {
    case .awaitingTurn(let size), .steppingDown(let size), .stopping(let size): size
    case .starting, .awaitingData, .serving, .draining, .rebooting, .catchingUp, .steppingUp: nil
    }
  }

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
}
