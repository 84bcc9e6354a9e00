import Platform

/// The file that an output path refers to: where it is after symbolic links are resolved, and what
/// kind of file it is.
public struct OutputTarget {
  public enum Kind: Equatable {
    /// A regular file and its permissions. The permissions are nil if the file doesn't exist yet.
    case regular(UInt32?)
    /// A pipe, a terminal or a device.
    case special
    /// A target that names an already open file descriptor, such as `-`, `/dev/stdout` or
    /// `/dev/fd/3`. It must not be reopened by name. That would create a second file offset, and
    /// writes through the two descriptors would overwrite each other.
    case open(FileDescriptor)
  }
  public let path: String
  public let kind: Kind

  /// Whether the target is standard output, whichever path was used to name it.
  public var isStandardOutput: Bool { kind == .open(.standardOutput) }

  /// Returns true if the two targets are the same destination, so that their output would be
  /// interleaved or overwritten.
  ///
  /// Two hard links to one file don't collide. Output is written by renaming a new file over the
  /// path, which leaves the other link unchanged.
  public func collides(with other: OutputTarget) -> Bool {
    if case .open = kind { return other.kind == kind }
    if case .open = other.kind { return false }
    let name = Self.canonical(path)
    return name == Self.canonical(other.path) && name != "/dev/null"
  }

  /// Returns `path` with the symbolic links in its folder resolved. The last path component is left
  /// as it is.
  private static func canonical(_ path: String) -> String {
    guard let parent = FileSystem.resolved(FileSystem.folder(of: path)) else { return path }
    let last = path.lastIndex(of: "/").map { path[path.index(after: $0)...] } ?? path[...]
    return parent == "/" ? "/\(last)" : "\(parent)/\(last)"
  }

  /// The maximum number of symbolic links that the kernel follows.
  private static let maxLinks = 40

  /// Resolves `path`. Throws `Failure` if it is a folder, a loop of symbolic links, or a
  /// write-protected file.
  public init(_ path: String) throws(Failure) {
    if path == "-" {
      self.path = path
      kind = .open(.standardOutput)
      return
    }
    var resolved = path
    for _ in 0...Self.maxLinks {
      if let file = FileDescriptor(named: resolved) {
        self.path = resolved
        kind = .open(file)
        return
      }
      guard let target = FileSystem.linkTarget(resolved) else {
        self.path = resolved
        kind = try Self.kind(of: resolved, name: path)
        return
      }
      resolved = target.hasPrefix("/") ? target : FileSystem.folder(of: resolved) + target
    }
    throw Failure(path, SystemError.tooManyLinks)
  }

  private static func kind(of resolved: String, name: String) throws(Failure) -> Kind {
    // A missing file is fine because it will be created. Any other problem is reported when the
    // file is opened.
    guard let status = FileSystem.status(resolved) else { return .regular(nil) }
    switch status.kind {
    case .folder: throw Failure("\(name): is a folder, not a file")
    case .regular:
      // A rename would replace even a write-protected file, so check its permissions.
      do { try FileSystem.checkWritable(resolved) } catch { throw Failure(name, error) }
      return .regular(status.permissions)
    case .special: return .special
    }
  }
}
