/// A thread, which starts when it is created and must be joined or detached.
public final class SystemThread {
  private final class Body: Sendable {
    let run: @Sendable () -> Void
    init(_ run: @escaping @Sendable () -> Void) { self.run = run }
  }
  private var thread = pthread_t()

  /// The number of online CPU cores.
  public static var cores: Int { max(1, sysconf(Int32(_SC_NPROCESSORS_ONLN))) }

  public init(_ run: @escaping @Sendable () -> Void) {
    let body = Unmanaged.passRetained(Body(run))
    let result = pthread_create(
      &thread, nil,
      { argument in
        CrashNotice.cover(Unmanaged<Body>.fromOpaque(argument!).takeRetainedValue().run)
        return nil
      }, body.toOpaque())
    precondition(result == 0, "no thread: \(SystemError(code: result))")
  }

  public func join() { pthread_join(thread, nil) }

  public func detach() { pthread_detach(thread) }
}
