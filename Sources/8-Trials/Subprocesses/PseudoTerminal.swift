import Platform

/// A terminal that this process controls, for a child process to run on.
public final class PseudoTerminal {
  /// The path of the terminal device that the child process opens.
  public let path: String
  /// The controlling side of the terminal. Reading it returns the child's output, and writing to it
  /// sends the child keystrokes.
  public let controller: FileDescriptor
  /// The child process's end of the pseudo-terminal. It is kept open so that the terminal outlives
  /// the child.
  private let device: FileDescriptor

  public init() throws(SystemError) {
    let controller = try FileDescriptor.open("/dev/ptmx", O_RDWR)
    // TIOCSPTLCK unlocks the terminal, and TIOCGPTN gets its number. The ioctl codes are written in
    // hex because Swift does not import these constants.
    var (lock, number) = (Int32(0), Int32(0))
    do throws(SystemError) {
      try checked(ioctl(controller.number, 0x4004_5431, &lock))
      try checked(ioctl(controller.number, 0x8004_5430, &number))
      device = try .open("/dev/pts/\(number)", O_RDWR)
    } catch {
      controller.close()
      throw error
    }
    self.controller = controller
    path = "/dev/pts/\(number)"
  }

  deinit {
    controller.close()
    device.close()
  }

  public func resize(columns: Int, rows: Int) {
    var window = winsize(ws_row: UInt16(rows), ws_col: UInt16(columns), ws_xpixel: 0, ws_ypixel: 0)
    _ = ioctl(controller.number, UInt(TIOCSWINSZ), &window)
  }

  /// The terminal's `termios` settings, such as echo and raw mode, as bytes that can be compared.
  public var lineSettings: [UInt8] {
    var settings = termios()
    tcgetattr(device.number, &settings)
    return withUnsafeBytes(of: settings) { Array($0) }
  }

  /// Waits until the child has written output. If `toWrite` is true, the wait also ends when the
  /// child can accept input.
  public func wait(milliseconds: Int, toWrite: Bool = false) -> (canRead: Bool, canWrite: Bool) {
    var ready = pollfd(
      fd: controller.number, events: Int16(toWrite ? POLLIN | POLLOUT : POLLIN), revents: 0)
    poll(&ready, 1, Int32(milliseconds))
    return (ready.revents & Int16(POLLIN) != 0, ready.revents & Int16(POLLOUT) != 0)
  }
}
