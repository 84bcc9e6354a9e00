/// An open file, pipe or terminal. The code that opens a descriptor must also close it.
///
/// A blocking call throws `SystemError.interrupted` once a `StopSignal` has arrived.
public struct FileDescriptor: Equatable, Sendable {
  package let number: Int32

  public static let standardInput = FileDescriptor(number: STDIN_FILENO)
  public static let standardOutput = FileDescriptor(number: STDOUT_FILENO)
  public static let standardError = FileDescriptor(number: STDERR_FILENO)

  package init(number: Int32) { self.number = number }

  /// The descriptor that a path such as `/dev/stdout` or `/dev/fd/3` names; nil for other paths.
  public init?(named path: String) {
    let folder = ["/dev/fd/", "/proc/self/fd/"].first(where: path.hasPrefix)
    let standard = ["/dev/stdout": STDOUT_FILENO, "/dev/stderr": STDERR_FILENO]
    guard let number = standard[path] ?? folder.flatMap({ Int32(path.dropFirst($0.count)) }) else {
      return nil
    }
    self.number = number
  }

  package static func open(_ path: String, _ flags: Int32) throws(SystemError) -> FileDescriptor {
    FileDescriptor(number: try checked(Glibc.open(path, flags | O_CLOEXEC | O_NOCTTY, 0o666)))
  }

  /// - Parameter awaitsWriter: if false, a pipe without a writer reads as empty instead of blocking.
  public static func open(
    reading path: String, awaitsWriter: Bool = true
  ) throws(SystemError) -> FileDescriptor {
    if awaitsWriter { return try open(path, O_RDONLY) }
    let file = try open(path, O_RDONLY | O_NONBLOCK)
    _ = fcntl(file.number, F_SETFL, fcntl(file.number, F_GETFL) & ~O_NONBLOCK)
    return file
  }

  /// Opens an existing pipe or device for writing. Opening a pipe blocks until the pipe has a
  /// reader.
  public static func open(writing path: String) throws(SystemError) -> FileDescriptor {
    try open(path, O_WRONLY)
  }

  /// Opens a new file that has no name, so that nothing is left behind no matter how the program
  /// ends.
  public static func temporary(in folder: String) throws(SystemError) -> FileDescriptor {
    var template = Array("\(folder)/clustertop-XXXXXX".utf8CString)
    let file = FileDescriptor(number: try checked(mkstemp(&template)))
    unlink(template)
    return file
  }

  /// A second descriptor for the same open file, with the same position.
  public func duplicate() throws(SystemError) -> FileDescriptor {
    FileDescriptor(number: try checked(fcntl(number, F_DUPFD_CLOEXEC, 0)))
  }

  public func close() { Glibc.close(number) }

  /// Reads the available bytes and returns their count, which is 0 at the end of the file.
  public func read(into buffer: UnsafeMutableRawBufferPointer) throws(SystemError) -> Int {
    try retrying { Glibc.read(number, buffer.baseAddress, buffer.count) }
  }

  /// Appends up to `limit` available bytes to `bytes`. Returns false at the end of the file.
  public func append(to bytes: inout [UInt8], limit: Int = 1 << 16) throws(SystemError) -> Bool {
    let start = bytes.count
    bytes.append(contentsOf: repeatElement(0, count: limit))
    var count = 0
    defer { bytes.removeLast(limit - count) }
    count = try retrying {
      bytes.withUnsafeMutableBytes { Glibc.read(number, $0.baseAddress! + start, limit) }
    }
    return count > 0
  }

  /// Waits until a read would not block, because bytes or the end of the file have arrived. Returns
  /// false if the time runs out or a signal arrives first.
  public func becomesReadable(within milliseconds: Int) -> Bool {
    var request = pollfd(fd: number, events: Int16(POLLIN), revents: 0)
    return poll(&request, 1, Int32(milliseconds)) > 0
  }

  /// Writes all of `bytes`.
  public func write(_ bytes: UnsafeRawBufferPointer) throws(SystemError) {
    var done = 0
    while done < bytes.count {
      done += try retrying { Glibc.write(number, bytes.baseAddress! + done, bytes.count - done) }
    }
  }

  public func write(_ text: String) throws(SystemError) {
    var text = text
    try text.withUTF8 { bytes in
      Result { () throws(SystemError) in try write(UnsafeRawBufferPointer(bytes)) }
    }.get()
  }

  private func retrying(_ call: () -> Int) throws(SystemError) -> Int {
    while true {
      let result = call()
      if result >= 0 { return result }
      let error = SystemError.last
      guard error == .interrupted, StopSignal.pending == nil else { throw error }
    }
  }

  public func status() throws(SystemError) -> FileStatus {
    var status = stat()
    try checked(fstat(number, &status))
    return FileStatus(status)
  }

  /// The offset of the next read or write; nil for a pipe or a terminal.
  public var position: Int? { try? Int(checked(lseek(number, 0, SEEK_CUR))) }

  public func seek(to position: Int) throws(SystemError) {
    try checked(lseek(number, off_t(position), SEEK_SET))
  }

  public func truncate(to size: Int) throws(SystemError) {
    try checked(ftruncate(number, off_t(size)))
  }
}

// Helpers for file descriptors that refer to a terminal.
extension FileDescriptor {
  public var isTerminal: Bool { isatty(number) == 1 }

  /// The size of a terminal's window; nil if it is unknown.
  public var windowSize: (columns: Int, rows: Int)? {
    var size = winsize()
    guard ioctl(number, UInt(TIOCGWINSZ), &size) == 0, size.ws_col > 0 else { return nil }
    return (Int(size.ws_col), Int(size.ws_row))
  }

  /// Opens the controlling terminal. Returns nil if there is none. Also returns nil if this process
  /// is in the background, because a background process is suspended when it reads from the
  /// terminal.
  public static func controllingTerminal() -> FileDescriptor? {
    guard let terminal = try? open("/dev/tty", O_RDWR) else { return nil }
    if tcgetpgrp(terminal.number) == getpgrp() { return terminal }
    terminal.close()
    return nil
  }
}
