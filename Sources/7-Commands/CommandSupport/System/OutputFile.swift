import FileFormats
import Platform

/// A file that is written atomically, by writing a temporary file in the same folder and renaming
/// it.
///
/// A symbolic link is kept, and its target is written. Pipes, terminals, devices and open
/// descriptors are written directly, as they cannot be replaced by a rename.
public struct OutputFile: ~Copyable {
  /// The name as the user typed it.
  private let name: String
  private let file: FileDescriptor
  /// The pending atomic replacement of the file. It is nil after the rename, and for a file that is
  /// written directly.
  private var replacement: FileReplacement?
  private var buffer = ""
  /// The number of bytes and lines already flushed from `buffer`.
  private var flushed = (bytes: 0, lines: 0)
  private static let bufferLimit = 1 << 16

  /// Opens a file to be written at `path`, or standard output for `-`. Throws `Failure` if that
  /// fails.
  ///
  /// - Parameter permissions: If nil, the file keeps those that it has.
  public init(_ path: String, permissions: UInt32? = nil) throws(Failure) {
    let target = try OutputTarget(path)
    let name = target.isStandardOutput ? "standard output" : path
    let opened: (file: FileDescriptor, replacement: FileReplacement?)
    do { opened = try Self.open(target, permissions) } catch { throw Failure(name, error) }
    self.name = name
    file = opened.file
    replacement = opened.replacement
  }

  private static func open(
    _ target: OutputTarget, _ permissions: UInt32?
  ) throws(SystemError) -> (FileDescriptor, FileReplacement?) {
    switch target.kind {
    case .open(let file): return (try file.duplicate(), nil)
    case .special: return (try .open(writing: target.path), nil)
    case .regular(let own):
      let replacement = try FileReplacement(of: target.path, permissions: permissions ?? own)
      return (replacement.file, replacement)
    }
  }

  public mutating func write(_ text: String) throws(Failure) {
    buffer += text
    if buffer.utf8.count >= Self.bufferLimit { try flush() }
  }

  private mutating func flush() throws(Failure) {
    try Descriptor.write(buffer, to: file, what: name)
    flushed.bytes += buffer.utf8.count
    flushed.lines += buffer.lineFeeds
    buffer.removeAll(keepingCapacity: true)
  }

  /// Removes the partial last line that a failed write leaves behind, for example on a full disk.
  /// Returns the number of lines that remain.
  public mutating func truncateToCompleteLines() -> Int {
    let written = max(0, (file.position ?? 0) - flushed.bytes)
    let part = Array(buffer.utf8.prefix(written))
    let end = part.lastIndex(of: UInt8(ascii: "\n")).map { $0 + 1 } ?? 0
    try? file.truncate(to: flushed.bytes + end)
    buffer = ""
    return flushed.lines + part[..<end].count { $0 == UInt8(ascii: "\n") }
  }

  /// Flushes the output and renames the temporary file to its final path.
  public mutating func finish() throws(Failure) {
    try flush()
    do { try replacement?.commit() } catch { throw Failure(name, error) }
    replacement = nil
  }

  deinit { file.close() }
}

extension OutputFile {
  /// Throws `Failure` if `path` is not writable. The check leaves no file behind.
  public static func check(_ path: String) throws(Failure) {
    let target = try OutputTarget(path)
    // Don't test a pipe by opening and closing it, because the process reading from the pipe would
    // take that as the end of the data.
    if case .special = target.kind {
      do { try FileSystem.checkWritable(target.path) } catch { throw Failure(path, error) }
      return
    }
    let file = try OutputFile(path)
    _ = consume file
  }

  /// Replaces the contents of the file at `path` atomically.
  public static func replace(_ path: String, with text: String, permissions: UInt32? = nil)
    throws(Failure)
  {
    var file = try OutputFile(path, permissions: permissions)
    try file.write(text)
    try file.finish()
  }
}
