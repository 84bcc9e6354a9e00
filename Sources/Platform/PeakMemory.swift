/// Reads the process's current and peak resident memory.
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

  private static func read(_ field: String) -> Int? {
    let status = (try? FileSystem.read("/proc/self/status", limit: 1 << 13)) ?? []
    let line = status.split(separator: UInt8(ascii: "\n")).first { $0.starts(with: field.utf8) }
    return line.flatMap { Int(String(decoding: $0, as: UTF8.self).filter(\.isNumber)) }
  }

  private static var lifetimePeak: Int {
    var usage = rusage()
    getrusage(__rusage_who_t(RUSAGE_SELF.rawValue), &usage)
    return usage.ru_maxrss
  }
}
