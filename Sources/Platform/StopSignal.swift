import Synchronization

/// Records SIGINT, SIGTERM and SIGHUP while a command runs without the dashboard, so that the
/// command can stop without leaving files half-written.
public enum StopSignal {
  private static let number = Atomic<Int32>(0)

  /// The signal that has arrived, if any.
  public static var pending: Int32? {
    let number = number.load(ordering: .relaxed)
    return number == 0 ? nil : number
  }

  /// Sets the signal dispositions for the whole program. Call this at startup, before anything
  /// else.
  public static func configure() {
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

  /// Starts recording SIGINT, SIGTERM and SIGHUP instead of letting them end the process. A second
  /// SIGINT or SIGTERM does end the process.
  public static func watch() {
    _ = pending
    for signal in [SIGINT, SIGTERM, SIGHUP] {
      // Leave ignored signals ignored, such as SIGINT in a simple shell's background job or SIGHUP
      // under nohup.
      if isIgnored(signal) { continue }
      var action = sigaction()
      action.__sigaction_handler.sa_handler = { StopSignal.number.store($0, ordering: .relaxed) }
      // Don't set SA_RESTART, because a blocked write must return when a signal arrives. Set
      // SA_RESETHAND so that a second signal ends the process, but not for SIGHUP: closing a
      // terminal sends SIGHUP twice, once from the shell and once from the kernel.
      action.sa_flags = signal == SIGHUP ? 0 : Int32(bitPattern: UInt32(SA_RESETHAND))
      sigaction(signal, &action, nil)
    }
  }

  private static func isIgnored(_ signal: Int32) -> Bool {
    var action = sigaction()
    sigaction(signal, nil, &action)
    return unsafeBitCast(action.__sigaction_handler.sa_handler, to: Int.self)
      == unsafeBitCast(SIG_IGN, to: Int.self)
  }

}
