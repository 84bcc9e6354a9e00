import Synchronization

/// The program's one policy for signals that ask it to stop. The first is only recorded, so that the
/// program can save its files and exit. If it has not exited after four seconds, or if the same
/// signal arrives again, the signal ends the process. SIGHUP may repeat, because a closing terminal
/// sends it twice: once from the shell and once from the kernel.
public enum StopSignal {
  private static let number = Atomic<Int32>(0)
  /// The number of alarms since the first signal. The first alarm interrupts a blocked write, and
  /// the second ends the process.
  private static let alarms = Atomic<Int>(0)
  private static let secondsPerAlarm: UInt32 = 2

  /// The signal that has arrived, if any.
  public static var pending: Int32? {
    let number = number.load(ordering: .relaxed)
    return number == 0 ? nil : number
  }

  /// Sets the signal dispositions for the whole program. Call this at startup, before anything
  /// else.
  public static func configure() {
    // Initialize the atomics now, because a signal handler must not.
    _ = (pending, alarms.load(ordering: .relaxed))
    // Restore the default action for SIGQUIT. Otherwise Swift's crash reporter would report the
    // signal as a crash and then let the program continue.
    if !isIgnored(SIGQUIT) { signal(SIGQUIT, SIG_DFL) }
    // Ignore SIGXFSZ, so that a write beyond the file size limit fails with an error that we can
    // report.
    signal(SIGXFSZ, SIG_IGN)
    // Ignore SIGPIPE, so that a write to a closed pipe fails with an error and the program can
    // clean up its files before it exits.
    signal(SIGPIPE, SIG_IGN)
  }

  /// Applies the policy to a signal that has arrived. Returns the signal that must now end the
  /// process, or 0. This is safe to call from a signal handler.
  public static func record(_ signal: Int32) -> Int32 {
    let (isFirst, first) = number.compareExchange(expected: 0, desired: signal, ordering: .relaxed)
    if !isFirst {
      guard signal == SIGALRM else { return signal == first && signal != SIGHUP ? signal : 0 }
      if alarms.add(1, ordering: .relaxed).newValue > 1 { return first }
    }
    alarm(secondsPerAlarm)
    return 0
  }

  /// Starts applying the policy to SIGINT, SIGTERM and SIGHUP. The dashboard doesn't call this: its
  /// handlers call `record`, and restore the terminal before the process ends.
  public static func watch() {
    // Leave ignored signals ignored, such as SIGINT in a simple shell's background job or SIGHUP
    // under nohup.
    for watched in [SIGINT, SIGTERM, SIGHUP, SIGALRM] where !isIgnored(watched) {
      // Don't set SA_RESTART, because a blocked write must return when a signal arrives.
      var action = sigaction()
      action.__sigaction_handler.sa_handler = {
        let fatal = StopSignal.record($0)
        guard fatal != 0 else { return }
        signal(fatal, SIG_DFL)
        raise(fatal)
      }
      sigaction(watched, &action, nil)
    }
  }

  private static func isIgnored(_ signal: Int32) -> Bool {
    var action = sigaction()
    sigaction(signal, nil, &action)
    return unsafeBitCast(action.__sigaction_handler.sa_handler, to: Int.self)
      == unsafeBitCast(SIG_IGN, to: Int.self)
  }

}
