/// A new file that atomically replaces the file at a path, using a rename. If `commit()` is never
/// called, the new file is deleted.
public final class FileReplacement {
  /// The descriptor to write the new contents to. The caller must close the descriptor.
  public let file: FileDescriptor
  private let path: String
  private let temporary: String

  /// - Parameter permissions: The permissions of the file being replaced, if there is one.
  public init(of path: String, permissions: UInt32?) throws(SystemError) {
    // Include the current time in the temporary name, because in a container every run may have the
    // same process ID.
    let temporary = "\(path).\(getpid())-\(Clock.wall).part"
    if let unnamed = Self.openUnnamed(beside: path) {
      file = unnamed
    } else {
      file = try .open(temporary, O_WRONLY | O_CREAT | O_EXCL)
    }
    self.path = path
    self.temporary = temporary
    if let permissions { fchmod(file.number, permissions) }
  }

  deinit { unlink(temporary) }

  /// Opens a temporary file that has no name, so that nothing is left behind even if the program is
  /// killed. Returns nil if the file system doesn't support unnamed files, or if `/proc/self/fd`,
  /// which is needed to name the file later, is unavailable.
  private static func openUnnamed(beside path: String) -> FileDescriptor? {
    guard access("/proc/self/fd", X_OK) == 0 else { return nil }
    // The octal flag is O_TMPFILE, which Swift does not import.
    return try? .open(FileSystem.folder(of: path), O_WRONLY | O_DIRECTORY | 0o20_000_000)
  }

  /// Syncs the file to disk and moves it into place.
  public func commit() throws(SystemError) {
    // If the file was opened without a name (`O_TMPFILE`), link it to the temporary path now.
    // Otherwise it is already at that path, and this call fails harmlessly.
    linkat(AT_FDCWD, "/proc/self/fd/\(file.number)", AT_FDCWD, temporary, AT_SYMLINK_FOLLOW)
    try checked(fsync(file.number))
    try checked(rename(temporary, path))
  }
}
