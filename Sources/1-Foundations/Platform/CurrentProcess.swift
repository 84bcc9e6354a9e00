/// The current process's executable file, and its exit.
public enum CurrentProcess {
  /// A symbolic link to the program's file.
  public static let executable = "/proc/self/exe"

  /// The hash that the linker computed over the program's code and data, or nil if there is none.
  /// It is read from the ELF note `NT_GNU_BUILD_ID`, which stripping keeps.
  public static var linkerBuildID: [UInt8]? {
    guard let file = try? FileDescriptor.open(reading: executable) else { return nil }
    defer { file.close() }
    // Linkers put the notes right after the program headers.
    var start = [UInt8](repeating: 0, count: 4096)
    guard pread(file.number, &start, start.count, 0) > 0 else { return nil }
    // A note begins with the size of its name, the size of its contents, its type and its name.
    let header = [4, 20, 3].flatMap { withUnsafeBytes(of: UInt32($0), Array.init) } + "GNU\0".utf8
    return start.firstRange(of: header).map { Array(start[$0.upperBound...].prefix(20)) }
  }

  public static func exit(_ code: Int32) -> Never { Glibc.exit(code) }

  /// Calls `body` when the program exits.
  public static func atExit(_ body: @convention(c) () -> Void) { atexit(body) }
}
