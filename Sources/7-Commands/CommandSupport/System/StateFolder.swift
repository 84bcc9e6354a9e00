import Platform

/// The folder for data that changes at run time: `$XDG_STATE_HOME/clustertop`. Files are replaced
/// atomically, so that a crash loses nothing.
public enum StateFolder {
  /// The folder's path, or nil if neither `XDG_STATE_HOME` nor `HOME` is set.
  public static var path: String? {
    Environment.xdgFolder("XDG_STATE_HOME", fallback: ".local/state").map { $0 + "/clustertop" }
  }

  /// Returns the text of a file in the folder, or nil if it is missing or not UTF-8.
  public static func read(_ name: String, limit: Int = 64 << 10) -> String? {
    guard let path, let bytes = try? FileSystem.read("\(path)/\(name)", limit: limit) else {
      return nil
    }
    return String(validating: bytes, as: UTF8.self)
  }

  /// Returns `name`, with a number appended if needed to avoid overwriting an existing file.
  public static func uniqueName(_ name: String, _ ending: String) -> String {
    guard let path else { return name }
    let all = sequence(first: 1) { $0 + 1 }.lazy.map { $0 == 1 ? name : "\(name)-\($0)" }
    return all.first { !FileSystem.exists("\(path)/\($0)\(ending)") } ?? name
  }

  /// Runs `body` while no other instance does, so that it can read files and write them back.
  public static func update(_ body: () throws(Failure) -> Void) throws(Failure) {
    let lock = FolderLock(try create())
    try body()
    _ = consume lock
  }

  /// Creates the folder if it is missing, and returns its path.
  private static func create() throws(Failure) -> String {
    guard let path else {
      throw Failure("can't save: neither XDG_STATE_HOME nor HOME is set")
    }
    // If the home directory is missing, don't create it. Service accounts often have no home
    // directory, and this program shouldn't create one as a side effect when it runs as root.
    if Environment.variable("XDG_STATE_HOME") == nil, let home = Environment.variable("HOME"),
      !FileSystem.exists(home)
    {
      throw Failure("can't save: the home folder \(home) does not exist")
    }
    do { try FileSystem.makeFolder(path) } catch { throw Failure("can't save in \(path)", error) }
    return path
  }

  /// Writes a file in the folder and returns its path. Throws `Failure` if that fails.
  @discardableResult
  public static func write(_ name: String, _ text: String) throws(Failure) -> String {
    let file = "\(try create())/\(name)"
    // Write only to a regular file. Writing to a pipe would block until another process opened the
    // pipe for reading.
    guard case .regular = try OutputTarget(file).kind else {
      throw Failure("can't save: \(file) is not a regular file")
    }
    try OutputFile.replace(file, with: text)
    return file
  }
}
