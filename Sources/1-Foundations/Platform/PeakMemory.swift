/// Reads the process's current and peak resident memory, and how much more it may use.
public enum PeakMemory {
  /// Resets the kernel's record of this process's peak memory usage, if the kernel allows it.
  public static func reset() {
    guard let file = try? FileDescriptor.open(writing: "/proc/self/clear_refs") else { return }
    try? file.write("5")
    file.close()
  }

  /// The peak resident memory since the last reset, in KiB.
  public static var kilobytes: Int { read("VmHWM:") ?? lifetimePeak }

  /// The current resident memory in KiB, or 0 if it is unknown.
  public static var resident: Int { read("VmRSS:") ?? 0 }

  /// The bytes that the process may still allocate: the least that the system, the process's
  /// control group and its `ulimit -v` allow. Nil if none of them is known.
  public static var available: Int? {
    var addressSpace = rlimit()
    getrlimit(__rlimit_resource_t(RLIMIT_AS.rawValue), &addressSpace)
    return [
      read("MemAvailable:", in: "/proc/meminfo").map { $0 << 10 },
      ControlGroup.numbers(in: "memory.max").first,
      Int(exactly: addressSpace.rlim_cur).map { $0 - (read("VmSize:") ?? 0) << 10 },
    ].compactMap { $0 }.min()
  }

  private static func read(_ field: String, in file: String = "/proc/self/status") -> Int? {
    let status = (try? FileSystem.read(file, limit: 1 << 13)) ?? []
    let line = status.split(separator: UInt8(ascii: "\n")).first { $0.starts(with: field.utf8) }
    return line.flatMap { Int(String(decoding: $0, as: UTF8.self).filter(\.isNumber)) }
  }

  private static var lifetimePeak: Int {
    var usage = rusage()
    getrusage(__rusage_who_t(RUSAGE_SELF.rawValue), &usage)
    return usage.ru_maxrss
  }
}
