import Platform

/// The folder for data that changes at run time: `$XDG_STATE_HOME/clustertop`. Files are replaced
/// atomically, so that a crash loses nothing.
public enum StateFolder {
  /// The folder's path, or nil if neither `XDG_STATE_HOME` nor `HOME` is set.
  public static var path: String? {
    Environment.xdgFolder("XDG_STATE_HOME", fallback: ".local/state").map { $0 + "/clustertop" }
  }

  private static let maxBytes = 16 << 20

  /// Returns the text of a file in the folder, which is empty if the file is missing. A byte that is
  /// not UTF-8 is replaced, and so spoils only its line. Throws `Failure` if the file can't be read whole.
  public static func read(_ name: String) throws(Failure) -> String {
    guard let file = path.map({ "\($0)/\(name)" }), FileSystem.exists(file) else { return "" }
    let bytes: [UInt8]
    do { bytes = try FileSystem.read(file, limit: maxBytes + 1) } catch {
      throw Failure(file, error)
    }
    guard bytes.count <= maxBytes else { throw Failure("\(file): exceeds 16 MiB") }
    return String(decoding: bytes, as: UTF8.self)
  }

  public static func lines(_ name: String) throws(Failure) -> [Substring] {
    try read(name).split { $0 == "\n" || $0 == "\r\n" || $0 == "\r" }
  }

  /// Writes new files under the first of the names `stem`, `stem-2` and so on that no other instance has
  /// taken, and returns that name.
  ///
  /// - Parameters:
  ///   - reusesEqual: Whether a file that already has the same text can stand for a new one.
  ///   - files: The ending and the text of each file, given the name.
  public static func add(
    _ stem: String, reusesEqual: Bool = false,
    files: (String) throws(Failure) -> [(ending: String, text: String)]
  ) throws(Failure) -> String {
    let folder = try create()
    let lock = FolderLock(folder)
    var (name, number) = (stem, 1)
    func isTaken(_ file: (ending: String, text: String)) -> Bool {
      FileSystem.exists("\(folder)/\(name)\(file.ending)")
        && !(reusesEqual && (try? read(name + file.ending)) == file.text)
    }
    while try files(name).contains(where: isTaken) {
      number += 1
      name = "\(stem)-\(number)"
    }
    for (ending, text) in try files(name) { try write(name + ending, text) }
    _ = consume lock
    return name
  }

  public static func remove(_ name: String) {
    if let path { FileSystem.remove("\(path)/\(name)") }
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

  /// Writes a file in the folder and returns its path. Throws `Failure` if that fails, or if it would
  /// replace a file that can't be read.
  @discardableResult
  public static func write(_ name: String, _ text: String, isPrivate: Bool = false) throws(Failure)
    -> String
  {
    let file = "\(try create())/\(name)"
    // Write only to a regular file. Writing to a pipe would block until another process opened the
    // pipe for reading.
    guard case .regular = try OutputTarget(file).kind else {
      throw Failure("can't save: \(file) is not a regular file")
    }
    _ = try read(name)
    try OutputFile.replace(file, with: text, permissions: isPrivate ? 0o600 : nil)
    return file
  }
}
