import CMalloc

public enum Heap {
  /// Returns freed memory to the operating system. Otherwise the allocator would keep that memory
  /// after a burst.
  public static func trim() { malloc_trim(0) }

  /// The maximum amount of memory that this process can allocate, in bytes. This is the machine's
  /// physical memory, unless `ulimit -v` sets a lower limit.
  public static var limit: Int {
    var limit = rlimit()
    let physical = sysconf(Int32(_SC_PHYS_PAGES)) * sysconf(Int32(_SC_PAGESIZE))
    guard getrlimit(__rlimit_resource_t(RLIMIT_AS.rawValue), &limit) == 0 else { return physical }
    return min(physical, Int(clamping: limit.rlim_cur))
  }
}
