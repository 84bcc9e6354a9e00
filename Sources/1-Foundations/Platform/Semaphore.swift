/// Lets one thread sleep until another has news for it.
public final class Semaphore: @unchecked Sendable {
  private let value = UnsafeMutablePointer<sem_t>.allocate(capacity: 1)

  public init() { sem_init(value, 0, 0) }

  deinit {
    sem_destroy(value)
    value.deallocate()
  }

  public func signal() { sem_post(value) }

  /// Returns after a `signal`, and at the latest after this time.
  public func wait(milliseconds: Int) {
    var end = timespec()
    clock_gettime(CLOCK_REALTIME, &end)
    let nanoseconds = end.tv_nsec + milliseconds * 1_000_000
    end = timespec(
      tv_sec: end.tv_sec + nanoseconds / 1_000_000_000, tv_nsec: nanoseconds % 1_000_000_000)
    sem_timedwait(value, &end)
  }
}
