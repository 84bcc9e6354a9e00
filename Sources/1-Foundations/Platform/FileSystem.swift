/// The type, size and permissions of a file.
public struct FileStatus: Sendable {
  public enum Kind: Sendable {
    case regular, folder
    /// A pipe, a terminal or a device.
    case special
  }
  public let kind: Kind
  /// The size of a regular file, in bytes.
  public let size: Int
  public let permissions: UInt32

  init(_ status: stat) {
    let type = status.st_mode & S_IFMT
    kind = type == S_IFREG ? .regular : type == S_IFDIR ? .folder : .special
    size = Int(status.st_size)
    permissions = status.st_mode & 0o777
  }
}

/// File system operations that take a path. Symbolic links are followed unless noted otherwise.
public enum FileSystem {
  /// Returns the status of the file or folder at `path`, or nil if nothing can be found there.
  public static func status(_ path: String) -> FileStatus? {
    var status = stat()
    return stat(path, &status) == 0 ? FileStatus(status) : nil
  }

  public static func exists(_ path: String) -> Bool { status(path) != nil }

  /// Whether something other than a folder exists at `path`.
  public static func isFile(_ path: String) -> Bool {
    status(path).map { $0.kind != .folder } ?? false
  }

  public static func isExecutable(_ path: String) -> Bool { access(path, X_OK) == 0 }

  /// Throws unless this process may write to the existing file at `path`.
  public static func checkWritable(_ path: String) throws(SystemError) {
    try checked(access(path, W_OK))
  }

  /// The first `limit` bytes of a file. See `FileDescriptor.open(reading:awaitsWriter:)`.
  public static func read(
    _ path: String, limit: Int, awaitsWriter: Bool = false
  ) throws(SystemError) -> [UInt8] {
    let file = try FileDescriptor.open(reading: path, awaitsWriter: awaitsWriter)
    defer { file.close() }
    var bytes: [UInt8] = []
    while bytes.count < limit, try file.append(to: &bytes, limit: min(1 << 16, limit - bytes.count))
    {}
    return bytes
  }

  /// Returns up to the first 64 KiB of a text file, or an empty string if the file can't be read.
  public static func text(_ path: String) -> String {
    String(decoding: (try? read(path, limit: 1 << 16)) ?? [], as: UTF8.self)
  }

  /// The names in a folder, in alphabetical order; empty if it can't be read.
  public static func names(in folder: String) -> [String] {
    guard let directory = opendir(folder) else { return [] }
    defer { closedir(directory) }
    var names: [String] = []
    while let entry = readdir(directory) {
      let name = withUnsafePointer(to: &entry.pointee.d_name) {
        $0.withMemoryRebound(to: CChar.self, capacity: 256) { String(cString: $0) }
      }
      if name != ".", name != ".." { names.append(name) }
    }
    return names.sorted()
  }

  /// Creates a folder, along with any missing parents. Only its owner can read the folder.
  public static func makeFolder(_ path: String) throws(SystemError) {
    var end = path.startIndex
    while end != path.endIndex {
      end = path[path.index(after: end)...].firstIndex(of: "/") ?? path.endIndex
      guard mkdir(String(path[..<end]), 0o700) != 0, errno != EEXIST else { continue }
      let error = SystemError.last
      if exists(path) { return }
      throw error
    }
  }

  /// Creates a new folder whose path begins with `prefix`, and returns its path.
  public static func makeTemporaryFolder(prefix: String) throws(SystemError) -> String {
    var template = Array("\(prefix)XXXXXX".utf8CString)
    guard mkdtemp(&template) != nil else { throw .last }
    return String(decoding: template.dropLast().map { UInt8(bitPattern: $0) }, as: UTF8.self)
  }

  /// Removes a file, or a folder and its contents, as far as possible. For a symbolic link, this
  /// removes the link and not its target.
  public static func remove(_ path: String) {
    if unlink(path) == 0 || linkTarget(path) != nil { return }
    for name in names(in: path) { remove("\(path)/\(name)") }
    rmdir(path)
  }

  /// Returns the target of the symbolic link at `path`, or nil if `path` is not a symbolic link.
  public static func linkTarget(_ path: String) -> String? {
    var buffer = [UInt8](repeating: 0, count: Int(PATH_MAX))
    let count = readlink(path, &buffer, buffer.count)
    return count > 0 ? String(decoding: buffer[..<count], as: UTF8.self) : nil
  }

  /// The absolute path without symbolic links; nil if nothing exists at `path`.
  public static func resolved(_ path: String) -> String? {
    guard let resolved = realpath(path, nil) else { return nil }
    defer { free(resolved) }
    return String(cString: resolved)
  }

  /// The folder part of `path`, including the trailing slash.
  public static func folder(of path: String) -> String {
    path.lastIndex(of: "/").map { String(path[...$0]) } ?? "./"
  }
}
