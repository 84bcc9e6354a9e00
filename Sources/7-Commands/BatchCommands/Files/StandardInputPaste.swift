import CommandSupport
import Platform
import Products

/// What `clustertop new` finds on standard input.
enum StandardInputPaste {
  case terminal
  case empty
  case unusable(PasteError)
  case cluster(PastedCluster)

  /// How long an optional pipe may take to begin, and then to end.
  private static let patienceMilliseconds = 3000

  /// - Parameter isOptional: whether the command can do without the input. A script may then have
  ///   left a pipe open by accident, so the command doesn't wait for it forever.
  static func read(kind: Product?, isOptional: Bool) throws(Failure) -> StandardInputPaste {
    let input = FileDescriptor.standardInput
    if input.isTerminal { return .terminal }
    let bytes: [UInt8]?
    do throws(Failure) {
      if isOptional, input.position == nil {
        bytes = try readPipe(input)
      } else {
        var file = try InputFile("-", mayBeFenced: true)
        bytes = try file.readAll(limit: PastedCluster.limit)
      }
    } catch {
      guard isOptional, error.code == ExitCode.invalidInput else { throw error }
      return .unusable(
        PasteError(message: String(error.message.trimmingPrefix("standard input: "))))
    }
    guard let bytes else { return .unusable(PastedCluster.tooLong) }
    let text = String(decoding: bytes, as: UTF8.self)
    guard text.contains(where: { !$0.isWhitespace }) else { return .empty }
    do throws(PasteError) {
      if let pasted = try PastedCluster.read(text, kind: kind) { return .cluster(pasted) }
      throw PasteError(
        message: "unrecognized format; expected the output of "
          + PastedCluster.commands.joined(separator: ", "))
    } catch { return .unusable(error) }
  }

  /// The cluster in a file that holds a status output. Nil for any other file, or if there is none.
  static func status(inFile path: String, kind: Product?) -> PastedCluster? {
    guard FileSystem.isFile(path) else { return nil }
    do {
      var file = try InputFile(path, mayBeFenced: true)
      guard let bytes = try file.readAll(limit: PastedCluster.limit) else { return nil }
      return try PastedCluster.read(String(decoding: bytes, as: UTF8.self), kind: kind)
    } catch { return nil }
  }

  /// Returns what the pipe delivers in time, or nil if that is too much.
  private static func readPipe(_ pipe: FileDescriptor) throws(Failure) -> [UInt8]? {
    var bytes: [UInt8] = []
    var deadline = Int(Clock.wallMilliseconds) + patienceMilliseconds
    while pipe.becomesReadable(within: max(0, deadline - Int(Clock.wallMilliseconds))) {
      if bytes.isEmpty { deadline = Int(Clock.wallMilliseconds) + patienceMilliseconds }
      // A closed or unreadable standard input holds nothing.
      guard (try? pipe.append(to: &bytes)) == true else { return bytes }
      if bytes.count > PastedCluster.limit { return nil }
    }
    try StopSignal.check()
    Descriptor.note(
      bytes.isEmpty
        ? "standard input delivered nothing within 3s, and is not used"
        : "standard input didn't end within 3s, so only its beginning is used")
    return bytes
  }
}
