/// Functions for reading the current process's executable file and for exiting the process.
public enum CurrentProcess {
  /// A symbolic link to the program's file.
  public static let executable = "/proc/self/exe"

  /// Calls `body` with the contents of this process's executable file. Returns nil if the file
  /// can't be read.
  public static func withExecutable<Value>(_ body: (UnsafeRawBufferPointer) -> Value) -> Value? {
    guard let file = try? FileDescriptor.open(reading: executable) else { return nil }
    defer { file.close() }
    guard let size = try? file.status().size, size > 0,
      let bytes = mmap(nil, size, PROT_READ, MAP_PRIVATE, file.number, 0), bytes != MAP_FAILED
    else { return nil }
    defer { munmap(bytes, size) }
    return body(UnsafeRawBufferPointer(start: bytes, count: size))
  }

  public static func exit(_ code: Int32) -> Never { Glibc.exit(code) }

  /// Calls `body` when the program exits.
  public static func atExit(_ body: @convention(c) () -> Void) { atexit(body) }
}
