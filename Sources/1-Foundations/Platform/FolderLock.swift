/// An advisory lock on a folder, which is held until this value is destroyed. Where the file system
/// has no locks, it holds nothing.
public struct FolderLock: ~Copyable {
  private let folder: Int32

  /// Waits until no other process holds the lock.
  public init(_ path: String) {
    folder = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
    _ = flock(folder, LOCK_EX)
  }

  deinit { close(folder) }
}
