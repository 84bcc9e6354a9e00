/// The program's only access to real clocks. The simulation never reads them.
public enum Clock {
  /// The time of a monotonic clock, in nanoseconds.
  public static var wall: Int64 { read(CLOCK_MONOTONIC) }

  public static var wallMilliseconds: Int64 { wall / 1_000_000 }

  /// The CPU time used by this process, in nanoseconds.
  public static var cpuTime: Int64 { read(CLOCK_PROCESS_CPUTIME_ID) }

  /// The CPU time used by this thread, in nanoseconds.
  public static var threadCPUTime: Int64 { read(CLOCK_THREAD_CPUTIME_ID) }

  public static func sleep(milliseconds: Int) { usleep(useconds_t(milliseconds * 1000)) }

  /// Converts a year, month, day, hour, minute and second, in that order, to Unix time.
  public static func secondsSinceEpoch(utc parts: [Int32]) -> Int {
    var date = tm()
    (date.tm_year, date.tm_mon, date.tm_mday) = (parts[0] - 1900, parts[1] - 1, parts[2])
    (date.tm_hour, date.tm_min, date.tm_sec) = (parts[3], parts[4], parts[5])
    return timegm(&date)
  }

  private static func read(_ clock: clockid_t) -> Int64 {
    var time = timespec()
    clock_gettime(clock, &time)
    return Int64(time.tv_sec) * 1_000_000_000 + Int64(time.tv_nsec)
  }
}
