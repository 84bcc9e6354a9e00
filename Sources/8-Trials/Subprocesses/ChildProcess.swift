import Platform

/// A child process. It is killed when the last reference to this object is released.
public final class ChildProcess {
  public enum Termination: Equatable, Sendable {
    case exit(Int32)
    case signal(Int32)
  }

  /// The file or terminal that the child process uses for its standard streams.
  public enum Streams {
    /// Standard output and standard error go to a new file at this path.
    case file(String)
    /// The child uses the terminal device at this path, in a new POSIX session.
    case terminal(String)
  }

  private var id: pid_t = 0
  private var ended: Termination?

  /// - Parameters:
  ///   - arguments: the program's name, followed by its arguments.
  ///   - environment: the child's complete environment, with each variable as `NAME=VALUE`.
  public init(
    _ path: String, arguments: [String], environment: [String], streams: Streams
  ) throws(SystemError) {
    var files = posix_spawn_file_actions_t()
    posix_spawn_file_actions_init(&files)
    defer { posix_spawn_file_actions_destroy(&files) }
    var flags = POSIX_SPAWN_SETSIGDEF | POSIX_SPAWN_SETSIGMASK
    switch streams {
    case .file(let path):
      posix_spawn_file_actions_addopen(&files, 1, path, O_WRONLY | O_CREAT | O_TRUNC, 0o600)
    case .terminal(let path):
      // 0x80 is POSIX_SPAWN_SETSID, which starts the child in a new session. The first terminal
      // that the child opens becomes its controlling terminal.
      flags |= 0x80
      posix_spawn_file_actions_addopen(&files, 0, path, O_RDWR, 0)
      posix_spawn_file_actions_adddup2(&files, 0, 1)
    }
    posix_spawn_file_actions_adddup2(&files, 1, 2)
    var attributes = posix_spawnattr_t()
    posix_spawnattr_init(&attributes)
    defer { posix_spawnattr_destroy(&attributes) }
    // Reset the child's signal handling. Otherwise the child would ignore and block the same
    // signals as this thread.
    var signals = sigset_t()
    sigfillset(&signals)
    posix_spawnattr_setsigdefault(&attributes, &signals)
    sigemptyset(&signals)
    posix_spawnattr_setsigmask(&attributes, &signals)
    posix_spawnattr_setflags(&attributes, Int16(flags))
    let words = arguments.map { strdup($0) } + [nil]
    let variables = environment.map { strdup($0) } + [nil]
    defer { for text in words + variables { free(text) } }
    let result = posix_spawn(&id, path, &files, &attributes, words, variables)
    guard result == 0 else {
      // Mark the child as ended, so that `deinit` doesn't send a signal.
      ended = .exit(127)
      throw SystemError(code: result)
    }
  }

  deinit {
    send(SIGKILL)
    _ = wait()
  }

  /// How the child ended; nil while it runs.
  public var termination: Termination? {
    reap(WNOHANG)
    return ended
  }

  /// Waits until the child has ended.
  public func wait() -> Termination {
    while ended == nil { reap(0) }
    return ended!
  }

  private func reap(_ options: Int32) {
    guard ended == nil else { return }
    var status: Int32 = 0
    let result = waitpid(id, &status, options)
    if result == id {
      ended = status & 0x7f == 0 ? .exit((status >> 8) & 0xff) : .signal(status & 0x7f)
    } else if result < 0, errno != EINTR {
      ended = .exit(127)
    }
  }

  public func send(_ signal: Int32) {
    if ended == nil { kill(id, signal) }
  }

  /// The CPU time that the child has used, in seconds.
  public var cpuSeconds: Double {
    let fields = FileSystem.text("/proc/\(id)/stat").split(separator: " ")
    guard fields.count > 14 else { return 0 }
    return ((Double(fields[13]) ?? 0) + (Double(fields[14]) ?? 0))
      / Double(sysconf(Int32(_SC_CLK_TCK)))
  }
}
