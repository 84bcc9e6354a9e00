import CMalloc

/// A thread, which starts when it is created and must be joined or detached.
public final class SystemThread {
  private final class Body: Sendable {
    let run: @Sendable () -> Void
    init(_ run: @escaping @Sendable () -> Void) { self.run = run }
  }
  private var thread = pthread_t()

  /// The number of cores that the process may use: those of its affinity, within its control group's quota.
  public static var cores: Int {
    var mask = [UInt](repeating: 0, count: 128)
    sched_getaffinity(0, mask.count * MemoryLayout<UInt>.size, &mask)
    let allowed = mask.reduce(0) { $0 + $1.nonzeroBitCount }
    // The file has the time that the group may run in each period, and then that period.
    let times = ControlGroup.numbers(in: "cpu.max")
    return max(1, min(allowed, times.count == 2 ? (times[0] + times[1] - 1) / times[1] : .max))
  }

  /// Returns nil if the system refuses a thread, as it does at the limit of processes.
  public init?(_ run: @escaping @Sendable () -> Void) {
    // The thread inherits the mask, so the signals from outside all reach the thread that waits for them.
    var (blocked, before) = (sigset_t(), sigset_t())
    sigfillset(&blocked)
    for crash in [SIGSEGV, SIGBUS, SIGILL, SIGFPE, SIGTRAP, SIGABRT] { sigdelset(&blocked, crash) }
    pthread_sigmask(SIG_BLOCK, &blocked, &before)
    defer { pthread_sigmask(SIG_SETMASK, &before, nil) }
    let body = Unmanaged.passRetained(Body(run))
    let result = pthread_create(
      &thread, nil,
      { argument in
        CrashNotice.cover(Unmanaged<Body>.fromOpaque(argument!).takeRetainedValue().run)
        return nil
      }, body.toOpaque())
    guard result == 0 else {
      body.release()
      return nil
    }
  }

  /// Lowers the priority of the calling thread, and of the threads that it starts.
  public static func giveWay(by niceness: Int32) { _ = nice(niceness) }

  public func join() { pthread_join(thread, nil) }

  public func detach() { pthread_detach(thread) }
}
